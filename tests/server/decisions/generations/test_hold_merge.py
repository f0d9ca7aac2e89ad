"""Of what the nodes know of a hold, the latest state is restored, whichever node answers first."""

from itertools import permutations
from typing import Any

from simpul_server.decisions.generations.hold_merge import ended, latest_holds
from simpul_server.decisions.recovery.leases import KnownHold


def known(owner: bytes, token: int, mode: str = "shared", left_ms: int = 500, **more: Any) -> KnownHold:
    return KnownHold(b"r", owner, token, mode, **{"left_ms": left_ms, "certain_ms": left_ms, **more})


def merged(*holds: KnownHold) -> list[KnownHold]:
    first, *others = (latest_holds(order) for order in permutations(holds))
    assert all(other == first for other in others)
    return first


def test_merge_takes_the_highest_values_and_the_last_release_with_the_most_exits() -> None:
    assert merged(
        known(b"a", 7, "exclusive", 900, entries=2, exits=1, last_release=b"z"),
        known(b"a", 7, "shared", entries=4, ttl_ms=2_000),
        known(b"a", 7, "", 0, exits=2, last_release=b"b"),
    ) == [known(b"a", 7, "shared", 900, entries=4, ttl_ms=2_000, exits=2, last_release=b"b")]


def test_nothing_of_an_earlier_hold_of_the_owner_is_mixed_in() -> None:
    assert merged(known(b"a", 6, left_ms=900, exits=5), known(b"a", 7)) == [known(b"a", 7)]


def test_release_under_an_unknown_token_keeps_the_lease_of_the_earlier_token() -> None:
    """The response to an upgrade was lost, and its owner has released the hold once since."""
    lease, release = known(b"a", 6, entries=2, ttl_ms=500), known(b"a", 7, "", 0, entries=2, exits=1, last_release=b"z")
    assert merged(lease, release) == [known(b"a", 6, entries=2, ttl_ms=500, exits=1, last_release=b"z")]
    assert merged(lease, release, ended(release)) == merged(release, ended(release))
    assert merged(lease, ended(lease), release) == [release]


def test_an_exclusive_hold_ends_the_earlier_ones_of_its_lock_even_if_it_has_ended_itself() -> None:
    other_lock, earlier = KnownHold(b"s", b"a", 1, "shared"), known(b"a", 2)
    writer, later = known(b"b", 3, "exclusive", 0, exits=1), known(b"c", 4)
    assert merged(later, writer, earlier, other_lock) == [other_lock, ended(earlier), writer, later]


def test_a_lease_cannot_be_renewed_unless_some_node_is_certain_that_it_still_ran() -> None:
    doubtful = known(b"a", 7, left_ms=900, certain_ms=100).after(0.1)
    assert [(one.left_ms, one.hold_left_ms) for one in merged(doubtful)] == [(800, 1)]
    assert [(one.left_ms, one.hold_left_ms) for one in merged(doubtful, known(b"a", 7))] == [(800, 0)]
