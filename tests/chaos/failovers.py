"""`python -m tests.chaos.failovers`: what a restart, a failover and a loss of data cost a program.

Each event gets real processes of its own: three nodes with default settings, and Redis and Sentinel as the manual
sets them up. The Python client holds five locks, publishes all the time, and asks for free locks.
Most failovers also run on a replication group, with TLS and the Redis user of the manual. Its writes must not pause for
longer than those behind Sentinel. The exit status is 1 if a row misses its aim.
"""

import argparse
import itertools
import os
import re
import signal
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from math import inf
from pathlib import Path
from typing import NamedTuple

from simpul import Simpul, SimpulError

from simpul_server.cli.host.redis_setup import RESTART_AFTER_S
from simpul_server.decisions.recovery.leases import RELEASES_REMEMBERED_MAX
from tests.chaos.group_servers import FaultyMember, Variant, faulty_group
from tests.chaos.second_faults import trial
from tests.chaos.second_faults.workload import HOLDERS, is_lost
from tests.chaos.world import is_working
from tests.harness.clients.traffic import consume_all
from tests.harness.network.proxy import Proxy, ProxyThread
from tests.harness.nodes.raft_cluster import complete_replicas, kill, leader_of
from tests.harness.redis.redis_servers import SERVICE, Watched, ask, watched
from tests.harness.redis.shipped_redis import AS_SHIPPED, Overrides
from tests.harness.support import OWN_FLAVOUR, NodeProcess, RedisServer, cluster, founders, running, wait_until

AIM_S = 2.0
LEASE_S = 30
FAILOVER_S_MAX = 90


class Stage(NamedTuple):
    """What an event can reach. `watched` is None for a single server and for a group."""

    nodes: list[NodeProcess]
    primary: RedisServer
    replicas: Sequence[RedisServer]
    watched: Watched | None
    client: Simpul
    replication: Proxy | None = None
    """Through which the replicas reach the primary."""


class Event(NamedTuple):
    """`happen` returns when Redis is back or a replica was promoted."""

    name: str
    happen: Callable[[Stage], None]
    has_replicas: bool = False
    lease_s: int = LEASE_S
    loses_data: bool = False
    is_group: bool = False
    """Whether the replicas form a replication group. Otherwise sentinels watch them."""


class Cost(NamedTuple):
    granted_after_s: float
    """From the end of the event to the first grant of a lock that nobody held."""
    locks_lost: int
    acknowledged: int
    publishes_lost: int
    is_loss_reported: bool
    write_pause_s: float
    """The longest time between two acknowledged publishes."""


def _restart(stage: Stage) -> None:
    stage.primary.process.terminate()
    stage.primary.process.wait()
    stage.primary.start()


def _restart_after_a_long_lease(stage: Stage) -> None:
    stage.client.lock("for an hour", ttl=3_600).acquire().release()
    _restart(stage)


def _flush(stage: Stage) -> None:
    ask(stage.primary, "FLUSHALL")


def _restart_empty(stage: Stage) -> None:
    stage.primary.kill()
    stage.primary.start("--appendonly", "no")


def _promotion(stage: Stage) -> None:
    replicas = stage.replicas
    wait_until(
        lambda: any(replica.info().get("role") == "master" for replica in replicas), "a promotion", FAILOVER_S_MAX
    )


def _kill_the_primary(stage: Stage) -> None:
    stage.primary.kill()
    _promotion(stage)


def _freeze_the_primary(stage: Stage) -> None:
    stage.primary.pause()
    _promotion(stage)


def _kill_the_primary_and_the_leader(stage: Stage) -> None:
    kill(leader_of(stage.nodes))
    _kill_the_primary(stage)


def _lag_preferred_replica_then_fail_over(stage: Stage) -> None:
    """The replica that each rule prefers cannot log in at its primary until that has acknowledged writes without it."""
    preferred, node = min(stage.replicas, key=lambda replica: replica.address), stage.nodes[0]
    password = ask(preferred, "CONFIG", "GET", "masterauth")[1]
    ask(preferred, "CONFIG", "SET", "replica-priority", 1)
    ask(preferred, "CONFIG", "SET", "masterauth", "wrong")
    ask(preferred, "CLIENT", "KILL", "TYPE", "master")
    wait_until(lambda: complete_replicas(node) == 1, "the replica to leave the in-sync set")
    time.sleep(1)  # the length of the fault
    stage.primary.kill()
    ask(preferred, "CONFIG", "SET", "masterauth", password)
    _promotion(stage)


