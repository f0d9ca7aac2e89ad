"""The reading lists of the core and of the recovery in docs/internals.md name files and functions that exist."""

import ast
import re
from pathlib import Path

import pytest

from tests.harness.manual_pages import page
from tests.harness.support import ROOT

FOLDERS = {".py": ROOT / "service" / "simpul_server", ".lua": ROOT / "lua"}
SECTIONS = "".join(map(page("docs/internals.md").section, ("Read the core", "Read the recovery")))
CELLS = re.findall(r"^\|.+\| (`.+) \|$", SECTIONS, re.MULTILINE)
ENTRIES = [entry for cell in CELLS for entry in cell.split(", ")]
ENTRY = re.compile(r"`(?P<file>[\w/.]+)`(?: \(`(?P<function>\w+)`\))?")


def functions_in(path: Path) -> set[str]:
    nodes = ast.walk(ast.parse(path.read_text()))
    return {node.name for node in nodes if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef)}


def test_lists_cover_locks_queues_caches_raft_and_the_recovery() -> None:
    assert {"`lock", "`queue", "`cache", "`raft", "`fence"} <= {entry.partition("/")[0] for entry in ENTRIES}


@pytest.mark.parametrize("entry", ENTRIES)
def test_core_list_names_an_existing_file_and_its_first_function(entry: str) -> None:
    match = ENTRY.fullmatch(entry)
    assert match, "write an entry as `file`, or as `file` (`function`)"
    file = Path(match["file"])
    path = FOLDERS[file.suffix] / file
    assert path.is_file()
    if path.suffix == ".py":
        assert (match["function"] or path.stem) in functions_in(path)
    elif match["function"]:
        assert f"function {match['function']}(" in path.read_text()
