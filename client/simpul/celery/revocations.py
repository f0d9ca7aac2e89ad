"""Keeps revocations in the cache, for tasks with an ETA.

Celery keeps them only in the memory of its workers. A task with an ETA waits in the cluster, and may outlast them all.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Callable, Mapping
from typing import Any

from kombu.exceptions import KombuError
from kombu.utils.functional import maybe_list

from simpul import Simpul, SimpulError
from simpul.celery.envelope import DELAY_S_MAX, Envelope
from simpul.celery.outages import is_transient
from simpul.celery.values import key_part

RECORDED_HEADER = "simpul_revocation_recorded"
"""Marks a command that its sender has recorded. Workers record the commands that lack this header."""
KEPT_S = DELAY_S_MAX + 7 * 24 * 3600.0
"""A worker checks every waiting task at least once in DELAY_S_MAX. The rest is for a backlog, or stopped workers."""
_log = logging.getLogger("simpul.celery")


class Revocations:
    """Each revoked task id and each revoked stamp is a key, whose value is the time of the revocation."""

    def __init__(self, client: Callable[[], Simpul], prefix: str, kept_s: float) -> None:
        self._client = client
        self._prefix = f"{prefix}revoked:"
        self._kept_s = kept_s

    def record(self, message: Any) -> bool:
        """Store what a control command revokes. Returns whether it did. An error does not stop the command."""
        try:
            keys = self._keys_of_command(message.decode())
        except (KombuError, AttributeError, TypeError):
            return False  # the worker reports a command that it cannot read
        if not keys or not self._kept_s:
            return False
        try:
            self._client().put_many(dict.fromkeys(keys, time.time()), ttl=self._kept_s)
        except SimpulError as error:
            _log.warning("A revocation could not be stored, so it may end with the running workers. %s", error)
            return False
        return True

    def find(self, tasks: Mapping[str, tuple[Envelope, float]]) -> set[str] | None:
        """The tags of the revoked tasks. Each task has the time of its publishing. None during an outage.

        A revocation covers tasks that are published later only for as long as Celery's own does, so ids can be reused.
        """
        keys = {tag: self._keys_of_task(message["headers"]) for tag, (message, _) in tasks.items()}
        try:
            revoked_at = self._client().get_many({key for some in keys.values() for key in some}, strong=True)
        except SimpulError as error:
            _log.warning("Cannot check whether %d tasks with an ETA are revoked. %s", len(tasks), error)
            return None if is_transient(error) else set()
        return {
            tag
            for tag, (_, published_at) in tasks.items()
            for key in keys[tag]
            if key in revoked_at and published_at < revoked_at[key] + _worker_state().REVOKE_EXPIRES
        }

    def _keys_of_command(self, command: Any) -> list[str]:
        method, arguments = command.get("method"), command.get("arguments")
        if method in ("revoke", "terminate"):
            return self._keys(maybe_list(arguments.get("task_id")) or [], {})
        if method == "revoke_by_stamped_headers":
            stamps = arguments.get("headers")
            if isinstance(stamps, list):  # from the command line
                stamps = {name: value for name, _, value in (text.partition("=") for text in stamps)}
            return self._keys([], stamps)
        return []

    def _keys_of_task(self, headers: dict[str, Any]) -> list[str]:
        stamps = headers.get("stamps")
        return self._keys([headers.get("id")], stamps if isinstance(stamps, dict) else {})

    def _keys(self, task_ids: list[Any], stamps: dict[str, Any]) -> list[str]:
        names = [f"task:{task_id}" for task_id in task_ids]
        names += [f"stamp:{name}={value}" for name, values in stamps.items() for value in maybe_list(values) or ()]
        return [self._prefix + key_part(name) for name in names]


def is_control_exchange(exchange: str | None) -> bool:
    return exchange is not None and exchange.endswith(".pidbox") and not exchange.startswith("reply.")


def revoke_in_this_worker(message: Envelope) -> None:
    """Celery then discards the task as usual, with its state, its event and its signal."""
    _worker_state().revoked.add(message["headers"].get("id"))


def _worker_state() -> Any:
    from celery.worker import state  # noqa: PLC0415 - programs that only send tasks do not need it

    return state
