"""Decides which cases CI leaves to `make check-release`: those with the marker `release`, which implies `slow`."""

from collections import Counter, defaultdict
from collections.abc import Container, Iterable

import pytest


def cases(values: Iterable[object], *, in_ci: Container[object]) -> list[object]:
    """The values of one parameter, of which CI runs only some."""
    return [pytest.param(value, marks=() if value in in_ci else pytest.mark.release) for value in values]


def mark_release_tests(items: list[pytest.Item]) -> None:
    """Applies the markers `each_value` and `first_cases`. They move only cases that are already marked `slow`."""
    products = defaultdict(list)
    for item in items:
        if item.get_closest_marker("release"):
            item.add_marker(pytest.mark.slow)
        elif hasattr(item, "callspec"):
            products[item.parent, item.originalname].append(item)

    uses_by_module = defaultdict(Counter)
    for (module, _), product in products.items():
        if first_cases := product[0].get_closest_marker("first_cases"):
            chosen = product[: first_cases.args[0]]
        elif product[0].get_closest_marker("each_value"):
            chosen = _covering_cases(product, uses_by_module[module])
        else:
            continue
        for item in product:
            if item not in chosen and item.get_closest_marker("slow"):
                item.add_marker(pytest.mark.release)


def _covering_cases(product: list[pytest.Function], uses: Counter[object]) -> list[pytest.Function]:
    """A few cases in which every value occurs. `uses` counts the combinations and values chosen so far."""
    values = {item: _values_of(item) for item in product}
    chosen = [item for item in product if not item.get_closest_marker("slow")]
    uncovered = set().union(*values.values()).difference(*(values[item] for item in chosen))

    def merit(item: pytest.Function) -> tuple[int, int, int]:
        """Among cases that cover as much, the least used combination wins, and then the least used values."""
        return len(values[item] & uncovered), -uses[values[item]], -sum(uses[value] for value in values[item])

    while uncovered:
        best = max(product, key=merit)
        chosen.append(best)
        uses.update([values[best], *values[best]])
        uncovered -= values[best]
    return chosen


def _values_of(item: pytest.Function) -> frozenset[tuple[str, str]]:
    """The case's values of the parameters that its marker names, or of all parameters."""
    parameters = item.callspec.params
    names = item.get_closest_marker("each_value").args or parameters
    return frozenset((name, repr(parameters[name])) for name in names)
