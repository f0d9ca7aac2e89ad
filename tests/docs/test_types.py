"""The examples that use the client pass mypy as its users run it."""

import subprocess
import sys
from pathlib import Path

import pytest

from tests.docs.pages import all_pages
from tests.harness.support import ROOT


@pytest.mark.slow
def test_the_examples_that_use_the_client_pass_mypy_strict(tmp_path: Path) -> None:
    programs: list[str] = []
    for page in all_pages():
        for block in page.blocks:
            is_program = block.language == "python" and not block.reason and not block.file.startswith("test_")
            if is_program and "simpul import" in block.text:
                program = tmp_path / f"{page.path.stem.replace('-', '_')}_{block.line}.py"
                program.write_text(block.text)
                programs.append(program.name)
    assert programs
    command = [sys.executable, "-m", "mypy", "--strict", "--config-file=", f"--cache-dir={ROOT / '.mypy_cache/docs'}"]
    done = subprocess.run([*command, *programs], cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
