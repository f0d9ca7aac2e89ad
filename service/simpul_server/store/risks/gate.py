"""Keeps a node from beginning to use a Redis with a risk that SIMPUL_ACCEPT_RISKS does not name.

The node records in its data folder that the check has passed, and does not repeat it. Otherwise a later change of
Redis's settings would turn a possible loss into a certain outage, at the next failover or restart. `RiskWatch` reports
such a change instead.

The record is not in the Raft log, so that each node is checked with its own settings, and needs no leader for that.
"""

import asyncio
import logging
from pathlib import Path

import msgspec

from simpul_server.error_registry import StoreUnavailable
from simpul_server.runtime.private_files import sync_folder, write_atomically
from simpul_server.settings.config import Config
from simpul_server.settings.redis_url import Topology, parse
from simpul_server.settings.risks import RISKS
from simpul_server.store.risks.rule import refusal_text
from simpul_server.store.risks.survey import Survey

log = logging.getLogger("simpul.store")

RECHECK_S = 1.0
"""The pause before a refused Redis is checked again. Each check connects to all its servers."""


class RisksNotAccepted(StoreUnavailable):
    """It has the code of its base class, because clients try another node only after a code that they know."""

    detail_template = "This node does not use Redis at {address}: {reason}."
    action = (
        "Send the request to another node. This one becomes ready when the servers are cured, or when it is restarted "
        "with that setting. See docs/operate/redis.md#risks."
    )


class _Pass(msgspec.Struct, frozen=True):
    """The record: this Redis had no risks but the accepted ones when the node began to use it."""

    topology: Topology
    seeds: frozenset[str]
    service: str
    database: int
    accepted: frozenset[str]

    def covers_redis_of(self, later: "_Pass") -> bool:
        if (self.topology, self.service, self.database) != (later.topology, later.service, later.database):
            return False
        if self.topology in (Topology.SENTINEL, Topology.CLUSTER):
            return bool(self.seeds & later.seeds)  # each of these addresses leads to all servers
        return later.seeds <= self.seeds


class RiskGate:
    def __init__(self, config: Config) -> None:
        url = parse(config.redis_url)
        database = int(dict(url.options).get("db", 0))
        self._config = config
        self._path = Path(config.data_dir) / f"checked-{config.cluster_name}-{config.node_id}.json"
        self._pass = _Pass(url.topology, frozenset(url.seeds), url.service, database, config.accepted_risks)
        # A node that leaves loses its folder, so it would check at every start. The voters check for it.
        self._recorded = self._pass if config.leaves else self._read_record()
        self._has_refused = False

    @property
    def risks_to_check(self) -> frozenset[str]:
        return self._recorded.accepted - self._pass.accepted

    async def check(self, address: str) -> None:
        """Raises RisksNotAccepted or DialError unless the primary at this address may be used."""
        if self._has_refused:
            await asyncio.sleep(RECHECK_S)
        risks = await Survey(self._config, self.risks_to_check).risks([address])
        self._has_refused = bool(risks)
        if risks:
            refusal = RisksNotAccepted(address=address, reason="it can lose acknowledged writes")
            refusal.remarks = (refusal_text(risks, self._config),)  # a field would be cut off
            raise refusal

    def record_pass(self) -> None:
        """Call this when the primaries of all partitions are in use."""
        if self._recorded == self._pass:
            return
        self._recorded = self._pass
        try:
            write_atomically(self._path, msgspec.json.encode(self._pass))
            sync_folder(self._path.parent)
        except OSError as error:
            log.warning("the next start checks Redis again, because %s cannot be written: %s", self._path, error)

    def _read_record(self) -> _Pass:
        """A Redis that was never checked counts as one that has passed with every risk accepted."""
        unchecked = msgspec.structs.replace(self._pass, accepted=frozenset(RISKS))
        try:
            recorded = msgspec.json.decode(self._path.read_bytes(), type=_Pass)
        except FileNotFoundError:
            return unchecked
        except (OSError, msgspec.DecodeError) as error:
            log.warning("Redis is checked again, because %s cannot be read: %s", self._path, error)
            return unchecked
        return recorded if recorded.covers_redis_of(self._pass) else unchecked
