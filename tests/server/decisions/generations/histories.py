"""Generated histories of a leader with two primaries, which have clocks and replicas.

The fence scripts run on a real Redis. Events happen between passes, and between the calls of one pass. Each history
records the inputs and decisions of every pass: the calls with their replies, the proposals, and the results.

To see which decisions a change affects, run this before and after it, and compare the files:

    python -m tests.server.decisions.generations.histories 1000 > decisions.txt
"""

import asyncio
import logging
import re
import sys
import tempfile
from contextlib import closing
from pathlib import Path
from random import Random
from unittest.mock import patch

import hiredis

from simpul_server.decisions.generations import clean_restart
from simpul_server.decisions.generations.assembly import create_generation_control
from simpul_server.decisions.generations.clock_control import ClockControl
from simpul_server.decisions.generations.control import Disputed, Foreign
from simpul_server.decisions.generations.core.raise_limit import RAISES_AN_HOUR
from simpul_server.decisions.generations.execute import Proposer
from simpul_server.decisions.node.fence_scripts import Refused
from simpul_server.decisions.recovery.highest_tokens import HighestTokens
from simpul_server.decisions.recovery.known_holds import Page
from simpul_server.decisions.recovery.leases import KnownHold
from simpul_server.decisions.replicated.commands import (
    ActivateScripts,
    AdoptData,
    InSync,
    RaiseGeneration,
    RegisterNode,
    Replica,
    StageScripts,
)
from simpul_server.error_registry import NotCommitted, OutcomeUnknown
from simpul_server.errors import SimpulError
from simpul_server.runtime import system_calls
from simpul_server.store.lua_build.bundle import pack, shipped
from simpul_server.store.scripts.trusted_time import TrustedTime
from tests.harness.in_process.fenced_redis import SET, FencedRedis, Log, Primary
from tests.harness.in_process.small_script_set import small_set
from tests.harness.support import RedisServer

PASSES = 12
PARTITIONS = 4
HOUR_MS = 3_600_000
"""Leases last whole hours. So a remaining time can be rounded, and does not depend on the speed of the machine."""
NODE = "http://node"
_NEXT_SET = small_set(2)
_SCRIPT_NAMES = {script.sha: name for name, script in shipped().scripts.items()}
_ERRORS = (
    "READONLY You can't write against a read only replica.",
    "TRYAGAIN Multiple keys request during rehashing of slot",
    "LOADING Redis is loading the dataset in memory",
)


class _Link(Primary):
    """Records each call, and lets an event happen before it."""

    def __init__(self, port, name, history):
        super().__init__(port, name)
        self.history = history
        self.ahead_s = 0
        self.disconnected = None
        """The incarnation that returns with the next connection."""

    async def execute(self, *command):
        self.history.maybe_interrupt()
        self.history.record(self.address, *(_SCRIPT_NAMES.get(word, word) for word in command))
        if self.incarnation is not None and command[:2] == ("EVAL", "return redis.call('TIME')"):
            return [self.history.now_s + self.ahead_s, 0]
        reply = await super().execute(*command)
        if _SCRIPT_NAMES.get(command[1]) in ("fence.check", "fence.shorten_quarantine"):
            reply = _with_whole_hours(reply)
        # Counters and holds can contain the real time.
        self.history.record("  ->", bool(reply) if command[0] == "GET" else reply)
        return reply


def _with_whole_hours(reply):
    if isinstance(reply, hiredis.ReplyError) or reply[0] != b"ok":
        return reply
    return [reply[0], round(reply[1] / HOUR_MS) * HOUR_MS]


