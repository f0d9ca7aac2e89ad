"""The age of a grant, estimated from when its token was the highest one."""

import pytest

from simpul_server.decisions.recovery import grant_times
from simpul_server.decisions.recovery.grant_times import AGE_ERROR_MAX, KEPT_MAX, GrantTimes
from simpul_server.keys import PARTITIONS, Keys

PARTITION = Keys("simpul").partitions[3]


class Clock:
    def __init__(self) -> None:
        self.now_s = 0.0


@pytest.fixture
def clock(monkeypatch: pytest.MonkeyPatch) -> Clock:
    clock = Clock()
    monkeypatch.setattr(grant_times, "steady_s", lambda: clock.now_s)
    return clock


def sample(times: GrantTimes, token: int) -> None:
    times.sample([token if number == PARTITION.number else 0 for number in range(PARTITIONS)])


def test_a_grant_is_as_old_as_the_moment_at_which_its_token_was_seen(clock: Clock) -> None:
    times = GrantTimes()
    assert times.age_ms(PARTITION, 7) == 0, "nothing was seen yet"
    for at_s, token in ((10, 5), (20, 5), (30, 9)):
        clock.now_s = at_s
        sample(times, token)
    clock.now_s = 100
    assert sum(map(len, times._seen)) == 2, "a token that was seen before takes no room"
    assert [times.age_ms(PARTITION, token) for token in (1, 5, 6, 9, 10)] == [90_000, 90_000, 70_000, 70_000, 0]
    assert times.age_ms(Keys("simpul").partitions[4], 1) == 0


@pytest.mark.slow
def test_after_two_days_of_grants_each_second_ages_are_still_nearly_right(clock: Clock) -> None:
    times, days_s = GrantTimes(), 2 * 86_400
    for second in range(1, days_s + 1):
        clock.now_s = second
        sample(times, second)
    assert sum(map(len, times._seen)) <= KEPT_MAX
    for age_s in (1, 60, 300, 3_600, 86_400):
        estimated_s = times.age_ms(PARTITION, days_s - age_s) / 1000
        assert (1 - AGE_ERROR_MAX) * age_s <= estimated_s + 1 <= age_s + 1, "never older than it is"
