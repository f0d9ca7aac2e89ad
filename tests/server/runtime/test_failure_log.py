"""When the failures of background tasks and collectors become warnings."""

import asyncio

import pytest

from simpul_server.error_registry import StoreLoading, StoreRefused
from simpul_server.runtime.failure_log import FORGET_AFTER_S, FailureLog
from simpul_server.runtime.recent_result import READ_TIMEOUT_S, RECENT_S, RecentResult
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend

REFUSED = StoreRefused(reason="ERR no")


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


def warnings(caplog: pytest.LogCaptureFixture) -> list[str]:
    messages = (record.getMessage() for record in caplog.records if record.levelname == "WARNING")
    return ["failing" if "'sweeping' has been failing" in message else "recovered" for message in messages]


@pytest.mark.parametrize(
    ("attempts", "expected"),
    [
        ("A A a", []),
        ("A A A A A", ["failing"]),
        ("A A a A A", []),
        ("A A A a A A A", ["failing", "recovered", "failing"]),
        ("Ab Ab Ab b", ["failing"]),
        ("AB AB AB aB", ["failing"]),
        ("AB AB AB aB ab", ["failing", "recovered"]),
        ("A - - - A a", []),
        ("A A A - - A", ["failing"]),
    ],
)
async def test_failure_of_a_minute_warns_once_per_task(attempts, expected, caplog) -> None:
    """A word stands for 30 s. `A` is a failure of the part a, `a` its success, and `-` an outage of Redis."""
    failures = FailureLog("sweeping")
    for word in attempts.split():
        for letter in word:
            if letter == "-":
                failures.failed(StoreLoading(), "a")
            elif letter.isupper():
                failures.failed(REFUSED, letter.lower())
            else:
                failures.succeeded(letter)
        await asyncio.sleep(30.1)
    assert warnings(caplog) == expected


async def test_part_that_is_no_longer_attempted_ends_its_warning(caplog) -> None:
    failures = FailureLog("sweeping")
    for pause_s in (FORGET_AFTER_S + 1, 61, FORGET_AFTER_S + 1):
        assert warnings(caplog) == []
        failures.failed(REFUSED, "a")
        await asyncio.sleep(pause_s)
    failures.succeeded("b")
    assert warnings(caplog) == ["failing", "recovered"]


async def test_slow_read_is_shared_and_served_only_while_recent() -> None:
    reads = []

    async def read() -> int:
        reads.append(1)
        await asyncio.sleep(5)
        return len(reads)

    result = RecentResult("sweeping", read)
    await result.refresh()
    await result.refresh()
    assert result.value is None
    await asyncio.sleep(60)
    assert result.value == 1
    await asyncio.sleep(RECENT_S)
    assert result.value is None


async def test_read_that_hangs_becomes_a_warning(caplog) -> None:
    result = RecentResult("sweeping", asyncio.Event().wait)
    for _ in range(3):
        await result.refresh()
        await asyncio.sleep(READ_TIMEOUT_S)
    assert warnings(caplog) == ["failing"]
