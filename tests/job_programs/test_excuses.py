"""Each excuse of the model accepts what it explains, and still flags a violation that is planted beside it."""

from pathlib import Path

import pytest

from tests.job_programs.model import check
from tests.job_programs.scenario import STEP, Fault, Job, Operation, Scenario, Worker
from tests.job_programs.written_histories import (
    Delivery,
    Events,
    check_excuse,
    event,
    excuse,
    fault,
    planted,
    unless_excused,
)


def step(name: str, **options: object) -> Operation:
    return {"op": "step", "name": name, **options}


def job_of(name: str, step_name: str) -> dict[str, object]:
    return {"name": name, "program": [step(step_name)]}


PROGRAM = [
    step("charge"),
    step("timed", timeout_ms=300),
    step("retrying", attempts=1),
    step("timed retry", attempts=1, timeout_ms=300),
    step("batch", batch={"members": [job_of("member", "resize")], "then": job_of("then", "notify")}),
    {"op": "group", "name": "group", "how": "task_group", "branches": [[step("grouped")]]},
    {"op": "wait", "name": "approval", "signals": ["approved"], "ms": 100},
    {"op": "wait", "name": "any", "signals": ["approved"], "ms": 100, "any": True},
    {"op": "children", "name": "children", "jobs": [job_of("child", "ship")]},
    {"op": "on_failure", "name": "undo", "jobs": [job_of("cleanup", "refund")]},
]
STOP = Fault("stop_timeout", STEP, None, 0, after_request=False)
HUNG_STEP = Fault("hung_step", STEP, None, 0, after_request=False)
"""It gives the jobs a time limit of 2 s."""
SCENARIO = Scenario(0, [Job("job", PROGRAM)], [Worker("threads"), Worker("threads", is_old=True)], [STOP, HUNG_STEP])

first, second, third = (Delivery("job", number) for number in (1, 2, 3))
child, child_again, child_last = (Delivery("child", number, parent="job") for number in (1, 2, 3))
then, then_again, then_last = (Delivery("then", number) for number in (1, 2, 3))
cleanup = Delivery("cleanup", parent="job")
stoppable = Delivery("job", 4, pool="async")

FLUSH, IMPORT, CANCEL = fault("flush"), fault("export_import"), fault("cancel", id="job")
RESTART = event("redriven", id="job", restart=True)
REGISTRATION = first.event("registered", name="undo", id="cleanup")


def repeated_step(cause: Events) -> list[Events]:
    """The cause interrupts the first run. Nothing explains that the third repeats the step of the second."""
    interrupted = [first.begin, first.step("charge"), excuse(cause), first.settle("postpone")]
    return [*interrupted, second.run("charge"), planted(third.run("charge"))]


def repeated_step_of_child(cause: Events) -> list[Events]:
    """The cause comes too late for the first two runs."""
    before = [first.begin, REGISTRATION, child.run("ship"), planted(child_again.run("ship"))]
    return [*before, excuse(cause), child_last.run("ship")]


def ended_early(name: str, outcome: str) -> Events:
    return first.begin + unless_excused(first.step(name)) + excuse(first.step(name, outcome))


def late_step(delivery: Delivery) -> Events:
    return delivery.begin + delivery.settle("postpone") + delivery.step("charge")


def leaked_lock(cause: Events) -> list[Events]:
    own, other = (run.begin + run.event("locked", resource="r", token=run.receipt) for run in (first, second))
    return [own, planted(other), excuse(cause), event("hang", pending=[])]


def cancelled_child(cause: Events) -> list[Events]:
    failure = first.event("failure", name="children", value=[{"id": "child", "reason": "cancelled"}])
    return [first.begin, REGISTRATION, planted(failure), excuse(cause), failure]


def skipped_redrive(job: str, reason: str, cause: Events) -> list[Events]:
    skipped, other = (event("skipped", id=job_id, reason=reason) for job_id in (job, "then"))
    return [first.begin, child.begin, then.begin, excuse(cause), skipped, planted(other)]


def woke(delivery: Delivery, value: str) -> Events:
    return delivery.begin + delivery.event("woke", name="approval", value=value)


def stored_failure(delivery: Delivery) -> Events:
    """Each run gets another value."""
    return delivery.begin + delivery.event("failure", name="charge", value=[delivery.receipt])


def failed(delivery: Delivery, name: str) -> Events:
    return delivery.begin + delivery.step(name, "fail") + delivery.settle("nack")


def ended(state: str, job: str = "job") -> Events:
    return event("ended", id=job, job=job, state=state, result=None)


def lost(job: str, *, outbox: bool) -> Events:
    return event("lost", id=job, job=job, outbox=outbox)


def abandoned(delivery: Delivery, after_s: float) -> Events:
    delivered = event("delivered", receipts=[delivery.receipt], at=100 - after_s)
    return delivered + delivery.begin + delivery.event("abandoned", at=100)


