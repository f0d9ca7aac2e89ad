"""How commands reach nodes: through redirects, and at addresses that are in no certificate, as on Kubernetes."""

import socket
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread

import pytest

from simpul_server.cli.node_requests import Node, from_each
from tests.harness.certificates import make_certificates, settings_of, trusting
from tests.harness.support import DEADLINE_S
from tests.server.http.loop_node import shared_loop_node


class RedirectingProxy(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response(200 if self.path.startswith("/new/") else 301)
        self.send_header("Location", f"/new{self.path}")
        self.end_headers()
        self.wfile.write(f'"{self.path}"'.encode())


def test_read_follows_a_redirect() -> None:
    with HTTPServer(("127.0.0.1", 0), RedirectingProxy) as proxy:
        Thread(target=proxy.serve_forever, args=(0.01,)).start()
        try:
            node = Node(f"http://127.0.0.1:{proxy.server_port}")
            assert node.get("/locks?prefix=a%2Fb", DEADLINE_S) == "/new/locks?prefix=a%2Fb"
        finally:
            proxy.shutdown()


@pytest.mark.slow
def test_member_may_present_the_certificate_of_the_node_that_listed_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    own, other = tmp_path / "own", tmp_path / "other"
    for folder in (own, other):
        make_certificates(folder, "simpul,*.voters.test")
    resolve = socket.getaddrinfo
    monkeypatch.setattr(socket, "getaddrinfo", lambda _, *rest, **options: resolve("127.0.0.1", *rest, **options))
    with shared_loop_node(tmp_path, trusting(own), **settings_of(own, "simpul")) as learner:
        for listed_by, authority, is_reached in (
            ("https://n1.voters.test", own, True),
            ("https://n1.voters.test", other, False),
            ("https://another.test", own, False),
            ("https://localhost", own, False),
            ("http://n1.voters.test", own, False),
        ):
            monkeypatch.setenv("SIMPUL_TLS_NODES_CA", str(authority / "ca.pem"))
            urls = [f"https://{host}:{learner.port}" for host in ("127.0.0.2", "learner.localhost")]
            pages = from_each(Node(listed_by), urls, "/scripts", DEADLINE_S)
            assert [page is not None for page in pages.values()] == [is_reached] * 2, (listed_by, authority)
