"""The leader's migration of layout 2, on two primaries: interrupted at every call, and against a deposed leader."""

from collections.abc import Iterator
from contextlib import suppress
from itertools import count
from pathlib import Path
from typing import Any

import pytest

from simpul_server.decisions.generations import layouts
from simpul_server.decisions.generations.layouts import Layouts
from simpul_server.decisions.node.fence_scripts import Refused
from simpul_server.error_registry import OutcomeUnknown, StoreUnsettled
from simpul_server.keys import COUNTER_BITS, Keys
from simpul_server.migrations.layout_2 import migration as layout_2_migration
from simpul_server.migrations.layout_2 import writes as layout_2
from tests.harness.in_process.fenced_redis import FencedRedis, Log
from tests.harness.nodes.releases import LAYOUT_2_BUILD
from tests.harness.support import RedisServer
from tests.upgrade.stored_data import StoredData, read_redis

pytestmark = pytest.mark.anyio
LAST_TOKEN = (1 << COUNTER_BITS) + 7


class Migration:
    def __init__(self, server: RedisServer, stored: StoredData) -> None:
        self.client, self.stored = server.kept_client(), stored
        self.redis = FencedRedis(server.port, 2)
        self.redis.keys = Keys("simpul")
        self.partition = self.redis.keys.partitions[0]
        self.log = Log().found()
        self.begin()

    def begin(self) -> None:
        self.client.flushall()
        self.stored.into_redis(lambda _: self.client)
        self.redis.put("cluster", "ours")

    def leader(self) -> Layouts:
        primaries: Any = self.redis
        return Layouts(self.log.machine, primaries)

    async def settle(self, leader: Layouts | None = None) -> None:
        there: Any = {link: link.incarnation for link in self.redis.links}
        await (leader or self.leader()).reconcile(there)

    def data(self) -> list[Any]:
        """Without the lifetimes of keys, and in one order."""
        commands = [one for one in read_redis(self.client)["commands"] if one[0] != "PEXPIRE"]
        return [
            [*one[:2], *sorted(zip(one[2::2], one[3::2], strict=True))] if one[0] == "HSET" else one for one in commands
        ]


@pytest.fixture
def migration(server: RedisServer, tmp_path: Path) -> Iterator[Migration]:
    made = Migration(server, StoredData(LAYOUT_2_BUILD, tmp_path / "stored"))
    yield made
    made.redis.close()


async def test_a_migration_that_is_interrupted_again_and_again_ends_with_the_same_data(migration: Migration) -> None:
    await migration.settle()
    whole = migration.data()
    assert migration.redis.values("layout") == ["3"] * 64
    migration.begin()
    left = 0

    def losing_an_answer(ask: Any) -> Any:
        def asked(*command: Any) -> Any:
            nonlocal left
            reply, left = ask(*command), left - (command[0] == "EVAL")
            if not left:
                raise OutcomeUnknown(reason="the leader died")
            return reply

        return asked

    for link in migration.redis.links:
        link.ask = losing_an_answer(link.ask)
    for writes in count(1, 3):
        left = writes
        with suppress(OutcomeUnknown):
            await migration.settle()
            break
    assert writes > 20
    assert migration.data() == whole


async def test_a_long_migration_says_what_it_does_and_goes_on_where_it_was(
    migration: Migration, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(layouts, "STRETCH_S", -1)
    monkeypatch.setattr(layout_2_migration, "SCAN_COUNT", 100)
    key = migration.partition.messages + b"long"
    migration.client.hset(key, mapping={f"\1{number}": "1.1763890000123 cook" for number in range(1000)})
    leader, said = migration.leader(), []
    for _ in range(200):
        try:
            await migration.settle(leader)
            break
        except Refused as refused:
            said.append(refused.error.detail)
    assert 10 < len(said) < 200
    assert "its data is being migrated from layout 2" in said[0]
    assert set(migration.client.hvals(key)) == {b"1.1763890000123 cook\x001.123000.1763890000123"}


async def test_a_quarantine_goes_on_and_the_waits_of_stopped_nodes_end(migration: Migration) -> None:
    client, partition = migration.client, migration.partition
    client.delete(partition.tokens)
    client.set(layout_2.quarantine_key(partition), f"1763890000123 {LAST_TOKEN}")
    waits = partition.waiters + b"r", partition.waiter_info + b"r", partition.granted
    client.mset(dict.fromkeys(waits, "of a former node"))
    await migration.settle()
    assert client.get(partition.tokens) == f"1763890000123 {LAST_TOKEN + 1}".encode()
    assert not client.exists(layout_2.quarantine_key(partition), *waits)


async def test_a_lost_counter_stays_a_loss(migration: Migration) -> None:
    migration.client.delete(migration.partition.tokens)
    await migration.settle()
    assert not migration.client.exists(migration.partition.fence, migration.partition.tokens)


async def test_the_data_of_another_cluster_is_left_alone(migration: Migration) -> None:
    migration.redis.put("cluster", "theirs")
    before = migration.data()
    await migration.settle()
    assert migration.data() == before


async def test_a_deposed_leader_does_not_set_back_a_counter_that_is_in_use_again(migration: Migration) -> None:
    link, partition = migration.redis.links[0], migration.partition
    ask = link.ask

    def overtaken(*command: Any) -> Any:
        reply = ask(*command)
        if command[:2] == ("MGET", partition.tokens):
            migration.client.mset({partition.fence: "1.new", partition.tokens: LAST_TOKEN})
        return reply

    link.ask = overtaken
    with pytest.raises(StoreUnsettled):
        await migration.settle()
    assert int(migration.client.get(partition.tokens)) == LAST_TOKEN
