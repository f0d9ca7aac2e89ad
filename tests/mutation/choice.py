"""Which tests a mutation is shown to, and in which order."""

from collections import Counter, defaultdict
from collections.abc import Iterable

from tests.mutation.mutation import Mutation, Place
from tests.mutation.worker import Judge, Measured


def own_tests(file: str, tests: Iterable[str]) -> set[str]:
    """Those of lua/lock/renew.lua are in tests/lua/test_lock_renew.py, or have lock.renew as a parameter."""
    _, *parts = file.removesuffix(".lua").split("/")
    of_file, of_all = f"/test_{'_'.join(parts)}.py::", f"-{'.'.join(parts)}"
    return {test for test in tests if of_file in test or of_all in test}


class Choice:
    """Chooses among the tests that reach the place. The script's own tests come first. Then the fastest come, and a
    test counts as faster for each mutation of the file that it has noticed."""

    def __init__(self, measured: dict[str, Measured], budget_s: float) -> None:
        self._budget_s = budget_s
        self._took_s = {test: one.took_s for test, one in measured.items()}
        self._reaching: dict[Place, list[str]] = defaultdict(list)
        self._noticed: dict[str, Counter[str]] = defaultdict(Counter)
        self._own: dict[str, set[str]] = {}
        for test, one in measured.items():
            for place in one.reached:
                self._reaching[place].append(test)

    def order(self, mutation: Mutation) -> Judge:
        noticed = self._noticed[mutation.file]
        if mutation.file not in self._own:
            self._own[mutation.file] = own_tests(mutation.file, self._took_s)
        own = self._own[mutation.file]

        def rank(test: str) -> tuple[bool, float]:
            return test not in own, self._took_s[test] / (1 + noticed[test]) ** 2

        tests = sorted(self._reaching[mutation.place], key=rank)
        left_s = self._budget_s
        chosen: list[str] = []
        for test in tests:
            if not chosen or self._took_s[test] <= left_s:
                chosen.append(test)
                left_s -= self._took_s[test]
        return Judge(mutation, chosen, [self._took_s[test] for test in chosen])

    def note(self, mutation: Mutation, seen_by: str) -> None:
        if seen_by in self._took_s:
            self._noticed[mutation.file][seen_by] += 1
