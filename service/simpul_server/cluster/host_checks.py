"""Periodic checks of what a node needs on its own machine: its certificates, its data folder and its backups.

Each node logs and exports its own findings. For the status, the node that is asked collects those of the others.
"""

import asyncio
import logging
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import msgspec
from prometheus_client.core import Metric

from simpul_server.decisions.authority import Authority
from simpul_server.decisions.recovery import lease_file
from simpul_server.raft.messages import NodeId
from simpul_server.raft.peers.connection import request_once
from simpul_server.runtime import background, backup_status
from simpul_server.runtime.backup_status import BackupStatus
from simpul_server.runtime.clock import steady_s, wall_s
from simpul_server.runtime.prometheus_helpers import gauge
from simpul_server.tls.certificates import Certificates

log = logging.getLogger("simpul.node")

PATH = "/raft/host-checks"
CHECK_EVERY_S = 10.0
PEER_TIMEOUT_S = 0.5
RESPONSE_BYTES_MAX = 64 << 10
DAY_S = 86_400
EXPIRY_WARNING_S = 30 * DAY_S
BACKUP_AGE_MAX_S = 26 * 3_600
"""The timer runs once a day, with a random delay of up to an hour."""
KINDS = ("certificate", "lease_file", "backup")
_CERTIFICATE_NAMES = {"node": "certificate", "ca": "certificate authority"}


class Finding(msgspec.Struct, frozen=True):
    kind: str
    """One of KINDS. A node of a later release may send others."""
    detail: str


_decode = msgspec.msgpack.Decoder(list[Finding]).decode


class HostChecks:
    def __init__(self, authority: Authority, certificates: Certificates | None) -> None:
        self._member = authority.member
        self._name = authority.member.config.node_id
        self._lease_path = authority.lease_path
        self._certificates = certificates
        self._backup: BackupStatus | None = None
        self._findings: list[Finding] = []
        self._logged_at_s: dict[Finding, float] = {}

    async def run(self) -> None:
        while True:
            self._findings = await asyncio.to_thread(self._check)
            self._log_findings()
            await asyncio.sleep(background.until_beat_s(CHECK_EVERY_S))

    async def of_all_nodes(self) -> list[Finding]:
        """The findings of this node, and of the others that respond in time."""
        of_others = await asyncio.gather(*map(self._fetch, self._member.network.others))
        return [*self._findings, *(finding for findings in of_others for finding in findings)]

    async def handle(self, _: NodeId, __: bytes) -> bytes:
        """Returns this node's findings to another node."""
        return msgspec.msgpack.encode(self._findings)

    def collect(self) -> Iterator[Metric]:
        now_s, raised = wall_s(), {finding.kind for finding in self._findings}
        about = "1 while this node has a problem on its own machine."
        yield gauge("simpul_node_warning", about, ("kind",), (((kind,), kind in raised) for kind in KINDS))
        left = (((name,), at_s - now_s) for name, at_s in self._expiry_times.items())
        yield gauge("simpul_certificate_left_seconds", "Time until the certificate expires.", ("certificate",), left)
        age = [((), now_s - self._backup.succeeded_at_s)] if self._backup else []
        yield gauge("simpul_backup_age_seconds", "Time since the last good backup of this host.", (), age)

    @property
    def _expiry_times(self) -> dict[str, float]:
        return self._certificates.expiry_times if self._certificates else {}

    def _check(self) -> list[Finding]:
        self._backup = backup_status.read(Path(self._member.config.data_dir))
        return [*self._check_certificates(), *self._check_lease_file(), *self._check_backup()]

    def _check_certificates(self) -> Iterator[Finding]:
        if self._certificates and (problem := self._certificates.problem):
            yield Finding("certificate", f"{self._name} {problem}.")
        for name, at_s in self._expiry_times.items():
            if (left_s := at_s - wall_s()) < EXPIRY_WARNING_S:
                when = f"expires on {_utc(at_s)}. From then on," if left_s > 0 else f"expired on {_utc(at_s)}:"
                detail = f"The {_CERTIFICATE_NAMES[name]} of {self._name} {when} new connections to it fail."
                yield Finding("certificate", detail)

    def _check_lease_file(self) -> Iterator[Finding]:
        try:
            lease_file.check_writable(self._lease_path)
        except OSError as error:
            yield Finding(
                "lease_file",
                f"{self._name} cannot write {self._lease_path} ({error.strerror}). A restart of this node will count "
                "as a crash: if Redis restarts or loses data soon after it, new locks wait until the longest lease "
                "that the node may have granted has ended.",
            )

    def _check_backup(self) -> Iterator[Finding]:
        if self._backup is None:
            return
        if self._backup.error:
            yield Finding("backup", f"The last backup of {self._name} failed: {self._backup.error.rstrip('.')}.")
        elif wall_s() - self._backup.succeeded_at_s > BACKUP_AGE_MAX_S:
            yield Finding("backup", f"{self._name} has made no backup since {_utc(self._backup.succeeded_at_s)}.")

    def _log_findings(self) -> None:
        """Logs each finding when it appears, and then once a day."""
        now_s = steady_s()
        self._logged_at_s = {
            finding: at_s
            for finding, at_s in self._logged_at_s.items()
            if finding in self._findings and now_s - at_s < DAY_S
        }
        for finding in self._findings:
            if finding not in self._logged_at_s:
                self._logged_at_s[finding] = now_s
                log.warning("%s", finding.detail)

    async def _fetch(self, node: NodeId) -> list[Finding]:
        network = self._member.network
        response = await request_once(network, node, PATH, b"", PEER_TIMEOUT_S, response_bytes_max=RESPONSE_BYTES_MAX)
        return [] if response is None or response.refusal else _decode(response.body)


def _utc(at_s: float) -> str:
    return f"{datetime.fromtimestamp(at_s, UTC):%Y-%m-%d %H:%M} UTC"
