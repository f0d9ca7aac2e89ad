"""Certificates of one's own authority: nodes trust them, and new ones are taken up while connections go on."""

import asyncio
import ssl
from pathlib import Path

import pytest
from click.testing import CliRunner
from simpul.cli.main import cli

from simpul_server.tls import certificates
from simpul_server.tls.certificates import CertificateError, Certificates
from tests.harness.support import eventually


def make(folder: Path, *hosts: str) -> None:
    made = CliRunner().invoke(cli, ["certs", *hosts, "--out", str(folder)])
    assert made.exit_code == 0, made.output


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
    make(tmp_path / "ours", "n1", "10.0.0.2")
    make(tmp_path / "theirs", "n1")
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


async def test_new_certificate_is_reloaded_and_a_broken_one_is_not(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr(certificates, "POLL_EVERY_S", 0.02)
    make(tmp_path, "n1")
    own, trusting = of_node(tmp_path, "n1"), ssl.create_default_context(cafile=str(tmp_path / "ca.pem"))

    server = await asyncio.start_server(echo, "127.0.0.1", ssl=own.for_clients)
    port = server.sockets[0].getsockname()[1]
    looking = asyncio.create_task(own.keep_new())
    first = await serial_seen(port, trusting)
    reader, writer = await asyncio.open_connection("127.0.0.1", port, ssl=trusting, server_hostname="n1")
    (tmp_path / "n1.pem").write_text("half a certif")
    await eventually(lambda: "keeping the previous certificate" in caplog.text, "the warning")
    assert await serial_seen(port, trusting) == first
    make(tmp_path, "n1")
    await eventually(lambda: own.load_count == 2, "the new certificate")
    assert await serial_seen(port, trusting) != first
    writer.write(b"still here\n")
    assert await reader.readline() == b"still here\n"
    writer.close()
    looking.cancel()
    server.close()


def test_files_that_are_no_certificate_are_named(tmp_path: Path) -> None:
    with pytest.raises(CertificateError, match=r"absent\.pem cannot be read"):
        Certificates(str(tmp_path / "absent.pem"), str(tmp_path / "key.pem"))
    make(tmp_path, "n1", "n2")
    with pytest.raises(CertificateError, match="not a matching certificate and key"):
        Certificates(str(tmp_path / "n1.pem"), str(tmp_path / "n2-key.pem"))
    with pytest.raises(CertificateError, match="this user cannot read"):
        Certificates(str(tmp_path / "n1.pem"), str(tmp_path))
