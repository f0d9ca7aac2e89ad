"""What the Python interpreters share: the settings of the trial, and the events of a run."""

import json
import logging
import os
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import simpul
from simpul import JobCancelled, LockLost, Reject, TimeLimitExceeded, current_job

from tests.job_programs.history import History

Values = dict[str, Any]
"""The value of each step and wait, by its name."""

SETTINGS = json.loads(os.environ["JOB_PROGRAMS"])
history = History(Path(SETTINGS["history"]))


class PlannedFailure(Exception):
    pass


@dataclass
class Life:
    """The result of `begin`."""

    token: str


@dataclass
class ChangedLife(Life):
    added_by_deploy: bool


def register(sp: Any, function: Callable[..., Any], with_new_argument: Callable[..., Any]) -> dict[str, Any]:
    """The task of each topic, in the version that is deployed."""
    name = "renamed" if SETTINGS["version"] == "renamed_task" else SETTINGS["task"]
    deployed = with_new_argument if SETTINGS["version"] == "new_argument" else function
    options = {"name": name, "keep": SETTINGS["keep_s"], "time_limit": SETTINGS["time_limit_s"], "concurrency": 3}
    topics = [sp.topic(topic, visibility=SETTINGS["lease_s"]) for topic in SETTINGS["topics"]]
    return {topic.name: sp.task(topic, **options)(deployed) for topic in topics}


def _report_warnings(record: logging.LogRecord) -> bool:
    text = record.getMessage()
    if "continues without them" in text:
        history.add("abandoned", receipt=current_job().message.receipt)
    if re.search(r"has waited \d\d+ s", text):
        history.add("outlived", receipt=current_job().message.receipt)
    if "never asked for" in text:
        history.add("unasked", text=text)
    return True


logging.getLogger("simpul").addFilter(_report_warnings)


class Run:
    """One delivery of a job."""

    def __init__(self, argument: dict[str, Any]) -> None:
        self.job, self.argument = current_job(), argument
        self._token: str | None = None
        place = {"pid": os.getpid(), "worker": SETTINGS["worker"], "pool": SETTINGS["kind"]}
        place |= {"topic": self.job.topic, "parent": argument.get("parent"), "owner": argument.get("owner")}
        self.report("run", job=argument["name"], id=self.job.id, key=self.job.key, **place)

    def report(self, kind: str, **fields: object) -> None:
        history.add(kind, receipt=self.job.message.receipt, **fields)

    def begin_function(self) -> Callable[[], Life]:
        def original() -> Life:
            return Life(self.job.message.receipt)

        def changed() -> ChangedLife:
            return ChangedLife(self.job.message.receipt, added_by_deploy=True)

        return changed if SETTINGS["version"] == "new_result_field" else original

    def began(self, life: Life) -> Values:
        self._token = life.token
        self.report("life", token=life.token)
        return {}

    def step_query(self, name: str) -> dict[str, str]:
        return {"receipt": self.job.message.receipt, "name": name}

    @contextmanager
    def effect(self, name: str) -> Iterator[list[str]]:
        """The block adds the outcome that the proxy has chosen. A failure is raised at its end."""
        outcomes = ["interrupted"]
        self.report("step", name=name)
        try:
            yield outcomes
        finally:
            self.report("step_end", name=name, outcome=outcomes[-1])
            try:
                self.job.check()
            except TimeLimitExceeded:
                self.report("out_of_time")
            except JobCancelled:
                pass  # the step ignores it
        if outcomes[-1] != "done":
            raise (Reject if outcomes[-1] == "reject" else PlannedFailure)(f"{name} fails as planned")

    def lock(self, sp: Any, operation: dict[str, Any]) -> Any:
        name, options = f"{SETTINGS['topic']}:{operation['resource']}", {"ttl": SETTINGS["lease_s"], "wait": None}
        return sp.semaphore(name, limit=1, **options) if "is_semaphore" in operation else sp.lock(name, **options)

    @contextmanager
    def reporting_lost_lock(self) -> Iterator[None]:
        """Around the lock's block: for a loss that only the release finds."""
        try:
            yield
        except LockLost:
            self.report("lock_lost")
            raise

    @contextmanager
    def holding(self, held: Any) -> Iterator[None]:
        """Inside the lock's block: for a loss that another error would hide."""
        self.report("locked", resource=held.names[0], token=held.token)
        try:
            yield
        finally:
            with suppress(LockLost), self.reporting_lost_lock():
                held.check()

    def batch_arguments(self, task: Any, operation: dict[str, Any]) -> dict[str, Any]:
        def call(child: dict[str, Any]) -> Any:
            return task.options(id=child.get("id")).call(child | {"parent": self.job.id})

        batch = operation["batch"]
        return {"calls": [*map(call, batch["members"])], "then": call(batch["then"]), "id": operation["name"]}

    def steps_for(self, operation: dict[str, Any], **options: float) -> Any:
        if "attempts" not in operation:
            return self.job
        return self.job.retrying(attempts=operation["attempts"], backoff=operation["backoff_ms"] / 1000, **options)

    def calls(self, tasks: dict[str, Any], operation: dict[str, Any]) -> list[Any]:
        task = tasks[SETTINGS["topics"][1] if "elsewhere" in operation else self.job.topic]
        origin = {"parent": self.job.id, "owner": self._token}
        calls = [task.options(**job.get("options", {})).call(job | origin) for job in operation["jobs"]]
        return calls * operation.get("copies", 1)

    @contextmanager
    def reporting_outcome(self, operation: dict[str, Any]) -> Iterator[list[Any]]:
        """Around a step or children. The block adds the results of the children."""
        name, results = operation["name"], []
        if operation["op"] == "step" and "attempts" not in operation:
            yield results
            return
        try:
            yield results
        except simpul.StepFailed as failed:
            self.report("failure", name=name, value=[failed.error_type, failed.error, failed.attempts])
            raise
        except simpul.JobFailed as failed:
            self.report("failure", name=name, value=[_outcome_of_child(failed)])
            raise
        self.report("outcome", name=name, value=[*map(_outcome_of_child, results)])

    def woke(self, name: str, value: str) -> Values:
        self.report("woke", name=name, value=value)
        return {name: value}

    def returned(self, values: Values) -> Values:
        self.report("returned")
        return values | {"job": self.argument["name"]}


def _outcome_of_child(result: Any) -> dict[str, Any]:
    return {"id": result.id, "reason": result.reason} if isinstance(result, simpul.JobFailed) else {"result": result}


def caught_by(operation: dict[str, Any]) -> tuple[type[Exception], ...]:
    """The client of a release lacks `StepFailed`, so it is not imported by name."""
    return (PlannedFailure,) if "any_error" in operation else (simpul.StepFailed, simpul.JobFailed)


def step_result(operation: dict[str, Any], values: Values) -> dict[str, Any]:
    name = operation["name"]
    return {"values": values | {name: f"result of {name}"}, "padding": "x" * operation.get("padding", 0)}


def seconds_of(operation: dict[str, Any]) -> Any:
    return operation["ms"] / 1000 if "ms" in operation else None


def merged(parts: list[Values]) -> Values:
    return {name: value for part in parts for name, value in part.items()}
