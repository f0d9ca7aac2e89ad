"""A node with TLS for the programs under test."""

from collections.abc import Iterator

import pytest

from tests.harness.network.certificates import make_certificates, settings_of, trusting
from tests.harness.support import PATIENT, NodeProcess, free_port, keep_delegation, redis_server, running
from tests.typescript.package import PATH


@pytest.fixture(scope="module")
def tls_env(tmp_path_factory: pytest.TempPathFactory) -> Iterator[dict[str, str]]:
    """The environment of a program whose node has a certificate of a private authority."""
    folder = tmp_path_factory.mktemp("tls")
    make_certificates(certs := folder / "certs", "127.0.0.1")
    port = free_port()
    url = f"https://127.0.0.1:{port}"
    with redis_server(folder / "redis") as redis:
        node = NodeProcess(
            folder, redis.url, HTTP_PORT=str(port), SELF_URL=url, **PATIENT, **settings_of(certs, "127.0.0.1")
        )
        node.tls = trusting(certs)
        with running([node]):
            keep_delegation(node, {})
            yield {"PATH": PATH, "SIMPUL_URL": url, "SSL_CERT_FILE": str(certs / "ca.pem")}
