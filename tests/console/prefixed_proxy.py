"""The manual's nginx, which serves a node with API keys under /simpul/."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.harness.manual_pages import page as read_page
from tests.harness.network.nginx import CONF, nginx_before
from tests.harness.support import NodeProcess, cluster, redis_server

SECRET = "7" * 48


@contextmanager
def prefixed_proxy(folder: Path) -> Iterator[tuple[str, NodeProcess]]:
    """The console's address, and its node."""
    (location,) = (block.text for block in read_page("docs/operate/secure.md").blocks if "/simpul/ {" in block.text)
    conf = re.sub("auth_basic.*", "", CONF).replace("location / {", f"{location}\nlocation / {{")
    with (
        redis_server(folder / "redis") as server,
        cluster(folder, server.url, nodes=1, SIMPUL_ACCESS="keys", SIMPUL_CLUSTER_SECRET=SECRET) as (node,),
        nginx_before(node, folder, [int(node.url.rpartition(":")[2])] * 3, conf) as proxy,
    ):
        yield f"https://127.0.0.1:{proxy.port}/simpul/", node
