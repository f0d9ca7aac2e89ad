"""Which series of samples show a slow disk."""

import pytest

from simpul_server.store.durability.disk_speed import Sample, Verdict, judge

SLOW_WRITE, FAST_WRITE, PAUSE, NOTHING = (60, True), (5, True), (60, False), (5, False)


def series(intervals: list[tuple[int, bool]], *, spacing_ms: int = 5) -> list[Sample]:
    """Each interval has its length in ms on the server, and whether the append-only file grows in it."""
    samples = [Sample(0, 0, 0, 0, is_fsync_pending=False)]
    for length_ms, has_write in intervals:
        last = samples[-1]
        sent_at_s, time_s = last.sent_at_s + spacing_ms / 1000, last.time_s + length_ms / 1000
        samples.append(Sample(sent_at_s, time_s, 0, last.aof_bytes + has_write, is_fsync_pending=False))
    return samples


def test_pause_at_every_write_is_a_slow_disk() -> None:
    assert "about 60 ms" in judge(series([SLOW_WRITE, NOTHING] * 4)).problem


def test_one_fast_write_clears_the_disk() -> None:
    assert judge(series([SLOW_WRITE] * 9 + [FAST_WRITE])) == Verdict()


@pytest.mark.parametrize(
    "samples",
    [
        pytest.param(series([NOTHING] * 9), id="idle"),
        pytest.param(series([SLOW_WRITE] * 3), id="few writes"),
        pytest.param(series([SLOW_WRITE, PAUSE] * 9), id="a busy CPU also pauses the server between writes"),
        pytest.param(series([SLOW_WRITE] * 9, spacing_ms=58), id="the node sent its samples late"),
    ],
)
def test_no_verdict_without_evidence(samples: list[Sample]) -> None:
    assert judge(samples) is None
