"""The model's rules for `retrying`, children, cleanups and redrives."""

import itertools
from collections import Counter, defaultdict
from collections.abc import Iterator
from functools import cached_property
from typing import NamedTuple

from tests.job_programs.history import Event, job_id_of
from tests.job_programs.runs import Rules, Run


class _Cleanup(NamedTuple):
    registered: Event
    owner: Run
    """The run that has registered it."""
    runs: list[Run]

    def __str__(self) -> str:
        return f"{self.registered.name} of {self.owner.label}"


class SagaRules(Rules):
    @cached_property
    def _cleanups(self) -> list[_Cleanup]:
        """In the order in which they were stored."""
        owners = {run.begin.receipt: run for run in self._runs}
        cleanups = {}
        for event in self._history.find("registered"):
            runs = [run for run in self._runs if run.begin.id == event.id]
            cleanups.setdefault(event.id, _Cleanup(event, owners[event.receipt], runs))
        return list(cleanups.values())

    def _of_journal(self, run: Run, *kinds: str, **fields: object) -> list[Event]:
        """The events of all runs that share its journal, and those of the driver about its job meanwhile."""
        job_id = run.begin.id
        events = [
            event for other in self._runs if other.journal == run.journal for event in other.find(*kinds, **fields)
        ]
        of_driver = [event for kind in kinds for event in self._history.find(kind, id=job_id, **fields)]
        return events + [event for event in of_driver if self._history.life(event, job_id) == run.life]

    def _has_ended_as(self, run: Run, state: str) -> bool:
        return bool(self._of_journal(run, "ended", "final", state=state))

    def _between_redrives(self, run: Run) -> tuple[object, int]:
        """Equal for the runs that must get the same stored failures."""
        return run.journal, sum(dead.index < run.begin.index for dead in self._history.find("dead", id=run.begin.id))

    def no_job_compensates_and_completes(self) -> Iterator[str]:
        """Between restarts. A job that continues after its `undo` must not complete the work that it has undone."""
        catches = {catch["undo"][0]["name"]: catch for catch in self._operations.values() if catch["op"] == "catch"}
        for run in self._runs:
            for undo in {stored.name for stored in run.find("stored")} & catches.keys():
                undone = catches[undo]["body"][0]["name"]
                if "is_saga" in catches[undo] and self._has_ended_as(run, "done"):
                    yield f"{run.label} has compensated with {undo}, and its job is done"
                elif self._of_journal(run, "stored", "outcome", name=undone):
                    yield f"{run.label} has compensated with {undo}, and its job has completed {undone}"

    def cleanups_run_if_their_job_failed(self) -> Iterator[str]:
        for cleanup in self._cleanups:
            deaths = [dead for dead in self._of_journal(cleanup.owner, "dead") if dead.index > cleanup.registered.index]
            is_drained = self._history.find("final") and cleanup.owner.epoch == len(self._faults("flush"))
            if is_drained and (deaths or self._has_ended_as(cleanup.owner, "cancelled")) and not self._end_of(cleanup):
                yield f"{cleanup} did not run to its end, although its job has failed"

    def cleanups_run_only_if_their_job_failed(self) -> Iterator[str]:
        for cleanup in self._cleanups:
            for first in cleanup.runs[:1]:
                if self._has_ended_as(cleanup.owner, "done"):
                    yield f"{cleanup} has run, although its job is done"
                for run in self._runs:
                    is_later = run.journal == cleanup.owner.journal and run.work[-1].index > first.begin.index
                    if is_later and not (run.is_lost or run.may_linger):
                        yield f"{cleanup} began before {run.label} had ended"

    def _end_of(self, cleanup: _Cleanup) -> int | None:
        ends = [end for run in cleanup.runs for end in run.find("returned") + run.find("step_end", outcome="reject")]
        return min((end.index for end in ends + self._faults("cancel", id=cleanup.registered.id)), default=None)

    def cleanups_run_in_order(self) -> Iterator[str]:
        """The last one first, one at a time, and before the restarted job or the next one of its key."""
        for position, cleanup in enumerate(self._cleanups):
            job, end = cleanup.owner.begin, self._end_of(cleanup)
            later = [
                run
                for other in self._cleanups[:position]
                if other.owner.journal == cleanup.owner.journal
                for run in other.runs
            ]
            later += [
                run
                for run in self._runs
                if (run.begin.key or run.begin.id) == (job.key or job.id)
                and run.journal != cleanup.owner.journal
                and not run.begin.job.startswith("cleanup")
            ]
            for run in later:
                if (
                    end
                    and cleanup.registered.index < run.begin.index < end
                    and not run.is_lost
                    and run.epoch == cleanup.owner.epoch
                ):
                    yield f"{run.label} began before {cleanup} had ended"

    def steps_have_their_own_attempts(self) -> Iterator[str]:
        errors = Counter[tuple[str, object]]()
        for run in self._runs:
            if not self._is_hit(run):
                errors.update((end.name, self._between_redrives(run)) for end in run.find("step_end", outcome="fail"))
            for failure in run.find("failure"):
                if allowed := self._operations[failure.name].get("attempts"):
                    error_type, text, attempts = failure.value
                    is_planned = text.endswith("fails as planned") or (
                        error_type == "TimeoutError" and "timeout_ms" in self._operations[failure.name]
                    )
                    if not is_planned or (error_type != "Reject" and attempts != allowed):
                        yield f"{failure.name} of {run.label} has {allowed} attempts, but failed with {failure.value}"
        for (name, _), count in errors.items():
            if count > self._operations[name].get("attempts", count):
                yield f"{name} has failed {count} times, which is more than its attempts"

    def outcomes_are_replayed(self) -> Iterator[str]:
        """A redrive forgets only a failure."""
        first: dict[object, Event] = {}
        for run in self._runs:
            for event in run.find("outcome", "failure"):
                spans = [self._between_redrives(run), *[run.journal] * (event.kind == "outcome")]
                for earlier in (first.setdefault((event.name, span), event) for span in spans):
                    if (earlier.kind, earlier.value) != (event.kind, event.value):
                        yield f"{event.name} of {run.label} gave {event.value} after {earlier.value}"

    def children_and_cleanups_are_enqueued_once(self) -> Iterator[str]:
        """Once for each journal that their parent has had."""
        ids = defaultdict(set)
        for begin in self._history.find("run"):
            if begin.job.startswith(("child", "cleanup")):
                ids[begin.job, begin.parent].add(begin.id)
        for (job, parent), found in ids.items():
            if len(found) > len({run.life for run in self._runs if run.begin.id == parent}):
                yield f"{job} of {parent} has the ids {sorted(found)}"
            if job.startswith("cleanup") and found - {cleanup.registered.id for cleanup in self._cleanups}:
                yield f"{job} of {parent} has run with an id that no run has registered"

    def children_fail_for_a_reason(self) -> Iterator[str]:
        for event in itertools.chain(self._history.find("outcome"), self._history.find("failure")):
            for outcome in event.value if self._operations[event.name]["op"] == "children" else ():
                if "reason" in outcome and not self._explains(event, outcome["id"], outcome["reason"]):
                    yield f"{event.name} of {self._history.label(event)} has a failure without a cause: {outcome}"

    def _explains(self, event: Event, child_id: str, reason: str) -> bool:
        if reason not in ("cancelled", "expired", "vanished", "result_dropped"):
            return any(run.find("settled", how="bury") for run in self._runs if run.begin.id == child_id)
        # Before an import, the parent's topic is deleted, which may cancel its children on the second topic.
        causes = self._faults("cancel", id=child_id) + self._faults("export_import")
        parent_id = job_id_of(event.receipt)
        causes += self._deaths_in_saga(parent_id)
        return reason == "cancelled" and any(cause.index < event.index for cause in causes)

    def redrives_skip_for_a_reason(self) -> Iterator[str]:
        for skipped in self._history.find("skipped"):
            run = [run for run in self._runs if run.begin.id == skipped.id and run.begin.index < skipped.index][-1]
            if not self._may_be_skipped(run, skipped.reason):
                yield f"a redrive after {run.label} was skipped as {skipped.reason}"

    def _may_be_dead(self, cleanup: _Cleanup) -> bool:
        """An import makes a dead letter of a job whose cancel had not ended."""
        is_imported_as_dead = self._faults("cancel", id=cleanup.registered.id) and self._faults("export_import")
        return bool(is_imported_as_dead) or any(attempt.find("settled", how="bury") for attempt in cleanup.runs)

    def _may_be_skipped(self, run: Run, reason: str) -> bool:
        parent_id = run.begin.parent
        match reason:
            case "cleanup_released":
                return bool(self._of_journal(run, "registered"))
            case "continued_after_failure":
                return bool(self._of_journal(run, "concluded"))
            case "cleanup_dead":
                own = [cleanup for cleanup in self._cleanups if cleanup.owner.begin.id == run.begin.id]
                return any(map(self._may_be_dead, own))
            case "job_restarted":
                return bool(self._history.find("redriven", id=parent_id, restart=True))
            case "parent_undone":
                return self._is_in_saga(parent_id) and bool(self._causes_of_cancel(run.begin.id))
        return False
