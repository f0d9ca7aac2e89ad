"""The availability checker flags a failed request only if every fault was harmless."""

import pytest

from tests.chaos.checkers.availability import no_request_fails_needlessly
from tests.chaos.history import LOST, NEMESIS, Event


@pytest.mark.parametrize(
    ("code", "is_harmless", "is_flagged"),
    [
        ("store_busy", True, True),
        ("connection:TimeoutError", True, True),
        ("store_busy", False, False),
        ("lock_held", True, False),
        (LOST, True, False),
    ],
)
def test_unavailability_is_flagged_under_a_harmless_fault(code: str, is_harmless: bool, is_flagged: bool) -> None:
    fault = Event("", NEMESIS, "stall", 0, 10, "ok", values={"is_harmless": is_harmless})
    request = Event("c1", "acquire", "r0", 1, 2, "refused", code)
    assert bool(no_request_fails_needlessly([fault, request])) == is_flagged
