"""What the checker of coalescing flags, and what it accepts."""

from typing import Any

from tests.chaos.checkers.coalescing import coalesced_job_begins_after_the_request
from tests.chaos.history import NEMESIS, Event


def event(operation: str, at_ms: float, **values: Any) -> Event:
    return Event("c", operation, "t", at_ms, at_ms + 1, "ok", values={"id": "j", "key": "k", **values})


def rules(*later: Event) -> list[str]:
    history = [event("coalesce", 0, data="old"), event("coalesce", 10, data="new"), *later, event("drained", 99)]
    return [violation.rule for violation in coalesced_job_begins_after_the_request(history)]


def test_only_a_later_delivery_with_the_new_data_is_accepted() -> None:
    assert rules(event("begin", 20, data="new")) == []
    assert rules(event("begin", 20, data="old")) == ["coalesced request dropped"]
    assert rules(event("begin", 5, data="new")) == ["coalesced request dropped"]


def test_only_a_loss_of_data_excuses_a_missing_delivery() -> None:
    assert rules() == ["coalesced job lost"] * 2
    assert rules(event(NEMESIS, 15, loses=True)) == []


def test_delivery_that_redis_may_have_lost_does_not_count() -> None:
    assert rules(event("begin", 3, data="old"), event(NEMESIS, 6, loses=True), event("begin", 20, data="new")) == []
