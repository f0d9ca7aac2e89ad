"""A private certificate authority that signs the certificates of nodes."""

import datetime
import secrets
from collections.abc import Sequence
from ipaddress import ip_address
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.ec import EllipticCurvePrivateKey
from cryptography.x509 import Certificate, CertificateBuilder, GeneralName
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from simpul_server.runtime.private_files import write_atomically

_AUTHORITY_DAYS, _NODE_DAYS = 3_650, 800
_CLOCKS_APART = datetime.timedelta(hours=1)
_LOCAL_NAMES = ("localhost", "127.0.0.1")


def authority_in(out: Path) -> tuple[Certificate, EllipticCurvePrivateKey]:
    """The authority in this folder. It is created if it does not exist. Raises OSError or ValueError.

    While an authority is replaced, ca.pem has several. The one whose key is in ca-key.pem signs.
    """
    if not (out / "ca.pem").exists():
        return add_authority(out)
    key_file = out / "ca-key.pem"
    key = serialization.load_pem_private_key(key_file.read_bytes(), None)
    if not isinstance(key, ec.EllipticCurvePrivateKey):
        raise ValueError(f"{key_file} holds another kind of key than this command makes")  # noqa: TRY004
    for authority in _authorities_in(out):
        if authority.public_key() == key.public_key():
            return authority, key
    raise ValueError(f"{key_file} is not the key of an authority in ca.pem")


def _authorities_in(out: Path) -> list[Certificate]:
    file = out / "ca.pem"
    return x509.load_pem_x509_certificates(file.read_bytes()) if file.exists() else []


def write_authorities(out: Path, authorities: Sequence[Certificate]) -> None:
    pems = (authority.public_bytes(serialization.Encoding.PEM) for authority in authorities)
    write_atomically(out / "ca.pem", b"".join(pems))


def add_authority(out: Path) -> tuple[Certificate, EllipticCurvePrivateKey]:
    """Create an authority that signs from now on. Earlier ones stay in ca.pem. Raises OSError or ValueError."""
    key, earlier = ec.generate_private_key(ec.SECP256R1()), _authorities_in(out)
    # Some clients look an issuer up by its name alone.
    common_name = f"Simpul nodes {secrets.token_hex(4)}" if earlier else "Simpul nodes"
    name = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, common_name)])
    usage = x509.KeyUsage(
        digital_signature=True,
        key_cert_sign=True,
        crl_sign=True,
        content_commitment=False,
        key_encipherment=False,
        data_encipherment=False,
        key_agreement=False,
        encipher_only=False,
        decipher_only=False,
    )
    builder = (
        _builder(_AUTHORITY_DAYS)
        .subject_name(name)
        .issuer_name(name)
        .public_key(key.public_key())
        .add_extension(x509.BasicConstraints(ca=True, path_length=0), critical=True)
        .add_extension(usage, critical=True)
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), critical=False)
    )
    authority = builder.sign(key, hashes.SHA256())
    # In this order, the key file always belongs to an authority in ca.pem.
    write_authorities(out, [authority, *earlier])
    _write_key(out / "ca-key.pem", key)
    return authority, key


def make_for(
    hosts: Sequence[str], out: Path, authority: Certificate, authority_key: EllipticCurvePrivateKey, stem: str = ""
) -> None:
    """Make one certificate for all these names. Its files are named after `stem`, or the first name. Raises OSError."""
    key = ec.generate_private_key(ec.SECP256R1())
    uses = [ExtendedKeyUsageOID.SERVER_AUTH, ExtendedKeyUsageOID.CLIENT_AUTH]
    issuer = x509.AuthorityKeyIdentifier.from_issuer_public_key(authority_key.public_key())
    builder = (
        _builder(_NODE_DAYS)
        .subject_name(x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, hosts[0][:64])]))
        .issuer_name(authority.subject)
        .public_key(key.public_key())
        .add_extension(x509.SubjectAlternativeName([_name(host) for host in (*hosts, *_LOCAL_NAMES)]), False)
        .add_extension(x509.ExtendedKeyUsage(uses), critical=False)
        .add_extension(issuer, critical=False)
    )
    certificate = builder.sign(authority_key, hashes.SHA256())
    _write_key(out / f"{stem or hosts[0]}-key.pem", key)
    (out / f"{stem or hosts[0]}.pem").write_bytes(certificate.public_bytes(serialization.Encoding.PEM))


def names_in(certificate: Certificate) -> list[str]:
    """The names that were given to `make_for`. Raises ValueError."""
    try:
        extension = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName)
    except x509.ExtensionNotFound:
        raise ValueError(f"the certificate of {certificate.subject.rfc4514_string()} names no host") from None
    names = [str(name.value) for name in extension.value]
    return names[: -len(_LOCAL_NAMES)] if tuple(names[-len(_LOCAL_NAMES) :]) == _LOCAL_NAMES else names


def _builder(days: int) -> CertificateBuilder:
    now = datetime.datetime.now(datetime.UTC)
    return (
        x509.CertificateBuilder()
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - _CLOCKS_APART)
        .not_valid_after(now + datetime.timedelta(days=days))
    )


def _name(host: str) -> GeneralName:
    try:
        return x509.IPAddress(ip_address(host))
    except ValueError:
        return x509.DNSName(host)


def _write_key(file: Path, key: EllipticCurvePrivateKey) -> None:
    text = key.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )
    file.touch(mode=0o600)
    file.write_bytes(text)
