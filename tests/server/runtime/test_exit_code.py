"""A supervisor can tell a node that stopped for a defect from one that was stopped."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.harness.support import START_MOST_S, free_port

NODE_WITH_DEFECT = """
import os
from simpul_server import node
from simpul_server.settings import config

async def measure_lag(context):
    raise ValueError("a defect")

node._measure_lag = measure_lag
raise SystemExit(node.run(config.load(os.environ)))
"""


@pytest.mark.slow
def test_node_that_stops_for_a_defect_exits_with_1(tmp_path: Path) -> None:
    settings = {
        "HTTP_PORT": str(free_port()),
        "REDIS_URL": f"redis://127.0.0.1:{free_port()}",
        "SIMPUL_DATA": str(tmp_path / "data"),
        "XDG_STATE_HOME": str(tmp_path / "state"),
    }
    command = [sys.executable, "-c", NODE_WITH_DEFECT]
    ended = subprocess.run(
        command, env=os.environ | settings, capture_output=True, text=True, timeout=START_MOST_S, check=False
    )
    assert "event loop lag ended unexpectedly" in ended.stdout + ended.stderr
    assert ended.returncode == 1