def _crash_and_restart(stage: Stage) -> None:
    """The append-only file loses its last second, as `appendfsync everysec` allows."""
    file = stage.primary.append_only_file
    size = file.stat().st_size
    time.sleep(1)
    stage.primary.kill()
    os.truncate(file, size)
    time.sleep(RESTART_AFTER_S)
    stage.primary.start(wait=False)
    _promotion(stage)


def _planned_failover(stage: Stage) -> None:
    if stage.watched:
        ask(stage.watched.sentinels[0], "SENTINEL", "FAILOVER", SERVICE)
    else:
        stage.nodes[0].ok("/cluster/fail-over")
    _promotion(stage)


def _lose_a_host(stage: Stage) -> None:
    """The leader, the primary and any sentinel beside it fall silent, and close no connection."""
    leader_of(stage.nodes).signal(signal.SIGSTOP)
    stage.primary.pause()
    if stage.watched:
        stage.watched.sentinels[0].pause()
    _promotion(stage)


def _lag_then_fail_over(stage: Stage) -> None:
    replica_ports = set(map(_port_of_link, stage.replicas))
    stage.replication.hold(replica_ports.__contains__)
    time.sleep(1)  # the length of the fault
    stage.primary.kill()
    stage.replication.stop()
    _promotion(stage)


def _port_of_link(replica: RedisServer) -> int:
    """The local port of its connection to the primary."""
    link = wait_until(lambda: ask(replica, "CLIENT", "LIST", "TYPE", "master"), "a link to the primary")
    return int(re.findall(r"laddr=\S+:(\d+)", str(link))[0])


EVENTS = {
    "restart": Event("clean restart of Redis", _restart),
    "long": Event("the same after a lease of an hour", _restart_after_a_long_lease),
    "failover": Event("the primary dies, Sentinel fails over", _kill_the_primary, has_replicas=True),
    "planned": Event("`SENTINEL FAILOVER`", _planned_failover, has_replicas=True),
    "host": Event("a host is lost: the leader, the primary and a sentinel", _lose_a_host, has_replicas=True),
    "host-long": Event("the same with leases of 2 h", _lose_a_host, has_replicas=True, lease_s=7_200),
    "lag": Event("the replicas get nothing for 1 s, then the primary dies", _lag_then_fail_over, has_replicas=True),
    "freeze": Event("the primary freezes", _freeze_the_primary, has_replicas=True),
    "leader": Event("the primary dies together with the leader", _kill_the_primary_and_the_leader, has_replicas=True),
    "preferred": Event(
        "the preferred replica lags, then the primary dies",
        _lag_preferred_replica_then_fail_over,
        has_replicas=True,
        loses_data=True,
    ),
    "flush": Event("`FLUSHALL`", _flush, loses_data=True),
    "empty": Event("Redis restarts empty", _restart_empty, loses_data=True),
}
ON_GROUP = {
    "failover": "the primary dies",
    "freeze": EVENTS["freeze"].name,
    "leader": EVENTS["leader"].name,
    "preferred": EVENTS["preferred"].name,
    "planned": "`simpul redis failover`",
    "lag": EVENTS["lag"].name,
    "host": "a host is lost: the leader and the primary",
}
"""The events that also run on a replication group, as `group-…`, with the names of their rows."""
EVENTS |= {
    f"group-{event}": EVENTS[event]._replace(name=f"group: {name}", loses_data=False, is_group=True)
    for event, name in ON_GROUP.items()
}
EVENTS["group-crash"] = Event(
    "group: the primary crashes, and is restarted without its last writes",
    _crash_and_restart,
    has_replicas=True,
    is_group=True,
)
SECOND_FAULTS = {
    "stalled": "`SENTINEL FAILOVER`, and the promoted replica stalls for 3 s",
    "clock-ahead": "`SENTINEL FAILOVER` to a replica whose clock is 0.5 s ahead",
    "leader-at-old-primary": "after a failover, the leader reaches only the old primary",
    "node-cut-off": "the leader is cut off together with the old primary",
    "split": "the old primary keeps one replica and the nodes; two sentinels promote the other",
    "cluster-split": "the same on Redis Cluster",
    "one-address": "`SENTINEL FAILOVER` with TLS, and the address moves at once",
    "one-address-no-tls": "the same without TLS, and with `min-replicas-to-write 0`",
    "one-address-crash": "the primary dies, Sentinel fails over, and the address moves",
    "one-address-by-hand": "a replica is promoted by hand, and the old primary keeps running",
    "one-address-early-leader": "the same, and two nodes see the move 10 s after the leader",
    "hidden": "the same for a replica that the nodes cannot reach, and all see the move at once",
}
"""Scenarios of tests/chaos/second_faults, with the names of their rows."""


