"""The environment in which the examples of the manual run."""

import os
import shutil
import sys
from pathlib import Path

from tests.harness.nodes.edited_releases import STEP_OF_TWO, release
from tests.harness.support import ROOT

OWN_CLUSTER_PAGE = "docs/operate/change-script.md"
"""It restarts its cluster, so test_change_script.py runs it."""


def example_environment(folder: Path) -> dict[str, str]:
    """A terminal: progress bars and colours as they are there, `simpul` and `python3` of this very checkout."""
    programs, newer = folder / "bin", release(folder / "newer", STEP_OF_TWO)
    redis_cli = shutil.which("redis-cli") or "redis-cli"
    for path, line in {
        programs / "simpul": f'PYTHONPATH="{ROOT}/service" exec "{sys.executable}" -m simpul_server.cli "$@"',
        programs / "python3": f'exec "{sys.executable}" "$@"',
        programs / "redis-cli": f'exec "{redis_cli}" --no-raw "$@"',
        folder / "new/bin/simpul": f'PYTHONPATH="{newer}/service" exec "{sys.executable}" -P -m simpul_server.cli "$@"',
    }.items():
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f"#!/bin/sh\n{line}\n")
        path.chmod(0o755)
    (folder / ".curlrc").write_text("silent\nshow-error\n")
    return {
        "PATH": f"{programs}:{Path(sys.executable).parent}:{os.environ['PATH']}",
        "HOME": str(folder),
        "XDG_STATE_HOME": str(folder),  # where the nodes have their secret
        "LC_ALL": "C.UTF-8",
        "TERM": "dumb",
        "PYTHONUNBUFFERED": "1",
        "PYTEST_ADDOPTS": "-p no:schemathesis -p no:hypothesispytest",  # they take seconds to load
    }
