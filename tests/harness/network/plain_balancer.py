"""The manual's nginx without TLS and passwords. It passes each request to the next node."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit

from tests.harness.network.nginx import CONF, nginx_before
from tests.harness.support import NodeProcess, free_port


@contextmanager
def plain_balancer(nodes: Sequence[NodeProcess], folder: Path, conf: str = CONF) -> Iterator[str]:
    """Takes three nodes, and yields the URL."""
    port = free_port()
    conf = conf.replace("auth_basic simpul;", f"listen 127.0.0.1:{port};")
    with nginx_before(nodes[0], folder, [urlsplit(node.url).port for node in nodes], conf):
        yield f"http://127.0.0.1:{port}"
