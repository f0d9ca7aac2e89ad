"""A node reports what is wrong on its own machine in its log, in its metrics, and in the status of every node."""

import re
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from simpul_server.cluster import host_checks
from simpul_server.runtime import backup_status
from simpul_server.runtime.backup_status import BackupStatus
from simpul_server.tls import certificates, private_authority
from tests.harness.in_process.loop_node import LoopNode
from tests.harness.network.certificates import make_certificates, settings_of, trusting
from tests.harness.support import HttpNode, RedisServer, founders, running, wait_until

pytestmark = pytest.mark.slow


def _warnings(node: HttpNode, kind: str) -> str:
    return " ".join(found["detail"] for found in node.get("/cluster").json["early_warnings"] if found["kind"] == kind)


def _metric(node: HttpNode, series: str) -> float | None:
    found = re.search(rf"^{re.escape(series)} (.+)$", node.get("/metrics").body.decode(), re.MULTILINE)
    return float(found[1]) if found else None


@pytest.fixture
def expiring_node(tmp_path: Path, server: RedisServer, monkeypatch: pytest.MonkeyPatch) -> Iterator[LoopNode]:
    """Its certificate expires in 29 days, and its authority in 20."""
    monkeypatch.setattr(host_checks, "CHECK_EVERY_S", 0.02)
    monkeypatch.setattr(certificates, "POLL_EVERY_S", 0.02)
    monkeypatch.setattr(private_authority, "_AUTHORITY_DAYS", 20)
    monkeypatch.setattr(private_authority, "_NODE_DAYS", 29)
    make_certificates(folder := tmp_path / "certs", "n1")
    settings = {**settings_of(folder, "n1"), "SIMPUL_TLS_NODES_CA": str(folder / "ca.pem")}
    started = LoopNode(tmp_path / "n1", server.url, trusting(folder), **settings).start()
    yield started
    started.stop()


def test_certificate_warning_begins_30_days_ahead_and_ends_with_the_renewal(
    expiring_node: LoopNode, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    detail = wait_until(lambda: _warnings(expiring_node, "certificate"), "the warning")
    assert re.findall(r"The ([\w ]+) of n1 expires on", detail) == ["certificate", "certificate authority"]
    left = [
        _metric(expiring_node, f'simpul_certificate_left_seconds{{certificate="{name}"}}') for name in ("node", "ca")
    ]
    assert [seconds // 86_400 for seconds in left] == [28, 19]

    monkeypatch.setattr(private_authority, "_NODE_DAYS", 31)
    make_certificates(tmp_path / "certs", "n1")
    wait_until(lambda: "The certificate of n1" not in _warnings(expiring_node, "certificate"), "the new certificate")
    assert _metric(expiring_node, 'simpul_node_warning{kind="certificate"}') == 1
    logged = [record.getMessage() for record in (*caplog.get_records("setup"), *caplog.records)]
    assert sum("The certificate authority of n1" in message for message in logged) == 1


@pytest.mark.parametrize("obstacle", ["leases-simpul-n1.json", "leases-simpul-n1.new", "no folder"])
def test_unwritable_lease_file_is_reported_before_the_node_stops(
    expiring_node: LoopNode, tmp_path: Path, obstacle: str
) -> None:
    folder, moved = tmp_path / "n1", tmp_path / "moved"
    assert not _warnings(expiring_node, "lease_file")
    folder.rename(moved) if obstacle == "no folder" else (folder / obstacle).mkdir()
    assert "will count as a crash" in wait_until(lambda: _warnings(expiring_node, "lease_file"), "the warning")
    assert _metric(expiring_node, 'simpul_node_warning{kind="lease_file"}') == 1
    moved.rename(folder) if obstacle == "no folder" else (folder / obstacle).rmdir()
    wait_until(lambda: not _warnings(expiring_node, "lease_file"), "the warning to end")


def test_backup_warning_is_raised_by_age_by_failure_and_by_a_damaged_status(
    expiring_node: LoopNode, tmp_path: Path
) -> None:
    folder = tmp_path / "n1"
    assert _metric(expiring_node, "simpul_backup_age_seconds") is None
    backup_status.write(folder, BackupStatus(time.time() - 27 * 3_600))
    wait_until(lambda: "n1 has made no backup since" in _warnings(expiring_node, "backup"), "the old backup")
    assert _metric(expiring_node, "simpul_backup_age_seconds") >= 27 * 3_600
    backup_status.write(folder, BackupStatus(time.time(), "the disk is full"))
    wait_until(lambda: "failed: the disk is full." in _warnings(expiring_node, "backup"), "the failure")
    (folder / backup_status.FILE_NAME).write_text('{"succeeded_at_s": 1e300}')
    wait_until(lambda: "cannot be read" in _warnings(expiring_node, "backup"), "the damaged status")
    backup_status.write(folder, BackupStatus(time.time() - 25 * 3_600))
    wait_until(lambda: not _warnings(expiring_node, "backup"), "the warning to end")


def test_status_of_one_node_has_the_warnings_of_another(tmp_path: Path, server: RedisServer) -> None:
    (tmp_path / "n3").mkdir()
    backup_status.write(tmp_path / "n3", BackupStatus(time.time(), "the disk is full"))
    with running(founders(tmp_path, server.url)) as (first, _, _):
        wait_until(lambda: _warnings(first, "backup").startswith("The last backup of n3 failed"), "the warning")
        assert _metric(first, 'simpul_node_warning{kind="backup"}') == 0
