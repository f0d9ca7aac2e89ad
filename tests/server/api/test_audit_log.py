"""What the audit log records, and which entries cannot be pushed out of it."""

import asyncio
import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any, cast

import msgspec
import pytest

from simpul_server.access.cluster_audit import ClusterAudit
from simpul_server.api import audit_log
from simpul_server.api.audit_log import KEY_BYTES_PER_DAY, AuditEntry, AuditLog
from simpul_server.runtime import system_calls
from simpul_server.runtime.clock import steady_s

LONG_NAME = "\U0001f600" * 512


@pytest.fixture
def log(tmp_path: Path) -> Iterator[AuditLog]:
    made = AuditLog("n1", str(tmp_path / "audit.jsonl"))
    yield made
    made.close()


def shared_entries(log: AuditLog) -> list[AuditEntry]:
    """The entries that are reported to other nodes."""
    answer = asyncio.run(ClusterAudit(log, cast("Any", None)).answer("n2", b""))
    return msgspec.msgpack.decode(answer, type=list[AuditEntry])


def test_refusals_push_out_no_actions(log: AuditLog, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(audit_log, "REFUSALS_PER_S", 10_000)
    log.did("boss", "10.0.0.1", "/access/revoke-key", {"request": {"key_id": "x"}})
    for _ in range(600):
        log.refused("evil", "10.0.0.9", "/lock/acquire", {"code": "scope_missing", "name": LONG_NAME})
    assert "boss" in (tmp_path / "audit.jsonl").read_text()
    assert "evil" not in (tmp_path / "audit.jsonl").read_text()
    assert [one.key for one in shared_entries(log) if one.outcome == "did"] == ["boss"]
    assert len(shared_entries(log)) > 100


def test_a_refusal_is_short(log: AuditLog, tmp_path: Path) -> None:
    log.refused("evil", "10.0.0.9", "/lock/acquire", {"name": "\1" * 512, "allow": "lock:use:" + "\1" * 512})
    assert (tmp_path / "audit-refused.jsonl").stat().st_size < 2_000


def test_one_key_hides_neither_the_actions_of_others_nor_its_own_others(log: AuditLog) -> None:
    log.did("boss", "10.0.0.1", "/access/revoke-key", {})
    log.did("busy", "10.0.0.9", "/queue/purge", {})
    for _ in range(1_000):
        log.did("busy", "10.0.0.9", "/queue/kick", {"request": {"topic": LONG_NAME}})
    *kicks, purge, revocation = shared_entries(log)
    assert (purge.action, revocation.action) == ("/queue/purge", "/access/revoke-key")
    assert len(kicks) > 10


def test_a_key_that_writes_too_much_is_counted(log: AuditLog, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Otherwise it would push the lines of others out of the files, which keep 80 MB, in seconds."""
    now_s = steady_s()
    monkeypatch.setattr(system_calls, "clock_s", lambda _: now_s)
    log.did("boss", "10.0.0.1", "/access/revoke-key", {})
    for _ in range(1_000):
        log.did("busy", "10.0.0.9", "/queue/kick", {"request": {"topic": LONG_NAME, "to": LONG_NAME, "by": LONG_NAME}})
    lines = written(tmp_path)
    written_bytes = (tmp_path / "audit.jsonl").stat().st_size
    assert 0.9 < written_bytes / KEY_BYTES_PER_DAY < 1.1
    log.did("boss", "10.0.0.1", "/access/revoke-key", {})
    assert written(tmp_path)[-1]["key"] == "boss"
    now_s += 3_600
    log.did("busy", "10.0.0.9", "/queue/pause", {})
    last = written(tmp_path)[-1]
    assert (last["action"], last["left_out"]) == ("/queue/pause", {"/queue/kick": 1_001 - len(lines)})


def written(folder: Path) -> list[dict[str, Any]]:
    return [json.loads(line) for line in (folder / "audit.jsonl").read_text().splitlines()]


def test_invalidations_do_not_use_up_the_budget_for_admin_actions(log: AuditLog, tmp_path: Path) -> None:
    about = {"request": {"tag": "x" * 100_000}}
    for _ in range(2 * KEY_BYTES_PER_DAY // 100_000):
        log.did("shop", "10.0.0.1", "/cache/invalidate", about, is_routine=True)
    log.did("shop", "10.0.0.1", "/queue/purge", about)
    assert "/queue/purge" in (tmp_path / "audit.jsonl").read_text()
