"""Each excuse of the rules for families still flags a violation that is planted beside it."""

from pathlib import Path

import pytest

from tests.job_programs.families.rules import check
from tests.job_programs.history import job_id_of
from tests.job_programs.scenario import Job, Scenario, Worker
from tests.job_programs.written_histories import Delivery, Events, check_excuse, event, excuse, planted, unless_excused

PROGRAM = [
    {"op": "on_failure", "name": "undo", "jobs": [{"name": "cleanup", "program": []}]},
    {"op": "on_failure", "name": "keyed", "jobs": [{"name": "cleanup", "program": [], "options": {"key": "own"}}]},
    {"op": "children", "name": "children", "jobs": [{"name": "child", "program": []}]},
]
SCENARIO = Scenario(0, [Job("job", PROGRAM)], [Worker("async")], [])

job, next_job = Delivery("job", key="customer"), Delivery("next", key="customer")
child = Delivery("child", owner="job", pool="async")
sibling = Delivery("child", id="sibling", owner="job")
grandchild = Delivery("child", id="grandchild", owner="child")
cleanup, last_cleanup = Delivery("cleanup", owner="job"), Delivery("last cleanup", owner="job")
cleanup_of_child = Delivery("cleanup of child", owner="child")


def begin(delivery: Delivery) -> Events:
    return delivery.begin + delivery.event("life", token=job_id_of(delivery.receipt))


def work(delivery: Delivery, how: str = "ack") -> Events:
    return begin(delivery) + delivery.step("work") + delivery.settle(how)


def register(delivery: Delivery, cleanup_id: str, name: str = "undo") -> Events:
    return delivery.event("registered", name=name, id=cleanup_id)


def command(name: str, job_id: str) -> Events:
    return event("command", name=name, id=job_id, is_applied=True)


def steps_around(cause: Events, delivery: Delivery) -> Events:
    """The cause excuses only the step that follows it."""
    steps = planted(delivery.step("early")) + excuse(cause) + delivery.step("late")
    return begin(delivery) + steps + delivery.settle()


SAGA = begin(job) + register(job, "cleanup")
UNDONE_SAGA = SAGA + cleanup.run("refund")
UNFIT = job.settle("nack", "unknown task")

CASES: dict[str, dict[str, list[Events]]] = {
    "cleanups_have_the_last_word": {
        "lost delivery": [
            UNDONE_SAGA,
            begin(child),
            child.step("work"),
            unless_excused(child.settle()),
            planted(work(sibling)),
        ],
        "step beyond the bound": [UNDONE_SAGA, work(child), excuse(child.event("outlived")), planted(work(sibling))],
        "async step that a suspension abandons": [
            UNDONE_SAGA,
            work(child, "suspend"),
            excuse(child.event("abandoned")),
            planted(work(sibling, "suspend") + sibling.event("abandoned")),
        ],
        "purged child": [UNDONE_SAGA, begin(child), steps_around(command("purge", "child"), grandchild)],
        "redriven cleanup": [
            UNDONE_SAGA,
            begin(child),
            register(child, "cleanup of child"),
            steps_around(command("redrive", "cleanup of child"), cleanup_of_child),
        ],
        "cleanup with its own key": [
            UNDONE_SAGA,
            begin(child),
            unless_excused(register(child, "cleanup of child")),
            excuse(register(child, "cleanup of child", "keyed")),
            work(cleanup_of_child),
            planted(work(grandchild)),
        ],
    },
    "parents_continue_after_all_that_a_child_started": {
        "redriven child": [
            SAGA,
            job.event("failure", name="children"),
            steps_around(command("redrive", "child"), child),
        ],
        "child outside a saga": [
            begin(job),
            unless_excused(register(job, "cleanup")),
            job.event("failure", name="children"),
            work(child),
            planted(work(sibling) + register(sibling, "other")),
        ],
    },
    "cleanups_run_in_reverse_order": {
        "redriven cleanup": [
            SAGA,
            register(job, "last cleanup"),
            work(cleanup),
            steps_around(command("redrive", "last cleanup"), last_cleanup),
        ],
    },
    "cleanups_keep_the_ordering_key": {
        "thread of an earlier run": [
            excuse(begin(next_job)),
            SAGA,
            unless_excused(begin(next_job)),
            next_job.step("work"),
            next_job.settle(),
            planted(work(Delivery("last", key="customer"))),
            work(cleanup),
        ],
        "redriven cleanup": [SAGA, work(next_job), steps_around(command("redrive", "cleanup"), cleanup)],
    },
    "cleanups_run_exactly_if_their_job_failed": {
        "purged job": [SAGA, planted(job.settle("bury")), excuse(command("purge", "job")), event("drained")],
        "cancelled cleanup": [
            SAGA,
            planted(register(job, "other")),
            excuse(command("cancel", "cleanup")),
            event("drained"),
        ],
    },
    "deploys_fail_no_saga": {
        "restart": [SAGA, planted(UNFIT), excuse(command("restart", "job")), UNFIT],
        "no cleanup yet": [
            begin(job),
            unless_excused(register(job, "other")),
            UNFIT,
            register(job, "cleanup"),
            planted(UNFIT),
        ],
    },
    "jobs_fail_for_a_reason": {
        "planned error": [
            begin(job),
            unless_excused(job.settle("nack", "fails")),
            excuse(job.settle("nack", "fails as planned")),
            planted(job.settle("nack", "KeyError")),
        ],
    },
}
"""By rule and excuse: the parts of a history, in order."""


@pytest.mark.parametrize(("rule", "cause"), [(rule, cause) for rule, causes in CASES.items() for cause in causes])
def test_excuse_does_not_hide_a_planted_violation(rule: str, cause: str, tmp_path: Path) -> None:
    check_excuse(check, SCENARIO, rule, CASES[rule][cause], tmp_path)
