"""Audit log of the cluster: who did what, and which keys were refused. Each line is a JSON object.

No line contains a secret. Each key may write only a few megabytes a day, and the rest is counted. So no key can push
the lines of others out of the files. Refusals can be caused by unauthenticated clients, so they are also limited in
number per second and in length, and go into files of their own.
"""

import logging
import sys
from collections import Counter, defaultdict
from datetime import UTC, datetime
from logging.handlers import RotatingFileHandler
from pathlib import Path
from typing import Any

import msgspec

from simpul_server.api.latest_entries import LatestEntries
from simpul_server.runtime.clock import steady_s, wall_s
from simpul_server.runtime.rate import Rate

FILE_BYTES_MAX = 16 << 20
FILES_KEPT = 4
REFUSALS_PER_S = 20
TO_STANDARD_ERROR = "-"
KEY_BYTES_PER_DAY = 4 << 20
"""Length of the admin actions that one key may write in a day, and also of its routine actions and of its refusals.
The files keep 20 times as much."""
DAY_S = 86_400
LATEST_BYTES_MAX = 100 << 10
"""Size of the actions, and also of the refusals, that are kept in memory for requests to the node."""
REFUSED_NAME_CHARS = 100
"""Largest length of a name in a refusal. Longer names are cut."""
LISTED_MAX = 10
"""Maximum number of items of a list that an entry shows."""
LISTED_CHARS_MAX = 100
"""Maximum length of each text in such a list."""

_encode = msgspec.json.Encoder().encode


class AuditEntry(msgspec.Struct):
    """An entry of the audit log."""

    node: str
    """Node that got the request."""
    at: str
    """Time, by the clock of that node."""
    outcome: str
    """`did`, `refused`, or `unknown` if the action may have taken effect."""
    key: str | None
    """Id of the API key; `root` for the root key, and null for requests without a key."""
    address: str
    """Address from which the request came."""
    action: str
    """Path of the request."""
    about: dict[str, Any]
    """Contents of the request, or the reason for the refusal. If they have a name that the caller's scopes do not
    cover, there is `hidden: true` instead, and the `code` and `scope` of a refusal."""
    times: int = 1
    """How often the request was sent with the same `request_id`. The logs have a line for each time."""


class _WriteBudget:
    """What one key may write."""

    def __init__(self) -> None:
        self.rate = Rate(burst_s=DAY_S)
        self.left_out: Counter[str] = Counter()
        """Number of entries since its last line that were not written, by action."""


class AuditLog:
    def __init__(self, node: str, path: str) -> None:
        """`node` is the name of this node. `path` is the file for actions, which is created with the first line. The
        file for refusals is next to it."""
        self._node = node
        self._handlers = {"did": _handler(path), "refused": _handler(path, "-refused")}
        self._latest = {kind: LatestEntries[AuditEntry](LATEST_BYTES_MAX) for kind in self._handlers}
        self._budgets: defaultdict[tuple[str, str], _WriteBudget] = defaultdict(_WriteBudget)
        """By kind of entry and key."""
        self._second = 0
        self._refusals = 0

    def latest(self) -> tuple[list[AuditEntry], list[AuditEntry]]:
        """Recent actions and recent refusals, newest first."""
        return self._latest["did"].newest_first(), self._latest["refused"].newest_first()

    def did(
        self,
        key_id: str,
        address: str,
        action: str,
        about: dict[str, Any],
        *,
        is_certain: bool = True,
        is_routine: bool = False,
    ) -> None:
        """`is_certain`: whether it is known that the action took effect. `is_routine`: whether programs may do it all
        the time. Such actions have a budget of their own, so that they leave room for the key's admin actions.
        """
        self._write("did" if is_certain else "unknown", key_id, address, action, about, is_routine=is_routine)

    def performed(
        self,
        key_id: str,
        address: str,
        action: str,
        request: msgspec.Struct,
        *,
        is_certain: bool,
        is_routine: bool = False,
    ) -> None:
        """Record an action with the fields of its request."""
        given = msgspec.to_builtins(request, builtin_types=(msgspec.Raw,))
        fields = {name: _abbreviated(value) for name, value in given.items() if value is not None}
        self.did(key_id, address, action, {"request": fields}, is_certain=is_certain, is_routine=is_routine)

    def refused(self, key_id: str, address: str, action: str, about: dict[str, Any]) -> None:
        second = int(steady_s())
        if second != self._second:
            self._second, self._refusals = second, 0
        self._refusals += 1
        if self._refusals > REFUSALS_PER_S:
            self._budgets["refused", key_id].left_out[action] += 1
            return
        about = {name: _truncated(value) for name, value in about.items()}
        self._write("refused", key_id, address, action, about)

    def _write(
        self, outcome: str, key_id: str, address: str, action: str, about: dict[str, Any], *, is_routine: bool = False
    ) -> None:
        log = "refused" if outcome == "refused" else "did"
        at = datetime.fromtimestamp(wall_s(), UTC).isoformat(timespec="milliseconds")
        line = {"at": at, "outcome": outcome, "key": key_id or None, "address": address, "action": action, **about}
        size_bytes = len(_encode(line))
        self._latest[log].add(AuditEntry(self._node, at, outcome, key_id or None, address, action, about), size_bytes)
        budget = self._budgets["routine" if is_routine else log, key_id]
        if not budget.rate.allows(steady_s(), KEY_BYTES_PER_DAY / DAY_S / size_bytes):
            budget.left_out[action] += 1
            return
        if budget.left_out:
            line["left_out"] = budget.left_out
            budget.left_out = Counter()
        self._handlers[log].handle(logging.makeLogRecord({"msg": _encode(line).decode()}))

    def close(self) -> None:
        for handler in self._handlers.values():
            handler.close()


def _handler(path: str, suffix: str = "") -> logging.Handler:
    """`suffix` is added to the name of the file, before its extension."""
    if path == TO_STANDARD_ERROR:
        return logging.StreamHandler(sys.stderr)
    file = Path(path).with_stem(Path(path).stem + suffix)
    return RotatingFileHandler(file, maxBytes=FILE_BYTES_MAX, backupCount=FILES_KEPT, delay=True)


def _truncated(value: Any) -> Any:
    is_long = isinstance(value, str) and len(value) > REFUSED_NAME_CHARS
    return f"{value[:REFUSED_NAME_CHARS]}..." if is_long else value


def _abbreviated(value: Any) -> Any:
    """Shortens a list. Entries with a thousand ids, or with ten long ones, would soon push all others
    out of the log. Of a message only the id is written.
    """
    if not isinstance(value, list):
        return value
    named = (item["id"] if isinstance(item, dict) and "data" in item else item for item in value[:LISTED_MAX])
    listed = [item[:LISTED_CHARS_MAX] if isinstance(item, str) else item for item in named]
    return [*listed, f"and {len(value) - LISTED_MAX} others"] if len(value) > LISTED_MAX else listed
