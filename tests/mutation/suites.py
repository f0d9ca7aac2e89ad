"""The suites: each pairs the sources to mutate with the tests that must kill their mutants."""

from collections.abc import Iterable
from pathlib import Path

from tests.mutation import lua_operators, python_operators
from tests.mutation.lua_injection import LuaInjector
from tests.mutation.mutant import ROOT, Mutant
from tests.mutation.python_injection import PythonInjector
from tests.mutation.worker import Suite

SCRIPTS = Suite("scripts", LuaInjector, ("lua",), ("tests/lua",))
_HTTP_ONLY = "protocol", "test_bad_input.py", "test_openapi.py"
"""Tests of the HTTP tier that are slow or depend on timing."""
SERVICE = Suite(
    "service",
    PythonInjector,
    (
        "service/simpul_server/lock",
        "service/simpul_server/queue",
        "service/simpul_server/cache",
        "service/simpul_server/decisions",
    ),
    ("tests/server", "tests/cluster"),
    excluded=("tests/server/raft", *(f"tests/server/http/{name}" for name in _HTTP_ONLY)),
    budget_s=20,
)
_RAFT_MODULES = "changes core election follower leader log members progress quorum reads state"
_RAFT_TESTS = (
    "bounds_and_guards elections labs log membership progress reads_and_transfer replaced_disk "
    "replication rules_of_candidates rules_of_followers rules_of_leaders rules_of_reads_and_transfer storage"
)
RAFT = Suite(
    "raft",
    PythonInjector,
    tuple(f"service/simpul_server/raft/{name}.py" for name in _RAFT_MODULES.split()),
    tuple(f"tests/server/raft/test_{name}.py" for name in _RAFT_TESTS.split()),
    operators="never,drop,boundary,always,part,simpler",
    budget_s=7,
)
SUITES = (SCRIPTS, SERVICE, RAFT)


def mutants_of(suite: Suite) -> list[Mutant]:
    """Return every mutant of a suite, in the order of the files."""
    operators = lua_operators if suite is SCRIPTS else python_operators
    paths = sorted(path for source in suite.sources for path in _files_in(ROOT / source, operators.SUFFIX))
    return [one for path in paths for one in operators.mutants_of(str(path.relative_to(ROOT)))]


def _files_in(source: Path, suffix: str) -> Iterable[Path]:
    return [source] if source.is_file() else source.rglob(f"*.{suffix}")
