"""What a Redis server offers beyond what Simpul requires, and which risks follow from what it lacks.

Providers block commands, leave fields out of INFO and evict keys. A node's log, its metrics, `simpul status` and
`simpul check` all take the risks of a server from here. `store.risks` adds those of its database and of a failover, and
decides whether a node may use such a server.
"""

import asyncio
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from enum import Enum
from typing import Any, NamedTuple

import hiredis

from simpul_server.settings.risks import RISKS
from simpul_server.store.connection import advice
from simpul_server.store.connection.first_rewrite import is_aof_incomplete
from simpul_server.store.connection.incarnation import UNKNOWN, fields_of
from simpul_server.store.connection.redis_permissions import Send

OPTIONAL: dict[str, tuple[Any, ...]] = {
    "CONFIG": ("CONFIG", "GET", "appendfsync"),
    "WAIT": ("WAIT", 0, 1),
    "WAITAOF": ("WAITAOF", 0, 0, 1),
}
"""The optional commands, each with a call that changes nothing and does not block."""
_SETTINGS = ("no-appendfsync-on-rewrite", "io-threads", "preload-file")
"""Those that `Offers.settings` has. Redis 6.2 reads only one in each call."""

GUARDS = (
    *("evicts_any_key", "evicts_expiring_keys", "eviction_unknown"),
    *("identity_incomplete", "memory_unknown", "fsync_absent"),
)
"""The names of the risks that are metrics. The others depend on settings that a link reads only when it connects."""
COMMANDS_UNTESTED = "commands_untested"
AOF_INCOMPLETE = "aof_incomplete"
IDENTITY_INCOMPLETE = "identity_incomplete"
_AOF_SKIPPED = "aof_skipped"
_ONLY_AS_PRIMARY = "cannot be used with replica"
_NOT_SERVING_YET = ("LOADING", "MASTERDOWN")
FAILOVER_LOSES = "a failover loses what the replica had not received yet"


class Promise(Enum):
    """What Simpul promises on a Redis without risks."""

    ONE_HOLDER = "a lock has one holder"
    NOTHING_EVICTED = "leases, outcomes of requests and cached values last as long as they should"
    MESSAGES_KEPT = "an acknowledged message is kept"
    ROOM_FOR_LOCKS = "locks and consumers keep working when publishes and puts have filled Redis"


_BY_EVICTION = (Promise.ONE_HOLDER, Promise.NOTHING_EVICTED, Promise.MESSAGES_KEPT)


class Risk(NamedTuple):
    """A promise that does not hold on a server, or holds only in part."""

    name: str
    cause: str
    effect: str
    action: str
    breaks: tuple[Promise, ...]
    accepted_as: str = ""
    """Its name in SIMPUL_ACCEPT_RISKS. Such a risk is refused or accepted, and only the others are warnings."""
    addresses: tuple[str, ...] = ()
    """The servers that have it, once a survey has merged their risks."""

    @property
    def description(self) -> str:
        """One sentence about a risk that has `accepted_as` and `addresses`."""
        name = self.accepted_as
        return f"Redis at {', '.join(self.addresses)} has the risk {name} ({self.cause}): {RISKS[name]}."

    @property
    def allows_two_holders(self) -> bool:
        return Promise.ONE_HOLDER in self.breaks

    def __str__(self) -> str:
        return f"{self.cause}: {self.effect}" + (f". {self.action}" if self.action else "")


