"""What a node may conclude from messages and answers: the rules of cache/near/freshness.py, one by one."""

import pytest

from simpul_server.cache.near.freshness import GRACE, RENEW, Freshness, RequestStamp, Verdict

P = 3
BOUND_S = 1.0
FIRST = 1 << 36


def begun(counter: int = FIRST, *, at: float = 10.0) -> Freshness:
    """Return a subscribed `Freshness` that knows the partition's counter to be `counter`."""
    freshness = Freshness(BOUND_S)
    freshness.begin(at)
    freshness.emptied(P)
    assert freshness.on_reply(P, counter, freshness.stamp_request(P, at)) is Verdict.KEEP
    return freshness


def good_until(freshness: Freshness) -> float:
    return freshness.good_until[P]


def test_copies_are_good_for_the_bound_from_when_the_question_was_asked() -> None:
    freshness = begun(at=10.0)
    assert good_until(freshness) == 11.0
    freshness.on_reply(P, FIRST, freshness.stamp_request(P, 10.5))
    assert good_until(freshness) == 11.5


def test_reply_to_an_older_request_does_not_shorten_validity() -> None:
    freshness = begun()
    older, newer = freshness.stamp_request(P, 10.2), freshness.stamp_request(P, 10.4)
    freshness.on_reply(P, FIRST, newer)
    freshness.on_reply(P, FIRST, older)
    assert good_until(freshness) == 11.4


def test_a_message_alone_prolongs_nothing() -> None:
    freshness = begun()
    freshness.on_invalidation(P, FIRST + 1)
    assert good_until(freshness) == 11.0
    assert freshness.covers(P, FIRST + 1)


def test_a_jump_in_the_sequence_ends_local_hits_at_once() -> None:
    freshness = begun()
    freshness.on_invalidation(P, FIRST + 2)
    assert (good_until(freshness), freshness.gaps, freshness.is_suspect(P)) == (0.0, 1, True)
    assert not freshness.covers(P, FIRST + 2)
    freshness.on_reply(P, FIRST + 2, freshness.stamp_request(P, 10.1))
    assert good_until(freshness) == 0.0, "until the copies have been compared"
    freshness.on_invalidation(P, FIRST + 3)
    assert freshness.gaps == 1, "the sequence goes on from there"


def test_after_a_comparison_doubted_copies_are_good_again() -> None:
    freshness = begun()
    freshness.on_invalidation(P, FIRST + 2)
    assert freshness.compared(P, FIRST + 2, freshness.stamp_request(P, 10.1)) is Verdict.KEEP
    assert (good_until(freshness), freshness.is_suspect(P)) == (11.1, False)


def test_a_comparison_from_before_the_lost_write_settles_nothing() -> None:
    freshness = begun()
    asked = freshness.stamp_request(P, 10.1)
    freshness.on_invalidation(P, FIRST + 5)
    assert freshness.compared(P, FIRST + 3, asked) is Verdict.DISCARD
    assert freshness.is_suspect(P)


def test_value_read_before_a_lost_write_is_not_kept() -> None:
    freshness = begun()
    asked = freshness.stamp_request(P, 10.1)
    freshness.on_invalidation(P, FIRST + 5)
    assert freshness.on_reply(P, FIRST + 3, asked) is Verdict.DISCARD
    assert freshness.on_reply(P, FIRST + 4, asked) is Verdict.KEEP, "all that was lost was in it"


def test_older_reply_is_not_kept_after_revalidation() -> None:
    """The write between the two may have been lost, and no invalidation will follow."""
    freshness = begun()
    asked = freshness.stamp_request(P, 10.1)
    freshness.compared(P, FIRST + 2, asked)
    assert freshness.on_reply(P, FIRST + 1, asked) is Verdict.DISCARD


def test_a_counter_that_is_ahead_confirms_once_its_messages_have_come() -> None:
    freshness = begun()
    freshness.on_reply(P, FIRST + 2, freshness.stamp_request(P, 10.5))
    assert good_until(freshness) == 11.0
    freshness.on_invalidation(P, FIRST + 1)
    assert good_until(freshness) == 11.0
    freshness.on_invalidation(P, FIRST + 2)
    assert good_until(freshness) == 11.5


def test_messages_announced_by_a_reply_count_as_lost_when_overdue() -> None:
    freshness = begun()
    freshness.on_reply(P, FIRST + 2, freshness.stamp_request(P, 10.5))
    assert freshness.overdue(10.5 + GRACE * BOUND_S) == []
    assert freshness.overdue(10.6 + GRACE * BOUND_S) == [P]
    assert freshness.is_suspect(P)
    assert freshness.overdue(99.0) == [], "it is said once"


@pytest.mark.parametrize(
    "end", ["they come", "a comparison", "a rollback", "another generation", "the subscription ends"]
)
def test_received_or_obsolete_messages_are_not_awaited(end: str) -> None:
    freshness = begun()
    asked = freshness.stamp_request(P, 10.5)
    freshness.on_reply(P, FIRST + 1, asked)
    if end == "they come":
        freshness.on_invalidation(P, FIRST + 1)
    elif end == "a comparison":
        freshness.compared(P, FIRST + 1, asked)
    elif end == "a rollback":
        freshness.on_reply(P, FIRST - 1, asked)
    elif end == "another generation":
        freshness.begin_generation(10.6)
    else:
        freshness.end()
    assert freshness.overdue(99.0) == []


