"""Files that repeat what another file says are the ones `make generate` would write now."""

import pytest

from tools.generate import generated_files


@pytest.mark.slow
def test_generated_files_are_current() -> None:
    stale = [str(path) for path, text in generated_files() if path.read_text() != text]
    assert not stale, "run make generate"
