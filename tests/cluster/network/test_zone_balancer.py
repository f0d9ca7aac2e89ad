"""The load balancer of a zone, with the `server` lines of docs/operate/zones.md."""

import re
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from simpul import Simpul

from tests.harness.nodes.raft_cluster import kill
from tests.harness.support import DEADLINE_S, ROOT, NodeProcess, call, free_port, redis_server, shared_cluster

pytestmark = [
    pytest.mark.slow,
    pytest.mark.release,
    pytest.mark.skipif(not shutil.which("haproxy"), reason="no HAProxy on this machine"),
]
SETTINGS = """listen simpul
    bind 127.0.0.1:{port}
    mode tcp
    balance leastconn
    timeout connect 60s
    timeout client 310s
    timeout server 310s
    option httpchk GET /readyz
    default-server check inter 2s
"""


@contextmanager
def zone_balancer(folder: Path, nodes: list[NodeProcess]) -> Iterator[str]:
    """Yields the URL of an HAProxy in the zone of the first node."""
    section = (ROOT / "docs/operate/zones.md").read_text().partition("## Use the node in the client's zone")[2]
    servers = re.findall(r"^    server (\w+) \S+(.*)", section, re.MULTILINE)
    port = free_port()
    settings = SETTINGS.format(port=port)
    for (name, options), node in zip(servers, nodes, strict=True):
        settings += f"    server {name} 127.0.0.1:{node.port}{options}\n"
    (folder / "haproxy.cfg").write_text(settings)
    with subprocess.Popen(["haproxy", "-db", "-f", folder / "haproxy.cfg"]) as process:
        try:
            yield f"http://127.0.0.1:{port}"
        finally:
            process.kill()


def test_zone_balancer_uses_the_local_node_until_it_fails(tmp_path: Path) -> None:
    with (
        redis_server(tmp_path / "redis") as redis,
        shared_cluster(tmp_path, redis.url) as (leader, local, other),
        zone_balancer(tmp_path, [local, leader, other]) as url,
        Simpul(url, timeout=DEADLINE_S) as sp,
    ):
        assert sp.increment("calls") == 1
        assert {call(f"{url}/readyz").json["node"] for _ in range(9)} == {local.name}
        kill(local)
        assert sp.increment("calls") == 2
