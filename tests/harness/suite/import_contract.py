"""The import contract of the tests, which `make imports` checks.

No module imports a test module, and folders do not import each other, directly or through others. import-linter cannot
check this: it has no pattern for `test_*`, and it skips the subfolders of a package that have no `__init__.py`.
"""

import ast
import sys
from collections.abc import Iterator
from graphlib import CycleError, TopologicalSorter
from importlib.util import resolve_name
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

_CHECKED_FOLDERS = ("tests", "loadtest", "tools")


class Import(NamedTuple):
    """Both paths are relative to the root of the repository."""

    importer: Path
    line: int
    imported: Path

    def __str__(self) -> str:
        return f"{self.importer}:{self.line} imports {self.imported}"


def violations(root: Path) -> list[str]:
    imports = list(_imports_below(root))
    return [*_imports_of_test_modules(imports), *_first_folder_cycle(imports)]


def _imports_below(root: Path) -> Iterator[Import]:
    files = sorted(path.relative_to(root) for folder in _CHECKED_FOLDERS for path in (root / folder).rglob("*.py"))
    modules = {".".join(file.with_suffix("").parts).removesuffix(".__init__"): file for file in files}
    for file in files:
        for node in ast.walk(ast.parse((root / file).read_bytes(), file)):
            if isinstance(node, ast.Import | ast.ImportFrom):
                names = possible_modules(node, package=".".join(file.parent.parts))
                yield from (Import(file, node.lineno, modules[name]) for name in names if name in modules)


def possible_modules(statement: ast.Import | ast.ImportFrom, package: str) -> list[str]:
    if isinstance(statement, ast.Import):
        return [alias.name for alias in statement.names]
    source = resolve_name("." * statement.level + (statement.module or ""), package)
    return [source, *(f"{source}.{alias.name}" for alias in statement.names)]


def _imports_of_test_modules(imports: list[Import]) -> Iterator[str]:
    for found in imports:
        if found.imported.name.startswith("test_"):
            yield f"{found}, a test module. Move the shared code into a support module: see tests/README.md."


def _first_folder_cycle(imports: list[Import]) -> Iterator[str]:
    examples = {folders: found for found in imports if (folders := _sibling_folders(found))}
    graph: TopologicalSorter[Path] = TopologicalSorter()
    for importer, imported in examples:
        graph.add(imported, importer)
    try:
        graph.prepare()
    except CycleError as error:
        cycle = error.args[1]
        steps = "".join(f"\n  {examples[folders]}" for folders in pairwise(cycle))
        yield f"Folders import each other. Move what they share into their parent folder or tests/harness:{steps}"


def _sibling_folders(found: Import) -> tuple[Path, Path] | None:
    """The outermost two folders between which the import crosses. None if one file's folder contains the other file."""
    pairs = zip(_folders_of(found.importer), _folders_of(found.imported), strict=False)
    return next(((importer, imported) for importer, imported in pairs if importer != imported), None)


def _folders_of(file: Path) -> list[Path]:
    """Outermost first. The folders in tests/ count as siblings of loadtest/, which uses one and is tested by one."""
    return [folder for folder in reversed(file.parents) if folder not in (Path(), Path("tests"))]


if __name__ == "__main__":
    sys.exit("\n".join(violations(Path(__file__).parents[3])) or None)
