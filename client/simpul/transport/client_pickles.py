"""The pickle of a client, which is also part of that of a topic, a job and a message.

It is a call of the constructor, and names no internal class. So it opens in other releases too, as a session must
during a rolling deploy. Its only state is what a publish in another process needs: the `before_publish` hooks, and the
named settings of topics that the client has not sent yet.
"""

from __future__ import annotations

import base64
from collections.abc import Callable, Mapping
from functools import partial
from typing import Any, SupportsIndex
from urllib.parse import quote

_HOOKS = "_pickled_hooks"
_SETTINGS = "_pickled_settings"
_BEARER = "Bearer "
_LAZY_ATTRIBUTES = ("_process_state", "_processes", "_fail_open")
"""Those that a constructor does not replace."""


class PicklesItsArguments:
    """A base of both clients."""

    __slots__ = ()

    _fail_fast: bool

    def __reduce_ex__(self, protocol: SupportsIndex) -> str | tuple[Any, ...]:
        kind = type(self)
        if kind.__init__ is not _own_constructor(kind):  # a subclass takes arguments that are unknown here
            return super().__reduce_ex__(protocol)
        attributes = {**vars(self), "_fail_fast": self._fail_fast}
        state = {_HOOKS: _hooks_in(attributes), _SETTINGS: dict(attributes["_declared"].unsent)}
        return partial(kind, **_arguments_in(attributes)), (), state

    def __setstate__(self, state: dict[str, Any] | tuple[dict[str, Any], dict[str, Any]]) -> None:
        """Releases up to 0.19.0 pickled all attributes. Their client is built again from the arguments among those.

        If such a release has loaded a pickle of this one and saved it again, the state has both forms.
        """
        attributes = state[0] | state[1] if isinstance(state, tuple) else state
        if "_nodes" in attributes:
            for name, value in attributes.items():
                if name not in _LAZY_ATTRIBUTES:
                    setattr(self, name, value)
            _own_constructor(type(self))(self, **_arguments_in(attributes))
        for hook in (*attributes.get(_HOOKS, ()), *_hooks_in(attributes)):
            vars(self)["_hooks"].add_before_publish(hook)
        for queue, fields in attributes.get(_SETTINGS, {}).items():
            vars(self)["_declared"].name_settings(queue, fields)


def _own_constructor(kind: type) -> Callable[..., None]:
    """The `__init__` of this package, which a program's subclass may have overridden."""
    base = next(base for base in kind.__mro__ if PicklesItsArguments in base.__bases__)
    constructor: Callable[..., None] = vars(base)["__init__"]
    return constructor


def _arguments_in(attributes: Mapping[str, Any]) -> dict[str, Any]:
    """The constructor's arguments, from the attributes of a client of any release. Early ones lack some."""
    nodes = attributes["_nodes"]
    authorization = attributes["_headers"]._common.get("Authorization")
    arguments = {
        "urls": [_with_login(url, nodes.logins.get(url)) for url in nodes._named],
        "key": authorization and authorization.removeprefix(_BEARER),
        "timeout": attributes["_timeout_s"],
        "tls": attributes.get("_authority", attributes["_tls"]),
        "fail_fast": attributes.get("_fail_fast", False),
    }
    if "_local_cache" in attributes:
        arguments["local_cache"] = attributes["_local_cache"].entries_max
    if "_max_connections" in attributes:
        arguments["max_connections"] = attributes["_max_connections"]
    return arguments


def _hooks_in(attributes: Mapping[str, Any]) -> list[Callable[..., Any]]:
    return list(attributes["_hooks"].before_publish) if "_hooks" in attributes else []


def _with_login(url: str, authorization: str | None) -> str:
    if authorization is None:
        return url
    login = quote(base64.b64decode(authorization.removeprefix("Basic ")), safe=":")
    return url.replace("://", f"://{login}@", 1)
