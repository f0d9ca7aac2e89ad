"""The certificates of a node, and the authorities that it trusts. The files are read again when they have changed.

A connection keeps the certificate with which it began, so a new certificate interrupts no requests.
"""

import asyncio
import logging
import os
import ssl
from collections.abc import Callable

from simpul.common.saved_text import PEM_RULE

from simpul_server.runtime import background
from simpul_server.tls import handshake_check
from simpul_server.tls.protocol import IS_TLS_SUPPORTED

log = logging.getLogger("simpul.tls")

POLL_EVERY_S = 10.0

_State = tuple[tuple[int, int, int], ...]


class CertificateError(ValueError):
    """The files cannot be used. The message says which one, and why."""


class Certificates:
    def __init__(self, certificate: str, key: str, nodes_ca: str = "") -> None:
        """The arguments are paths of PEM files. `nodes_ca` is the authority that signs the certificates of all nodes.
        Without it, nodes connect to each other without TLS. Raises CertificateError."""
        if not IS_TLS_SUPPORTED:
            raise CertificateError(
                "TLS needs uvloop's SSLProtocol, which the installed uvloop lacks or has changed. Install the tested "
                "version: pip install -c constraints.txt uvloop"
            )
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
        """How often the authorities were loaded."""
        self.problem = ""
        """What is wrong with the files, as a predicate of the node's name. `refresh` sets it."""
        self._verified: tuple[_State, bool] | None = None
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
            problem = f"{certificate} and {key} are not a matching certificate and key: {error}"
            raise CertificateError(f"{problem}. {PEM_RULE}") from None
        except OSError as error:
            raise CertificateError(f"this user cannot read {certificate} or {key}: {error.strerror}") from None
        self._trust_authorities()
        for context in self._own:
            context.load_cert_chain(certificate, key)
        self._trial_client = handshake_check.client_trusting(certificate)
        from simpul_server.tls.expiry import expiry_times  # noqa: PLC0415 - only nodes with TLS need `cryptography`

        self.expiry_times = expiry_times(certificate, self.nodes_ca)

    def _trust_authorities(self) -> None:
        for context in self._own[1:]:
            _trust(context, self.nodes_ca)
        self.load_count += 1

    def _defect(self, has_peers: bool) -> str:
        found = handshake_check.defect(self._trial_client, self.for_clients, "by clients")
        if not found and has_peers and self.to_peers and self.for_peers:
            return handshake_check.defect(self.to_peers, self.for_peers, "against SIMPUL_TLS_NODES_CA")
        return found

    def refresh(self, *, has_peers: bool) -> None:
        """Loads changed files, unless that would replace a certificate that works by one that does not.

        Files with a problem are checked at each call, because a certificate may become valid later.
        """
        try:
            state = self._state()
            if self._verified == (state, has_peers) and not self.problem:
                return
            defect = Certificates(*self._files, self.nodes_ca)._defect(has_peers)
            if state != self._seen:
                if defect and not self._defect(has_peers):
                    self._trust_authorities()  # other nodes may already have certificates of a new authority
                    self._keep_previous(f"{self._files[0]} {defect}")
                    return
                self._load()
                self._seen = state
                log.info("loaded the new certificate in %s", self._files[0])
        except (CertificateError, OSError) as error:
            self._keep_previous(str(error))
        else:
            self._verified = state, has_peers
            self.problem = f"uses a certificate that {defect}" if defect else ""

    def _keep_previous(self, reason: str) -> None:
        self.problem = f"keeps its previous certificate, but only until it restarts: {reason}"

    async def keep_new(self, has_peers: Callable[[], bool]) -> None:
        """Read the files again whenever they have changed."""
        while True:
            self.refresh(has_peers=has_peers())
            await asyncio.sleep(background.until_beat_s(POLL_EVERY_S))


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
        raise CertificateError(f"{nodes_ca} holds no CA certificate: {error}. {PEM_RULE}") from None
