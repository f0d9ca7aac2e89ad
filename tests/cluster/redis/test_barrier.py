"""The wait for replicas: how many WAIT asks for, and what happens when the primary hands over to one of them."""

import asyncio
from pathlib import Path

import pytest

from simpul_server.error_registry import OutcomeUnknown
from simpul_server.settings import redis_url
from simpul_server.store.connection import incarnation
from simpul_server.store.connection.dial import dial
from simpul_server.store.durability import barrier
from simpul_server.store.durability.barrier import Barrier, Copies
from simpul_server.store.durability.replication import Replication
from tests.harness.redis_servers import ask
from tests.harness.support import eventually, redis_server


@pytest.mark.parametrize(
    ("offsets", "count"),
    [
        ({"member:1": 5, "far:1": 3}, 1),
        ({"member:1": 5, "near:1": 9, "far:1": 3}, 2),
        ({"near:1": 9, "far:1": 3}, 3),
    ],
)
async def test_a_repeated_wait_counts_replicas_outside_the_set_only_if_they_are_ahead_of_a_member(
    offsets: dict[str, int], count: int
) -> None:
    """In the last case the member is disconnected, and WAIT must time out instead of returning at once."""
    url = redis_url.parse("redis://127.0.0.1")
    waiting = Barrier(lambda: url.server(url.seeds[0]), incarnation.parse(b""), list, client_name="", timeout_s=1)
    waiting.copies = Copies(("member:1",))
    assert waiting._count_after(Replication(9, offsets, {}, frozenset())) == count


@pytest.mark.slow
@pytest.mark.parametrize("continues", [True, False])
async def test_callers_pass_though_a_demotion_ends_the_connection_if_the_successor_continues_the_data(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, continues: bool
) -> None:
    """Redis closes a connection that is in WAIT when it becomes a replica."""
    monkeypatch.setattr(barrier, "WAIT_MS", 20_000)
    monkeypatch.setattr(barrier, "PATIENCE_S", 20.0 if continues else 0.5)
    with redis_server(tmp_path / "old") as old, redis_server(tmp_path / "new") as new:
        for server in (old, new):
            ask(server, "CONFIG", "SET", "repl-diskless-sync-delay", "0")
        if continues:
            ask(new, "REPLICAOF", "127.0.0.1", old.port)
            await eventually(lambda: ask(new, "INFO", "replication")["master_link_status"] == "up", "the replica")
        url = redis_url.parse(old.url)
        server = url.server(url.seeds[0])
        line = await dial(server, client_name="test", timeout_s=60)
        known = incarnation.parse(await line.execute("INFO"))
        line.close()
        waiting = Barrier(lambda: server, known, lambda: [b"key"], client_name="barrier", timeout_s=60)
        waiting.copies = Copies(("never:1", "confirms:2"))
        passed = waiting.passed()
        await eventually(lambda: ask(old, "INFO", "clients")["blocked_clients"], "WAIT")
        if continues:
            offset = ask(old, "INFO", "replication")["master_repl_offset"]
            await eventually(lambda: ask(new, "INFO", "replication")["slave_repl_offset"] >= offset, "the copy")
            ask(new, "REPLICAOF", "NO", "ONE")
        ask(old, "REPLICAOF", "127.0.0.1", new.port)
        await eventually(lambda: waiting._multiplexer is None or passed.done(), "the connection to end")
        waiting.close("the link was closed")
        (outcome,) = await asyncio.gather(passed, return_exceptions=True)
        assert outcome is None if continues else isinstance(outcome, OutcomeUnknown)
        await eventually(lambda: len(asyncio.all_tasks()) <= 2, "the barrier to end")
