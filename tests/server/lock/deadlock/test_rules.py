"""The deadlock rules without Redis: who is stuck, which wait is the victim, and which cycle is reported."""

from collections.abc import Mapping

import pytest

from simpul_server.lock.deadlock.cycles import find
from simpul_server.lock.deadlock.graph import (
    SEMAPHORE,
    SHARED,
    Hold,
    Reduction,
    Wait,
    WaitGraph,
    WaitQueue,
    common,
    is_plain,
    without,
)
from simpul_server.lock.deadlock.needs import Needs
from tests.server.lock.deadlock import rules
from tests.server.lock.deadlock.oracle import EXCLUSIVE, never_finish

RANDOM_GRAPHS = 500
BLOCK = 50


def hold(owner: str, mode: str = EXCLUSIVE, permits: int = 1, token: int = 1) -> Hold:
    return Hold(owner.encode(), token, mode, permits)


def wait(owner: str, place: int, mode: str = EXCLUSIVE, permits: int = 1, waiter: str = "") -> Wait:
    return Wait((waiter or owner).encode(), place, owner.encode(), mode, permits)


def graph(**lines: WaitQueue) -> WaitGraph:
    return {name.encode(): line for name, line in lines.items()}


def line(holds: list[Hold], waits: list[Wait], limit: int = 0) -> WaitQueue:
    return WaitQueue(tuple(holds), tuple(sorted(waits, key=lambda one: one.joined_us)), limit)


CASES: Mapping[str, tuple[WaitGraph, str]] = {
    "two that take two locks crosswise": (
        graph(x=line([hold("a")], [wait("b", 2)]), y=line([hold("b")], [wait("a", 1)])),
        "b x a, a y b",
    ),
    "three in a ring": (
        graph(
            x=line([hold("a")], [wait("c", 3)]),
            y=line([hold("b")], [wait("a", 1)]),
            z=line([hold("c")], [wait("b", 2)]),
        ),
        "c x a, a y b, b z c",
    ),
    "a holder that waits for nothing": (graph(x=line([hold("a")], [wait("b", 1), wait("c", 2)])), ""),
    "a chain that ends": (
        graph(x=line([hold("a")], [wait("b", 1)]), y=line([hold("b")], [wait("c", 2)])),
        "",
    ),
    "two readers that each want to write what both read": (
        graph(x=line([hold("a", SHARED), hold("b", SHARED)], [wait("a", 1), wait("b", 2)])),
        "b x a, a x b",
    ),
    "a writer that waits for one of two readers, which waits for it": (
        graph(x=line([hold("a", SHARED), hold("b", SHARED)], [wait("c", 1)]), y=line([hold("c")], [wait("b", 2)])),
        "b y c, c x b",
    ),
    "a reader behind a writer that waits for a reader that waits for the first": (
        graph(
            x=line([hold("a", SHARED)], [wait("w", 1), wait("b", 2, SHARED)]),
            y=line([hold("b")], [wait("a", 3)]),
        ),
        "a y b, b x w, w x a",
    ),
    "readers do not wait for readers": (
        graph(x=line([hold("a", SHARED)], [wait("b", 1, SHARED)]), y=line([hold("b")], [wait("a", 2)])),
        "",
    ),
    "a semaphore whose last permit is with somebody who goes on": (
        graph(
            s=line([hold("a", SEMAPHORE), hold("b", SEMAPHORE, token=2)], [wait("c", 1, SEMAPHORE)], limit=2),
            y=line([hold("c")], [wait("a", 2)]),
        ),
        "",
    ),
    "a semaphore whose permits are all with those who wait": (
        graph(
            s=line([hold("a", SEMAPHORE), hold("b", SEMAPHORE, token=2)], [wait("c", 1, SEMAPHORE)], limit=2),
            y=line([hold("c")], [wait("a", 2), wait("b", 3)]),
        ),
        "b y c, c s b",
    ),
    "a writer of what is a semaphore waits for all of its holders": (
        graph(
            s=line([hold("a", SEMAPHORE), hold("b", SEMAPHORE, token=2)], [wait("c", 1)], limit=9),
            y=line([hold("c")], [wait("a", 2)]),
        ),
        "a y c, c s a",
    ),
    "a wait that wants more permits than those who go on can free": (
        graph(
            s=line([hold("a", SEMAPHORE, 2), hold("b", SEMAPHORE, token=2)], [wait("c", 1, SEMAPHORE, 3)], limit=4),
            y=line([hold("c")], [wait("a", 2)]),
        ),
        "a y c, c s a",
    ),
    "who waits behind a circle is not the one to end": (
        graph(x=line([hold("a")], [wait("b", 2), wait("late", 9)]), y=line([hold("b")], [wait("a", 1)])),
        "b x a, a y b",
    ),
    "one name that waits for itself": (graph(x=line([hold("a")], [wait("a", 1)])), ""),
    "several locks at once against one after the other": (
        graph(
            x=line([hold("a")], [wait("b", 2, waiter="both")]),
            y=line([], [wait("b", 2, waiter="both"), wait("a", 3, waiter="then")]),
        ),
        "a y b, b x a",
    ),
    "readers that only stand between are not named": (
        graph(
            x=line([], [wait(owner, place, SHARED) for place, owner in enumerate("bra")]),
            y=line([hold("a")], [wait("b", 0, SHARED)]),
        ),
        "a x b, b y a",
    ),
}


