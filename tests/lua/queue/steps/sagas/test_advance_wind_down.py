"""The wait of a job's cleanups outlasts the job's record, a failed check and an export."""

import pytest

from simpul_server.api.caller import Caller
from simpul_server.api.scope import Access, parse_scopes
from tests.harness.in_process.direct_jobs import export
from tests.lua.queue.steps.parent import MINUTE_MS, Parent


async def cancel_family(job: Parent) -> tuple[str, str]:
    """Cancels a job with two cleanups, whose child has one. Returns the ids of the first to run of each."""
    await job.start(key="k")
    await job.ask("/queue/publish", topic="t", data="next", key="k")
    await job.hold("second")
    first = await job.hold("first")
    await job.await_children(1)
    child = await job.take("c")
    release = await child.hold("release")
    await child.send("nack")
    await job.cancel("j")
    return first, release


async def test_cancel_of_the_first_cleanup_passes_the_wait_on_and_that_of_the_awaited_job_ends_it(job: Parent) -> None:
    first, release = await cancel_family(job)
    await job.advance()
    assert await job.awaited_by(first) == {"topic": "c", "id": release}
    await job.cancel(first)
    assert await job.drain() == []
    await job.cancel(release, "c")
    assert await job.drain() == ["second", "next"]
    assert await job.leaves_nothing()


async def test_deletion_of_the_topic_of_the_children_ends_the_wait(job: Parent) -> None:
    await cancel_family(job)
    await job.advance()
    await job.ask("/queue/delete", topic="c")
    await job.advance(1_000)
    assert await job.drain() == ["first", "second", "next"]
    assert await job.leaves_nothing()


@pytest.mark.parametrize("script", ["stop_children", "advance_wind_down"])
async def test_check_that_stops_before_any_script_is_repeated(job: Parent, script: str) -> None:
    async def crash() -> None:
        raise ConnectionError

    await cancel_family(job)
    job.node.scripts.before[f"queue.{script}"] = crash
    with pytest.raises(ConnectionError):
        await job.advance()
    await job.advance(2_000)
    assert await job.drain() + await job.drain("c") + await job.drain() == ["release", "first", "second", "next"]


@pytest.mark.parametrize("topics", [("t", "c"), ("c", "t")])
@pytest.mark.parametrize("was_checked", [False, True])
async def test_wait_survives_an_export(job: Parent, topics: tuple[str, str], was_checked: bool) -> None:
    await cancel_family(job)
    if was_checked:
        await job.advance()
    await job.export_and_import(*topics, pause_ms=5_000)
    assert not await job.resumes(2 * MINUTE_MS)
    assert await job.drain("c") == ["release"]
    await job.advance(10_000)
    assert await job.drain() == ["first", "second", "next"]
    assert await job.leaves_nothing()


class Importer(Caller):
    access = Access("key", parse_scopes(["queue:manage:other", "queue:publish:other"]))


async def test_import_of_a_wait_needs_access_to_the_children_and_an_intact_header(job: Parent) -> None:
    await cancel_family(job)
    first, *_ = await export(job.node)
    assert (
        await job.node.refusal("/queue/import", Importer(), topic="other", messages=[first])
    ).code == "scope_missing"
    first["headers"]["simpul-saga"] = first["headers"]["simpul-saga"].replace('"count":1', '"count":-1')
    assert (await job.node.refusal("/queue/import", topic="other", messages=[first])).code == "field_invalid"


async def test_job_that_was_imported_without_access_to_its_done_children_leaves_them_alone(job: Parent) -> None:
    await job.start()
    await job.hold("refund")
    await job.children(1)
    await job.run_children()
    await job.children(1)
    await job.ask("/queue/import", Importer(), topic="other", messages=await export(job.node))
    await job.cancel("j", "other")
    assert await job.drain("other") == ["refund"]
    assert "queue.stop_children" not in job.node.scripts.calls


async def test_search_finds_a_waiting_cleanup(job: Parent) -> None:
    await cancel_family(job)
    found = await job.ask("/queue/search", topic="t", text="second")
    assert [message["state"] for message in found["messages"]] == ["waiting"]


async def test_cleanup_begins_without_a_pause_when_three_levels_are_done(job: Parent) -> None:
    """`drain()` in a user's test does only the work that is due."""
    await job.start()
    await job.hold("refund")
    await job.children(1, each={"keep_finished_ms": MINUTE_MS})
    child = await job.take("c")
    await child.children(1, topic="other")
    await job.run_children(topic="other")
    await child.children(1, topic="other")
    await child.send("ack")
    await job.advance()
    assert (await job.children(1))["step"]["state"] == "done"
    await job.send("bury")
    assert await job.drain() == ["refund"]


@pytest.mark.parametrize(("operation", "options"), [("purge", {"state": "delayed"}), ("delete", {})])
async def test_removal_of_the_old_copy_of_a_moved_saga_cancels_no_child(
    job: Parent, operation: str, options: dict[str, str]
) -> None:
    await job.start()
    await job.hold("refund")
    await job.await_children(1)
    await job.ask("/queue/import", topic="other", messages=await export(job.node))
    await job.ask(f"/queue/{operation}", topic="t", **options)
    await job.advance(10 * MINUTE_MS)
    assert await job.drain("c") == [0]
    assert await job.resumes(topic="other")
    assert (await job.children(1))["step"]["result"] == [0]


async def start_keyed_saga(job: Parent) -> None:
    await job.start(key="k")
    await job.ask("/queue/publish", topic="t", data="next", key="k")
    await job.hold("second")
    await job.hold("first")
    await job.children(1)


@pytest.mark.parametrize("end", ["ack", "bury"])
async def test_cleanups_keep_the_ordering_key_during_the_wind_down_of_a_restart(job: Parent, end: str) -> None:
    await start_keyed_saga(job)
    await job.send("bury")
    first = await job.take("t")
    assert await job.skipped("t", restart=True) == []
    await first.send(end)
    assert await job.drain() == ["second", 0, "next"]
    await job.ask("/queue/purge", topic="t", state="dead")
    assert await job.leaves_nothing()


async def test_export_during_the_wind_down_of_a_restart_keeps_the_order_of_the_key(job: Parent) -> None:
    await start_keyed_saga(job)
    await job.send("bury")
    await job.advance()
    assert await job.skipped("t", restart=True) == []
    await job.export_and_import("t", pause_ms=2 * MINUTE_MS)
    assert await job.drain() == ["first", "second", "next", 0]


async def test_import_that_removes_an_outdated_job_keeps_its_key_for_the_cleanups(job: Parent) -> None:
    await start_keyed_saga(job)
    await job.ask("/queue/import", topic="other", messages=await export(job.node))
    await job.send("bury")
    await job.ask("/queue/import", topic="other", messages=await export(job.node))
    await job.advance(2 * MINUTE_MS)
    assert await job.drain("other") == ["first", "second", "next"]


async def test_job_that_was_imported_during_its_restart_can_be_exported_again(job: Parent) -> None:
    await start_keyed_saga(job)
    await job.send("bury")
    assert await job.skipped("t", restart=True) == []
    await job.export_and_import("t")
    assert "j" in [message["id"] for message in await export(job.node)]
