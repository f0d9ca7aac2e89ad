"""In the environment of a node, the client's commands trust the CA of the nodes."""

import ssl
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import pytest
from click.testing import CliRunner
from simpul.cli.main import cli

from tests.harness.certificates import make_certificates


class RefusingNode(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        body = b'{"code": "key_missing", "retry": "no", "detail": "The request arrived."}'
        self.send_response(401)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


@pytest.mark.parametrize(
    ("nodes_ca", "cert_file"),
    [("right", "other"), ("other", "right"), ("missing", "right")],
)
def test_command_trusts_the_nodes_ca_beside_ssl_cert_file(tmp_path: Path, nodes_ca: str, cert_file: str) -> None:
    for name in ("right", "other"):
        (tmp_path / name).mkdir()
        make_certificates(tmp_path / name, "localhost")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "right/localhost.pem", tmp_path / "right/localhost-key.pem")
    with ThreadingHTTPServer(("127.0.0.1", 0), RefusingNode) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        env = {
            "SIMPUL_URL": f"https://127.0.0.1:{server.server_port}",
            "SIMPUL_TLS_NODES_CA": str(tmp_path / nodes_ca / "ca.pem"),
            "SSL_CERT_FILE": str(tmp_path / cert_file / "ca.pem"),
        }
        result = CliRunner().invoke(cli, ["queue", "publish", "orders", "1"], env=env)
        server.shutdown()
    assert "The request arrived." in str(result.exception)
