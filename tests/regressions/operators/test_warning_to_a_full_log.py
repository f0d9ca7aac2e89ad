"""A command whose standard error is a log on a full disk. A new warning must not make it fail."""

import os
import subprocess
import sys
import uuid

import pytest

from tests.harness.nodes.releases import Release
from tests.harness.support import DEADLINE_S, NodeProcess

pytestmark = [pytest.mark.slow, pytest.mark.skipif(not os.path.exists("/dev/full"), reason="there is no /dev/full")]


def test_commit_hash_is_stored_if_its_warning_cannot_be_written(release: Release | None, node: NodeProcess) -> None:
    key, env = uuid.uuid4().hex, os.environ | {"SIMPUL_URL": node.url}
    env.pop("PYTHONUNBUFFERED", None)  # it hides a failed flush at the exit
    if release:
        env["PYTHONPATH"] = release.python_path
    command = [sys.executable, "-P", "-m", "simpul", "cache", "put", key, "4207e51"]
    with open("/dev/full", "wb") as log:
        assert subprocess.run(command, env=env, stderr=log, timeout=DEADLINE_S, check=False).returncode == 0
    assert node.ok("/cache/get", key=key)["value"] == 4207e51
