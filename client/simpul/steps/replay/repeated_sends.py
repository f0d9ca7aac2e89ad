"""Refuses a `Job.send` outside of steps that a replay would repeat. Each repeat would add another signal."""

from __future__ import annotations

import msgspec

from simpul.api_types import RunJournal, StepsRequest
from simpul.common.exceptions.misfit_errors import as_misfit
from simpul.error import SimpulError
from simpul.queue.message import Attempt
from simpul.queue.settling import delivery_of
from simpul.steps.replay.replay_check import ReplayCheck
from simpul.steps.storage.entries import kind_of
from simpul.transport.call import Flow, call


class RepeatedSends:
    """A run is a replay until it calls the last sleep, wait or children that an earlier run has stored."""

    def __init__(self, attempt: Attempt, replay_check: ReplayCheck) -> None:
        self._attempt = attempt
        self._replay_check = replay_check
        self._is_loaded = False
        self._last_pause: str | None = None
        self._sent: str | None = None
        """The name of a signal that this run has sent outside of steps."""

    def on_loaded(self, stored: RunJournal) -> None:
        pauses = (step.name for step in reversed(stored.steps) if kind_of(step) != "step" and not step.nested)
        self._last_pause = next(pauses, None)
        self._is_loaded = True

    def check(self, name: str, *, may_load: bool) -> Flow[None]:
        """Only the worker's own client `may_load` the journal, because another one may lead to another cluster."""
        if may_load and not self._is_loaded:
            yield from self._load()
        if self._last_pause is not None and not self._replay_check.was_asked(self._last_pause):
            raise as_misfit(
                RuntimeError(
                    f"The job sends {name!r} outside a step and before {self._last_pause!r}, so each replay would send "
                    "that signal again. Call Job.send() inside a step."
                )
            )
        self._sent = name

    def warn_of_send_before_suspension(self) -> None:
        """`check` cannot recognize a replay that follows a back-off, or a sleep or wait that began before the send."""
        if self._sent is not None:
            self._attempt.warn_once(
                "has sent %r outside a step and is now suspended, so its replay will send that signal again, or fail. "
                "Call Job.send() inside a step.",
                self._sent,
            )

    def _load(self) -> Flow[None]:
        try:
            reply = yield call(StepsRequest(**delivery_of(self._attempt.message)))
        except SimpulError as error:
            if error.retry != "no":  # otherwise the delivery has ended, as when the job has acknowledged it itself
                raise
        else:
            self.on_loaded(msgspec.json.decode(reply.body, type=RunJournal))
