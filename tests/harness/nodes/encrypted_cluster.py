"""Real nodes with TLS and a cluster secret."""

import json
import ssl
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from simpul import Simpul

from simpul_server.access.credential import Credential
from tests.harness.network.certificates import make_certificates, settings_of, trusting
from tests.harness.support import NodeProcess, free_ports, redis_server

OLD, NEW = "the-first-cluster-secret", "the-second-cluster-secret"


class Encrypted:
    def __init__(self, folder: Path, redis_url: str) -> None:
        self.certs = folder / "certs"
        self.make_certificates()
        ports = [*free_ports(3)]
        urls = [f"https://localhost:{port}" for port in ports]
        self.nodes = [
            NodeProcess(
                folder,
                redis_url,
                NODE_ID=f"n{number}",
                HTTP_PORT=str(port),
                SELF_URL=url,
                PEERS=",".join(urls),
                SIMPUL_ACCESS="keys",
                SIMPUL_CLUSTER_SECRET=OLD,
                SIMPUL_TLS_NODES_CA=str(self.certs / "ca.pem"),
                **settings_of(self.certs, "localhost"),
            )
            for number, (port, url) in enumerate(zip(ports, urls, strict=True), 1)
        ]
        self.urls = urls
        for node in self.nodes:
            node.tls = self.trusted
        for node in self.nodes:
            node.spawn()
        for node in self.nodes:
            node.wait_for("/readyz")

    @property
    def trusted(self) -> ssl.SSLContext:
        return trusting(self.certs)

    def make_certificates(self) -> None:
        make_certificates(self.certs, "localhost")

    def client(self, key: str | None) -> Simpul:
        return Simpul(self.urls, key=key, tls=self.trusted)

    def make_key(self, *allow: str, root: str = OLD) -> str:
        """Create an API key through the first node, authenticated by the root key of this secret."""
        made = Credential.make()
        body = json.dumps({"name": "test", "digest": made.digest.hex(), "allow": allow}).encode()
        self.ask("/access/create-key", body, root)
        return str(made)

    def ask(self, path: str, body: bytes, root: str) -> None:
        assert self.nodes[0].post(path, body, Authorization=f"Bearer {Credential.root(root)}").status == 200


@contextmanager
def encrypted_cluster(folder: Path) -> Iterator[Encrypted]:
    with redis_server(folder / "redis") as server:
        made = Encrypted(folder, server.url)
        try:
            yield made
        finally:
            for node in made.nodes:
                node.stop()
