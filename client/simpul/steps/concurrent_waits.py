"""Decides whether a request to suspend names the job's other sleeps and waits, so that it waits for all of them."""

from __future__ import annotations

from simpul.api_types import OpenCall, RunJournal, SuspendRequest
from simpul.steps.entries import is_open_pause
from simpul.steps.run import Run

_TIME_LIMIT_SHARE = 0.1


class ConcurrentWaits:
    def __init__(self, run: Run) -> None:
        self._run = run
        self._is_supported = False
        self.is_marked = False
        """Whether a request of this job has had `others`. Then all must."""
        self._started_timers: set[str] = set()
        self._has_ended_call = False

    def on_loaded(self, stored: RunJournal) -> None:
        self._is_supported, self.is_marked = stored.concurrent_waits is not None, bool(stored.concurrent_waits)
        self._started_timers = {step.name for step in stored.steps if is_open_pause(step) and step.until_ms}

    def others(self, name: str, calls: list[OpenCall], *, has_open_steps: bool) -> list[OpenCall] | None:
        """The field of the request for `name`. `calls` are all open sleeps and waits."""
        if self._is_supported:
            self.is_marked |= len(calls) + has_open_steps > 1
        elif len(calls) > 1 and any(call.kind == "wait" for call in calls):
            self._run.attempt.warn_once(
                "waits for %r and %r concurrently, and wakes only for one at a time. That is correct if it needs all "
                "of them. To continue with the first, upgrade all nodes to 0.9.0, or use wait_for_any() or "
                "await_any_signal() with a timeout in place of a sleep.",
                calls[0].name,
                calls[1].name,
            )
        return [call for call in calls if call.name != name] if self.is_marked else None

    def needs_new_run(self, calls: list[OpenCall]) -> bool:
        """The work after each sleep has a time limit of its own, also if several sleeps are over at once."""
        if not (self.is_marked and self._has_ended_call and self._run.has_used_time_limit(_TIME_LIMIT_SHARE)):
            return False
        return any(call.kind == "sleep" and call.name in self._started_timers for call in calls)

    def on_outcome(self) -> None:
        self._has_ended_call = True

    def on_suspended(self, request: SuspendRequest) -> None:
        for call in request.others or ():
            if call.kind == "wait" and call.duration_ms is not None and call.name not in self._started_timers:
                self._run.attempt.warn_once(
                    "starts the timeout of its wait %r only when the sleeps and waits that it called before have "
                    "ended, such as %r. For a common deadline, race the gather of the waits against one job.asleep(). "
                    "Cancel the losers of a race.",
                    call.name,
                    request.name,
                )
                return
