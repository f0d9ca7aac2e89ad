"""Checks a history. No rule has a deadline: a fault excuses a run only if the history shows that the run was hit."""

import itertools
from collections import defaultdict
from collections.abc import Iterator
from typing import NamedTuple

from tests.job_programs.history import Event, History
from tests.job_programs.runs import Rules, Run
from tests.job_programs.saga_rules import SagaRules
from tests.job_programs.scenario import Operation, Program, Scenario, batch_of, walk

_NEAR_TIME_LIMIT = 0.8
"""As a share of the limit. Workers wait for their steps until 0.9 of it."""


class Violation(NamedTuple):
    rule: str
    text: str


def check(scenario: Scenario, history: History) -> list[Violation]:
    model, sagas = _Model(scenario, history), SagaRules(scenario, history)
    rules = (
        model.steps_run_once,
        model.runs_outlast_their_steps,
        model.steps_are_abandoned_only_at_the_time_limit,
        model.runs_of_a_key_do_not_overlap,
        model.locks_end_with_their_run,
        model.attempts_fail_for_a_reason,
        model.waits_have_one_outcome,
        model.batches_end_in_order,
        model.jobs_are_not_lost,
        model.jobs_have_their_results,
        model.children_return_their_results,
        sagas.no_job_compensates_and_completes,
        sagas.cleanups_run_if_their_job_failed,
        sagas.cleanups_run_only_if_their_job_failed,
        sagas.cleanups_run_in_order,
        sagas.steps_have_their_own_attempts,
        sagas.outcomes_are_replayed,
        sagas.children_and_cleanups_are_enqueued_once,
        sagas.children_fail_for_a_reason,
        sagas.redrives_skip_for_a_reason,
        model.replays_ask_for_all_stored_steps,
        model.trial_ends,
    )
    return [Violation(rule.__name__, text) for rule in rules for text in rule()]


def unreleased_locks(history: History) -> list[Event]:
    """Locks that a living process has taken, and has neither released nor reported as lost."""
    unreleased = []
    for lock in history.find("locked"):
        (run,) = history.find("run", receipt=lock.receipt)
        if not (
            history.find("releasing", resource=lock.resource, token=lock.token)
            or history.find("lock_lost", receipt=lock.receipt)
            or history.find("fault", name="kill", worker=run.worker)
            or history.find("exited", pid=run.pid)
        ):
            unreleased.append(lock)
    return unreleased


def _in_result(program: Program) -> Iterator[Operation]:
    """The operations whose values a job returns."""
    ignoring = [found for found in walk(program) if found.get("how") == "race" or found["op"] == "catch"]
    ignored = {found["name"] for found in walk(ignoring)}
    return (found for found in walk(program) if found["op"] in ("step", "wait") and found["name"] not in ignored)


