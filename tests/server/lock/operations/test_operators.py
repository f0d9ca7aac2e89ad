"""What operators see of locks, and what they can end."""

import asyncio
from functools import partial
from typing import Any

import hiredis
import pytest

from simpul_server.decisions.replicated.commands import ForceRelease
from simpul_server.error_registry import FieldInvalid, StoreUnavailable
from simpul_server.errors import SimpulError
from simpul_server.lock import list_locks
from simpul_server.lock.deadlock.blocked_locks import SHOWN_FROM_S, BlockedLocks
from simpul_server.lock.deadlock.reported_waits import ReportedWaits
from simpul_server.lock.deadlock.wait_graph_reader import WaitGraphReader
from simpul_server.lock.deadlock.wait_reports import ReportedWait, WaitReport
from simpul_server.lock.list_locks import Cursor, LockListing
from simpul_server.runtime.time_slices import TimeSlice
from tests.harness.in_process.virtual_time import turns_of
from tests.server.lock.operations.nodes import LockNode, Redis, at_once, loading, lost

EVERYTHING = (b"",)


async def take(node: LockNode, resource: str = "r", owner: str = "alice", **more: Any) -> int:
    return int((await node.ask("acquire", resource=resource, owner=owner, **more))["token"])


class TestForcedReleases:
    async def test_force_release_ends_the_named_holds_and_reports_the_reason(
        self, one: LockNode, two: LockNode
    ) -> None:
        tokens = {owner: await take(one, owner=owner, mode="shared") for owner in ("alice", "bob", "carol")}
        ask: dict[str, Any] = {"resource": "r", "reason": "its host is gone"}
        ended = await two.ask("force_release", **ask, owner="alice")
        assert (ended["holds"], ended["more"]) == ([{"owner": "alice", "token": tokens["alice"]}], False)
        ended = await two.ask("force_release", **ask, token=tokens["bob"])
        assert [one["owner"] for one in ended["holds"]] == ["bob"]
        refused = await one.refusal("release", resource="r", owner="alice", token=tokens["alice"])
        assert (refused.code, refused.fields["reason"]) == ("lock_not_held", "its host is gone")
        assert (await one.refusal("force_release", **ask, owner="alice")).code == "no_such_hold"
        ended = await one.ask("force_release", **ask)
        assert [one["owner"] for one in ended["holds"]] == ["carol"]

    async def test_a_repeat_ends_what_the_first_request_named(self, one: LockNode) -> None:
        token = await take(one)
        ask: dict[str, Any] = {"resource": "r", "reason": "why", "request_id": "id"}
        one.link.after["lock.force_release"] = lost
        assert (await one.refusal("force_release", **ask)).code == "outcome_unknown"
        await take(one, owner="bob")
        assert (await one.ask("force_release", **ask))["holds"] == [{"owner": "alice", "token": token}]
        assert (await one.refusal("acquire", resource="r", owner="carol", timeout=0)).code == "lock_held"
        for other in ({"reason": "other"}, {"resource": "other"}):
            assert (await one.refusal("force_release", **{**ask, **other})).code == "request_id_reused"

    async def test_a_repeat_through_a_node_whose_log_is_behind_ends_no_later_hold(
        self, redis: Redis, one: LockNode, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        token = await take(one)
        await one.ask("release", resource="r", owner="alice")
        await take(one, owner="bob")
        first = partial(redis.log.propose, ForceRelease("r", (("alice", token),), "why"), "id")
        monkeypatch.setattr(redis.log, "confirm_read", first)
        ended = await one.ask("force_release", resource="r", reason="why", request_id="id")
        assert ended["holds"] == [{"owner": "alice", "token": token}]

    @pytest.mark.parametrize("field", ["owner", "reason", "request_id"])
    async def test_too_long_text_is_refused_and_the_error_names_its_field(self, one: LockNode, field: str) -> None:
        await take(one)
        refused = await one.refusal("force_release", **{"resource": "r", "reason": "why", field: "ö" * 257})
        assert (refused.code, refused.fields["field"]) == ("field_invalid", field)

    @pytest.mark.parametrize(("count", "ending"), [(3, "): why"), (5, ") and 2 more: why")])
    async def test_force_release_logs_one_line_however_many_holds_it_ends(
        self, one: LockNode, caplog: pytest.LogCaptureFixture, count: int, ending: str
    ) -> None:
        for number in range(count):
            await take(one, owner=f"reader{number}", mode="shared")
        assert len((await one.ask("force_release", resource="r", reason="why"))["holds"]) == count
        (line,) = [line for line in caplog.messages if line.startswith("force-release of r:")]
        assert line.endswith(ending)

    async def test_hold_that_ended_meanwhile_gives_no_such_hold(self, one: LockNode) -> None:
        token = await take(one)

        def end() -> None:
            keys = one.redis.keys
            partition = keys.partition_of(b"r")
            one.redis.valkey.command("DEL", partition.lock + b"r")

        one.link.before["lock.force_release"] = end
        refused = await one.refusal("force_release", resource="r", reason="why", token=token)
        assert refused.code == "no_such_hold"

    async def test_a_hold_that_was_upgraded_meanwhile_ends_with_both_its_tokens(
        self, one: LockNode, two: LockNode, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(two.locks.forced, "has_ended", lambda *_: False)  # its log is behind
        token = await take(one, mode="shared")
        upgraded: list[Any] = []

        def change() -> None:
            upgraded.append(at_once(two.ask("upgrade", resource="r", owner="alice", token=token, timeout=0)))

        one.link.before["lock.force_release"] = change
        ended = await one.ask("force_release", resource="r", reason="why")
        assert [hold["token"] for hold in ended["holds"]] == [upgraded[0]["token"]]
        assert one.locks.forced.has_ended(one.redis.keys.partition_of(b"r").lock + b"r", upgraded[0]["token"])

    async def test_a_hold_that_redis_lost_cannot_be_restored_any_more(self, redis: Redis, one: LockNode) -> None:
        token = await take(one)
        redis.begin_generation(20_000)
        ask: dict[str, Any] = {"resource": "r", "reason": "why", "owner": "alice"}
        assert (await one.refusal("force_release", **ask)).code == "no_such_hold"
        assert (await one.ask("force_release", **ask, token=token))["holds"] == [{"owner": "alice", "token": token}]
        assert (await one.refusal("renew", resource="r", owner="alice", token=token)).code == "lock_lost"

    async def test_a_hold_that_ended_before_a_failover_without_loss_is_not_released(
        self, redis: Redis, one: LockNode
    ) -> None:
        token = await take(one)
        await one.ask("release", resource="r", owner="alice")
        redis.begin_generation(0)
        refused = await one.refusal("force_release", resource="r", reason="why", owner="alice", token=token)
        assert refused.code == "no_such_hold"
        assert not one.locks.forced.has_ended(one.redis.keys.partition_of(b"r").lock + b"r", token)


class TestListing:
    async def pages(self, listing: LockListing, prefix: str = "", limit: int = 100) -> list[list[str]]:
        found, cursor = list[list[str]](), ""
        while True:
            page = await listing.page(prefix, limit, cursor, EVERYTHING)
            found.append([one.resource for one in page.locks])
            if page.cursor is None:
                return found
            cursor = page.cursor

    async def test_every_lock_that_is_held_or_waited_for_is_listed(self, one: LockNode) -> None:
        listing = LockListing(one.primaries, one.locks)
        names = [f"a{number}" for number in range(20)]
        for name in (*names, "b*", "b?"):
            await take(one, name, ttl_ms=60_000)
        one.tokens.learn(one.tokens.all())
        asked = asyncio.create_task(one.ask("acquire", resource="a0", owner="bob", timeout=60))
        await asyncio.sleep(1)
        pages = await self.pages(listing, "a", 3)
        assert {name for page in pages for name in page} == {*names}
        assert all(len(page) <= 3 for page in pages)
        assert await self.pages(listing, "b*") == [["b*"]]
        (shown,) = (await listing.page("a0", 1, "", EVERYTHING)).locks
        assert (shown.owner, shown.waiter_count, shown.longest_wait_ms, shown.held_ms) == ("alice", 1, 1_000, 1_000)
        asked.cancel()
        await asyncio.wait([asked])

    async def test_a_lock_that_is_free_by_now_is_left_out(self, one: LockNode) -> None:
        listing = LockListing(one.primaries, one.locks)
        await take(one)

        def release() -> None:
            one.redis.valkey.command("DEL", one.redis.keys.partition_of(b"r").lock + b"r")

        one.link.before["lock.inspect"] = release
        assert (await listing.page("", 10, "", EVERYTHING)).locks == []

    async def test_a_cursor_fits_into_a_url_however_long_the_names_are(
        self, one: LockNode, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(list_locks, "CURSOR_CHARS_MAX", 150)
        listing = LockListing(one.primaries, one.locks)
        names = [f"{'n' * 30}{number}" for number in range(60)]
        for name in names:
            await take(one, name)
        pages = await self.pages(listing, "n", 1)
        assert sorted(name for page in pages for name in page) == sorted(names)
        assert max(map(len, pages)) > 1

    async def test_cursor_is_valid_only_for_one_run_of_one_redis_server(self, one: LockNode) -> None:
        listing = LockListing(one.primaries, one.locks)
        (link,) = one.primaries.links
        good = Cursor(link.address, link.incarnation.run_id, 0)
        await listing.page("", 10, good.encode(), EVERYTHING)
        for text in (
            "nonsense",
            Cursor(link.address, "other", 0).encode(),
            Cursor("elsewhere", "run", 0).encode(),
            Cursor(link.address, "run", -1).encode(),
            Cursor(link.address, "run", 0, (b"\xff",)).encode(),
            Cursor(link.address, "run", 0, (b"",)).encode(),
        ):
            with pytest.raises(FieldInvalid):
                await listing.page("", 10, text, EVERYTHING)

    async def test_listing_fails_instead_of_being_empty_when_redis_is_unavailable(
        self, one: LockNode, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        listing, execute = LockListing(one.primaries, one.locks), one.link.execute
        await take(one)

        async def refuse_scans(*command: Any) -> Any:
            return hiredis.ReplyError("LOADING") if command[0] == "SCAN" else await execute(*command)

        monkeypatch.setattr(one.link, "execute", refuse_scans)
        with pytest.raises(SimpulError):
            await listing.page("", 10, "", EVERYTHING)
        full = Cursor(one.link.address, "run", 0, (b"r",)).encode()
        assert len((await listing.page("", 1, full, EVERYTHING)).locks) == 1, "the cursor fills this page"
        monkeypatch.setattr(one.link, "incarnation", None)
        with pytest.raises(StoreUnavailable):
            await listing.page("", 10, "", EVERYTHING)


class Detector:
    """A fake DeadlockDetector."""

    def __init__(self) -> None:
        self.reported = ReportedWaits()

    @property
    def known_waits(self) -> int:
        return len(self.reported)


class TestBlockedLocks:
    async def test_metric_shows_locks_that_are_held_for_long_while_others_wait(
        self, one: LockNode, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        detector: Any = Detector()
        blocked = BlockedLocks(detector, WaitGraphReader(one.scripts, one.redis.keys), one.tokens.grant_times)

        async def shown() -> dict[str, float]:
            await blocked.refresh()
            (metric,) = blocked.collect()
            return {sample.labels["lock"]: round(sample.value) for sample in metric.samples}

        assert await shown() == {}
        waiting = []
        for name in ("old", "new"):
            await take(one, name, ttl_ms=600_000)
            one.tokens.learn(one.tokens.all())
            waiting.append(asyncio.create_task(one.ask("acquire", resource=name, owner="bob", timeout=300)))
            await asyncio.sleep(SHOWN_FROM_S / 2)
        for name in ("old", "new"):
            detector.reported.add(
                WaitReport(
                    "n1", "life", 0, len(detector.reported) + 1, (ReportedWait(name.encode(), b"bob", (name,)),), ()
                )
            )
        graph = await WaitGraphReader(one.scripts, one.redis.keys).read(["old", "new"])
        for name, queue in zip(("old", "new"), graph.values(), strict=True):
            detector.reported.saw(name, queue)
        assert await shown() == {"old": 60}
        turns = await turns_of(blocked.refresh())
        monkeypatch.setattr(TimeSlice, "is_over", True)
        assert await turns_of(blocked.refresh()) >= turns + 2, "other requests are answered between the locks"
        one.link.before["lock.blockers"] = loading
        assert await shown() == {}, "rather than old numbers"
        await one.ask("release", resource="old", owner="alice")
        assert await shown() == {}
        one.link.calls.clear()
        await shown()
        assert "lock.blockers" not in one.link.calls, "a lock whose hold is known to be young is not read"
        for asked in waiting:
            asked.cancel()
        await asyncio.wait(waiting)

    async def test_remembered_lock_is_left_out_for_other_scopes_and_while_its_redis_fails(self, one: LockNode) -> None:
        detector: Any = Detector()
        reader = WaitGraphReader(one.scripts, one.redis.keys)
        blocked = BlockedLocks(detector, reader, one.tokens.grant_times)
        await take(one, "ours/1", ttl_ms=600_000)
        one.tokens.learn(one.tokens.all())
        waiting = asyncio.create_task(one.ask("acquire", resource="ours/1", owner="bob", timeout=200))
        await asyncio.sleep(SHOWN_FROM_S)
        (queue,) = (await reader.read(["ours/1"])).values()
        wait = ReportedWait(queue.waits[0].waiter, b"bob", ("ours/1",))
        detector.reported.add(WaitReport("n1", "life", 0, 1, (wait,), ()))
        detector.reported.saw("ours/1", queue)
        await blocked.refresh()
        assert list(await blocked.still_held((b"ours/",))) == ["ours/1"]
        assert await blocked.still_held((b"theirs/",)) == {}
        one.link.before["lock.blockers"] = loading
        assert await blocked.still_held((b"ours/",)) == {}
        waiting.cancel()
        await asyncio.wait([waiting])
