"""Reads when a node's certificate and its certificate authority expire."""

import logging
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from cryptography import x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm

log = logging.getLogger("simpul.tls")


def expiry_times(certificate_file: str, ca_file: str) -> dict[str, float]:
    """The expiry of `node` and of `ca`, in seconds since 1970. A file that is not set or cannot be parsed is left out.

    `node` includes its intermediate certificates. Of several authorities in the file, the issuer of `node` counts.
    """
    chain, authorities = _read(certificate_file), _read(ca_file) if ca_file else []
    times = {"node": min(_expiries(chain))} if chain else {}
    if authorities:
        issuers = [authority for authority in authorities if any(is_issuer(authority, link) for link in chain)]
        times["ca"] = max(_expiries(issuers)) if issuers else min(_expiries(authorities))
    return times


def is_issuer(authority: x509.Certificate, certificate: x509.Certificate) -> bool:
    with suppress(ValueError, TypeError, InvalidSignature, UnsupportedAlgorithm):
        certificate.verify_directly_issued_by(authority)
        return True
    return False


def _expiries(certificates: Iterable[x509.Certificate]) -> list[float]:
    return [certificate.not_valid_after_utc.timestamp() for certificate in certificates]


def _read(file: str) -> list[x509.Certificate]:
    try:
        return x509.load_pem_x509_certificates(Path(file).read_bytes())
    except (OSError, ValueError, x509.InvalidVersion) as error:
        # OpenSSL accepts some files that this parser refuses, and the node must keep working with them.
        log.warning("the expiry of %s cannot be read, so nothing will warn of it: %s", file, error)
        return []
