"""Checks all topics of a program, prints the findings, and decides the exit code."""

from __future__ import annotations

import asyncio
import traceback
from collections.abc import Callable, Sequence
from enum import IntEnum
from typing import Any

from simpul.common.deploy_check_mode import WorkersInDeployCheck, checking_deploy
from simpul.common.output.wording import counted
from simpul.error import SimpulError
from simpul.errors import ScopeMissing
from simpul.tasks.functions import TaskTable
from simpul.worker.checks.rival_workers import refuse_rival_workers
from simpul.worker.checks.start_checks import require_all_decorators
from simpul.worker.registration import RegisteredWorker
from simpul.worker_program.check.topic_check import FallbackCheck, TopicCheck, label_of
from simpul.worker_program.loading import NoWorkers, Program, is_async

_LIMITS = (
    "The check runs no task's function, so it cannot see renamed steps, or stored results that no longer fit their "
    "types."
)


class Verdict(IntEnum):
    """The exit code."""

    FITS = 0
    MISFITS = 1
    INCOMPLETE = 2


class DeployCheck:
    """`show` gets the lines of the report, and `show_error` the progress and what keeps the check from running."""

    def __init__(
        self,
        show: Callable[[str], None],
        show_error: Callable[[str], None],
        check_fallback: FallbackCheck | None = None,
    ) -> None:
        self._show = show
        self._show_error = show_error
        self._check_fallback = check_fallback
        self._is_complete = True

    def run(self, program: Program) -> Verdict:
        with checking_deploy():
            workers = self._load(program)
            checks = self._plan(workers)
            self._check_topics(checks)
        checked_topics = {check.worker.topic.name for check in checks}
        for topic in sorted({topic for check in checks for topic in check.child_topics} - checked_topics):
            self._show(f"{topic}: not checked, but these jobs wait for children there. Check its program too.")
        return self._conclude(checks)

    def _load(self, program: Program) -> list[RegisteredWorker]:
        """Returns no workers if the program could not start, or has no tasks."""
        try:
            workers = program.load()
            refuse_rival_workers(workers)
            for worker in workers:
                require_all_decorators(worker)
        except (NoWorkers, WorkersInDeployCheck) as error:
            self._cannot_check(program.target, str(error))
            return []
        except (Exception, SystemExit):  # a program that exits with 0 while it is imported has not been checked
            for line in traceback.format_exc().splitlines():
                self._show_error(line)
            self._cannot_check(program.target, "It fails to load.")
            return []
        if not any(isinstance(worker.handler, TaskTable) for worker in workers):
            self._cannot_check(program.target, "It has no tasks, and only the calls of tasks can be checked.")
        return workers

    def _plan(self, workers: Sequence[RegisteredWorker]) -> list[TopicCheck]:
        """One check for each topic or subscription that has tasks."""
        checks: list[TopicCheck] = []
        for worker in sorted(workers, key=label_of):
            if not isinstance(worker.handler, TaskTable):
                self._show(f"{label_of(worker)}: not checked, because it has a worker of messages, and no tasks")
            elif not any(check.adopt(worker, worker.handler) for check in checks):
                checks.append(TopicCheck(worker, worker.handler, self._check_fallback, self._show_error))
        return checks

    def _check_topics(self, checks: Sequence[TopicCheck]) -> None:
        for check in checks:
            label = label_of(check.worker)
            try:
                _perform(check)
            except SimpulError as error:
                for line in check.misfits.lines():
                    self._show(f"{label}: {line}")
                self._cannot_check(label, str(error))
                if isinstance(error, ScopeMissing):
                    continue
                break  # each further topic would wait for the same error
            for line in check.lines():
                self._show(line)

    def _cannot_check(self, subject: str, problem: str) -> None:
        self._is_complete = False
        self._show_error(f"Cannot check {subject}: {problem}")

    def _conclude(self, checks: Sequence[TopicCheck]) -> Verdict:
        jobs = sum(check.misfits.by_kind["job"] for check in checks)
        cleanups = sum(check.misfits.by_kind["held cleanup"] for check in checks)
        if any(check.misfits.by_kind["dead letter"] for check in checks):
            self._show("Dead letters do not count, because they run only if you redrive them.")
        if jobs or cleanups:
            self._show(f"This code does not fit {counted(jobs, 'job')} and {counted(cleanups, 'held cleanup')}.")
        elif self._is_complete:
            self._show("This code fits all jobs and held cleanups that were checked.")
        if self._is_complete:
            self._show(_LIMITS)
        else:
            self._show_error("The check is incomplete.")
        if jobs or cleanups:
            return Verdict.MISFITS
        return Verdict.FITS if self._is_complete else Verdict.INCOMPLETE


def _perform(check: TopicCheck) -> None:
    """A blocking program's calls are read outside of an event loop, as its validators may use a blocking ORM."""
    if is_async(check.worker):
        asyncio.run(_perform_async(check.worker.client, check))
    else:
        check.worker.client._run(check.run())


async def _perform_async(client: Any, check: TopicCheck) -> None:
    async with client:
        await client._run(check.run())
