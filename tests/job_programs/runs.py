"""Groups the events of a history by delivery, for the rules of the model."""

from collections.abc import Iterator
from dataclasses import dataclass, field

from tests.job_programs.history import Event, History
from tests.job_programs.scenario import Scenario

_CANNOT_BE_STOPPED = ("threads", "django", "typescript")


@dataclass
class Run:
    """One delivery of a job, with the events that have its receipt."""

    begin: Event
    label: str
    life: tuple[int, int]
    events: list[Event] = field(default_factory=list)

    def find(self, *kinds: str, **fields: object) -> list[Event]:
        return [event for event in self.events if event.kind in kinds and fields.items() <= vars(event).items()]

    @property
    def epoch(self) -> int:
        return self.life[0]

    @property
    def journal(self) -> tuple[str, tuple[int, int]]:
        """Equal for the runs that share a journal."""
        return self.begin.id, self.life

    @property
    def is_lost(self) -> bool:
        """The node has accepted no end of the delivery: it expired, its worker died, or Redis lost it."""
        return not self.find("settled")

    @property
    def is_out_of_time(self) -> bool:
        errors = [settled.error or "" for settled in self.find("settled")]
        return bool(self.find("out_of_time")) or any("for more than" in error for error in errors)

    @property
    def may_linger(self) -> bool:
        """Whether the worker has given up a thread or a promise, which it cannot stop."""
        return bool(self.find("abandoned")) or (self.is_out_of_time and self.begin.pool in _CANNOT_BE_STOPPED)

    @property
    def is_awaited(self) -> bool:
        """Whether a cleanup must follow its steps. Near the time limit, a suspension waits only for threads."""
        has_left_step = self.find("abandoned") and self.find("settled", how="suspend")
        if has_left_step and self.begin.pool in ("async", "typescript"):
            return False
        return not (self.is_lost or self.find("outlived"))

    @property
    def has_planned_failure(self) -> bool:
        return bool(self.find("failure")) or any(end.outcome in ("fail", "reject") for end in self.find("step_end"))

    @property
    def work(self) -> list[Event]:
        return self.find("run", "step", "step_end", "returned")


class Rules:
    """What all rules know of a trial, and the rules for every kind of scenario."""

    def __init__(self, scenario: Scenario, history: History) -> None:
        self._scenario, self._history = scenario, history
        self._operations = {operation["name"]: operation for operation in scenario.operations()}
        self._programs = scenario.programs()
        runs = {
            begin.receipt: Run(begin, history.label(begin), history.life(begin, begin.id))
            for begin in history.find("run")
        }
        for event in history.events():
            if run := runs.get(vars(event).get("receipt")):
                run.events.append(event)
        self._runs = list(runs.values())

    def trial_ends(self) -> Iterator[str]:
        yield from (f"the {crash.worker} worker has exited by itself" for crash in self._history.find("crash"))
        yield from (f"no more progress, with the jobs {hang.pending}" for hang in self._history.find("hang"))

    def replays_ask_for_all_stored_steps(self) -> Iterator[str]:
        """The programs are deterministic, so this warning is false, also for nested steps and the losers of races."""
        return (unasked.text for unasked in self._history.find("unasked"))

    def _faults(self, name: str, **fields: object) -> list[Event]:
        return self._history.find("fault", name=name, **fields)

    def _follows_fault(self, event: Event, name: str) -> bool:
        """A fault is recorded before it strikes, so it explains no earlier event."""
        return any(fault.index < event.index for fault in self._faults(name))

    def _is_hit(self, run: Run) -> bool:
        """Whether a fault may have interrupted its steps."""
        if run.is_lost or run.is_out_of_time or run.find("lock_lost", "abandoned") or self._is_requeued_by_stop(run):
            return True
        faults = self._causes_of_cancel(run.begin.id) + self._faults("kill_child", pid=run.begin.pid)
        return any(fault.index < run.find("settled")[0].index for fault in faults)

    def _is_requeued_by_stop(self, run: Run) -> bool:
        """Its threads may continue until their process exits, but not until the job's next run."""
        stops = self._faults("stop_timeout", worker=run.begin.worker) + self._faults("stop", worker=run.begin.worker)
        requeues = run.find("settled", how="postpone")
        follows_stop = any(stop.index < requeue.index for stop in stops for requeue in requeues)
        return self._scenario.has_fault("stop_timeout") and follows_stop

    def _causes_of_cancel(self, job_id: str) -> list[Event]:
        """A child is also cancelled with its parent, and when that is restarted, is deleted, or dies in a saga."""
        causes = self._faults("cancel", id=job_id)
        for begin in self._history.find("run", id=job_id)[:1]:
            if begin.job.startswith("child"):
                causes += self._causes_of_cancel(begin.parent) + self._faults("export_import")
                causes += self._history.find("redriven", id=begin.parent, restart=True)
                causes += self._deaths_in_saga(begin.parent)
        return causes

    def _lineage(self, job_id: str | None) -> list[str]:
        """The ids of the job and its ancestors."""
        runs = self._history.find("run", id=job_id)
        return [runs[0].id, *self._lineage(runs[0].parent)] if runs else []

    def _is_in_saga(self, job_id: str) -> bool:
        lineage = self._lineage(job_id)
        return any(run.find("registered") for run in self._runs if run.begin.id in lineage)

    def _deaths_in_saga(self, job_id: str) -> list[Event]:
        runs = [run for run in self._runs if run.begin.id == job_id] if self._is_in_saga(job_id) else []
        return [death for run in runs for death in run.find("settled", how="bury")]

    def _runs_of(self, job: str) -> list[Run]:
        return [run for run in self._runs if run.begin.job == job]
