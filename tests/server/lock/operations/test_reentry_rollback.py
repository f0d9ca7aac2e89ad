"""Rollback of a re-entrant acquire whose response was lost, while the owner keeps using the hold."""

import asyncio
from collections.abc import Callable
from typing import Any

import pytest

from simpul_server.api.caller import Caller
from tests.server.lock.operations.nodes import LockNode, at_once, lost

LOCK = {"resource": "r", "owner": "alice"}
ENTRY = {**LOCK, "reentrant": True, "timeout": 0}


class DisconnectingCaller(Caller):
    """A caller whose response is lost. The test decides when the node notices that."""

    def on_response_lost(self, rollback: Callable[[], None]) -> None:
        self._rollback = rollback

    async def leave(self) -> None:
        self._rollback()
        await asyncio.sleep(0.01)


@pytest.mark.parametrize(("meanwhile", "holds"), [("acquire", 3), ("release", 1)])
async def test_retry_does_not_duplicate_an_entry_that_was_not_rolled_back(
    one: LockNode, two: LockNode, meanwhile: str, holds: int
) -> None:
    await two.ask("acquire", **ENTRY)
    await one.ask("acquire", caller := DisconnectingCaller(), **ENTRY, request_id="id")
    await two.ask(meanwhile, **(ENTRY if meanwhile == "acquire" else LOCK))
    await caller.leave()
    assert (await two.ask("acquire", **ENTRY, request_id="id"))["holds"] == holds


@pytest.mark.parametrize("more", [{}, {"request_id": "id"}], ids=["plain", "identified"])
async def test_outcome_is_unknown_if_a_release_has_counted_the_refused_entry(
    one: LockNode, two: LockNode, more: dict[str, Any]
) -> None:
    await two.ask("acquire", **ENTRY)

    def end_delegation_and_release() -> None:
        one.delegation.ends_at = 0.0
        assert at_once(two.ask("release", **LOCK))["holds"] == 1

    one.link.after["lock.acquire"] = end_delegation_and_release
    assert (await one.refusal("acquire", **ENTRY, **more)).code == "outcome_unknown"
    assert (await two.ask("release", **LOCK))["holds"] == 0


@pytest.mark.parametrize("more", [{}, {"request_id": "id"}], ids=["plain", "identified"])
@pytest.mark.parametrize("mode", ["exclusive", "shared"])
async def test_a_first_entry_stays_if_a_release_has_counted_it(
    one: LockNode, two: LockNode, mode: str, more: dict[str, Any]
) -> None:
    """The owner gets no response and retries. The retry reports two holds, and the owner releases one."""
    await one.ask("acquire", caller := DisconnectingCaller(), **ENTRY, mode=mode, **more)
    assert (await two.ask("acquire", **ENTRY, mode=mode))["holds"] == 2
    assert (await two.ask("release", **LOCK))["holds"] == 1
    await caller.leave()
    assert (await two.refusal("acquire", resource="r", owner="bob", timeout=0)).code == "lock_held"


async def test_an_entry_without_a_request_id_stays_if_a_later_entry_has_counted_it(one: LockNode) -> None:
    await one.ask("acquire", **ENTRY)
    await one.ask("acquire", caller := DisconnectingCaller(), **ENTRY)
    assert (await one.ask("acquire", **ENTRY))["holds"] == 3
    await caller.leave()
    assert (await one.ask("release", **LOCK))["holds"] == 2


async def test_entry_without_a_request_id_is_rolled_back_only_once(one: LockNode) -> None:
    """A second call would end the owner's earlier entry."""
    await one.ask("acquire", **ENTRY)
    await one.ask("acquire", caller := DisconnectingCaller(), **ENTRY)
    one.link.after["lock.withdraw"] = lost
    await caller.leave()
    assert (await one.ask("acquire", **ENTRY))["holds"] == 2
    await asyncio.sleep(3)
    assert (await one.ask("release", **LOCK))["holds"] == 1


async def test_grant_after_a_wait_is_rolled_back_with_one_call_and_forgotten(one: LockNode, two: LockNode) -> None:
    await two.ask("acquire", resource="r", owner="bob", ttl_ms=1_000)
    await one.ask("acquire", caller := DisconnectingCaller(), **LOCK)
    await caller.leave()
    assert one.link.calls[-2:] == ["lock.wait", "lock.withdraw"]
    assert one.leases.left_ms() == 0