class _Redis(FencedRedis):
    """Has only the first partitions, and these can move between the primaries."""

    def __init__(self, port, history):
        super().__init__(port)
        self.close()
        self.links = [_Link(port, f"redis{number}", history) for number in (1, 2)]
        self.keys.partitions = self.keys.partitions[:PARTITIONS]
        self.table = self.links * (PARTITIONS // 2)
        for name, script in shipped().scripts.items():
            if name.startswith("fence."):
                self.links[0].ask("SCRIPT", "LOAD", script.source)

    def partitions_of(self, link):
        return tuple(partition for partition in self.keys.partitions if self.table[partition.number] is link)


class _Replicas:
    """Gives each primary a complete, an excused and a lagging replica."""

    are_connected = True

    async def for_new_generation(self, connected, _):
        if not self.are_connected:
            return ()
        return tuple(
            InSync(primary.run_id, primary.replication_id, self._of(primary.run_id), 0)
            for primary in connected.values()
        )

    def _of(self, run_id):
        return (
            Replica("complete:6379", f"{run_id}c", is_complete=True),
            Replica("excused:6379", "", is_excused=True, excused_run_id=f"{run_id}e"),
            Replica("lagging:6379", f"{run_id}l"),
        )


class History:
    """Also stands in for the leader's view of the only node, which knows one hold in each partition."""

    def __init__(self, port, seed):
        self.lines = []
        self.random = Random(seed)
        self.now_s = 1_800_000_000
        self.redis = _Redis(port, self)
        self.log = Log().found()
        self.log.decide(RegisterNode(NODE, "node", "disk"))
        self.log.decide(StageScripts(_NEXT_SET.version, pack(_NEXT_SET)))
        self.tokens, self.time = HighestTokens(), TrustedTime()
        self.replicas = _Replicas()
        self.replicas.are_connected = self.random.random() < 0.8
        self.interruption_rate = self.random.choice((0, 0.01, 0.04))
        self.backup = {}
        self.repair()
        self.change_leader()

    @property
    def state(self):
        return self.log.machine.state

    def record(self, *words):
        line = " ".join(word.decode() if isinstance(word, bytes) else str(word) for word in words)
        self.lines.append(re.sub(r"simpul:fenced-\d+:", "", line))

    async def run(self):
        """Runs passes with events, then repairs everything and runs passes without events."""
        with (
            patch.object(system_calls, "clock_s", lambda _: self.now_s),
            patch.dict(clean_restart._successors),
        ):
            for _ in range(PASSES):
                for _ in range(self.random.randrange(3)):
                    self._happen(_AT_ANY_TIME + _BETWEEN_PASSES)
                await self._run_pass()
            self.interruption_rate = 0
            self.repair()
            self.adopt()
            for _ in range(3):
                self.wait_a_minute()
                self.control.check_all_again()
                await self._run_pass()

    def maybe_interrupt(self):
        if self.random.random() < self.interruption_rate:
            self._happen(_AT_ANY_TIME)

    def _happen(self, events):
        event, self.link = self.random.choice(events), self.random.choice(self.redis.links)
        self.record("event:", event.__name__, self.link.address)
        event(self)
        if self.random.random() < 0.7:
            self.control.check_all_again()

    async def _run_pass(self):
        self.now_s += 1
        control, running = self.control, asyncio.all_tasks()
        try:
            await control.fence(lambda *_: self.opposing_nodes)
            await control.restore()
        except (Refused, SimpulError, Disputed, Foreign) as error:
            self.record("error:", repr(error))
        await asyncio.gather(*asyncio.all_tasks() - running, return_exceptions=True)
        trouble, refusals = control.partial_failure()
        fields = control.response_fields(self.now_s)
        self.record("failures:", trouble, [list(refusal.partitions) for refusal in refusals])
        self.record("quarantine:", control.quarantine_left_s(), fields.holds_complete_for_ms)
        self.record("clocks:", fields.redis_times_ms[:PARTITIONS], fields.clock_warnings)

    # The log and the node, as the leader sees them

    async def propose(self, command):
        self.maybe_interrupt()
        self.record("propose:", command)
        if self.proposals != "fail":
            self.log.decide(command)
        if self.proposals != "succeed":
            raise NotCommitted(reason="timed out") if self.proposals == "fail" else OutcomeUnknown(reason="timed out")

    async def adopt_leases(self, lease_ms):
        self.record("adopt leases:", lease_ms)

    async def of(self, *_):
        self.maybe_interrupt()
        self.record("ask for holds")
        lease = {"ttl_ms": HOUR_MS, "left_ms": HOUR_MS, "certain_ms": HOUR_MS}
        holds = [KnownHold(p.lock + b"held", b"alice", 7, "exclusive", **lease) for p in self.redis.keys.partitions]
        return [] if self.is_node_silent else [(self.now_s, Page(holds, self.forgotten_ms, 0))]

    def track_generation(self, _):
        return

    def old_leases_left_ms(self, _, without=()):
        return 0 if without else 2 * HOUR_MS

    def working_with(self, _):
        return [NODE]

    may_know_holds = working_with

    def granted_until(self, _, without):
        return 0.0 if without else self.now_s + 10

    # Events. Those of one primary apply to `self.link`.

    def change_leader(self):
        machine, redis = self.log.machine, self.redis
        self.control = create_generation_control(
            machine,
            redis,
            redis.keys,
            redis.scripts,
            proposer=Proposer(machine, decisions=self, earlier_leases=self, in_sync=self.replicas),
            tokens=self.tokens,
            clocks=ClockControl(machine, redis, self.time, is_on=True),
            node_statuses=self,
            known_holds=self,
        )
        self.begin_term()

    def begin_term(self):
        self.control.take_over(lambda: self.is_in_term)

    def repair(self):
        self.is_in_term, self.proposals, self.opposing_nodes = True, "succeed", ()
        self.is_node_silent, self.forgotten_ms = False, 0
        for link in self.redis.links:
            link.on_call, link.answers_lost, link.errors = {}, set(), {}
            if link.incarnation is None:
                link.incarnation = link.disconnected
                link.connection_number += 1

    def lose_term(self):
        self.is_in_term = False

    def break_proposals(self):
        self.proposals = self.random.choice(("fail", "commit without a response"))

    def dispute(self):
        self.opposing_nodes = ("n2", "n3")

    def silence_node(self):
        self.is_node_silent = True

    def forget_leases(self):
        self.forgotten_ms = HOUR_MS

    def wait_a_minute(self):
        self.now_s += 61

    def disconnect(self):
        if self.link.incarnation is not None:
            self.link.disconnected, self.link.incarnation = self.link.incarnation, None

    def refuse_script(self):
        error = self.random.choice(_ERRORS)
        self.link.on_call[self._some_script()] = lambda: error

    def refuse_read(self):
        self.link.errors[self.random.choice(("GET", "MGET", "HEXISTS"))] = self.link.refusal

    def lose_replies(self):
        self.link.answers_lost.add(self._some_script())

    def _some_script(self):
        names = ("check", "check_writable", "record_finding", "remove", "restore_hold", "shorten_quarantine")
        return "fence." + self.random.choice((*names, "install", "install", "install"))

    def _data_keys(self):
        kinds = ("fence", "tokens", "versions", "cluster", "findings")
        partitions = self.redis.partitions_of(self.link)
        return [getattr(p, kind) for p in partitions for kind in kinds] + [p.lock + b"held" for p in partitions]

    def flush(self):
        for key in self._data_keys():
            self.link.ask("DEL", key)

    def evict_counter(self):
        self.redis.put("tokens", None, self.random.randrange(PARTITIONS))

    def back_up(self):
        self.backup |= {key: self.link.ask("DUMP", key) for key in self._data_keys()}

    def restore_backup(self):
        self.flush()
        for key in self._data_keys():
            if self.backup.get(key):
                self.link.ask("RESTORE", key, HOUR_MS, self.backup[key])

    def lose_granted_token(self):
        number = self.random.randrange(PARTITIONS)
        if counter := self.redis.values("tokens")[number]:
            self.tokens.note(self.redis.keys.partitions[number], int(counter.split()[-1]))

    def _replace_process(self, suffix):
        if (old := self.link.incarnation) is not None:
            run_id = old.run_id + suffix
            self.link.replace(run_id=run_id, replication_id=run_id, earlier_replication_id=old.replication_id)
            self.link.connection_number += 1

    def fail_over(self):
        self._replace_process(self.random.choice("ccel"))

    def restart(self):
        self._replace_process("r")

    def restart_cleanly(self):
        if self.link.incarnation is not None:
            clean_restart.declare(self.link.incarnation.run_id, self.link.incarnation.run_id + "s")
        self._replace_process("s")

    def move_partition(self):
        self.redis.table[self.random.randrange(PARTITIONS)] = self.link

    def add_primary(self):
        """Takes two events: the first moves all partitions away from the link that the second reuses."""
        if idle := [link for link in self.redis.links if link not in self.redis.table]:
            self.link = idle[0]
            self.link.connects = 0
            self._replace_process("a")
            self.move_partition()
        else:
            self.redis.table = [self.link] * PARTITIONS

    def jump_clock(self):
        self.link.ahead_s += 30

    def activate_other_scripts(self):
        other = _NEXT_SET if self.state.script_set == SET.version else SET
        self.log.decide(ActivateScripts(other.version, self.state.script_set))

    def commit_late_proposal(self):
        if generation := self.state.generation:
            self.log.decide(RaiseGeneration(generation, generation + 1, self.state.primaries, "late"))

    def reach_hourly_limit(self):
        for _ in range(RAISES_AN_HOUR - 1 - len(self.state.generations)):
            self.commit_late_proposal()

    def load_other_data(self):
        cluster_id = self.random.choice(("ours", "theirs"))
        self.redis.be_of(cluster_id, self.state.generation + self.random.randrange(1, 4))

    def adopt(self):
        self.log.decide(AdoptData("theirs", HOUR_MS))


_WEIGHTS = {
    History.repair: 8,
    History.lose_term: 1,
    History.break_proposals: 1,
    History.dispute: 1,
    History.silence_node: 2,
    History.forget_leases: 1,
    History.disconnect: 2,
    History.refuse_script: 3,
    History.refuse_read: 1,
    History.lose_replies: 2,
    History.flush: 3,
    History.evict_counter: 1,
    History.back_up: 3,
    History.restore_backup: 2,
    History.lose_granted_token: 1,
    History.fail_over: 3,
    History.restart: 2,
    History.restart_cleanly: 1,
    History.move_partition: 1,
    History.add_primary: 2,
    History.jump_clock: 3,
    History.activate_other_scripts: 1,
    History.commit_late_proposal: 1,
    History.load_other_data: 1,
    History.adopt: 2,
}
_AT_ANY_TIME = [event for event, weight in _WEIGHTS.items() for _ in range(weight)]
_BETWEEN_PASSES = 2 * [History.change_leader, History.begin_term, History.wait_a_minute, History.reach_hourly_limit]


async def _print_histories(port, count):
    for seed in range(count):
        history = History(port, seed)
        with closing(history.redis):
            await history.run()
        print(f"seed {seed}", *history.lines, sep="\n")


if __name__ == "__main__":
    logging.basicConfig(stream=sys.stdout, level=logging.INFO, format="%(levelname)s %(message)s")
    with tempfile.TemporaryDirectory() as folder:
        server = RedisServer(Path(folder)).start()
        try:
            asyncio.run(_print_histories(server.port, int(sys.argv[1])))
        finally:
            server.kill()
