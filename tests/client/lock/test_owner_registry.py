"""An owner's list of its holds stays small, also while it keeps other locks."""

from simpul.lock.owner import Owner


def grant(owner, name):
    claim = owner.claim()
    owner.note_grant(claim, (name,), owner)
    return claim


def test_owner_forgets_the_names_of_ended_holds_beside_a_long_one():
    owner = Owner("caller")
    long_claim = grant(owner, "leader")
    for number in range(1000):
        grant(owner, f"order {number}").end()
    assert owner.granted["leader"] == [long_claim]
    assert len(owner.granted) <= 3


def test_owner_of_many_locks_lists_only_the_last_hold_of_a_busy_one():
    owner = Owner("caller")
    for number in range(100):
        grant(owner, f"shard {number}")
    for _ in range(50):
        grant(owner, "busy").end()
    assert len(owner.granted["busy"]) == 1
