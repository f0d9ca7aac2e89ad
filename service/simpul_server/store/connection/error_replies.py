"""Interprets error replies of Redis: whether the call changed anything, and which error its caller gets.

A script may fail after some of its writes, and Redis undoes none of them. Only the errors in the two tables below are
certain to come before the first write:

* Redis checks its memory, its role, its replicas and its disk at the first write of a script. None of them changes
  while the script runs.
* The errors of the second table refuse the whole call, before the script begins.

Permissions, types and numbers are checked at every command of a script. So after any other error, the outcome is
unknown. tests/server/store/connection/test_error_replies.py shows this on Redis 6.2, 7 and 8 and on Valkey 9.
"""

import re
from collections.abc import Callable

from simpul_server.error_registry import (
    OutcomeUnknown,
    StoreDiskFailed,
    StoreLoading,
    StoreOutOfMemory,
    StoreReadOnly,
    StoreRefused,
    StoreTooFewReplicas,
    StoreUnavailable,
    StoreUnsettled,
)
from simpul_server.errors import SimpulError
from simpul_server.store.connection.redis_error_texts import explain_error

ErrorFactory = Callable[[str, str], SimpulError]
"""Creates the error for the caller, from the text of the reply and the server's address."""


def _read_only(text: str, _: str) -> SimpulError:
    return StoreReadOnly(reason=explain_error(text))


def _unsettled(text: str, _: str) -> SimpulError:
    return StoreUnsettled(reason=explain_error(text))


def _refused(text: str, address: str) -> SimpulError:
    return StoreRefused(reason=f"{explain_error(text)} ({address})")


_AT_THE_FIRST_WRITE: dict[str, ErrorFactory] = {
    "OOM": lambda _, __: StoreOutOfMemory(),
    "READONLY": _read_only,
    "NOREPLICAS": lambda _, __: StoreTooFewReplicas(),
    "MISCONF": lambda _, __: StoreDiskFailed(),
}
"""Errors at the first write of a script, by the first word of the reply."""

_BEFORE_THE_SCRIPT: dict[str, ErrorFactory] = {
    "LOADING": lambda _, __: StoreLoading(),
    "MASTERDOWN": _read_only,
    "BUSY": lambda text, address: StoreUnavailable(address=address, reason=explain_error(text)),
    "MOVED": _unsettled,
    "ASK": _unsettled,
    "TRYAGAIN": _unsettled,
    "CLUSTERDOWN": _unsettled,
    "CROSSSLOT": _refused,
    "NOSCRIPT": _refused,
    "NOPERM": _refused,
    "NOAUTH": _refused,
}
"""Errors before the script begins, by the first word of the reply. They do not count if the reply says that the error
is in a script."""

_WRAPPING = re.compile(r"ERR Error running script \(call to \w+\): @user_script:\d+: (@user_script: \d+: )?-?")
"""The text that Redis 6.2 puts before an error from within a script. Later servers put the position after it."""
_PROXY_PREFIX = re.compile("^ERR (?=CROSSSLOT)")
"""Some sharding proxies put this before their own refusal of a call."""
_PLACE = "user_script:"
_NO_RIGHT = re.compile("no permissions to|user executing the script can't", re.IGNORECASE)


def _is_from_script(text: str) -> bool:
    return _PLACE in text


def typed_error(text: str, address: str) -> SimpulError:
    """The error that the caller of a script or command gets for an error reply."""
    bare = _PROXY_PREFIX.sub("", _WRAPPING.sub("", text))
    word = bare.partition(" ")[0]
    meaning = _AT_THE_FIRST_WRITE.get(word)
    if meaning is None and not _is_from_script(text):
        meaning = _BEFORE_THE_SCRIPT.get(word)
    if meaning is None:
        return OutcomeUnknown(reason=f"Redis aborted it, possibly after some of its writes: {explain_error(bare)}")
    return meaning(bare, address)


def refusal(text: str, address: str) -> SimpulError:
    """The same for a command that changes nothing if it fails."""
    error = typed_error(text, address)
    return _refused(text, address) if isinstance(error, OutcomeUnknown) else error


def refused_write(text: str) -> SimpulError | None:
    """The error if this reply says that a primary refuses writes for lack of replicas, memory or disk."""
    bare = _WRAPPING.sub("", text)
    word = bare.partition(" ")[0]
    return _AT_THE_FIRST_WRITE[word](bare, "") if word in ("NOREPLICAS", "OOM", "MISCONF") else None


def is_script_failure(text: str) -> bool:
    """Whether the error comes from the code of a script, and not from the state or the permissions of Redis."""
    word = _WRAPPING.sub("", text).partition(" ")[0]
    return _is_from_script(text) and word not in _AT_THE_FIRST_WRITE and not is_lack_of_rights(text)


def is_lack_of_rights(text: str) -> bool:
    """Whether the error means that the Redis user lacks a permission for a command, a key or a channel, within a script
    or outside.
    """
    return _NO_RIGHT.search(text) is not None
