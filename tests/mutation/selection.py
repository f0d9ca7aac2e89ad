"""Test selection: which tests run against a mutant, and in which order."""

from collections import Counter, defaultdict
from collections.abc import Iterable

from tests.mutation.mutant import Location, Mutant
from tests.mutation.worker import CoverageResult, RunMutant


def own_tests(file: str, tests: Iterable[str]) -> set[str]:
    """Return the tests that were written for a Lua script.

    The tests of lua/lock/renew.lua are in a test_renew.py below tests/lua/lock, or have lock.renew as a parameter.
    """
    *folders, name = file.removesuffix(".lua").split("/")
    folder, file_name, parameter = f"{'/'.join(folders)}/", f"/test_{name}.py::", f"-{folders[1]}.{name}"
    return {test for test in tests if (folder in test and file_name in test) or parameter in test}


class Selection:
    """Selects tests that cover a mutant's statement and fit into the time budget.

    A script's own tests come first. The others follow, fastest first. A test moves forward with each mutant of the same
    file that it has killed.
    """

    def __init__(self, coverage: dict[str, CoverageResult], budget_s: float) -> None:
        self._budget_s = budget_s
        self._duration_s = {test: one.duration_s for test, one in coverage.items()}
        self._covering: dict[Location, list[str]] = defaultdict(list)
        self._kills: dict[str, Counter[str]] = defaultdict(Counter)
        self._own: dict[str, set[str]] = {}
        self.unreliable: set[str] = set()
        """Tests that have failed without a mutant. They are not selected any more."""
        for test, one in coverage.items():
            for location in one.covered:
                self._covering[location].append(test)

    def request_for(self, mutant: Mutant) -> RunMutant:
        kills = self._kills[mutant.file]
        if mutant.file not in self._own:
            self._own[mutant.file] = own_tests(mutant.file, self._duration_s)
        own = self._own[mutant.file]

        def rank(test: str) -> tuple[bool, float]:
            return test not in own, self._duration_s[test] / (1 + kills[test]) ** 2

        tests = sorted((test for test in self._covering[mutant.location] if test not in self.unreliable), key=rank)
        left_s = self._budget_s
        selected: list[str] = []
        for test in tests:
            if not selected or self._duration_s[test] <= left_s:
                selected.append(test)
                left_s -= self._duration_s[test]
        return RunMutant(mutant, selected, [self._duration_s[test] for test in selected])

    def record(self, mutant: Mutant, killed_by: str) -> None:
        if killed_by in self._duration_s:
            self._kills[mutant.file][killed_by] += 1
