"""The list of withdrawals that Redis did not answer is bounded, and one request cannot fill it."""

import asyncio

import pytest

from simpul_server.error_registry import OutcomeUnknown
from simpul_server.keys import Keys
from simpul_server.store.scripts import withdrawals
from simpul_server.store.scripts.withdrawals import Withdraw, Withdrawals

PARTITION = Keys("simpul").partitions[0]


def done_after_an_outage(*requests: tuple[str, bool]) -> list[str]:
    """Each request is a waiter id, and whether only its places are given up."""
    done: list[str] = []

    async def run() -> None:
        made, is_back, has_retried = Withdrawals(lambda _: False), asyncio.Event(), asyncio.Event()

        def withdrawal(name: str) -> Withdraw:
            async def withdraw() -> None:
                if not is_back.is_set():
                    raise OutcomeUnknown(reason="a test")
                done.append(name)
                has_retried.set()

            return withdraw

        for name, only_places in requests:
            assert not await made.run(PARTITION, name.encode(), withdrawal(name), only_places=only_places)
        is_back.set()
        await has_retried.wait()
        await made.stop()

    asyncio.run(run())
    return done


@pytest.fixture(autouse=True)
def room_for_three(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(withdrawals, "PENDING_MAX", 3)
    monkeypatch.setattr(withdrawals, "RETRY_S", 0)


def test_repeated_queue_withdrawals_of_one_request_are_merged() -> None:
    assert done_after_an_outage(*[("same", True)] * 5, ("same", False), ("other", True)) == ["same", "same", "other"]


def test_withdrawals_beyond_the_limit_are_dropped_with_one_warning(caplog: pytest.LogCaptureFixture) -> None:
    assert done_after_an_outage(*((name, False) for name in "abcde")) == ["a", "b", "c"]
    assert caplog.text.count("are not retried") == 1
