"""In the environment of a node, the client's commands trust the CA of the nodes."""

import ssl
from pathlib import Path

import pytest
from click.testing import CliRunner
from simpul.cli.main import cli

from tests.harness.network.certificates import make_certificates
from tests.harness.network.scripted_server import ScriptedServer, json_response

REFUSAL = json_response({"code": "key_missing", "retry": "no", "detail": "The request arrived."}, status=401)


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
    with ScriptedServer(lambda _: REFUSAL, tls=context) as server:
        env = {
            "SIMPUL_URL": server.url,
            "SIMPUL_TLS_NODES_CA": str(tmp_path / nodes_ca / "ca.pem"),
            "SSL_CERT_FILE": str(tmp_path / cert_file / "ca.pem"),
        }
        result = CliRunner().invoke(cli, ["queue", "publish", "orders", "1"], env=env)
    assert "The request arrived." in str(result.exception)
