"""Certificates for tests: those that `simpul certs` makes for nodes, and self-signed ones for other servers."""

import ssl
import subprocess
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from pathlib import Path

from click.testing import CliRunner
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from simpul.cli.main import cli

from simpul_server.runtime.private_files import write_atomically
from simpul_server.tls import private_authority


def make_certificates(folder: Path, *hosts: str) -> None:
    """Issue certificates for `hosts`, from the folder's CA if it has one."""
    made = CliRunner().invoke(cli, ["certs", *hosts, "--out", str(folder)])
    assert made.exit_code == 0, made.output


def reissue(
    file: Path, *, usages: Sequence[x509.ObjectIdentifier] = (), days: tuple[int, int] = (-1, 90), ca: str = "."
) -> None:
    """Renews a certificate for the same key, as another tool might. `ca` is a folder beside the file."""
    old = x509.load_pem_x509_certificate(file.read_bytes())
    (file.parent / ca).mkdir(exist_ok=True)
    authority, key = private_authority.authority_in(file.parent / ca)
    begin, end = (datetime.now(UTC) + timedelta(days=count) for count in days)
    builder = x509.CertificateBuilder(
        authority.subject, old.subject, old.public_key(), x509.random_serial_number(), begin, end
    )
    names = old.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    issuer = x509.AuthorityKeyIdentifier.from_issuer_public_key(key.public_key())
    for extension in (names, issuer, *([x509.ExtendedKeyUsage(usages)] if usages else [])):
        builder = builder.add_extension(extension, critical=False)
    write_atomically(file, builder.sign(key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM))


def settings_of(folder: Path, host: str) -> dict[str, str]:
    """The settings of a node that presents this host's certificate to its clients."""
    return {"SIMPUL_TLS_CERT": str(folder / f"{host}.pem"), "SIMPUL_TLS_KEY": str(folder / f"{host}-key.pem")}


def trusting(folder: Path) -> ssl.SSLContext:
    return ssl.create_default_context(cafile=str(folder / "ca.pem"))


def self_signed_certificate(folder: Path, name: str = "IP:127.0.0.1") -> tuple[Path, Path]:
    """A self-signed certificate."""
    key, crt = folder / "key.pem", folder / "crt.pem"
    command = ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2", "-subj", "/CN=127.0.0.1"]
    command += ["-addext", f"subjectAltName={name}", "-keyout", str(key), "-out", str(crt)]
    subprocess.run(command, check=True, capture_output=True)
    return key, crt
