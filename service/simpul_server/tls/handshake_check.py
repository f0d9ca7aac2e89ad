"""Tries a certificate in handshakes within this process, so that OpenSSL judges it as clients and other nodes will."""

import ssl
from contextlib import suppress

_INVALID_PURPOSE = 26
"""X509_V_ERR_INVALID_PURPOSE of OpenSSL."""
_ROUND_TRIPS = 3


def client_trusting(certificate_file: str) -> ssl.SSLContext:
    """A client that accepts this certificate whoever issued it, and so checks only its dates and usage."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
    context.load_verify_locations(certificate_file)
    return context


def defect(client: ssl.SSLContext, server: ssl.SSLContext, verifier: str) -> str:
    """Why a handshake fails, as a predicate of "the certificate". Empty if it succeeds."""
    to_client, to_server = ssl.MemoryBIO(), ssl.MemoryBIO()
    sides = client.wrap_bio(to_client, to_server), server.wrap_bio(to_server, to_client, server_side=True)
    for side in sides * _ROUND_TRIPS:
        try:
            with suppress(ssl.SSLWantReadError):
                side.do_handshake()
        except ssl.SSLCertVerificationError as error:
            if error.verify_code != _INVALID_PURPOSE:
                return f"fails verification {verifier} ({error.verify_message})"
            if side.server_side:
                return "lacks the key usage clientAuth, without which the node cannot connect to other nodes"
            return "lacks the key usage serverAuth, without which nobody can connect to the node"
        except ssl.SSLError as error:
            return f"fails the TLS handshake ({error.reason})"
    return ""
