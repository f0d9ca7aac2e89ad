"""The coverage cache keeps the duration and the coverage of each test from one run to the next.

An entry stays valid when Python source changes, because test selection needs only approximate coverage. A changed line
inherits the coverage of the lines that it replaces. An added line inherits the coverage of the line before it.
"""

import pickle
from collections.abc import Iterable
from difflib import SequenceMatcher
from functools import cache
from pathlib import Path
from typing import NamedTuple

from tests.mutation.mutant import ROOT, Location
from tests.mutation.worker import CoverageResult, Suite

_FOLDER = ROOT / "build" / "mutants"
_LineMap = dict[int, range]
"""Maps each line of a file's older text to its lines in the current text."""


class _Cache(NamedTuple):
    coverage: dict[str, CoverageResult]
    texts: dict[str, str]
    """The text of each test file and each covered file at the time of saving."""


def load(suite: Suite, tests: Iterable[str]) -> dict[str, CoverageResult]:
    """Return the cached coverage of the tests.

    A test is left out if it failed, if its file has changed, or if it covers a Lua file that has changed.
    """
    cached = _read(suite)
    changed = {file for file, text in cached.texts.items() if text != _text_of(file)}
    line_maps = {file: _line_map(cached.texts[file], _text_of(file)) for file in changed if file.endswith(".py")}
    valid = {}
    for test in tests:
        one = cached.coverage.get(test)
        if one and not one.failure and _file_of(test) not in changed:
            files = {file for file, _ in one.covered}
            if files & changed <= line_maps.keys():
                valid[test] = one._replace(
                    covered={location for old in one.covered for location in _current_locations(old, line_maps)}
                )
    return valid


def save(suite: Suite, coverage: dict[str, CoverageResult]) -> None:
    """Save the coverage of some tests. The valid entries of other tests are kept."""
    coverage = load(suite, _read(suite).coverage) | coverage
    files = {file for one in coverage.values() for file, _ in one.covered} | set(map(_file_of, coverage))
    _FOLDER.mkdir(parents=True, exist_ok=True)
    _path_of(suite).write_bytes(pickle.dumps(_Cache(coverage, {file: _text_of(file) for file in files})))


def _read(suite: Suite) -> _Cache:
    path = _path_of(suite)
    return pickle.loads(path.read_bytes()) if path.is_file() else _Cache({}, {})  # noqa: S301 - we wrote it


def _path_of(suite: Suite) -> Path:
    return _FOLDER / f"{suite.name}.pickle"


def _file_of(test: str) -> str:
    return test.partition("::")[0]


def _current_locations(location: Location, line_maps: dict[str, _LineMap]) -> Iterable[Location]:
    file, line = location
    return [(file, now) for now in line_maps[file].get(line, ())] if file in line_maps else [location]


def _line_map(before: str, now: str) -> _LineMap:
    lines: _LineMap = {}
    for kind, first, end, now_first, now_end in SequenceMatcher(
        None, before.splitlines(), now.splitlines(), autojunk=False
    ).get_opcodes():
        if kind == "equal":
            lines |= {first + at + 1: range(now_first + at + 1, now_first + at + 2) for at in range(end - first)}
        elif kind == "replace":
            lines |= dict.fromkeys(range(first + 1, end + 1), range(now_first + 1, now_end + 1))
        elif kind == "insert" and first in lines:
            lines[first] = range(lines[first].start, now_end + 1)
    return lines


@cache
def _text_of(file: str) -> str:
    path = ROOT / file
    return path.read_text() if path.is_file() else ""
