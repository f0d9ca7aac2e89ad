"""LOCATION and OPTIONS of an entry in CACHES or TASKS, and the client that they name."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from functools import cache
from typing import Any

from django.core.exceptions import ImproperlyConfigured

from simpul import Simpul
from simpul.common.seconds import to_seconds

_OF_CLIENT = {"key": None, "tls": None, "timeout": 10.0}
OF_REDIS = {
    **dict.fromkeys(("socket_timeout", "socket_connect_timeout"), "Use the option `timeout` instead."),
    **dict.fromkeys(("password", "username"), "Use the option `key` instead."),
    "db": "Use KEY_PREFIX instead.",
    **dict.fromkeys(("client_class", "redis_client_class", "redis_client_kwargs", "parser_class"), "Remove it."),
    **dict.fromkeys(("connection_factory", "connection_pool_class", "connection_pool_kwargs"), "Remove it."),
    **dict.fromkeys(("pool_class", "max_connections", "retry_on_timeout", "health_check_interval"), "Remove it."),
    **dict.fromkeys(("sentinels", "sentinel_kwargs", "replica_read_only", "close_connection"), "Remove it."),
    **dict.fromkeys(("compressor", "pickle_version"), "Remove it."),
}
"""Options of django-redis and of Django's RedisCache that are safe to ignore, with the hint of the system check. Other
unknown ones raise an error: a program must not run with a misspelled `tls` or `prefix`, or unpickle instead of using
its serializer."""
_TIMES = ("timeout", "compute", "keep", "outbox_keep", "time_limit")
_SWITCHES = {**dict.fromkeys(("true", "yes", "on", "1"), True), **dict.fromkeys(("false", "no", "off", "0"), False)}


def options_of(given: Mapping[str, Any] | None, defaults: Mapping[str, Any]) -> dict[str, Any]:
    """The options by their names in lower case, with those of the client. Raises ImproperlyConfigured."""
    known = {**_OF_CLIENT, **defaults}
    if unknown := [name for name in given or () if name.lower() not in known | OF_REDIS]:
        raise ImproperlyConfigured(
            f"Simpul has no option {', '.join(unknown)}. Leave that out of OPTIONS, which takes {', '.join(known)}."
        )
    lower = {name.lower(): value for name, value in (given or {}).items()}
    return known | {name: parse_setting(name, value, known[name]) for name, value in lower.items() if name in known}


def parse_setting(name: str, value: Any, default: Any) -> Any:
    """Settings often come from the environment, as strings. An empty one stands for the default."""
    value = to_seconds(value)
    if name == "local_cache" and isinstance(value, str) and re.fullmatch(r"\d*", value.strip()):
        return int(value.strip() or default)
    if not isinstance(value, str) or not (name in _TIMES or isinstance(default, bool)):
        return value
    if not value.strip():
        return default
    try:
        return float(value) if name in _TIMES else _SWITCHES[value.strip().lower()]
    except (KeyError, ValueError):
        problem = "not a number of seconds" if name in _TIMES else "neither True nor False"
        raise ImproperlyConfigured(f"Settings of Simpul: {name}: {value!r} is {problem}") from None


def client_at(location: str | Sequence[str] | None, options: Mapping[str, Any], user: str = "") -> Simpul:
    """Django makes a backend for each thread, and under ASGI for each request. Those of one `user` share a client,
    which keeps the connections and knows the failed nodes. Raises ImproperlyConfigured.
    """
    of_client = {name: options[name] for name in _OF_CLIENT}
    return _client(user, _nodes_in(location), local_cache=options.get("local_cache", 0), **of_client)


def has_database_number(location: str | Sequence[str] | None) -> bool:
    """Whether an address ends as one of Redis does, with `/1` or `?db=1`. Behind a proxy, such a path may be right."""
    return any(re.search(r"/\d+/?($|\?)|[?&]db=", str(node)) for node in _nodes_in(location))


def _nodes_in(location: str | Sequence[str] | None) -> tuple[str, ...]:
    nodes = re.split(r"[;,\s]+", location) if isinstance(location, str) else location or ()
    return tuple(filter(None, nodes))


@cache
def _client(user: str, nodes: tuple[str, ...], **options: Any) -> Simpul:
    try:
        return Simpul(nodes or None, **options)
    except (TypeError, ValueError) as error:
        raise ImproperlyConfigured(f"LOCATION or OPTIONS of Simpul: {error}") from error