def _put_behind_proxy(server: FaultyMember, ways: ProxyThread) -> Proxy:
    """The nodes use the proxy too, because the leader points every replica at the primary's address in REDIS_URL."""
    host, _, port = server.address.rpartition(":")
    proxy = Proxy(ways, int(port))
    server.address = f"{host}:{proxy.port}"
    ask(server, "CONFIG", "SET", "replica-announce-port", proxy.port)
    return proxy


@contextmanager
def _stage(event: Event, folder: Path, overrides: Overrides) -> Iterator[Stage]:
    with ExitStack() as stack:
        behind = group = None
        replicas: Sequence[RedisServer] = ()
        proxies: dict[RedisServer, Proxy] = {}
        ways = ProxyThread()
        stack.callback(ways.stop)
        if event.is_group:
            variant = Variant(OWN_FLAVOUR, has_tls=True, announces_host=True, has_user=True)
            group = stack.enter_context(faulty_group(folder / "redis", variant))
            if event.happen is _lag_then_fail_over:
                proxies = {server: _put_behind_proxy(server, ways) for server in group.servers}
            url = group.url
        elif event.has_replicas:
            behind = stack.enter_context(watched(folder / "redis", OWN_FLAVOUR, 2, overrides=overrides))
            behind.primary.before_fault()
            primary, replicas, url = behind.primary, behind.replicas, behind.url
        else:
            primary = RedisServer(folder / "redis", OWN_FLAVOUR, "--appendonly", "yes").start()
            stack.callback(primary.kill)
            url = primary.url
        if behind and event.happen is _lag_then_fail_over:
            replication = proxies[primary] = Proxy(ways, primary.port)
            for replica in behind.replicas:
                ask(replica, "REPLICAOF", "127.0.0.1", replication.port)
            wait_until(lambda: replication.connections == 2, "the replicas to follow through the proxy")
        # Tests get the long timeouts of `cluster`, and figures the defaults.
        nodes = stack.enter_context(cluster(folder, url) if overrides else running(founders(folder, url)))
        if group:
            primary, *replicas = group.wait_until_in_sync(nodes[0])
        if replicas:
            wait_until(lambda: all(complete_replicas(node) == 2 for node in nodes), "the replicas to be in sync")
        client = Simpul([node.url for node in nodes])
        stack.callback(client.close)
        yield Stage(nodes, primary, replicas, behind, client, proxies.get(primary))


class _Program:
    """Publishes one number after the other, and asks for a new lock again and again."""

    def __init__(self, client: Simpul) -> None:
        self.acknowledged: list[int] = []
        self.acknowledged_at: list[float] = []
        self.granted_at: list[float] = []
        self.is_over = threading.Event()
        self._client = client
        self.threads = [threading.Thread(target=self._repeat, args=(one,)) for one in (self._publish, self._lock)]

    def _repeat(self, step: Callable[[int], None]) -> None:
        for number in itertools.count():
            with suppress(SimpulError):  # what fails is not counted
                step(number)
            if self.is_over.wait(0.01):
                return

    def _publish(self, number: int) -> None:
        self._client.topic("numbers").publish(number)
        self.acknowledged.append(number)
        self.acknowledged_at.append(time.monotonic())

    def _lock(self, number: int) -> None:
        with self._client.lock(f"free {number}", wait=0):
            self.granted_at.append(time.monotonic())


