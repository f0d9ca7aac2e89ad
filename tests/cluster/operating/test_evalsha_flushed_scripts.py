"""The line that `simpul evalsha` prints runs on a Redis that has forgotten its scripts."""

import shlex
from pathlib import Path

import pytest

from tests.harness.nodes.edited_releases import STEP_OF_TWO, release, simpul
from tests.harness.support import ROOT, RedisServer, cluster

pytestmark = pytest.mark.slow

PUT = ("evalsha", "cache.put", "key=k", "value=1")


def test_evalsha_loads_only_active_scripts_and_prints_its_line_even_if_it_may_not(
    tmp_path: Path, server: RedisServer
) -> None:
    with cluster(tmp_path, server.url, nodes=1) as (node,):
        node.ok("/cache/put", key="k", value=1)
    client, options = server.kept_client(), ("--redis-url", server.url, "--url", node.url)

    client.script_flush()
    line = simpul(ROOT, *PUT, *options)
    assert line.stderr == ""
    assert client.execute_command(*shlex.split(line.stdout)[3:]) > 0

    client.script_flush()
    inactive = simpul(release(tmp_path / "newer", STEP_OF_TWO), *PUT, *options)
    assert "NOSCRIPT" in inactive.stderr
    assert client.script_exists(shlex.split(inactive.stdout)[4]) == [False]

    client.execute_command("ACL", "SETUSER", "default", "-script")
    refused = simpul(ROOT, *PUT, *options)
    assert (refused.returncode, refused.stdout) == (0, line.stdout)
    assert "NOSCRIPT" in refused.stderr