@pytest.mark.parametrize("case", CASES)
def test_cycle_is_reported_exactly_and_its_youngest_wait_is_the_victim(case: str) -> None:
    seen, expected = CASES[case]
    found = find(seen, lambda _: True)
    described = ", ".join(
        f"{step.wait.owner.decode()} {step.lock.decode()} {step.blocker.owner.decode()}"
        for step in (found[0] if found else ())
    )
    assert described == expected
    assert bool(never_finish(seen)) == bool(expected), "by brute force"


@pytest.mark.parametrize("first", range(0, RANDOM_GRAPHS, BLOCK))
def test_the_rules_find_what_brute_force_finds(first: int) -> None:
    ended = sum(rules.check(seed) for seed in range(first, first + BLOCK))
    assert ended, "else this shows nothing"


def test_graph_where_no_holder_waits_skips_the_search() -> None:
    plain, _ = CASES["a holder that waits for nothing"]
    assert is_plain(plain)
    assert not any(is_plain(seen) for seen, expected in CASES.values() if expected)


def test_each_independent_cycle_has_its_own_victim() -> None:
    seen = graph(
        x=line([hold("a")], [wait("b", 4)]),
        y=line([hold("b")], [wait("a", 1)]),
        u=line([hold("c")], [wait("d", 3)]),
        v=line([hold("d")], [wait("c", 2)]),
    )
    assert [cycle[0].wait.owner for cycle in find(seen, lambda _: True)] == [b"b", b"d"]
    with_semaphore = {**seen, b"s": line([hold("e", SEMAPHORE)], [], limit=2)}
    assert len(find(with_semaphore, lambda _: True)) == 1, "the first victim may free permits for the others"


def test_a_wait_that_may_not_be_ended_is_passed_over() -> None:
    seen, _ = CASES["two that take two locks crosswise"]
    ((victim, _),) = find(seen, lambda one: one.owner == b"a")
    assert victim.wait.owner == b"a"
    assert find(seen, lambda _: False) == []
    seen = {**seen, b"x": line([hold("a")], [wait("first", 2), wait("ahead", 3), wait("b", 4)])}
    ((victim, *_),) = find(seen, lambda one: one.owner != b"b")
    assert victim.wait.owner == b"ahead"


def test_cycle_must_appear_in_both_reads() -> None:
    seen, _ = CASES["two that take two locks crosswise"]
    assert Reduction(common(seen, seen)).stuck == {b"a", b"b"}
    for later in (
        {**seen, b"x": line([hold("a", token=2)], [wait("b", 2)])},  # it was given back and granted again
        {**seen, b"x": line([hold("a")], [wait("b", 3)])},  # the wait left and came again
        {**seen, b"x": line([], [])},
        {b"x": seen[b"x"]},  # not read a second time
    ):
        assert not Reduction(common(seen, later)).stuck
        assert not Reduction(common(later, seen)).stuck


def test_fewer_permits_in_the_second_reading_count() -> None:
    seen, _ = CASES["a wait that wants more permits than those who go on can free"]
    later = {**seen, b"s": line([hold("a", SEMAPHORE, 1)], [wait("c", 1, SEMAPHORE, 3)], limit=4)}
    assert Reduction(seen).stuck
    assert not Reduction(common(seen, later)).stuck


def test_long_queue_behind_a_cycle_is_not_part_of_it() -> None:
    many = [wait(f"w{number}", 10 + number) for number in range(10_000)]
    seen = graph(x=line([hold("a")], [wait("b", 2), *many]), y=line([hold("b")], [wait("a", 1)]))
    assert len(Reduction(seen).stuck) == 10_002
    ((first, _),) = find(seen, lambda _: True)
    assert first.wait.owner == b"b"
    assert not Reduction(without(seen, {b"b"})).stuck


def test_a_wait_for_one_lock_costs_no_helper_nodes() -> None:
    many = [wait(f"w{number}", 10 + number) for number in range(100)]
    seen = graph(x=line([hold("a")], [wait("b", 2), *many]), y=line([hold("b")], [wait("a", 1)]))
    assert len(Needs(Reduction(seen)).edges) < 2.2 * len(many), "a node for the wait, and one for its owner"


def crowd(size: int, mode: str, names: int) -> WaitGraph:
    """All wait for two locks at once, whose holders wait for the last of them. `names` owners share the waits."""
    waits = [wait(f"o{number % names}", 10 + number, mode, waiter=f"w{number}") for number in range(size)]
    holders = [hold(f"h{number}", SHARED, token=number) for number in range(size)]
    last = line([hold(waits[-1].owner.decode())], [wait(one.owner.decode(), 9_999) for one in holders])
    return graph(x=line(holders, [wait("first", 1), *waits]), y=line([], waits), z=last)


@pytest.mark.parametrize("mode", [EXCLUSIVE, SHARED])
@pytest.mark.parametrize("waits_per_owner", [1, 2, 50])
def test_the_edges_grow_with_the_waits_and_not_with_their_square(mode: str, waits_per_owner: int) -> None:
    def edges(size: int) -> int:
        return sum(map(len, Needs(Reduction(crowd(size, mode, size // waits_per_owner))).edges))

    assert edges(800) < 2.3 * edges(400)
