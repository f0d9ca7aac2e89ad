"""A release of uvloop may rename the undocumented class on which TLS builds."""

import subprocess
import sys

PROGRAM = """
import uvloop.loop
del uvloop.loop.SSLProtocol

import simpul_server.node
from simpul_server.tls.certificates import Certificates
print("imported")
Certificates("node.crt", "node.key")
"""


def test_uvloop_without_ssl_protocol_costs_only_tls() -> None:
    done = subprocess.run([sys.executable, "-c", PROGRAM], capture_output=True, text=True, check=False)
    assert done.stdout == "imported\n", done.stderr
    assert "CertificateError: TLS needs uvloop's SSLProtocol" in done.stderr