def test_later_reply_does_not_extend_the_deadline_of_late_messages() -> None:
    freshness = begun()
    freshness.on_reply(P, FIRST + 2, freshness.stamp_request(P, 10.5))
    freshness.on_reply(P, FIRST + 3, freshness.stamp_request(P, 10.7))
    assert freshness.overdue(10.8) == [P]


def test_duplicate_message_makes_copies_suspect() -> None:
    """A server that has lost writes and counts them again sends such messages, too."""
    freshness = begun()
    freshness.on_invalidation(P, FIRST + 1)
    freshness.on_invalidation(P, FIRST + 1)
    assert (freshness.repeats, freshness.is_suspect(P)) == (1, True)


def test_late_message_is_tolerated_after_revalidation() -> None:
    freshness = begun()
    freshness.compared(P, FIRST + 3, freshness.stamp_request(P, 10.1))
    for number in (1, 2, 3):
        freshness.on_invalidation(P, FIRST + number)
    assert (freshness.repeats, freshness.is_suspect(P)) == (0, False)
    freshness.on_invalidation(P, FIRST + 4)
    assert freshness.covers(P, FIRST + 4)


def test_counter_below_the_last_received_message_empties_the_partition() -> None:
    freshness = begun(FIRST + 9)
    assert freshness.on_reply(P, FIRST + 8, freshness.stamp_request(P, 10.5)) is Verdict.EMPTY
    assert (good_until(freshness), freshness.rollbacks) == (0.0, 1)


def test_an_emptied_partition_has_no_doubted_copies() -> None:
    freshness = begun(FIRST + 9)
    freshness.on_invalidation(P, FIRST + 11)
    freshness.on_reply(P, FIRST + 8, freshness.stamp_request(P, 10.5))
    assert not freshness.is_suspect(P)
    freshness.end()
    freshness.begin_generation(10.6)
    assert not freshness.is_suspect(P)


def test_message_received_after_the_request_is_no_sign_of_a_rollback() -> None:
    freshness = begun(FIRST)
    asked = freshness.stamp_request(P, 10.1)
    freshness.on_invalidation(P, FIRST + 1)
    assert freshness.on_reply(P, FIRST, asked) is Verdict.KEEP


def test_no_copy_is_valid_after_the_subscription_ends() -> None:
    freshness = begun()
    assert freshness.is_on
    freshness.end()
    assert (freshness.is_on, good_until(freshness), freshness.is_suspect(P)) == (False, 0.0, True)


def test_value_read_without_a_subscription_is_revalidated_before_it_is_served() -> None:
    freshness = begun()
    freshness.end()
    freshness.emptied(P)
    assert freshness.on_reply(P, FIRST, freshness.stamp_request(P, 10.5)) is Verdict.KEEP
    assert (good_until(freshness), freshness.is_suspect(P)) == (0.0, True)


def test_read_sent_before_the_subscription_is_not_kept() -> None:
    freshness = begun()
    asked = freshness.stamp_request(P, 10.5)
    freshness.end()
    freshness.begin(10.6)
    freshness.emptied(P)
    assert freshness.on_reply(P, FIRST, asked) is Verdict.DISCARD


def test_copies_from_before_the_subscription_was_down_are_compared_first() -> None:
    freshness = begun()
    freshness.begin(10.5)
    asked = freshness.stamp_request(P, 10.6)
    assert freshness.on_reply(P, FIRST + 7, asked) is Verdict.DISCARD
    assert freshness.compared(P, FIRST + 7, asked) is Verdict.KEEP
    assert good_until(freshness) == 11.6


def test_first_received_message_is_no_gap_and_reveals_missed_writes() -> None:
    freshness = Freshness(BOUND_S)
    freshness.begin(10.0)
    freshness.emptied(P)
    freshness.on_invalidation(P, FIRST + 5)
    assert freshness.gaps == 0
    assert freshness.on_reply(P, FIRST + 3, RequestStamp(10.1, 0)) is Verdict.DISCARD
    assert freshness.on_reply(P, FIRST + 5, RequestStamp(10.1, 0)) is Verdict.KEEP


def test_another_generation_begins_with_nothing() -> None:
    freshness = begun()
    asked = freshness.stamp_request(P, 10.5)
    freshness.begin_generation(10.6)
    assert good_until(freshness) == 0.0
    assert freshness.on_reply(P, FIRST, asked) is Verdict.DISCARD
    assert freshness.on_reply(P, 2 * FIRST, freshness.stamp_request(P, 10.7)) is Verdict.KEEP
    assert good_until(freshness) == 11.7


def test_only_partitions_in_use_whose_time_runs_out_are_renewed() -> None:
    freshness = begun()
    assert freshness.to_renew(10.9) == [], "nobody reads it"
    freshness.used[P] = 1
    assert freshness.to_renew(good_until(freshness) - RENEW * BOUND_S) == [], "it is good for long enough"
    freshness.used[P] = 1
    assert freshness.to_renew(10.9) == [P]
    assert freshness.to_renew(10.9) == [], "since then nobody has read it"


@pytest.mark.parametrize("number", [P - 1, P + 1])
def test_partitions_do_not_touch_each_other(number: int) -> None:
    freshness = begun()
    freshness.on_invalidation(number, FIRST + 9)
    freshness.on_invalidation(number, FIRST + 20)
    assert good_until(freshness) == 11.0
