"""Reads from Redis what the rule needs, on connections of its own. It writes nothing."""

import asyncio
import re
from collections.abc import Collection, Iterable
from contextlib import closing
from typing import Any

import hiredis

from simpul_server.keys import Keys
from simpul_server.settings.config import Config
from simpul_server.settings.redis_url import Topology, join, parse
from simpul_server.settings.risks import RISKS
from simpul_server.store.connection.dial import DialError, Line, dial
from simpul_server.store.connection.examination import read_info
from simpul_server.store.connection.multiplexer import Multiplexer
from simpul_server.store.connection.offers import Offers, Risk, ask_offers
from simpul_server.store.connection.redis_permissions import Send
from simpul_server.store.durability.replica_probe import dial_replica
from simpul_server.store.risks.rule import ServerFacts, merged, risks_of_group, risks_of_primary
from simpul_server.store.topology.by_hand import find_primaries
from simpul_server.store.topology.group_connection import CONNECTION_ERRORS, describe_error

SCANNED_KEYS = 10_000
"""About this many keys of each primary are searched for those of other programs."""
_SCAN_COUNT = 1000
_OWN_PREFIX = b"simpul:"
"""The keys of a cluster with another name are no risk, because Simpul never flushes."""
_CLIENT_NAME = "simpul-risks"
_SETTINGS = ("appendonly", "min-replicas-to-write")
_REPLICA = re.compile(r"\nslave\d+:ip=(.*?),port=(\d+),")


async def unaccepted_risks(config: Config) -> list[Risk]:
    """Why a new node with these settings would refuse its Redis. Raises DialError if that cannot be read."""
    url, names = parse(config.redis_url), RISKS.keys() - config.accepted_risks
    primaries: Iterable[str] = ()
    if names and url.topology is not Topology.GROUP:
        found = await find_primaries(Keys(config.cluster_name).partitions, url, config.store_timeout_ms / 1000)
        primaries = sorted({server.address for server in found.values()})
    return await Survey(config, names).risks(primaries)


class Survey:
    """Searches the Redis of a node for the risks with these names."""

    def __init__(self, config: Config, names: Collection[str]) -> None:
        self._config = config
        self._names = names
        self._url = parse(config.redis_url)
        self._timeout_s = config.store_timeout_ms / 1000

    async def risks(self, primaries: Iterable[str]) -> list[Risk]:
        """Those of the primaries at these addresses, and of their replicas. A replication group needs no primary.

        Raises DialError if one of the primaries cannot be read, or no server of the group.
        """
        if not self._names:
            return []
        if self._url.topology is Topology.GROUP:
            found = await self._of_group(tuple(primaries))
        else:
            of_primaries = await asyncio.gather(*map(self._of_primary, primaries))
            found = merged(risk for risks in of_primaries for risk in risks)
        return [risk for risk in found if risk.accepted_as in self._names]

    async def _of_group(self, primaries: Collection[str]) -> list[Risk]:
        """A server that is down is left out, because a group must be able to start without it."""
        addresses = tuple(dict.fromkeys((*self._url.seeds, *primaries)))
        results = dict(zip(addresses, await asyncio.gather(*map(self._try_to_read, addresses)), strict=True))
        servers = {address: result for address, result in results.items() if isinstance(result, ServerFacts)}
        for address, result in results.items():
            if isinstance(result, DialError) and (address in primaries or not servers):
                raise result
        return risks_of_group(servers, self._config)

    async def _of_primary(self, address: str) -> list[Risk]:
        primary = await self._try_to_read(address)
        if isinstance(primary, DialError):
            raise primary
        results = await asyncio.gather(*(self._try_to_read(at, is_replica=True) for at in primary.replicas))
        replicas = {
            at: result if isinstance(result, ServerFacts) else None
            for at, result in zip(primary.replicas, results, strict=True)
        }
        return risks_of_primary(address, primary, replicas, self._config, self._url.topology)

    async def _try_to_read(self, address: str, *, is_replica: bool = False) -> ServerFacts | DialError:
        try:
            server = self._url.server(address)
            if is_replica:
                line, _ = await dial_replica(server, client_name=_CLIENT_NAME)
            else:
                line = await dial(server, client_name=_CLIENT_NAME, timeout_s=self._timeout_s)
            with closing(line):
                return await self._read(address, line, searches_keys="flush" in self._names and not is_replica)
        except CONNECTION_ERRORS as error:
            return DialError(f"the risks of {address} cannot be read: {describe_error(error)}")

    async def _read(self, address: str, line: Line, *, searches_keys: bool) -> ServerFacts:
        info = await read_info(line, self._timeout_s)
        connection = Multiplexer(address=address, in_flight_max=100, timeout_s=self._timeout_s, on_lost=lambda _: None)

        def send(*words: Any) -> "asyncio.Future[Any]":
            return connection.send(hiredis.pack_command(words))

        try:
            connection.attach(line.detach())
            return await self._facts(send, info, searches_keys=searches_keys)
        finally:
            connection.close("the survey is over")

    async def _facts(self, send: Send, info: bytes, *, searches_keys: bool) -> ServerFacts:
        offers = await ask_offers(send, info, untested={})
        appendonly, minimum = await asyncio.gather(*(send("CONFIG", "GET", name) for name in _SETTINGS))
        if _is_yes(appendonly):
            offers = offers.with_aof_enabled()
        is_cluster_primary = offers.info.get("role") == "master" and self._url.topology is Topology.CLUSTER
        return ServerFacts(
            offers,
            replicas=_replica_addresses(info),
            cluster_replicas=_count_own_replicas(await send("CLUSTER", "NODES")) if is_cluster_primary else 0,
            min_replicas_to_write=offers.min_replicas_to_write(minimum),
            has_foreign_keys=searches_keys and await _has_foreign_keys(send, offers),
        )


def _is_yes(config_reply: object) -> bool:
    return isinstance(config_reply, list) and config_reply[1:] == [b"yes"]


def _replica_addresses(info: bytes) -> tuple[str, ...]:
    """A backup such as `redis-cli --rdb` has no port, and is no replica. Valkey can list a replica twice."""
    announced = _REPLICA.findall(info.decode("utf-8", "replace"))
    return tuple(dict.fromkeys(join(host, port) for host, port in announced if port != "0"))


def _count_own_replicas(cluster_nodes: object) -> int:
    """Each line of CLUSTER NODES begins with a server's id, address, flags, and the id of its primary."""
    lines = cluster_nodes.splitlines() if isinstance(cluster_nodes, bytes) else []
    nodes = [words for words in map(bytes.split, lines) if len(words) >= 4]
    own_ids = {words[0] for words in nodes if b"myself" in words[2]}
    return sum(words[3] in own_ids for words in nodes)


async def _has_foreign_keys(send: Send, offers: Offers) -> bool | None:
    """None if a primary refuses SCAN. The names are never shown, because /readyz needs no key."""
    if offers.info.get("master_link_status") == "up" or offers.info.get("loading") == "1":
        return False  # a replica has its primary's keys, and a loading server shows none yet
    cursor = b"0"
    for _ in range(SCANNED_KEYS // _SCAN_COUNT):
        reply = await send("SCAN", cursor, "COUNT", _SCAN_COUNT)
        if isinstance(reply, hiredis.ReplyError):
            return False if offers.info.get("role") == "slave" else None
        cursor, keys = reply
        if not all(key.startswith(_OWN_PREFIX) for key in keys):
            return True
        if cursor == b"0":
            break
    return False
