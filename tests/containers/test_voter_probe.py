"""The startup probe of the chart's voters, against a server with scripted responses."""

import json
import socket
import ssl
import subprocess
import sys

import pytest

from tests.harness.network.certificates import make_certificates
from tests.harness.support import DEADLINE_S, ROOT

pytestmark = pytest.mark.slow

PROBE = ROOT / "docker/helm/simpul/files/voter_started.py"


@pytest.mark.parametrize("rejoined", [{"ok": True}, {"code": "locks_held_back"}], ids=str)
def test_one_probe_process_polls_until_the_voter_has_rejoined(tmp_path, rejoined) -> None:
    make_certificates(tmp_path, "localhost")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "localhost.pem", tmp_path / "localhost-key.pem")
    with context.wrap_socket(socket.create_server(("127.0.0.1", 0)), server_side=True) as server:
        server.settimeout(DEADLINE_S)
        env = {"SIMPUL_HOST": "127.0.0.1", "HTTP_PORT": str(server.getsockname()[1])}
        with subprocess.Popen([sys.executable, "-ISc", PROBE.read_text()], env=env) as probe:
            for body in ("", json.dumps({"locks": {"code": "no_delegation"}}), json.dumps({"locks": rejoined})):
                with server.accept()[0] as connection:
                    assert connection.recv(1024).startswith(b"GET /readyz ")
                    connection.sendall(f"HTTP/1.1 503 Service Unavailable\r\n\r\n{body}".encode())
            assert probe.wait(DEADLINE_S) == 0
