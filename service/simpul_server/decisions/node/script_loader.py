"""Loads the script sets of the Raft log into this node's Redis primaries, and remembers which of them have failed."""

from collections.abc import Callable, Iterator, Mapping

import hiredis

from simpul_server.decisions.node.reports import LOADED
from simpul_server.decisions.node.stored_sets import usable_set
from simpul_server.decisions.replicated.state import StoredSet
from simpul_server.errors import SimpulError
from simpul_server.runtime import background
from simpul_server.store.connection.error_replies import refusal
from simpul_server.store.connection.incarnation import Incarnation
from simpul_server.store.connection.link import Link
from simpul_server.store.connection.redis_error_texts import explain_error
from simpul_server.store.lua_build.bundle import LuaScript, ScriptSet
from simpul_server.store.lua_build.lua_header import SYNTAX_ERROR
from simpul_server.store.scripts.migrating_slots import for_redis_cluster
from simpul_server.store.scripts.script_errors import located_error, syntax_error
from simpul_server.store.scripts.scripts import Scripts
from simpul_server.store.topology.primaries import Primaries

_LOADED_AT_ONCE = 60
"""Many, because Redis may be far away, but few enough for a small SIMPUL_STORE_IN_FLIGHT."""
_BATCH_BYTES_MAX = 128 * 1024
"""On a connection that carries traffic, clients' calls wait while Redis compiles a batch of scripts."""


class ScriptLoader:
    def __init__(self) -> None:
        self.sets: dict[str, ScriptSet] = {}
        """The staged sets that this release can call, by version."""
        self._unusable: dict[str, str] = {}
        """For each other staged set, why this release cannot call it."""
        self._load_errors: dict[tuple[str, str], str] = {}
        """For each version and address of a primary, LOADED or the reason why the set is not loaded there."""
        self.on_loaded: list[Callable[[], None]] = []
        """Functions that are called after each attempt to load a set."""

    def connect(self, primaries: Primaries, scripts: Scripts) -> None:
        self._primaries, self._scripts = primaries, scripts

    def load_staged(self, stored: Mapping[str, StoredSet]) -> None:
        """Forget the sets that the log no longer has, and start loading the new ones into all primaries."""
        for gone in [version for version in self.sets if version not in stored]:
            del self.sets[gone]
            self._load_errors = {key: why for key, why in self._load_errors.items() if key[0] != gone}
        self._unusable = {version: why for version, why in self._unusable.items() if version in stored}
        for version in [version for version in stored if version not in self.sets and version not in self._unusable]:
            found = usable_set(version, stored[version])
            if isinstance(found, str):
                self._unusable[version] = found
                continue
            self.sets[version] = found
            for link in self._primaries.links:
                if link.incarnation is not None:  # it is up, or is being admitted, which began without this set
                    background.finite(self._load(version, link), f"loading scripts {version}")

    async def _load(self, version: str, link: Link, *, is_urgent: bool = False) -> SimpulError | None:
        """Load a script set. Returns the error if Redis rejects it. The reason is also stored for the leader,
        which does not activate a set that failed to load.
        """
        script_set = self.sets.get(version)
        if script_set is None:
            return None  # it was removed in the meantime
        # Operators and programs may call the original scripts by their published hashes.
        both = (*script_set.scripts.values(), *self._for_topology(script_set).scripts.values())
        missing = await _missing(list({script.sha: script for script in both}.values()), link)
        error, why = await _load_all(missing, link, is_urgent=is_urgent)
        self._load_errors[version, link.address] = why
        for callback in self.on_loaded:
            callback()
        return error

    def is_unusable(self, version: str) -> bool:
        """Whether the set is staged, but this release cannot call it."""
        return version in self._unusable

    def callable_set(self, version: str) -> ScriptSet:
        """A set in the form in which it is called. Redis Cluster needs adapted scripts."""
        return self._for_topology(self.sets[version])

    def _for_topology(self, script_set: ScriptSet) -> ScriptSet:
        return for_redis_cluster(script_set) if self._primaries.is_cluster else script_set

    def statuses(self) -> dict[str, str]:
        """For each set, LOADED if every primary has its scripts, or else the reason why not."""
        return self._unusable | {version: self._why_not_loaded(version) for version in self.sets}

    def _why_not_loaded(self, version: str) -> str:
        for link in self._primaries.links:
            if why := self._load_errors.get((version, link.address), f"not loaded at {link.address} yet"):
                return why
        return LOADED

    async def load_for_admission(
        self, link: Link, incarnation: Incarnation, active_version: Callable[[], str]
    ) -> SimpulError | None:
        """Load the scripts for a new connection, and return the error of the active set, which may change meanwhile.

        A set has megabytes, and calls wait for the admission during a failover or a slot migration. So then only the
        scripts that they need are loaded before it.
        """
        continues_earlier_data = bool(incarnation.earlier_replication_id)
        if continues_earlier_data and self._scripts.in_use:
            needed = self._scripts.in_use
        elif self._primaries.is_cluster and active_version() in self.sets:
            needed = list(self.callable_set(active_version()).scripts.values())
        else:
            return (await self._load_every_set(link, is_urgent=True)).get(active_version())
        error, _ = await _load_all(needed, link, is_urgent=True)
        if error is None:
            background.finite(self._load_every_set(link), f"loading scripts at {link.address}")
        return error

    async def _load_every_set(self, link: Link, *, is_urgent: bool = False) -> dict[str, SimpulError | None]:
        return {version: await self._load(version, link, is_urgent=is_urgent) for version in list(self.sets)}


