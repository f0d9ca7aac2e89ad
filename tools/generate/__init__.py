"""`make generate`: writes all files that are generated from others."""

from collections.abc import Iterator
from importlib import import_module
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MODULES = (
    "errors",
    "path_lists",
    "client_modules",
    "reference_pages",
    "client_pages",
    "alert_rules",
    "lua_limits",
    "compose_script",
)


def generated_files() -> Iterator[tuple[Path, str]]:
    """Every generated file, with the text that it should have.

    Write each text before you take the next one: later generators import earlier files.
    """
    for name in MODULES:
        for path, make in import_module(f"tools.generate.{name}").FILES.items():
            yield ROOT / path, make()
