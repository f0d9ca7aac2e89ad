"""Which sentinels a node learns, which addresses get its password, and when it warns. The sentinels are scripted."""

import pytest

from simpul_server.store.connection.dial import ADDRESS_AGE_S_MAX
from simpul_server.store.topology import elections, sentinel_roster, sentinel_view
from tests.server.store.topology.scripted_redis import TIMEOUT_S, Answer, array, bulk, error, sentinels, served


@pytest.fixture(autouse=True)
def _clock_stands_still(monkeypatch: pytest.MonkeyPatch) -> None:
    for module in (elections, sentinel_roster, sentinel_view):
        monkeypatch.setattr(module, "steady_s", lambda: 0.0)


def record(fields: dict[str, str]) -> bytes:
    return array(*(bulk(text) for pair in fields.items() for text in pair))


def peer(name: str, address: str, flags: str = "sentinel", silent_ms: int = 0) -> bytes:
    host, _, port = address.rpartition(":")
    return record({"runid": name, "ip": host, "port": port, "flags": flags, "last-ok-ping-reply": str(silent_ms)})


def sentinel(name: str, *peers: bytes, refuses: bytes = b"", vote: int = 0, flags: str = "master") -> Answer:
    primary = {"ip": "127.0.0.1", "port": "1", "config-epoch": "1", "flags": flags, "failover-timeout": "30000"}
    replies = {
        b"MASTER": record({**primary, "num-other-sentinels": str(len(peers))}),
        b"IS-MASTER-DOWN-BY-ADDR": array(b":0\r\n", bulk("*"), b":%d\r\n" % vote),
        b"MYID": bulk(name),
        b"SENTINELS": array(*peers),
        refuses: error("NOPERM this user has no permissions to run the 'sentinel' command"),
    }
    return lambda command: replies[command[1]] if command[0] == b"SENTINEL" else None


async def test_all_sentinels_behind_one_address_are_learned_and_counted_once() -> None:
    async with served(3) as (balancer, first, second):
        balancer.answer = first.answer = sentinel("a", peer("b", second.address))
        second.answer = sentinel("b", peer("a", first.address))
        finder = sentinels(balancer)
        assert await finder.health(TIMEOUT_S) == (2, 2, [], "")
        ids = {address: contact.id for address, contact in finder.roster.contacts().items()}
        assert ids == {balancer.address: "a", first.address: "a", second.address: "b"}


async def test_announced_addresses_are_not_used_if_the_url_lists_all_live_sentinels() -> None:
    async with served(3) as (first, second, announced):
        replaced = peer("x", announced.address, "s_down,sentinel")
        first.answer = sentinel("a", peer("b", announced.address), replaced)
        second.answer = sentinel("b", peer("a", announced.address), replaced)
        assert not (await sentinels(first, second).health(TIMEOUT_S)).omission
        assert not announced.received


@pytest.mark.parametrize(
    ("suffix", "flags", "silent_ms"),
    [
        ("", "s_down,sentinel", 0),
        ("", "sentinel,disconnected", 0),
        ("", "sentinel", 31_000),
        ("]?client_name=:1", "sentinel", 0),
    ],
    ids=["down", "disconnected", "old address", "URL syntax in the host"],
)
async def test_doubtful_announced_address_gets_no_connection(suffix: str, flags: str, silent_ms: int) -> None:
    async with served(2) as (listed, announced):
        listed.answer = sentinel("a", peer("b", announced.address + suffix, flags, silent_ms))
        assert list(await sentinels(listed).roster.refresh(TIMEOUT_S)) == [listed.address]
        assert not announced.received


async def test_expired_address_gets_no_connection_but_its_sentinel_is_remembered(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async with served(2) as (listed, learned):
        listed.answer, learned.answer = sentinel("a", peer("b", learned.address)), sentinel("b")
        finder = sentinels(listed)
        await finder.health(TIMEOUT_S)
        learned.received.clear()
        listed.answer = sentinel("a", peer("b", learned.address, "s_down,sentinel"))
        monkeypatch.setattr(sentinel_roster, "steady_s", lambda: ADDRESS_AGE_S_MAX + 1)
        assert await finder.health(TIMEOUT_S) == (1, 2, [learned.address], "")
        assert not learned.received


async def test_other_sentinel_at_an_announced_address_is_not_learned_and_causes_a_warning() -> None:
    async with served(2) as (listed, announced):
        listed.answer, announced.answer = sentinel("a", peer("b", announced.address)), sentinel("stranger")
        finder = sentinels(listed)
        assert announced.address in (await finder.health(TIMEOUT_S)).omission
        assert list(finder.roster.contacts()) == [listed.address]


@pytest.mark.parametrize("command", [b"MYID", b"SENTINELS"])
async def test_without_a_permission_nothing_is_learned_and_a_partial_url_causes_a_warning(command: bytes) -> None:
    async with served(2) as (listed, other):
        listed.answer = sentinel("a", peer("b", other.address), refuses=command)
        assert "names 1 of 2 sentinels" in (await sentinels(listed).health(TIMEOUT_S)).omission
        assert not other.received


async def test_refused_commands_are_not_repeated_if_the_url_lists_all_sentinels() -> None:
    async with served(1) as (listed,):
        listed.answer = sentinel("a", refuses=b"MYID")
        finder = sentinels(listed)
        for _ in range(3):
            assert not (await finder.health(TIMEOUT_S)).omission
        assert listed.received.count([b"SENTINEL", b"MYID"]) == 1


async def test_a_sentinel_that_refuses_to_show_its_vote_works_and_is_not_asked_again() -> None:
    async with served(1) as (listed,):
        listed.answer = sentinel("a", refuses=b"IS-MASTER-DOWN-BY-ADDR")
        finder = sentinels(listed)
        for _ in range(3):
            assert (await finder.health(TIMEOUT_S)).available == 1
        assert sum(b"IS-MASTER-DOWN-BY-ADDR" in command for command in listed.received) == 1


WINNERS = {
    "idle": sentinel("b"),
    "failing over": sentinel("b", flags="master,failover_in_progress"),
    "silent": sentinel("b", refuses=b"MASTER"),
}


@pytest.mark.parametrize(
    ("winner", "later_s", "is_open"),
    [("idle", 0, True), ("idle", 1, False), ("failing over", 1, True), ("silent", 59, True), ("silent", 60, False)],
)
async def test_an_election_ends_when_a_later_refresh_finds_all_idle_or_after_twice_the_failover_timeout(
    monkeypatch: pytest.MonkeyPatch, winner: str, later_s: float, *, is_open: bool
) -> None:
    async with served(2) as (voter, other):
        voter.answer, other.answer = sentinel("a", vote=2), WINNERS[winner]
        roster = sentinels(voter, other).roster
        await roster.refresh(TIMEOUT_S)
        for module in (elections, sentinel_roster):
            monkeypatch.setattr(module, "steady_s", lambda: later_s)
        views = await roster.refresh(TIMEOUT_S)
        assert roster.open_vote(voter.address, views[voter.address]) == (2 if is_open else 0)