def _use(node: NodeProcess, releases: int) -> None:
    """A node remembers its latest releases, and a restoration goes through them."""
    for number in range(releases // 16):
        locks = {"resources": [f"{{{node.name} {number}}} {one}" for one in range(16)], "owner": "earlier"}
        node.ok("/lock/acquire", **locks)
        node.ok("/lock/release", **locks)


def measure(event: Event, folder: Path, overrides: Overrides = AS_SHIPPED, releases: int = 0) -> Cost:
    with _stage(event, folder, overrides) as stage:
        for node in stage.nodes:
            _use(node, releases)
        holds = [stage.client.lock(f"held {number}", ttl=event.lease_s).acquire() for number in range(HOLDERS)]
        program = _Program(stage.client)
        generation = _generation(stage.nodes[0])
        for thread in program.threads:
            thread.start()
        try:
            wait_until(lambda: len(program.acknowledged) > 50 and program.granted_at, "some traffic")
            event.happen(stage)
            back_at = time.monotonic()
            live = [node for node in stage.nodes if is_working(node)]
            # A grant that was in flight at the event does not count.
            wait_until(lambda: sum(at > back_at for at in program.granted_at) > 1, "grants", FAILOVER_S_MAX)
            granted_at = [at for at in program.granted_at if at > back_at][1]
            wait_until(lambda: _generation(live[0]) > generation, "a new generation")
            before = len(program.acknowledged)
            wait_until(lambda: len(program.acknowledged) > before + 50, "publishes", FAILOVER_S_MAX)
        finally:
            program.is_over.set()
            for thread in program.threads:
                thread.join()
        wait_until(lambda: live[0].post("/cache/put", {"key": "k", "value": 1}).status == 200, "writes")
        lost = {*program.acknowledged} - {*consume_all(live[0], "numbers")}
        is_reported = bool(live[0].get("/readyz").json.get("data_losses"))
        pause_s = max(later - earlier for earlier, later in itertools.pairwise(program.acknowledged_at))
        locks_lost = sum(map(is_lost, holds))
        return Cost(granted_at - back_at, locks_lost, len(program.acknowledged), len(lost), is_reported, pause_s)


def _generation(node: NodeProcess) -> int:
    return node.get("/raft/state").json["generation"]


def _print_row(name: str, cost: Cost | trial.Result) -> None:
    lost = f"{cost.locks_lost} of {HOLDERS} | {cost.publishes_lost} of {cost.acknowledged}"
    status = "reports it" if cost.is_loss_reported else "no loss"
    pause = f" {cost.write_pause_s:.1f} s |" if isinstance(cost, Cost) else ""
    print(f"| {name} | {cost.granted_after_s:.2f} s | {lost} | {status} |{pause}", flush=True)


def _misses_aim(name: str, folder: Path, pauses_s: dict[str, float]) -> bool:
    """Measures and prints one row, and adds its pause of writes to `pauses_s`."""
    if name in SECOND_FAULTS:
        result = trial.run(name, folder, OWN_FLAVOUR)
        _print_row(SECOND_FAULTS[name], result)
        for violation in result.violations:
            print(violation, file=sys.stderr)
        return bool(result.violations)
    event = EVENTS[name]
    cost = measure(event, folder, releases=RELEASES_REMEMBERED_MAX)
    _print_row(event.name, cost)
    pauses_s[name] = cost.write_pause_s
    return bool(cost.granted_after_s > AIM_S or cost.locks_lost or (cost.publishes_lost and not event.loses_data))


def main(arguments: Sequence[str]) -> int:
    names = [*EVENTS, *SECOND_FAULTS]
    parser = argparse.ArgumentParser(prog="python -m tests.chaos.failovers", description=__doc__)
    parser.add_argument("events", nargs="*", help=f"some of {', '.join(names)}; all by default")
    parser.add_argument("--group", action="store_true", help="the events of a group, each beside that of Sentinel")
    options = parser.parse_args(arguments)
    requested = options.events
    if options.group:
        requested += [name for event in ON_GROUP for name in (event, f"group-{event}")]
        requested.append("group-crash")
    chosen = requested or names
    if unknown := [name for name in chosen if name not in names]:
        parser.error(f"there is no event {unknown[0]}")
    if SECOND_FAULTS.keys() & chosen and (reason := trial.why_unavailable()):
        if requested:
            parser.error(reason)
        print(f"skipped: {reason}", file=sys.stderr)
        chosen = list(EVENTS)
    losses = "held locks lost | acknowledged publishes lost"
    print(f"| event | free locks are granted after | {losses} | status | writes pause for |")
    print("|---|--:|--:|--:|---|--:|")
    missed = 0
    pauses_s: dict[str, float] = {}
    for name in chosen:
        with tempfile.TemporaryDirectory(prefix="simpul-failover-") as folder:
            missed += _misses_aim(name, Path(folder), pauses_s)
    for event in ON_GROUP:
        if pauses_s.get(f"group-{event}", 0) > pauses_s.get(event, inf):
            print(f"group-{event}: writes pause for longer than behind Sentinel", file=sys.stderr)
            missed += 1
    return 1 if missed else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