class _Model(Rules):
    def steps_run_once(self) -> Iterator[str]:
        """Until a flush or a restart, all executions of a step but one have failed, or a fault interrupted them."""
        of_batches = self._steps_of_batches()
        executions = defaultdict(list)
        for run in self._runs:
            # A restarted job has new children and cleanups, with the same steps.
            owner = run.journal if run.begin.job.startswith(("child", "cleanup")) else run.life
            for step in run.find("step"):
                is_of_imported_batch = step.name in of_batches and self._follows_fault(step, "export_import")
                if not is_of_imported_batch and not self._may_repeat(run, step):
                    executions[step.name, owner].append(run.label)
        for (name, _), labels in executions.items():
            if len(labels) > 1:
                yield f"{name} had its effect in {' and '.join(labels)}, and no fault explains that"

    def _may_repeat(self, run: Run, step: Event) -> bool:
        outcome = next((end.outcome for end in run.find("step_end", name=step.name) if end.index > step.index), None)
        if step is run.find("step", name=step.name)[-1] and run.find("stored", name=step.name):
            return False
        if outcome == "interrupted" and run.has_planned_failure and self._is_in_task_group(step.name):
            return True  # the program's own cancellation
        if outcome == "interrupted" and "timeout_ms" in self._operations[step.name]:
            return True  # a busy machine, or a fault that holds the step
        return outcome in ("fail", "reject") or self._is_hit(run)

    def _is_in_task_group(self, name: str) -> bool:
        groups = [group for group in self._operations.values() if group.get("how") == "task_group"]
        return any(operation["name"] == name for operation in walk(groups))

    def _steps_of_batches(self) -> set[str]:
        """The steps of members and of `then`. An import ends their batch, so a repeat creates another."""
        children = [child for operation in self._operations.values() for child in batch_of(operation)]
        return {child["program"][0]["name"] for child in children}

    def runs_outlast_their_steps(self) -> Iterator[str]:
        for run in self._runs:
            for settled, late in itertools.product(run.find("settled")[:1], run.find("step", "step_end")):
                if late.index > settled.index and not run.may_linger and not self._is_requeued_by_stop(run):
                    yield f"{late.name} of {run.label} was running after the {settled.how} of its delivery"

    def steps_are_abandoned_only_at_the_time_limit(self) -> Iterator[str]:
        """No other step hangs, so the worker itself has blocked it."""
        for run in self._runs:
            if not all(map(self._may_be_at_time_limit, run.find("abandoned"))):
                yield f"{run.label} has abandoned a step, and no time limit explains that"

    def _may_be_at_time_limit(self, event: Event) -> bool:
        """The proxy records a delivery before the run begins, so a slow machine only lengthens the time since then."""
        limit_s = self._scenario.time_limit_s
        return limit_s is not None and any(
            event.receipt in delivered.receipts and event.at - delivered.at >= _NEAR_TIME_LIMIT * limit_s
            for delivered in self._history.find("delivered")
        )

    def runs_of_a_key_do_not_overlap(self) -> Iterator[str]:
        for first, second in itertools.combinations([run for run in self._runs if not run.is_lost], 2):
            is_same_key = (first.begin.key or first.begin.id) == (second.begin.key or second.begin.id)
            if is_same_key and second.begin.index < first.work[-1].index and not first.may_linger:
                yield f"{second.label} began before {first.label} had ended"

    def locks_end_with_their_run(self) -> Iterator[str]:
        """A release may follow the end of the delivery, so a trial waits for it."""
        for lock in unreleased_locks(self._history) if self._history.find("hang") else ():
            yield f"{self._history.label(lock)} never released {lock.resource}"

    def attempts_fail_for_a_reason(self) -> Iterator[str]:
        """Otherwise retries would hide errors of the worker, and attempts that a full Redis has used."""
        for run in self._runs:
            # After a flush, a `then` job may find that its parent is not enqueued again yet.
            is_orphan = run.epoch > 0 and run.begin.job.startswith("then")
            if self._is_hit(run) or is_orphan:
                continue
            # The errors of `retrying` use no attempt of the job, and its stored failure makes a dead letter.
            plain = [end for end in run.find("step_end") if "attempts" not in self._operations[end.name]]
            if not any(end.outcome in ("fail", "reject") for end in plain):
                for settled in run.find("settled"):
                    if settled.how == "nack" or (settled.how == "bury" and not run.find("failure")):
                        yield f"{run.label} failed with {settled.error}"

    def waits_have_one_outcome(self) -> Iterator[str]:
        values = defaultdict(set)
        for run in self._runs:
            for woke in run.find("woke"):
                values[woke.name, run.life].add(woke.value)
        for (name, life), seen in values.items():
            allowed = self.allowed_values(self._operations[name], life)
            if len(seen) > 1 or not seen <= allowed:
                yield f"{name} returned {sorted(seen)} instead of one of {sorted(allowed)}"

    def allowed_values(self, operation: Operation, life: tuple[int, int]) -> set[str]:
        name = operation["name"]
        if operation["op"] == "step":
            return {f"result of {name}"}
        if not operation["signals"]:  # if it has no timeout, the `then` of a batch sends its signal
            return {"timeout" if "ms" in operation else f"{name}: data of {name}"}
        stored = [
            signal
            for signal in self._history.find("signalled", is_stored=True)
            if signal.name in operation["signals"] and self._history.life(signal, signal.id) == life
        ]
        values = {f"{signal.name}: data of {signal.name}" for signal in stored[:1]}
        # A wait for any signal also stores those that come after its timeout.
        may_be_late = "any" in operation and stored and self._history.find("wait", name=name)[0].index < stored[0].index
        return values | {"timeout"} if "ms" in operation and (not stored or may_be_late) else values

    def batches_end_in_order(self) -> Iterator[str]:
        for *members, then in filter(None, map(batch_of, self._operations.values())):
            for run, member in itertools.product(self._runs_of(then["name"]), members):
                ends = [
                    end
                    for other in self._runs_of(member["name"])
                    for end in other.find("settled", "returned") + other.find("step_end", outcome="reject")
                    if other.epoch == run.epoch and vars(end).get("how") in (None, "bury")
                ]
                is_excused = run.is_lost or self._follows_fault(run.begin, "export_import")
                if not is_excused and not any(end.index < run.begin.index for end in ends):
                    yield f"{run.label} began before {member['name']} had ended"

    def jobs_are_not_lost(self) -> Iterator[str]:
        """Only an emptied Redis loses a job, and one of the outbox only after its end."""
        for lost in self._history.find("lost"):
            ends = self._faults("cancel", id=lost.id) + [
                settled
                for run in self._runs_of(lost.job)
                for settled in run.find("settled")
                if settled.how in ("ack", "bury") and settled.index < lost.index
            ]
            if self._history.epoch(lost) == 0:
                yield f"{lost.job} has vanished"
            elif lost.outbox and not ends:
                yield f"{lost.job} has neither a job nor a row in the outbox, and has not ended"

    def jobs_have_their_results(self) -> Iterator[str]:
        """A job that was coalesced has that of the last call which returned its id."""
        for end in self._history.find("ended"):
            if end.state == "cancelled":
                if not self._faults("cancel", id=end.id):
                    yield f"{end.job} is cancelled, but nobody has cancelled it"
            elif end.result is not None or not self._follows_fault(end, "full"):  # a nearly full Redis drops results
                yield from self._check_result(end.job, end.result, self._history.life(end, end.id))

    def children_return_their_results(self) -> Iterator[str]:
        for run in self._runs:
            for event in run.find("outcome"):
                for child, outcome in zip(self._operations[event.name].get("jobs", ()), event.value, strict=True):
                    if "result" in outcome:
                        yield from self._check_result(child["name"], outcome["result"], run.life)

    def _check_result(self, job: str, result: dict[str, str] | None, life: tuple[int, int]) -> Iterator[str]:
        allowed = {found["name"]: self.allowed_values(found, life) for found in _in_result(self._programs[job])}
        allowed["job"] = {job}
        if not result or result.keys() != allowed.keys() or any(result[name] not in allowed[name] for name in allowed):
            yield f"{job} has the result {result} instead of {allowed}"
