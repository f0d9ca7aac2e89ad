"""Sample tasks and steps, and a way to run one job body on either client."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from simpul import AsyncSimpul, Job, Reject, RunningJob, current_job
from simpul.testing import SimpulFixture


@dataclass
class Scan:
    photo: int


def scan(photo: int) -> Scan:
    if photo < 0:
        raise Reject("no such photo")
    return Scan(photo)


@dataclass
class Flaky:
    failures: int
    error: Callable[[], Exception] = lambda: ConnectionError("refused")
    calls: int = 0

    def run(self) -> Scan:
        self.calls += 1
        if self.calls <= self.failures:
            raise self.error()
        return Scan(self.calls)

    async def arun(self) -> Scan:
        return self.run()


def start(sp: SimpulFixture, body: Callable[[RunningJob], Any], asp: AsyncSimpul | None = None) -> Job[Any]:
    async def run_async() -> Any:
        return await body(current_job())

    if asp:
        asp.task("jobs", name="main")(run_async)
    else:
        sp.task("jobs", name="main")(lambda: body(current_job()))
    return sp.enqueue("jobs", "main", keep=10**6, key="order-7")