async def _missing(scripts: list[LuaScript], link: Link) -> list[LuaScript]:
    """The scripts that Redis lacks, or all if it does not say.

    A busy Redis with `appendfsync always` reads about 16 kB of a connection between two fsyncs, so a set can take
    seconds. Redis 6.2 also sends each loaded script to its replicas, and all writes then wait for those.
    """
    try:
        exists = await link.execute("SCRIPT", "EXISTS", *(script.sha for script in scripts))
    except SimpulError:
        return scripts  # loading them reports the error
    if not isinstance(exists, list) or len(exists) != len(scripts):
        return scripts
    return [script for script, is_loaded in zip(scripts, exists, strict=True) if is_loaded != 1]


def _batches(scripts: list[LuaScript], *, is_urgent: bool) -> Iterator[list[LuaScript]]:
    """The scripts in the groups that are sent together. Groups are small unless the admission waits for them."""
    batch: list[LuaScript] = []
    batch_bytes = 0
    for script in scripts:
        is_too_large = not is_urgent and batch_bytes + len(script.source) > _BATCH_BYTES_MAX
        if batch and (is_too_large or len(batch) == _LOADED_AT_ONCE):
            yield batch
            batch, batch_bytes = [], 0
        batch.append(script)
        batch_bytes += len(script.source)
    yield batch


async def _load_all(scripts: list[LuaScript], link: Link, *, is_urgent: bool = False) -> tuple[SimpulError | None, str]:
    """Returns the error and its reason for the leader, if a script cannot be loaded."""
    replies = []
    try:
        for batch in _batches(scripts, is_urgent=is_urgent):
            replies += await link.execute_all(("SCRIPT", "LOAD", script.source) for script in batch)
    except SimpulError as error:
        return error, f"{link.address}: {error.detail}"
    for script, reply in zip(scripts, replies, strict=True):
        if isinstance(reply, hiredis.ReplyError):
            if mistake := syntax_error(script, str(reply)):
                return refusal(located_error(script, str(reply)), link.address), SYNTAX_ERROR + mistake
            text = f"{reply} (while loading the script {script.name})"
            return refusal(text, link.address), f"{script.name} at {link.address}: {explain_error(text)}"
    return None, LOADED
