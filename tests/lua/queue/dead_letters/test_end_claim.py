"""queue.end_claim: removes a dead letter that was moved, and restores one that was not."""

import pytest

from tests.lua.queue.dead_letters.letters import SENT, bury, ids
from tests.lua.runner import CLAIM_MS, SESSION, Message, Runner, out_of_memory, published_on


@pytest.mark.parametrize("end", ["refused", "lapsed"])
def test_a_dead_letter_that_was_not_moved_can_be_claimed_again(run: Runner, end: str) -> None:
    bury(run, "a")
    claim = run.claim("dead")
    if end == "refused":
        assert run.end_claim(claim, has_moved=False) == 1
    else:
        run.pass_time(CLAIM_MS + 1)
    again = run.claim("dead", claim_ms=CLAIM_MS + 1)
    assert [letter[3] for letter in again.letters] == [b"bad"]
    assert run.end_claim(claim, has_moved=True) == 0, "another caller has claimed it"
    assert run.end_claim(again, has_moved=True) == 1


@pytest.mark.parametrize(
    ("ended", "priority"), [("together", 0), ("together", 4), ("one by one", 0), ("by time", 0), ("by time", 4)]
)
def test_an_unmoved_ready_letter_is_ready_again_at_its_old_position(run: Runner, ended: str, priority: int) -> None:
    letter = Message("", headers=SENT, priority=priority, key="k")
    run.configure(key_concurrency=2)
    run.move_in(("x~1", letter), ("x~2", letter))
    run.publish(Message("own", priority=priority, key="k"))
    claim = run.claim("sent")
    assert ids(claim.letters) == ["x~1", "x~2"]
    if ended == "by time":
        assert run.consume_ids(9) == [], "they keep their key slots"
        run.pass_time(CLAIM_MS + 1)
        assert run.consume_ids(9) == ["x~1", "x~2"]
        assert run.end_claim(claim, has_moved=True) == 0
        return
    groups = [claim.letters] if ended == "together" else [[letter] for letter in claim.letters]
    for letters in groups:
        assert run.end_claim(claim._replace(letters=letters), has_moved=False) == len(letters)
    assert run.consume_ids(9) == ["x~1", "x~2"]


@pytest.mark.parametrize("has_moved", [True, False])
def test_more_dead_letters_are_sent_at_once_if_some_have_moved(run: Runner, has_moved: bool) -> None:
    run.configure(dead_letter_topic="other")
    bury(run, "a", "b")
    run.process_due()
    run.end_claim(run.claim("dead", most=1), has_moved=has_moved)
    assert (run.due_topics().fields[0] == 0) == has_moved, "else after a pause"


def test_the_next_of_an_ordering_key_is_ready_when_the_one_before_it_has_moved(run: Runner) -> None:
    run.move_in(("x~1", Message("", headers=SENT, key="k")))
    run.publish(Message("own", key="k"))
    claim = run.claim("sent")
    assert run.kick("delayed") == ("ok", [0, 1]), "a claimed letter cannot be kicked"
    assert run.end_claim(claim, has_moved=True) == 1
    assert run.consume_ids(9) == ["own"]
    assert run.counts() == (0, 0, 1)


def test_a_letter_that_is_ready_again_wakes_a_consumer_and_no_longer_counts_as_dead(run: Runner) -> None:
    run.move_in(("x~1", Message("", headers=SENT)))
    claim = run.claim("sent")
    assert run.park() == []
    with published_on(run, f"simpul:test:wake:{SESSION}") as messages:
        run.end_claim(claim, has_moved=False)
    assert len(messages) == 1
    assert run.publish("x~1").fields == [0], "it would be -1 for a dead letter"


def test_move_of_a_letter_with_an_ordering_key_ends_above_maxmemory(run: Runner) -> None:
    run.configure(dead_letter_topic="other")
    run.publish(Message("a", key="k"))
    run.hand_back(run.receipt(), reason="bad")
    claim = run.claim("dead")
    with out_of_memory(run):
        assert run.end_claim(claim, has_moved=True) == 1
    assert run.peek_ids("dead") == []
