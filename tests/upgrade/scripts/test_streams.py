"""Jobs that emit, at each stage of an upgrade from 0.13.0, and after a rollback."""

import asyncio
from pathlib import Path

import pytest
from simpul import AsyncSimpul, Simpul, SimpulError, current_job

from simpul_server.store.lua_build.bundle import shipped
from tests.client.worker.running import workers_of
from tests.harness.clients.stream_text import GAP, Item, begin, value
from tests.harness.nodes.edited_releases import active, complete_upgrade, stage, switch_scripts, upgrade
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import DEADLINE_S, ROOT, NodeProcess, RedisServer, founders, running, wait_until


async def run_until_suspended_or_done(node: NodeProcess, topic: str) -> None:
    """The job `j` emits in a nested step and in a later one, and waits for a signal in between."""
    sp = AsyncSimpul(node.url, timeout=DEADLINE_S)

    async def say(text: str) -> None:
        current_job().emit(text)

    @sp.task(topic, keep=3600)
    async def talk() -> None:
        await current_job().astep("outer", current_job().astep, "a", say, "a")
        await current_job().await_signal("go")
        await current_job().astep("b", say, "b")

    def is_at_rest() -> bool:
        return node.ok("/queue/find", topic=topic, id="j")["state"] in ("delayed", "done")

    async with workers_of(sp):
        await talk.options(id="j").enqueue()
        await asyncio.to_thread(wait_until, is_at_rest, "the end of the run")


def begin_job(node: NodeProcess, topic: str) -> None:
    asyncio.run(run_until_suspended_or_done(node, topic))


def finish_job(node: NodeProcess, topic: str) -> None:
    node.ok("/queue/signal", topic=topic, id="j", name="go")
    asyncio.run(run_until_suspended_or_done(node, topic))
    found = node.ok("/queue/find", topic=topic, id="j")
    assert (found["state"], found["attempts"]) == ("done", 1)
    assert found["journal"]["steps"][0]["nested"]


def items_of(node: NodeProcess, topic: str) -> list[Item]:
    with Simpul(node.url, timeout=DEADLINE_S) as sp:
        return [item[1:] for item in sp.job(topic, "j").stream()]


@pytest.mark.release
def test_jobs_that_emit_finish_on_old_nodes_with_old_scripts_and_after_a_rollback(
    tmp_path: Path, server: RedisServer, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr("simpul.steps.run.BRIEF_WAIT_S", DEADLINE_S)
    monkeypatch.setattr("simpul.queue.message._warned", set())
    monkeypatch.setattr("simpul.transport.nodes.FIRST_REFRESH_S", 100_000)  # each client stays with its node
    release, own = Release(COMMITS["0.13.0"], tmp_path), shipped()
    with running([release.install(node) for node in founders(tmp_path, server.url)]) as nodes:
        old, _, new = nodes
        old_version = active(old)
        new.command = NodeProcess.command
        upgrade(new, ROOT)
        wait_until(lambda: stage(new, own).status == 200, "the set to be staged")
        for node, topic in ((old, "old node"), (new, "old scripts")):
            caplog.clear()
            begin_job(node, topic)
            finish_job(node, topic)
            (warning,) = caplog.messages
            assert "streams need release 0.14.0" in warning
        with pytest.raises(SimpulError, match=r"needs release 0\.14\.0"):
            items_of(old, "old node")

        complete_upgrade(nodes)
        for topic in ("kept", "cut off", "purged"):
            begin_job(new, topic)
        assert new.ok("/queue/purge", topic="purged", ids=["j"])["purged"] == 1

        switch_scripts(nodes, "/scripts/rollback", old_version)
        old.stop()
        release.install(old).start()
        finish_job(old, "cut off")
        assert len(old.ok("/queue/export", topic="kept")["messages"]) == 1

        complete_upgrade(nodes)
        finish_job(new, "kept")
        assert items_of(new, "kept") == [begin("a"), value("a", "a"), begin("b"), value("b", "b")]
        assert items_of(new, "cut off") == [begin("a"), value("a", "a"), GAP]
