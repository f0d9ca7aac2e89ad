"""What is mutated, and the tests that judge it."""

from collections.abc import Iterable
from pathlib import Path

from tests.mutation import lua, python
from tests.mutation.live_python import LivePython
from tests.mutation.lua_scripts import LuaScripts
from tests.mutation.mutation import ROOT, Mutation
from tests.mutation.worker import Suite

SCRIPTS = Suite("scripts", LuaScripts, ("lua",), ("tests/lua",))
NOUNS = Suite(
    "nouns",
    LivePython,
    ("service/lock", "service/queue", "service/cache", "service/decisions"),
    ("tests/unit", "tests/lock", "tests/near", "tests/deadlock", "tests/http", "tests/cluster"),
    without=tuple(f"tests/http/test_{name}.py" for name in ("bad_input", "openapi", "turns")),
    budget_s=20,
)
_RULES = "changes core election follower leader log members progress quorum reads state"
_SCENARIOS = (
    "bounds_and_guards elections labs log membership progress reads_and_transfer replaced_disk "
    "replication rules_of_candidates rules_of_followers rules_of_leaders rules_of_reads_and_transfer storage"
)
RAFT = Suite(
    "raft",
    LivePython,
    tuple(f"service/raft/{name}.py" for name in _RULES.split()),
    tuple(f"tests/raft/test_{name}.py" for name in _SCENARIOS.split()),
    rules="never,drop,boundary,always,part,simpler",
    budget_s=7,
)
SUITES = (SCRIPTS, NOUNS, RAFT)


def mutations_of(suite: Suite) -> list[Mutation]:
    """In the order of the files."""
    rules = lua if suite is SCRIPTS else python
    paths = sorted(path for source in suite.sources for path in _files_in(ROOT / source, rules.SUFFIX))
    return [one for path in paths for one in rules.mutations_of(str(path.relative_to(ROOT)))]


def _files_in(source: Path, suffix: str) -> Iterable[Path]:
    return [source] if source.is_file() else source.rglob(f"*.{suffix}")
