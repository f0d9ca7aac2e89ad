"""Generations, adopted data and announced leases, as the log folds them."""

from simpul_server.decisions.replicated.commands import (
    AcceptedPrimary,
    AdoptData,
    AnnounceLongestLease,
    ChangeSetting,
    Place,
    RaiseGeneration,
)
from simpul_server.decisions.replicated.rules import generations, settings
from simpul_server.decisions.replicated.rules.generations import SKIPPED_TO_MAX
from simpul_server.decisions.replicated.state import LEASE_COVER_MS_DEFAULT, Generation, Node, State
from simpul_server.keys import GENERATION_MAX
from simpul_server.limits import LEASE_MS_MAX

ME = "http://one"
PRIMARY = AcceptedPrimary("run", "replication")


def raise_to(state: State, number: int, expected: int | None = None) -> str:
    known = state.generation if expected is None else expected
    command = RaiseGeneration(known, number, (PRIMARY,), f"why {number}")
    return generations.raise_generation(state, command, Place(number, 0)).code


def test_two_proposals_for_one_loss_raise_the_generation_once() -> None:
    state = State()
    assert raise_to(state, 1) == "ok"
    assert raise_to(state, 2, expected=1) == "ok"
    assert raise_to(state, 2, expected=1) == "generation_moved"
    assert raise_to(state, 3, expected=1) == "generation_moved"
    assert state.generation == 2


def test_a_generation_only_rises() -> None:
    state = State()
    raise_to(state, 5)
    assert raise_to(state, 5) == "generation_moved"
    assert raise_to(state, 4) == "generation_moved"
    assert raise_to(state, 9) == "ok"
    assert (state.generation, state.primaries) == (9, (PRIMARY,))


def test_beyond_the_last_generation_tokens_would_not_be_exact() -> None:
    state = State(generations=[Generation(GENERATION_MAX - 1, "", 0, ())])
    assert raise_to(state, GENERATION_MAX) == "ok"
    assert raise_to(state, GENERATION_MAX + 1) == "generation_exhausted"


def test_skipping_generations_cannot_use_up_more_than_half_of_them() -> None:
    state = State()
    for number in (GENERATION_MAX, SKIPPED_TO_MAX + 1):
        assert raise_to(state, number) == "field_invalid"
    assert raise_to(state, SKIPPED_TO_MAX) == "ok", "another cluster's data may be that far"
    assert raise_to(state, SKIPPED_TO_MAX + 2) == "field_invalid"
    assert raise_to(state, SKIPPED_TO_MAX + 1) == "ok"


def test_a_generation_holds_locks_back_for_no_longer_than_a_lease_can_run() -> None:
    state = State()
    command = RaiseGeneration(0, 1, (), "why", LEASE_MS_MAX + 1)
    assert generations.raise_generation(state, command, Place(1, 0)).code == "field_invalid"
    assert state.generation == 0


def test_the_latest_generations_are_kept_with_their_reasons() -> None:
    state = State()
    for number in range(1, 100):
        raise_to(state, number)
    assert len(state.generations) == generations.GENERATIONS_KEPT
    assert state.generations[-1].why == "why 99"


def test_a_cluster_cannot_adopt_itself() -> None:
    state = State(cluster_id="me")
    assert generations.adopt(state, AdoptData("me", 0), Place(1, 0)).code == "field_invalid"
    assert generations.adopt(state, AdoptData("other", 5_000), Place(2, 0)).code == "ok"
    assert state.adopted == {"other": 5_000}


def cover(state: State, expected: int, lease_ms: int, index: int) -> int:
    generations.announce_longest_lease(state, AnnounceLongestLease(ME, expected, lease_ms), Place(index, 0))
    return state.cover(ME).lease_ms


def test_a_delayed_announcement_does_not_undo_a_newer_one() -> None:
    """Otherwise a node would keep granting long leases that no quarantine covers."""
    state = State(nodes={ME: Node("one", "disk")})
    assert cover(state, 0, 600_000, 10) == 600_000
    assert cover(state, 10, LEASE_COVER_MS_DEFAULT, 11) == LEASE_COVER_MS_DEFAULT
    assert cover(state, 11, 3_600_000, 12) == 3_600_000
    assert cover(state, 10, LEASE_COVER_MS_DEFAULT, 13) == 3_600_000
    assert cover(state, 0, LEASE_COVER_MS_DEFAULT, 14) == 3_600_000


def test_unregistered_node_cannot_announce_leases() -> None:
    state = State()
    assert (
        generations.announce_longest_lease(state, AnnounceLongestLease(ME, 0, 600_000), Place(1, 0)).code
        == "field_invalid"
    )


def test_the_longest_delegation_ever_decided_is_remembered() -> None:
    state = State()
    for value in (30_000, 2_000):
        settings.change(state, ChangeSetting("delegation_ms", value), Place(1, 0))
    assert state.setting("delegation_ms") == 2_000
    assert state.delegation_most_ms() == 30_000


def test_a_longer_delegation_is_forgotten_unless_the_setting_was_changed_since() -> None:
    """Set to longer and back meanwhile, it has the same value, but nodes may go by the longer one again."""
    state = State()
    for index, value in enumerate((30_000, 2_000, 20_000, 2_000), start=1):
        settings.change(state, ChangeSetting("delegation_ms", value), Place(index, 0))
    settings.change(state, ChangeSetting("delegation_ms", 2_000, expected=2), Place(5, 0))
    assert state.delegation_most_ms() == 30_000
    settings.change(state, ChangeSetting("delegation_ms", 2_000, expected=4), Place(6, 0))
    assert state.delegation_most_ms() == 2_000
