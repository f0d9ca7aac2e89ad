"""Shrinks a failing run to fewer faults and fewer clients that still violate the same rule."""

from collections.abc import Callable, Iterable, Iterator

from tests.simulator.plan import Spec, plan
from tests.simulator.run import RunResult

RunSpecs = Callable[[Iterable[Spec]], Iterable[RunResult]]
"""A function that runs specs and returns their results in any order."""

TIMING_SEEDS = 6
"""The number of timing seeds tried for each candidate. A smaller run may fail only with other delays."""


def shrink(failing: RunResult, run_specs: RunSpecs) -> RunResult:
    """Return the smallest run found that violates the same rule."""
    best = _with_explicit_lists(failing)
    while (smaller := _smaller(best, run_specs)) is not None:
        best = smaller
    return best


def _with_explicit_lists(result: RunResult) -> RunResult:
    """Return the same result with its faults and clients listed by number in the spec."""
    spec, planned = result.spec, plan(result.spec)
    faults = tuple(scheduled.number for scheduled in planned.schedule)
    clients = spec.clients if spec.clients is not None else tuple(range(len(planned.clients)))
    return result._replace(spec=spec._replace(faults=faults, clients=clients))


def _smaller(best: RunResult, run_specs: RunSpecs) -> RunResult | None:
    """Return a smaller run that fails in the same way. Try dropping half first, then dropping one at a time."""
    for candidates in (_without_half(best.spec), _without_one(best.spec)):
        specs = [spec._replace(timing_seed=timing_seed) for timing_seed in range(TIMING_SEEDS) for spec in candidates]
        for result in run_specs(specs):
            if result.failure == best.failure:
                return result
    return None


def _without_half(spec: Spec) -> list[Spec]:
    return [with_only(half) for kept, with_only in _parts(spec) if len(kept) > 3 for half in _halves(kept)]


def _without_one(spec: Spec) -> list[Spec]:
    return [
        with_only(tuple(one for one in kept if one != left_out))
        for kept, with_only in _parts(spec)
        for left_out in kept
    ]


def _parts(spec: Spec) -> Iterator[tuple[tuple[int, ...], Callable[[tuple[int, ...]], Spec]]]:
    """Yield the faults and then the clients, each with a function that builds a spec from a subset of them."""
    yield spec.faults or (), lambda kept: spec._replace(faults=kept)
    yield spec.clients or (), lambda kept: spec._replace(clients=kept)


def _halves(kept: tuple[int, ...]) -> tuple[tuple[int, ...], tuple[int, ...]]:
    middle = len(kept) // 2
    return kept[:middle], kept[middle:]
