"""The certificates of a node, and the authorities that it trusts. The files are read again when they have changed.

A connection keeps the certificate with which it began, so a new certificate interrupts no requests.
"""

import asyncio
import logging
import os
import ssl
from pathlib import Path

from simpul_server.runtime import background

log = logging.getLogger("simpul.tls")

POLL_EVERY_S = 10.0

_State = tuple[tuple[int, int, int], ...]


class CertificateError(ValueError):
    """The files cannot be used. The message says which one, and why."""


class Certificates:
    def __init__(self, certificate: str, key: str, nodes_ca: str = "") -> None:
        """The arguments are paths of PEM files. `nodes_ca` is the authority that signs the certificates of all nodes.
        Without it, nodes connect to each other without TLS. Raises CertificateError."""
        self._files = certificate, key
        self.nodes_ca = nodes_ca
        self._seen = self._state()
        self.for_clients = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.for_peers: ssl.SSLContext | None = None
        """For the port for other nodes, and for connections to their ports."""
        self.to_peers: ssl.SSLContext | None = None
        self.expiry_times: dict[str, float] = {}
        """When the certificates in use expire, in seconds since 1970: `node`, and `ca` with `nodes_ca`."""
        self.load_count = 0
        """How often the files were loaded."""
        self._own = [self.for_clients]
        if nodes_ca:
            self.for_peers, self.to_peers = _of_nodes(nodes_ca)
            self._own += [self.for_peers, self.to_peers]
        self._load()

    def _state(self) -> _State:
        """The state of the files, which shows changes. Raises CertificateError."""
        try:
            found = [os.stat(path) for path in (*self._files, self.nodes_ca) if path]
        except OSError as error:
            raise CertificateError(f"{error.filename} cannot be read: {error.strerror}") from None
        return tuple((stat.st_ino, stat.st_size, stat.st_mtime_ns) for stat in found)

    def _load(self) -> None:
        """Starts to use new files. If they are invalid, raises CertificateError, and the old certificates stay in
        use.
        """
        certificate, key = self._files
        try:
            # They are tested first: a context with a certificate that does not fit its key could serve nobody.
            ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(certificate, key)
        except ssl.SSLError as error:
            raise CertificateError(f"{certificate} and {key} are not a matching certificate and key: {error}") from None
        except OSError as error:
            raise CertificateError(f"this user cannot read {certificate} or {key}: {error.strerror}") from None
        for context in self._own[1:]:
            _trust(context, self.nodes_ca)
        for context in self._own:
            context.load_cert_chain(certificate, key)
        from simpul_server.tls.expiry import expiry_times  # noqa: PLC0415 - only nodes with TLS need `cryptography`

        self.expiry_times = expiry_times(certificate, self.nodes_ca)
        self.load_count += 1

    async def keep_new(self) -> None:
        """Read the files again whenever they have changed."""
        while True:
            await asyncio.sleep(background.until_beat_s(POLL_EVERY_S))
            try:
                state = self._state()
                if state == self._seen:
                    continue
                self._load()
            except CertificateError as error:
                log.warning("keeping the previous certificate: %s", error)
            else:
                self._seen = state
                log.info("loaded the new certificate in %s", Path(self._files[0]))


def _of_nodes(nodes_ca: str) -> tuple[ssl.SSLContext, ssl.SSLContext]:
    """Raises CertificateError."""
    contexts = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    for context in contexts:
        # The cluster secret proves the identity of a node, so its host name is not checked: see raft/peers/channel.py.
        context.check_hostname = False
        context.verify_mode = ssl.CERT_REQUIRED
        _trust(context, nodes_ca)
    return contexts


def _trust(context: ssl.SSLContext, nodes_ca: str) -> None:
    try:
        context.load_verify_locations(nodes_ca)
    except OSError as error:
        raise CertificateError(f"{nodes_ca} holds no CA certificate: {error}") from None
