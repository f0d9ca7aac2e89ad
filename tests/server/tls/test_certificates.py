"""Certificates of one's own authority: nodes trust them, and new ones are taken up while connections go on."""

import asyncio
import ssl
from pathlib import Path

import pytest
from cryptography.x509.oid import ExtendedKeyUsageOID

from simpul_server.tls.certificates import CertificateError, Certificates
from tests.harness.network.certificates import make_certificates, reissue


def of_node(folder: Path, host: str) -> Certificates:
    return Certificates(str(folder / f"{host}.pem"), str(folder / f"{host}-key.pem"), str(folder / "ca.pem"))


async def echo(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    while line := await reader.readline():
        writer.write(line)
    writer.close()


async def serial_seen(port: int, context: ssl.SSLContext, host: str = "localhost") -> int:
    _, writer = await asyncio.open_connection("127.0.0.1", port, ssl=context, server_hostname=host)
    certificate = writer.get_extra_info("ssl_object").getpeercert()
    writer.close()
    return int(certificate["serialNumber"], 16)


async def test_nodes_accept_only_certificates_of_their_ca(tmp_path: Path) -> None:
    make_certificates(tmp_path / "ours", "n1", "10.0.0.2")
    make_certificates(tmp_path / "theirs", "n1")
    one, other = of_node(tmp_path / "ours", "n1"), of_node(tmp_path / "ours", "10.0.0.2")
    stranger = of_node(tmp_path / "theirs", "n1")

    server = await asyncio.start_server(echo, "127.0.0.1", ssl=one.for_peers)
    port = server.sockets[0].getsockname()[1]
    assert other.to_peers is not None
    assert stranger.to_peers is not None
    await serial_seen(port, other.to_peers)
    with pytest.raises(ssl.SSLCertVerificationError):
        await serial_seen(port, stranger.to_peers)
    server.close()


async def test_new_certificate_is_reloaded_and_a_broken_one_is_not(tmp_path: Path) -> None:
    make_certificates(tmp_path, "n1")
    own, trusting = of_node(tmp_path, "n1"), ssl.create_default_context(cafile=str(tmp_path / "ca.pem"))

    server = await asyncio.start_server(echo, "127.0.0.1", ssl=own.for_clients)
    port = server.sockets[0].getsockname()[1]
    first = await serial_seen(port, trusting)
    reader, writer = await asyncio.open_connection("127.0.0.1", port, ssl=trusting, server_hostname="n1")
    (tmp_path / "n1.pem").write_text("half a certif")
    own.refresh(has_peers=True)
    assert "keeps its previous certificate" in own.problem
    assert await serial_seen(port, trusting) == first
    make_certificates(tmp_path, "n1")
    own.refresh(has_peers=True)
    assert await serial_seen(port, trusting) != first
    writer.write(b"still here\n")
    assert await reader.readline() == b"still here\n"
    writer.close()
    server.close()


def test_files_that_are_no_certificate_are_named(tmp_path: Path) -> None:
    with pytest.raises(CertificateError, match=r"absent\.pem cannot be read"):
        Certificates(str(tmp_path / "absent.pem"), str(tmp_path / "key.pem"))
    make_certificates(tmp_path, "n1", "n2")
    with pytest.raises(CertificateError, match="not a matching certificate and key"):
        Certificates(str(tmp_path / "n1.pem"), str(tmp_path / "n2-key.pem"))
    (tmp_path / "saved.pem").write_text((tmp_path / "n1.pem").read_text(), encoding="utf-16")
    with pytest.raises(CertificateError, match="not UTF-16"):
        Certificates(str(tmp_path / "saved.pem"), str(tmp_path / "n1-key.pem"))
    with pytest.raises(CertificateError, match="this user cannot read"):
        Certificates(str(tmp_path / "n1.pem"), str(tmp_path))


SERVER_ONLY = {"usages": [ExtendedKeyUsageOID.SERVER_AUTH]}


@pytest.mark.parametrize(
    ("renewal", "has_peers", "cause"),
    [
        (SERVER_ONLY, True, "clientAuth"),
        ({"ca": "other"}, True, "SIMPUL_TLS_NODES_CA"),
        ({"usages": [ExtendedKeyUsageOID.CLIENT_AUTH]}, False, "serverAuth"),
        ({"days": (-9, -1)}, False, "has expired"),
        ({"days": (1, 9)}, False, "is not yet valid"),
    ],
)
def test_renewal_that_would_fail_handshakes_is_named_and_not_loaded(
    tmp_path: Path, renewal: dict, has_peers: bool, cause: str
) -> None:
    make_certificates(tmp_path, "n1")
    running = of_node(tmp_path, "n1")
    reissue(tmp_path / "n1.pem", **renewal)
    restarted = of_node(tmp_path, "n1")
    for node in (running, restarted):
        node.refresh(has_peers=has_peers)
        assert cause in node.problem
    assert running.expiry_times["node"] > restarted.expiry_times["node"]
    reissue(tmp_path / "n1.pem")  # without the extension, every usage is allowed
    for node in (running, restarted):
        node.refresh(has_peers=has_peers)
        assert node.problem == ""
    assert running.expiry_times == restarted.expiry_times


@pytest.mark.parametrize(("nodes_ca", "has_peers"), [("", True), ("ca.pem", False)])
def test_certificate_without_client_auth_is_loaded_where_no_node_asks_for_it(
    tmp_path: Path, nodes_ca: str, has_peers: bool
) -> None:
    make_certificates(tmp_path, "n1")
    own = Certificates(str(tmp_path / "n1.pem"), str(tmp_path / "n1-key.pem"), nodes_ca and str(tmp_path / nodes_ca))
    before = own.expiry_times["node"]
    reissue(tmp_path / "n1.pem", **SERVER_ONLY, ca="public")
    own.refresh(has_peers=has_peers)
    assert (own.problem, own.expiry_times["node"] < before) == ("", True)


def test_defective_renewal_replaces_an_expired_certificate(tmp_path: Path) -> None:
    make_certificates(tmp_path, "n1")
    reissue(tmp_path / "n1.pem", days=(-9, -1))
    own = of_node(tmp_path, "n1")
    before = own.expiry_times["node"]
    reissue(tmp_path / "n1.pem", **SERVER_ONLY)
    own.refresh(has_peers=True)
    assert own.expiry_times["node"] > before
    assert "clientAuth" in own.problem
