"""Real nodes, Redis servers and sentinels with a delay line on every link between them.

Each process listens on a second loopback address, and a line listens on 127.0.0.1 with the same port. So every address
that a process announces leads through a line, as do the requests of the test.
"""

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from simpul_server.settings.config import peer_port_of
from tests.harness.network.certificates import make_certificates, settings_of, trusting
from tests.harness.network.delay_line import DelayLines
from tests.harness.redis.redis_servers import Watched, ask
from tests.harness.redis.shipped_redis import SERVICE, start_replicated
from tests.harness.support import DEFAULT_FLAVOUR, NodeProcess, free_port, free_ports, wait_until

_PUBLIC_HOST, _HIDDEN_HOST = "127.0.0.1", "127.0.0.2"
_DOWN_AFTER_MS = (5000, 7000, 9000)
"""With equal values, distant sentinels can each vote for themselves, and try again only a minute later."""


@contextmanager
def distant_sentinels(folder: Path, lines: DelayLines) -> Iterator[Watched]:
    """A primary, two replicas and three sentinels, as the manual sets them up except for _DOWN_AFTER_MS."""
    redis = Watched(folder, DEFAULT_FLAVOUR, replicas=2, overrides={"bind": _HIDDEN_HOST})
    with ExitStack() as stack:
        for server in redis.servers:
            lines.to(server.port, target_host=_HIDDEN_HOST, port=server.port)
            stack.callback(server.kill)
        start_replicated(redis.primary, redis.replicas)
        for sentinel in redis.sentinels:
            sentinel.start(wait=False)
        wait_until(lambda: all(sentinel.info("server") for sentinel in redis.sentinels), "the sentinels to start")
        wait_until(redis.is_settled, "the sentinels to know each other and the replicas")
        for sentinel, down_after_ms in zip(redis.sentinels, _DOWN_AFTER_MS, strict=True):
            ask(sentinel, "SENTINEL", "SET", SERVICE, "down-after-milliseconds", down_after_ms)
        yield redis


class DistantNodes:
    """Makes nodes with TLS and the default timeouts. It does not start them."""

    def __init__(
        self, folder: Path, lines: DelayLines, redis_url: str, *, has_default_peer_ports: bool = False
    ) -> None:
        """Without default peer ports, the nodes have to discover each other's."""
        self._has_default_peer_ports = has_default_peer_ports
        self._folder, self._lines, self._redis_url = folder, lines, redis_url
        self._certificates = folder / "certificates"
        make_certificates(self._certificates, _PUBLIC_HOST)
        self.tls = trusting(self._certificates)

    def founders(self) -> list[NodeProcess]:
        ports = free_ports(3)
        peers = ",".join(f"https://{_PUBLIC_HOST}:{port}" for port in ports)
        return [self._node(f"n{number}", port, PEERS=peers) for number, port in enumerate(ports, 1)]

    def learner(self, name: str, joins: NodeProcess) -> NodeProcess:
        return self._node(name, free_port(), SIMPUL_JOIN=joins.url)

    def _node(self, name: str, http_port: int, **env: str) -> NodeProcess:
        peer_port = peer_port_of(http_port) if self._has_default_peer_ports else free_port()
        for port in (http_port, peer_port):
            self._lines.to(port, target_host=_HIDDEN_HOST, port=port)
        node = NodeProcess(
            self._folder,
            self._redis_url,
            NODE_ID=name,
            HTTP_PORT=str(http_port),
            METRICS_PORT="0",
            SELF_URL=f"https://{_PUBLIC_HOST}:{http_port}",
            SIMPUL_HOST=_HIDDEN_HOST,
            SIMPUL_PEER_LISTEN=f"{_HIDDEN_HOST}:{peer_port}",
            SIMPUL_PEER_ADVERTISE=f"{_PUBLIC_HOST}:{peer_port}",
            SIMPUL_TLS_NODES_CA=str(self._certificates / "ca.pem"),
            **settings_of(self._certificates, _PUBLIC_HOST),
            **env,
        )
        node.tls = self.tls
        return node
