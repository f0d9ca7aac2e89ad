"""Decides which cases CI leaves to `make check-release`: those with the marker `release`, which implies `slow`."""

from collections import Counter, defaultdict
from collections.abc import Container, Iterable

import pytest


def cases(values: Iterable[object], *, in_ci: Container[object]) -> list[object]:
    """The values of one parameter, of which CI runs only some."""
    return [pytest.param(value, marks=() if value in in_ci else pytest.mark.release) for value in values]


def mark_release_tests(items: list[pytest.Item]) -> None:
    """Applies the marker `each_value`. Quick cases always stay in CI, so slow ones must have their marker by now."""
    products = defaultdict(list)
    for item in items:
        if item.get_closest_marker("release"):
            item.add_marker(pytest.mark.slow)
        elif item.get_closest_marker("each_value") and hasattr(item, "callspec"):
            products[item.parent, item.originalname].append(item)

    uses_by_module = defaultdict(Counter)
    for (module, _), product in products.items():
        chosen = _covering_cases(product, uses_by_module[module])
        for item in product:
            if item not in chosen:
                item.add_marker(pytest.mark.release)


def _covering_cases(product: list[pytest.Function], uses: Counter[str]) -> list[pytest.Function]:
    """A few cases in which every value occurs. `uses` lets the tests of a module choose different combinations."""
    values = {item: _values_of(item) for item in product}
    chosen = [item for item in product if not item.get_closest_marker("slow")]
    uncovered = set().union(*values.values()).difference(*(values[item] for item in chosen))
    while uncovered:
        best = max(product, key=lambda item: (len(values[item] & uncovered), -uses[item.callspec.id]))
        chosen.append(best)
        uses[best.callspec.id] += 1
        uncovered -= values[best]
    return chosen


def _values_of(item: pytest.Function) -> set[tuple[str, str]]:
    """The case's values of the parameters that its marker names, or of all parameters."""
    parameters = item.callspec.params
    names = item.get_closest_marker("each_value").args or parameters
    return {(name, repr(parameters[name])) for name in names}
