"""Queries the servers that could replace a primary: the sentinels, or the primaries of a Redis Cluster."""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import closing
from functools import partial
from math import inf

from simpul_server.error_registry import StoreRefused
from simpul_server.runtime.clock import steady_s
from simpul_server.settings.redis_url import RedisUrl, Topology, join
from simpul_server.store.connection.dial import DialError, dial
from simpul_server.store.connection.link import Link
from simpul_server.store.durability.removal_rule import ElectorReport
from simpul_server.store.durability.replica_probe import CONNECT_S
from simpul_server.store.topology.cluster_map import view

Query = Callable[[], Awaitable[ElectorReport]]
"""Raises DialError, SimpulError or TimeoutError."""

_FLAGS_AT, _SLOTS_AT = 2, 8
"""Positions in a line of CLUSTER NODES."""


class Electors:
    """Needs only the permissions that a node has for finding its primaries."""

    def __init__(self, redis_url: RedisUrl, trial_channel: bytes, *, client_name: str) -> None:
        self._redis_url = redis_url
        self._trial_channel = trial_channel
        self._dial = partial(dial, client_name=client_name, timeout_s=CONNECT_S)

    async def queries(self, link: Link, run_id: str) -> dict[str, Query]:
        """A query about this primary for each elector, by address. A plain URL has none. Raises the store's errors."""
        if self._redis_url.topology is Topology.SENTINEL:
            return {seed: partial(self._ask_sentinel, seed, link.address, run_id) for seed in self._redis_url.seeds}
        if self._redis_url.topology is not Topology.CLUSTER:
            return {}
        slots, nodes = await link.execute_all([("CLUSTER", "SLOTS"), ("CLUSTER", "NODES")])
        try:
            addresses = sorted({claim.address for claim in view(link.address, slots, nodes).claims})
        except (ValueError, IndexError, TypeError, AttributeError) as error:
            raise StoreRefused(reason=f"{link.address} gave no valid reply to CLUSTER SLOTS and NODES") from error
        node_id = next((words[0] for words in _lines(nodes) if b"myself" in words[_FLAGS_AT]), b"")
        return {address: partial(self._ask_primary, address, link, node_id) for address in addresses}

    async def _ask_sentinel(self, address: str, primary: str, run_id: str) -> ElectorReport:
        with closing(await self._dial(self._redis_url.sentinel(address))) as line:
            asked_s = steady_s()
            flat = await line.execute("SENTINEL", "MASTER", self._redis_url.service)
        try:
            fields = {name.decode(): value.decode() for name, value in zip(flat[::2], flat[1::2], strict=True)}
            # This is negative after the sentinel's clock was set back.
            silent_s = int(fields["last-ok-ping-reply"]) / 1000
            # A sentinel counts its own start or reset as a reply. It learns the run id only from the primary.
            has_contact = bool(fields["runid"]) and silent_s >= 0 and "s_down" not in fields["flags"]
            return ElectorReport(
                asked_s,
                last_contact_s=asked_s - silent_s if has_contact else -inf,
                names_other_primary=fields["runid"] != run_id and join(fields["ip"], fields["port"]) != primary,
                is_failing_over="failover_in_progress" in fields["flags"],
                epoch=int(fields["config-epoch"]),
                known_electors=int(fields["num-other-sentinels"]) + 1,
            )
        except (ValueError, KeyError, TypeError, AttributeError) as error:
            raise DialError(f"{address} did not return a valid Sentinel reply") from error

    async def _ask_primary(self, address: str, link: Link, node_id: bytes) -> ElectorReport:
        """The primaries of a cluster suspect each other only after `cluster-node-timeout`, and ping each other rarely.
        So the contact is tested with a publication, which travels over the cluster bus."""
        with closing(await self._dial(self._redis_url.server(address))) as line:
            asked_s = steady_s()
            nodes = await line.execute("CLUSTER", "NODES")
            entry = next((words for words in _lines(nodes) if words[0] == node_id), None)
            if entry is not None and not entry[_SLOTS_AT:]:
                return ElectorReport(asked_s, names_other_primary=True)
            if entry is None or {b"fail", b"fail?"} & {*entry[_FLAGS_AT].split(b",")}:
                return ElectorReport(asked_s)
            channel = b"%b:%b" % (self._trial_channel, node_id)
            async with asyncio.timeout(CONNECT_S):
                await line.execute("SUBSCRIBE", channel)
                await link.execute("PUBLISH", channel, "-")
                await line.read()
            return ElectorReport(asked_s, last_contact_s=asked_s)


def _lines(nodes: bytes) -> list[list[bytes]]:
    """The words of each line of CLUSTER NODES."""
    return [words for words in map(bytes.split, nodes.splitlines()) if len(words) >= _SLOTS_AT]
