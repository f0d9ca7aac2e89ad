"""The examples that use the client pass mypy and pyright as their users run them."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.harness.manual_pages import all_pages
from tests.harness.pyright import assert_passes_pyright
from tests.harness.support import ROOT

pytestmark = pytest.mark.slow
WEBHOOKS = "docs/guide/webhooks.md"
"""Its last program imports the others."""
PARTLY_ANNOTATED = """\
# mypy: allow-untyped-defs, allow-untyped-calls, allow-untyped-decorators
# mypy: disable-error-code="no-any-return, var-annotated"
# pyright: reportFunctionMemberAccess=false
"""
"""For examples that are tests. Their fixtures have no annotations, so `@simpul.task` has no type."""


@pytest.fixture
def programs(tmp_path: Path) -> Path:
    """A folder with the examples. Tests and imported modules keep their names."""
    for page in all_pages():
        imported = {f"{name}.py" for name in re.findall(r"^from (\w+) import", page.text, re.MULTILINE)}
        for block in page.blocks:
            if page.name == WEBHOOKS and block.file in imported:
                (tmp_path / block.file).write_text(block.text)
                continue
            if block.language != "python" or block.reason or "simpul import" not in block.text:
                continue
            if not block.file.startswith("test_"):
                (tmp_path / f"{page.path.stem.replace('-', '_')}_{block.line}.py").write_text(block.text)
            elif ") -> " in block.text:
                (tmp_path / block.file).write_text(PARTLY_ANNOTATED + block.text)
    assert any(tmp_path.iterdir())
    return tmp_path


def test_the_examples_that_use_the_client_pass_mypy_strict(programs: Path) -> None:
    command = [sys.executable, "-m", "mypy", "--strict", "--config-file=", f"--cache-dir={ROOT / '.mypy_cache/docs'}"]
    done = subprocess.run([*command, "."], cwd=programs, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.release
def test_the_examples_that_use_the_client_pass_pyright(programs: Path) -> None:
    assert_passes_pyright(programs, ".")