def timed_out(name: str) -> Events:
    return first.event("failure", name=name, value=["TimeoutError", "", 1])


CASES: dict[str, dict[str, list[Events]]] = {
    "steps_run_once": {
        "lost delivery": [
            first.begin,
            first.step("charge"),
            unless_excused(first.settle()),
            second.run("charge"),
            planted(third.run("charge")),
        ],
        "lost delivery after a stored step": [
            first.begin,
            first.step("charge"),
            planted(first.event("stored", name="charge")),
            unless_excused(first.settle()),
            second.run("charge"),
        ],
        "time limit": repeated_step(first.event("out_of_time")),
        "lost lock": repeated_step(first.event("lock_lost")),
        "abandoned step": repeated_step(first.event("abandoned")),
        "killed process": repeated_step(fault("kill_child", pid=1)),
        "stop timeout": repeated_step(fault("stop_timeout", worker=1)),
        "flush": repeated_step(FLUSH),
        "restart": repeated_step(RESTART),
        "cancel": repeated_step_of_child(fault("cancel", id="child")),
        "cancelled parent": repeated_step_of_child(CANCEL),
        "restarted parent": repeated_step_of_child(RESTART),
        "dead parent in a saga": repeated_step_of_child(first.settle("bury")),
        "imported parent": repeated_step_of_child(IMPORT),
        "imported batch": [
            then.run("notify"),
            planted(then_again.run("notify")),
            excuse(IMPORT),
            then_last.run("notify"),
        ],
        "failure": [ended_early("charge", "fail"), first.settle(), second.run("charge"), planted(third.run("charge"))],
        "timeout of the step": [
            ended_early("timed", "interrupted"),
            planted(first.step("charge", "interrupted")),
            first.settle(),
            second.run("timed"),
            third.run("charge"),
        ],
        "task group": [
            ended_early("grouped", "interrupted"),
            planted(first.step("charge", "interrupted")),
            first.step("retrying", "fail"),
            first.settle(),
            second.run("grouped"),
            third.run("charge"),
        ],
    },
    "runs_outlast_their_steps": {
        "abandoned step": [late_step(first), excuse(first.event("abandoned")), planted(late_step(second))],
        "time limit of a thread": [
            late_step(first),
            excuse(first.event("out_of_time")),
            planted(late_step(stoppable) + stoppable.event("out_of_time")),
        ],
        "stop timeout": [planted(late_step(then)), excuse(fault("stop_timeout", worker=1)), late_step(first)],
    },
    "steps_are_abandoned_only_at_the_time_limit": {
        "time limit": [
            unless_excused(abandoned(first, 1)),
            excuse(abandoned(first, 1.8)),
            planted(abandoned(second, 1)),
        ],
    },
    "runs_of_a_key_do_not_overlap": {
        "lost delivery": [
            first.begin,
            second.begin,
            planted(third.run("charge")),
            first.step("charge"),
            second.step("charge"),
            unless_excused(first.settle()),
            second.settle(),
        ],
        "abandoned step": [
            first.begin,
            excuse(first.event("abandoned")),
            first.settle(),
            second.begin,
            planted(third.run("charge")),
            first.step("charge"),
            second.step("charge"),
            second.settle(),
        ],
    },
    "locks_end_with_their_run": {
        "lost lock": leaked_lock(first.event("lock_lost")),
        "killed worker": leaked_lock(fault("kill", worker=1)),
        "exited process": leaked_lock(event("exited", pid=1)),
    },
    "attempts_fail_for_a_reason": {
        "fault": [planted(first.run("charge", "nack")), excuse(CANCEL), second.run("charge", "nack")],
        "flush before a batch ends": [excuse(FLUSH), then.run("notify", "nack"), planted(first.run("charge", "nack"))],
        "failure of a plain step": [
            ended_early("charge", "fail"),
            first.settle("nack"),
            planted(failed(second, "retrying")),
        ],
        "stored failure": [
            first.run("charge", "bury"),
            excuse(first.event("failure", name="charge", value=[])),
            planted(stored_failure(second) + second.settle("nack")),
        ],
    },
    "waits_have_one_outcome": {
        "late signal of a wait for any": [
            first.begin,
            first.event("wait", name="approval"),
            excuse(first.event("wait", name="any")),
            event("signalled", id="job", name="approved", is_stored=True),
            first.event("wait", name="any"),
            first.event("woke", name="any", value="timeout"),
            planted(woke(second, "timeout")),
        ],
        "restart": [
            event("signalled", id="job", name="approved", is_stored=True),
            planted(woke(first, "timeout")),
            excuse(RESTART),
            woke(second, "timeout"),
        ],
    },
    "batches_end_in_order": {
        "import": [planted(then.run("notify")), excuse(IMPORT), then_again.run("notify")],
        "lost delivery": [then.begin, unless_excused(then.settle()), planted(then_again.run("notify"))],
    },
    "jobs_are_not_lost": {
        "flush": [planted(lost("then", outbox=False)), excuse(FLUSH), lost("job", outbox=False)],
        "ended job of an outbox": [
            excuse(first.run("charge")),
            FLUSH,
            lost("job", outbox=True),
            planted(lost("then", outbox=True)),
        ],
        "cancelled job of an outbox": [
            excuse(CANCEL),
            FLUSH,
            lost("job", outbox=True),
            planted(lost("then", outbox=True)),
        ],
    },
    "jobs_have_their_results": {
        "cancel": [excuse(CANCEL), ended("cancelled"), planted(ended("cancelled", "then"))],
        "full Redis": [planted(ended("done", "then")), excuse(fault("full")), ended("done")],
    },
    "cleanups_run_if_their_job_failed": {
        "flush": [
            first.begin,
            REGISTRATION,
            ended("cancelled"),
            excuse(FLUSH),
            second.begin,
            planted(second.event("registered", name="undo", id="other")),
            event("final", id="job", state="cancelled"),
        ],
        "cancelled cleanup": [
            first.begin,
            REGISTRATION,
            planted(first.event("registered", name="undo", id="other")),
            excuse(fault("cancel", id="cleanup")),
            event("final", id="job", state="cancelled"),
        ],
    },
    "cleanups_run_only_if_their_job_failed": {
        "lost delivery": [
            first.begin,
            REGISTRATION,
            cleanup.begin,
            first.step("charge"),
            unless_excused(first.settle()),
            planted(second.run("charge")),
        ],
        "abandoned step": [
            first.begin,
            REGISTRATION,
            excuse(first.event("abandoned")),
            first.settle("bury"),
            cleanup.begin,
            first.step("charge"),
            planted(second.run("charge")),
        ],
    },
    "cleanups_run_in_order": {
        "lost delivery": [
            first.begin,
            REGISTRATION,
            RESTART,
            cleanup.begin,
            second.begin,
            unless_excused(second.settle()),
            planted(third.run("charge")),
            cleanup.event("returned"),
        ],
        "flush": [
            first.begin,
            REGISTRATION,
            RESTART,
            cleanup.begin,
            planted(second.run("charge")),
            excuse(FLUSH),
            third.run("charge"),
            cleanup.event("returned"),
        ],
    },
    "steps_have_their_own_attempts": {
        "timeout of the step": [
            first.begin,
            unless_excused(timed_out("retrying")),
            excuse(timed_out("timed retry")),
            planted(first.event("failure", name="timed retry", value=["KeyError", "", 1])),
        ],
        "fault": [
            failed(first, "retrying"),
            excuse(first.event("lock_lost")),
            failed(second, "retrying"),
            planted(failed(third, "retrying")),
        ],
        "redrive": [
            failed(first, "retrying"),
            excuse(event("dead", id="job")),
            failed(second, "retrying"),
            planted(failed(third, "retrying")),
        ],
    },
    "outcomes_are_replayed": {
        "redrive": [
            stored_failure(first),
            excuse(event("dead", id="job")),
            stored_failure(second),
            planted(stored_failure(third)),
        ],
    },
    "children_and_cleanups_are_enqueued_once": {
        "restart": [
            first.begin,
            child.begin,
            excuse(RESTART),
            second.begin,
            Delivery("child", id="second", parent="job").begin,
            planted(Delivery("child", id="third", parent="job").begin),
        ],
    },
    "children_fail_for_a_reason": {
        "cancel": cancelled_child(fault("cancel", id="child")),
        "import": cancelled_child(IMPORT),
        "dead parent in a saga": cancelled_child(first.settle("bury")),
    },
    "redrives_skip_for_a_reason": {
        "released cleanup": skipped_redrive("job", "cleanup_released", REGISTRATION),
        "stored failure": skipped_redrive("job", "continued_after_failure", first.event("concluded")),
        "dead cleanup": skipped_redrive("job", "cleanup_dead", REGISTRATION + cleanup.run("refund", "bury")),
        "cleanup that is cancelled during a move": skipped_redrive(
            "job", "cleanup_dead", REGISTRATION + fault("cancel", id="cleanup") + IMPORT
        ),
        "restarted parent": skipped_redrive("child", "job_restarted", RESTART),
        "undone parent": skipped_redrive("child", "parent_undone", REGISTRATION + CANCEL),
    },
}
"""By rule and excuse: the parts of a history, in order."""


@pytest.mark.parametrize(("rule", "cause"), [(rule, cause) for rule, causes in CASES.items() for cause in causes])
def test_excuse_does_not_hide_a_planted_violation(rule: str, cause: str, tmp_path: Path) -> None:
    check_excuse(check, SCENARIO, rule, CASES[rule][cause], tmp_path)
