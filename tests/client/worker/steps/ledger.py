"""Steps whose effects are written to a ledger, and a way to run their job to its end."""

from collections import Counter
from collections.abc import Callable
from typing import Any

from simpul import Job
from simpul.tasks.jobs import finding
from simpul.testing import SimpulFixture

HOUR_S = 3600


class CardDeclined(Exception):
    def __init__(self, code: str) -> None:
        super().__init__("Your card was declined.")
        self.code = code


class Ledger(list[str]):
    """The effects that have succeeded, in order."""

    def __init__(self) -> None:
        self.calls = Counter[str]()

    def do(self, effect: str, failures: int = 0, error: Callable[[], Exception] = ConnectionError) -> str:
        """Fails in its first calls."""
        self.calls[effect] += 1
        if self.calls[effect] <= failures:
            raise error()
        self.append(effect)
        return effect

    async def ado(self, effect: str, failures: int = 0, error: Callable[[], Exception] = ConnectionError) -> str:
        return self.do(effect, failures, error)


def pass_hours(sp: SimpulFixture, hours: int = 1) -> None:
    sp.drain(retry=True)
    for _ in range(hours):
        sp.advance(HOUR_S)
        sp.drain(retry=True)


def stored_journal(job: Job[Any]) -> str:
    """The job with all that its journal has, as JSON. `status` leaves out the results."""
    return job._topic._client._run(finding(job._topic, job.id, 0)).decode()
