"""A gap excuses missing items, and no wrong text that is planted beside it."""

import pytest

from tests.harness.clients.stream_text import GAP, Item, begin, value
from tests.job_programs.streams.checker import wrong_steps

EXPECTED = {None: "run ", "draft": "2.0 2.1 2.2 ", "review": "1.0 1.1 "}
RUN = [begin(None), value(None, "run ")]


def values(step: str, tokens: str) -> list[Item]:
    return [value(step, f"{token} ") for token in tokens.split()]


def stream(before: str = "2.0", after: str = "2.2", review: str = "1.0 1.1", *, reruns: bool = False) -> list[Item]:
    """The gap is in `draft`. With `reruns`, another run completes the job."""
    draft = [begin("draft"), *values("draft", before), GAP, *values("draft", after)]
    next_run = RUN if reruns else []
    return [*RUN, *draft, *next_run, begin("review"), *values("review", review)]


EXCUSED = {
    "missing value": stream(),
    "missing end of a step": stream(after=""),
    "missing begin of a retry": stream(before="1.0 late"),
    "missing end of the stream": [*RUN, GAP],
    "last values of an earlier run": stream(after="2.1", reruns=True),
    "last call of an earlier run": stream("1.0", "1.1", reruns=True),
    "gap before the first batch of an earlier run": [GAP, *RUN, begin("draft"), *values("draft", "2.0"), *RUN],
}
PLANTED = {
    "repeated value before the gap": (stream(before="2.0 2.0"), "draft"),
    "skipped value before the gap": (stream(before="2.0 2.2", after=""), "draft"),
    "swapped values": (stream(after="2.2 2.1"), "draft"),
    "text of a failed call": (stream(after="1.2"), "draft"),
    "missing end in the last run": (stream(after="2.1"), "draft"),
    "mixed calls in an earlier run": (stream(after="2.1 late", reruns=True), "draft"),
    "missing beginning of a later step": (stream(review="1.1"), "review"),
    "missing text in a later run": (stream(review="", reruns=True), "review"),
    "text of a failed step": ([*stream(), begin("failed"), *values("failed", "1.0")], "failed"),
}


@pytest.mark.parametrize("items", EXCUSED.values(), ids=EXCUSED)
def test_gap_excuses_missing_items(items: list[Item]) -> None:
    assert wrong_steps([item for item in items if item != GAP], EXPECTED), "the excuse is not needed"
    assert not wrong_steps(items, EXPECTED)


@pytest.mark.parametrize(("items", "step"), PLANTED.values(), ids=PLANTED)
def test_gap_does_not_hide_a_planted_violation(items: list[Item], step: str) -> None:
    assert wrong_steps(items, EXPECTED) == {step}
