"""The runbook's example of the Lua debugger. No node runs meanwhile, because Valkey 9 may stop in a node's script."""

import os
import shutil
import subprocess

import pytest

from tests.harness.manual_pages import page
from tests.harness.support import START_MOST_S, cluster, redis_server


@pytest.mark.slow
@pytest.mark.skipif(not shutil.which("redis-cli"), reason="no redis-cli on this machine (see tests/README.md)")
def test_lua_debugger_steps_through_an_acquire_and_rolls_it_back(tmp_path):
    (example,) = (block.text for block in page("docs/operate/debug.md").blocks if "--ldb" in block.text)
    prepare, debug, first_line, _, last_line = example.strip().splitlines()

    def run(line, **env):
        command = ["sh", "-c", line.removeprefix("$ ")]
        return subprocess.check_output(command, cwd=tmp_path, env=os.environ | env, text=True, timeout=START_MOST_S)

    with redis_server(tmp_path / "redis") as server:
        with cluster(tmp_path, server.url, 1) as (node,):
            run(prepare, REDIS_URL=server.url, SIMPUL_URL=node.url)
        printed = run(debug).strip()
        assert printed.startswith(first_line)
        assert printed.endswith(last_line)
        assert "(integer)" in printed, "the token"
        assert not server.kept_client().keys("*:lock:r1")