@dataclass(frozen=True, slots=True)
class Offers:
    """What one server reports about itself."""

    info: Mapping[str, str]
    """The fields of INFO."""
    replies: Mapping[str, Any]
    """The replies to those of OPTIONAL that the server has and allows."""
    untested: Mapping[str, str] = field(default_factory=dict)
    """The errors, by command, of the permission probes that could not run."""
    is_aof_incomplete: bool = False
    """Whether `appendonly` was just turned on, and the first rewrite had not ended when the server was examined."""
    settings: Mapping[str, str] = field(default_factory=dict)
    """Those of _SETTINGS that the server has and shows."""

    def allows(self, command: str) -> bool:
        """Whether this command of OPTIONAL can be used."""
        return command in self.replies

    def limited_to(self, at_connect: "Offers") -> "Offers":
        """Without the waits that the server refused when a node connected. It uses them only after a reconnect."""
        replies = {name: reply for name, reply in self.replies.items() if name == "CONFIG" or at_connect.allows(name)}
        return replace(self, replies=replies)

    def with_info(self, info: bytes) -> "Offers":
        return replace(self, info=fields_of(info))

    def with_aof_enabled(self) -> "Offers":
        """For a server with `appendonly yes`. INFO says otherwise while it loads its data or a full copy."""
        return replace(self, info={**self.info, "aof_enabled": "1"})

    @property
    def hidden_ids(self) -> str:
        """The names of the server's ids that INFO lacks; empty if it has both."""
        return self._absent("run_id", "master_replid")

    @property
    def maxmemory_policy(self) -> str:
        return self.info.get("maxmemory_policy") or UNKNOWN

    @property
    def appendonly(self) -> str:
        return {"1": "yes", "0": "no"}.get(self.info.get("aof_enabled", ""), UNKNOWN)

    @property
    def appendfsync(self) -> str:
        return _setting_in(self.replies.get("CONFIG")) or UNKNOWN

    @property
    def _redis_version(self) -> tuple[int, ...]:
        """Empty if it is hidden. Valkey reports 7.2.4."""
        return tuple(map(int, re.findall(r"\d+", self.info.get("redis_version", ""))))

    @property
    def may_fsync_each_write(self) -> bool:
        return self.appendonly == "yes" and self.appendfsync in ("always", UNKNOWN)

    @property
    def can_fsync(self) -> bool:
        """Whether a node can wait until a write is on the disk."""
        return self.allows("WAITAOF") and self.appendonly == "yes"

    @property
    def replicas(self) -> int:
        return int(self.info.get("connected_slaves") or 0)

    @property
    def shows_replicas(self) -> bool:
        """Whether INFO lists the replicas, or says that there are none."""
        return "slave0" in self.info if self.replicas else "connected_slaves" in self.info

    @property
    def requires_replicas(self) -> bool:
        """Whether `min-replicas-to-write` is set. Only then does INFO have this field."""
        return "min_slaves_good_slaves" in self.info

    def min_replicas_to_write(self, config_reply: object) -> int:
        """That setting, from the reply to CONFIG GET. Without CONFIG, any value above 0 counts as 1."""
        if not self.requires_replicas:
            return 0
        return int(config_reply[1]) if isinstance(config_reply, list) and len(config_reply) == 2 else 1

    @property
    def guards_off(self) -> list[Risk]:
        """The risks against which a node has no guard on this server, the worst first."""
        found = (*self._eviction(), *self._identity(), *self._memory())
        return sorted(found, key=lambda risk: not risk.allows_two_holders)

    @property
    def fsync_off(self) -> list[Risk]:
        """The further risk for a node that is set to wait for the disk, if it cannot, or cannot trust the reply."""
        kept = (Promise.MESSAGES_KEPT,)
        if self.can_fsync and self._may_confirm_fsync_early:
            cause = f"SIMPUL_DURABILITY=fsync with appendfsync {self.appendfsync}"
            effect = (
                "with everysec, Valkey and Redis 7 may confirm a write before it is on the disk, so a crash of the "
                "machine can lose the last second of acknowledged writes"
            )
            return [Risk("fsync_early", cause, effect, self._fsync_cure, kept, "crash")]
        cause, effect = "SIMPUL_DURABILITY=fsync is not supported here", "responses do not wait for the disk"
        return [] if self.can_fsync else [Risk("fsync_absent", cause, effect, advice.ENABLE_WAITAOF, kept)]

    @property
    def _fsync_cure(self) -> str:
        return advice.SHOW_FSYNC if self.appendfsync == UNKNOWN else advice.FSYNC_ALWAYS

    @property
    def _may_confirm_fsync_early(self) -> bool:
        """Whether WAITAOF may have the defect that https://github.com/redis/redis/pull/13793 corrects. Valkey reports
        the version 7.2.4, and has the defect in 9.1."""
        is_corrected = self._redis_version >= (8,)
        return self.appendfsync in ("everysec", UNKNOWN) and not is_corrected

    @property
    def risks(self) -> list[Risk]:
        """`guards_off`, the probes that could not run, and what a restart or a failover loses."""
        off = self.guards_off
        locks = "" if any(risk.allows_two_holders for risk in off) else "; locks stay safe"
        losses = (risk._replace(effect=risk.effect + locks) for risk in (*self._crash(), *self.unconfirmed_replicas))
        return [*off, *self._untested(), *losses]

    def risks_with(self, durability: str) -> list[Risk]:
        """`risks` for a node with this SIMPUL_DURABILITY."""
        if durability != "fsync":
            return self.risks
        if not self.can_fsync:
            return self.risks + self.fsync_off
        # Responses wait for the disk, which helps only if a restart reads the file.
        risks = [risk for risk in self.risks if risk.accepted_as != "crash" or risk.name == _AOF_SKIPPED]
        if self.appendfsync == "no":
            cause, effect = "SIMPUL_DURABILITY=fsync with appendfsync no", "Redis never fsyncs, so writes are refused"
            risks.insert(0, Risk("fsync_disabled", cause, effect, advice.FSYNC_ALWAYS, ()))
        return risks + self.fsync_off

    @property
    def unconfirmed_replicas(self) -> list[Risk]:
        """The risk of a primary on which a node cannot wait for replicas, if it may have any."""
        if not self.shows_replicas:
            cause, action = "INFO does not show its replicas", advice.OTHER_REDIS
            effect = "responses wait for no replica, so a failover can lose acknowledged messages"
        elif self.replicas and not self.allows("WAIT"):
            cause, effect, action = "it has replicas and refuses WAIT", FAILOVER_LOSES, advice.ALLOW_WAIT
        elif self.replicas and self._absent("role", "run_id", "master_replid", "master_repl_offset"):
            cause, effect, action = "INFO does not show what its replicas have", FAILOVER_LOSES, advice.OTHER_REDIS
        else:
            return []
        return [Risk("failover_loses", cause, effect, action, (Promise.MESSAGES_KEPT,), "failover")]

    @property
    def notes(self) -> list[str]:
        """What `simpul check` points out besides the risks. Nodes do not warn of it."""
        has_unlimited_memory = self.info.get("maxmemory") == "0"
        if not has_unlimited_memory:
            return []
        effect = "publishes and puts can fill the memory of the machine, and locks and consumers then stop with Redis"
        return [f"no maxmemory: {effect}. {advice.SET_MAXMEMORY}"]

    def _untested(self) -> Iterator[Risk]:
        if self.untested:
            probes = ", ".join(f"{command} ({error})" for command, error in self.untested.items())
            effect = "it is unknown whether Simpul may use all commands that it needs"
            action = "Unless `simpul check` says yes, compare the user's permissions with docs/reference/redis-user.md"
            yield Risk(COMMANDS_UNTESTED, f"probes could not run, namely {probes}", effect, action, ())

    def _eviction(self) -> Iterator[Risk]:
        policy = self.maxmemory_policy
        cause, action = f"maxmemory-policy {policy}", advice.STOP_EVICTION
        if policy.startswith("allkeys-"):
            effect = "one holder of a lock is not promised, because a full Redis evicts held locks, and messages too"
            yield Risk("evicts_any_key", cause, effect, action, _BY_EVICTION, "eviction")
        elif policy.startswith("volatile-"):
            effect = (
                "a full Redis evicts keys with a TTL. A lock keeps one holder, and messages and schedules stay. But a "
                "holder can lose its lock and a waiter its place, a repeated request can run twice, a `once` job twice "
                "or not again after a failure, and cached values can vanish or outlive the invalidation of their tag"
            )
            yield Risk("evicts_expiring_keys", cause, effect, action, (Promise.NOTHING_EVICTED,), "eviction")
        elif policy != "noeviction":
            effect = "it is not known whether Redis evicts held locks. If it does, one holder of a lock is not promised"
            action = f"Look the policy up at the provider. {action}"
            yield Risk("eviction_unknown", cause, effect, action, _BY_EVICTION, "eviction")

    def _identity(self) -> Iterator[Risk]:
        if absent := self.hidden_ids:
            effect = (
                "the guard against replaced data is partly off. A restart or failover that changes no id is noticed "
                "only by the token counters. If it loses a grant, and breaks no connection or takes the granting "
                "node with it, one holder of a lock is not promised"
            )
            cause = f"INFO lacks {absent}, so a lock can get two holders"
            action = f"{advice.OTHER_REDIS}. Check the fencing token at the protected resource"
            yield Risk(IDENTITY_INCOMPLETE, cause, effect, action, (Promise.ONE_HOLDER,), "failover")

    def _memory(self) -> Iterator[Risk]:
        if absent := self._absent("maxmemory", "used_memory"):
            effect = "the memory guard is off, so publishes and puts can fill Redis until it refuses locks, too"
            action = "Set an alert on its memory at the provider"
            yield Risk("memory_unknown", f"INFO lacks {absent}", effect, action, (Promise.ROOM_FOR_LOCKS,))

    def _crash(self) -> Iterator[Risk]:
        kept = (Promise.MESSAGES_KEPT,)
        if self.is_aof_incomplete:
            cause = "the first rewrite of the append-only file has not ended"
            effect = "a restart with appendonly yes would lose the keys of all programs"
            yield Risk(AOF_INCOMPLETE, cause, effect, advice.AWAIT_FIRST_REWRITE, ())
        if self.appendonly == "no":
            effect = "a crash loses what came after the last snapshot, and without snapshots a restart loses everything"
            action = advice.ENABLE_AOF if self.appendfsync == "always" else f"{advice.ENABLE_AOF}. {self._fsync_cure}"
            yield Risk("restart_loses", "appendonly no", effect, action, kept, "crash")
        elif self.appendfsync == "everysec":
            effect = "a crash loses up to 1 s of acknowledged publishes"
            yield Risk("crash_loses", "appendfsync everysec", effect, advice.FSYNC_ALWAYS, kept, "crash")
        elif self.appendfsync == "no":
            effect = "a crash loses what the system had not written yet"
            yield Risk("crash_loses", "appendfsync no", effect, advice.FSYNC_ALWAYS, kept, "crash")
        elif (self.appendonly, self.appendfsync) != ("yes", "always"):
            cause, effect = "its persistence settings are not visible", "it is unknown what a crash loses"
            yield Risk("crash_unknown", cause, effect, advice.SHOW_FSYNC, kept, "crash")
        yield from self._defeats_of_fsync()

    def _defeats_of_fsync(self) -> Iterator[Risk]:
        """The settings with which even `appendfsync always` loses writes."""
        kept, settings = (Promise.MESSAGES_KEPT,), self.settings
        if settings.get("no-appendfsync-on-rewrite") == "yes":
            cause, effect = "no-appendfsync-on-rewrite yes", "a crash during a rewrite loses the latest writes"
            yield Risk("rewrite_skips_fsync", cause, effect, advice.FSYNC_IN_REWRITE, kept, "crash")
        has_io_threads = self.info.get("io_threads_active", "0") != "0" or settings.get("io-threads", "1") != "1"
        if has_io_threads and self._redis_version >= (8, 2):
            cause = "io-threads above 1 on Redis 8.2 or later"
            effect = "Redis replies before it has written, so even a crash of its process loses acknowledged writes"
            yield Risk("replies_before_write", cause, effect, advice.ONE_IO_THREAD, kept, "crash")
        if settings.get("preload-file"):
            effect = "a restart loads that file instead of the append-only file, and loses all later writes"
            yield Risk(_AOF_SKIPPED, "preload-file is set", effect, advice.NO_PRELOAD, kept, "crash")

    def _absent(self, *names: str) -> str:
        return " and ".join(name for name in names if not self.info.get(name))


async def ask_offers(send: Send, info: bytes, untested: Mapping[str, str]) -> Offers:
    """Try the optional commands on the server whose reply to INFO this is. Raises the errors of `send`."""
    calls = OPTIONAL | {name: ("CONFIG", "GET", name) for name in _SETTINGS}
    replies = dict(zip(calls, await asyncio.gather(*(send(*words) for words in calls.values())), strict=True))
    allowed = {name: replies[name] for name in OPTIONAL if not _is_refusal(replies[name])}
    settings = {name: value for name in _SETTINGS if (value := _setting_in(replies[name]))}
    fields = fields_of(info)
    return Offers(fields, allowed, untested, await is_aof_incomplete(send, fields), settings)


def _setting_in(config_reply: object) -> str:
    """The value in a reply to CONFIG GET; empty if there is none."""
    match config_reply:
        case [_, bytes(value)]:
            return value.decode("utf-8", "replace")
    return ""


def _is_refusal(reply: object) -> bool:
    """Redis checks its role and its state only for a command that it has, and that the user may run."""
    if not isinstance(reply, hiredis.ReplyError):
        return False
    return _ONLY_AS_PRIMARY not in str(reply) and not str(reply).startswith(_NOT_SERVING_YET)
