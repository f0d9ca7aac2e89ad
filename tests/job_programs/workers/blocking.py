"""The interpreter for blocking Python. Branches run in threads of their own."""

from concurrent.futures import FIRST_COMPLETED, ThreadPoolExecutor, as_completed, wait
from contextvars import copy_context
from typing import Any
from urllib.parse import urlencode
from urllib.request import urlopen

from simpul import Simpul

from tests.job_programs.workers.reporting import (
    SETTINGS,
    Run,
    Values,
    caught_by,
    merged,
    register,
    seconds_of,
    step_result,
)

sp = Simpul(SETTINGS["url"], timeout=SETTINGS["timeout_s"])
if SETTINGS["outbox"] == "sqlalchemy":
    from tests.job_programs.workers.with_sqlalchemy import add_outbox

    add_outbox(sp)


def _interpret(argument: dict[str, Any]) -> Values:
    run = Run(argument)
    return run.returned(sequence(run, argument["program"]))


def _with_new_argument(argument: dict[str, Any], added_by_deploy: bool) -> Values:
    raise AssertionError("no job has this argument")


TASKS = register(sp, _interpret, _with_new_argument)
interpret = TASKS[SETTINGS["topic"]]


def sequence(run: Run, program: list[dict[str, Any]]) -> Values:
    return merged([OPERATIONS[operation["op"]](run, operation) for operation in program])


def begin(run: Run, operation: dict[str, Any]) -> Values:
    return run.began(run.job.step(operation["name"], run.begin_function()))


def step(run: Run, operation: dict[str, Any]) -> Values:
    def work() -> dict[str, Any]:
        values = sequence(run, operation.get("body", []))
        if "batch" in operation:
            sp.batch(**run.batch_arguments(interpret, operation))
        if signal := operation.get("signal"):
            sp.job(run.job.topic, run.argument["parent"]).signal(signal, f"data of {signal}")
        url = f"{SETTINGS['url']}/step?{urlencode(run.step_query(operation['name']))}"
        with run.effect(operation["name"]) as outcomes, urlopen(url) as response:  # noqa: S310
            outcomes.append(response.read().decode())
        return step_result(operation, values)

    with run.reporting_outcome(operation):
        return run.steps_for(operation).step(operation["name"], work)["values"]


def sleep(run: Run, operation: dict[str, Any]) -> Values:
    run.job.sleep(operation["name"], seconds_of(operation))
    return {}


def wait_for(run: Run, operation: dict[str, Any]) -> Values:
    name = operation["name"]
    run.report("wait", name=name)
    try:
        if "queue" in operation:
            (winner,), data = operation["signals"], run.job.receive(operation["queue"])
        elif "any" in operation:
            winner, data = run.job.wait_for_any(operation["any"], seconds_of(operation))
        else:
            winner, data = name, run.job.wait_for(name, seconds_of(operation))
    except TimeoutError:
        return run.woke(name, "timeout")
    return run.woke(name, f"{winner}: {data}")


def lock(run: Run, operation: dict[str, Any]) -> Values:
    with run.reporting_lost_lock(), run.lock(sp, operation) as held, run.holding(held):
        return sequence(run, operation["body"])


def group(run: Run, operation: dict[str, Any]) -> Values:
    pool = ThreadPoolExecutor(len(operation["branches"]))
    futures = [pool.submit(copy_context().run, sequence, run, branch) for branch in operation["branches"]]
    pool.shutdown(wait=operation["how"] == "task_group")
    if operation["how"] == "race":
        wait(futures, return_when=FIRST_COMPLETED).done.pop().result()
        return {}
    return merged([future.result() for future in as_completed(futures)])


def children(run: Run, operation: dict[str, Any]) -> Values:
    name, calls = operation["name"], run.calls(TASKS, operation)
    with run.reporting_outcome(operation) as results:
        if "single" in operation:
            results.append(run.job.child(name, *calls))
        else:
            results.extend(run.job.children(name, calls, return_failures="return_failures" in operation))
    return {}


def on_failure(run: Run, operation: dict[str, Any]) -> Values:
    run.job.on_failure(operation["name"], *run.calls(TASKS, operation))
    return {}


def catch(run: Run, operation: dict[str, Any]) -> Values:
    try:
        sequence(run, operation["body"])
    except caught_by(operation):
        sequence(run, operation["undo"])
        if "is_saga" in operation:
            raise
    return {}


OPERATIONS = {"step": step, "sleep": sleep, "wait": wait_for, "lock": lock, "group": group}
OPERATIONS |= {"begin": begin, "children": children, "on_failure": on_failure, "catch": catch}
