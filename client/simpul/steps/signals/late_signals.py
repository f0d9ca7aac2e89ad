"""Finds the signals that have come during a job's last run, in order to warn of those that it has not received."""

from __future__ import annotations

import asyncio
import math
from collections.abc import Callable, Collection
from functools import partial

import msgspec

from simpul.api_types import RunJournal
from simpul.error import SimpulError
from simpul.queue.message import in_job_context
from simpul.steps.lifecycle.delivery import journal_request
from simpul.steps.lifecycle.run import Run
from simpul.steps.storage.journal import Journal
from simpul.transport.call import Reply, call

_TIMEOUT_S = 5.0
_TIME_LIMIT_SHARE = 0.1


class LateSignalCheck:
    """One request after the function has returned. The job keeps its result, whatever happens meanwhile."""

    def __init__(self, run: Run, journal: Journal, warn_of_unread: Callable[[Collection[str]], None]) -> None:
        self._run = run
        self._loaded = journal.signals
        self._warn_of_unread = warn_of_unread
        self._request = call(journal_request(run.attempt), is_optional=True)
        self._timeout_s = min(_TIMEOUT_S, (run.attempt.time_limit_s or math.inf) * _TIME_LIMIT_SHARE)

    @staticmethod
    def is_possible(run: Run) -> bool:
        """It needs the delivery, and must end well before the time limit."""
        return not run.attempt.message.is_settled and not run.has_used_time_limit(1 - 2 * _TIME_LIMIT_SHARE)

    def perform(self) -> None:
        try:
            self._on_reply(self._run.client._call(self._request, timeout_s=self._timeout_s))
        except SimpulError as error:
            self._on_error(error)

    async def perform_async(self) -> None:
        try:
            self._on_reply(await self._run.client._call(self._request, timeout_s=self._timeout_s))
        except SimpulError as error:
            self._on_error(error)
        except asyncio.CancelledError:
            if self._run.attempt.interruption is None or (task := asyncio.current_task()) is None:
                raise
            task.uncancel()
            self._report(self._loaded)

    def _on_reply(self, reply: Reply) -> None:
        self._report([signal.name for signal in msgspec.json.decode(reply.body, type=RunJournal).signals])

    def _on_error(self, error: SimpulError) -> None:
        self._run.attempt.warn_once("could not check for unreceived signals: %s", error)
        self._report(self._loaded)

    def _report(self, signals: Collection[str]) -> None:
        in_job_context(self._run.attempt.message, partial(self._warn_of_unread, signals))
