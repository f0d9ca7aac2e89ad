"""Files that repeat what another file says are the ones `make generate` would write now."""

import subprocess
import sys

PRINT_STALE_FILES = """
from simpul_server.generate import generated_files
print([str(path) for path, text in generated_files() if path.read_text() != text])
"""


def test_generated_files_are_current() -> None:
    """In a new process, like `make generate`: earlier tests in this one can change the commands' help texts."""
    stale = subprocess.run([sys.executable, "-c", PRINT_STALE_FILES], stdout=subprocess.PIPE, text=True, check=True)
    assert stale.stdout == "[]\n", "run make generate"
