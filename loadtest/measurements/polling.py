"""What the requests cost that the console and Prometheus repeat, at a usual size and at ten times that.

Two clusters of one node are filled with one kind of data after the other, and keep the earlier kinds. A round is one
request to each. Its Redis commands include those inside scripts. The median of the rounds leaves out most background
work, and the renewal of lists that a node caches for some seconds.
"""

import resource
import time
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from itertools import islice
from statistics import median
from typing import Any, NamedTuple

from loadtest import bodies
from loadtest.bodies import DATA
from loadtest.caller import Caller, fill
from loadtest.cpu import cost_of
from loadtest.operations import WAVE, Crowd
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Stage, pid
from simpul_server.duties.schedules import REFUSED_S, STAYS_FULL_S
from simpul_server.lock.deadlock.wait_reporter import GRACE_S
from simpul_server.queue.listing.own_topics import COUNT_EVERY_S
from tests.harness.support import START_MOST_S, wait_until

ROUNDS = 9
TOPIC = "orders"
LOCK = "hot"
WAITERS_AT_ONCE = 20
DAY_MS = 86_400_000


class Sample(NamedTuple):
    commands: int
    cpu_ms: float


class Cluster:
    def __init__(self, stage: Stage) -> None:
        self._stage = stage
        self._redis = stage.redis()
        self.node = stage.node(self._redis)
        self.crowd = Crowd(stage, self.node, self._redis)

    def send_all(self, path: str, requests: Iterable[bodies.Body]) -> None:
        pending = iter(requests)
        while wave := list(islice(pending, WAVE)):
            self.crowd.ask(path, wave)

    def add_waiter(self) -> None:
        caller = self._stage.enter_context(Caller(self.node.port))
        caller.send("/lock/acquire", **bodies.acquire(LOCK, timeout_s=300))

    def sample(self, action: "Action") -> Sample:
        def once() -> int:
            action(self)
            return 1

        client = self._redis.kept_client()
        client.config_resetstat()
        cost = cost_of(once, pid(self.node), pid(self._redis))
        commands = sum(stats["calls"] for stats in client.info("commandstats").values())
        return Sample(commands - 1, cost.total_us / 1000)  # without the reset


Action = Callable[[Cluster], object]


def get(path: str, rows: str = "") -> tuple[str, Action]:
    """`rows` is a field of the response that must not be empty."""

    def send(cluster: Cluster) -> None:
        response = cluster.node.get(path)
        if response.status != 200 or (rows and not response.json[rows]):
            raise BenchError(f"GET {path} returned {response}")

    return f"`{path}`", send


def post(path: str, **body: Any) -> tuple[str, Action]:
    return f"`{path}`", lambda cluster: cluster.node.ok(path, **body)


def one_more_waiter(cluster: Cluster) -> None:
    cluster.add_waiter()
    time.sleep(2 * GRACE_S)  # until the deadlock detector has explored it


def add_waiters(cluster: Cluster, count: int) -> None:
    def are_reported(waiters: int) -> bool:
        return bool(cluster.node.get("/locks/waits").json["told"] == waiters)

    cluster.node.ok("/lock/acquire", resource=LOCK, owner="holder", ttl_ms=300_000)
    for waiters in range(1, count + 1):
        cluster.add_waiter()
        if waiters % WAITERS_AT_ONCE == 0 or waiters == count:
            wait_until(partial(are_reported, waiters), "waiters", START_MOST_S)


def add_cache_keys(cluster: Cluster, count: int) -> None:
    items = [{"key": f"key-{number}", "value": 1} for number in range(count)]
    for done in range(0, count, 100):
        cluster.node.ok("/cache/mput", items=items[done : done + 100])


def add_messages(cluster: Cluster, count: int) -> None:
    fill(cluster.node.port, TOPIC, count)
    cluster.node.ok("/queue/publish", topic=TOPIC, id="last", data=DATA)


def add_dead_letters(cluster: Cluster, count: int) -> None:
    fill(cluster.node.port, "failed", count)
    while batch := cluster.node.ok("/queue/consume", topic="failed", max=1000)["messages"]:
        letters = ({"topic": "failed", "receipt": message["receipt"], "error": "KeyError"} for message in batch)
        cluster.send_all("/queue/bury", letters)


def add_workers(cluster: Cluster, count: int) -> None:
    """Each has its own topic, and reports a task that fails."""

    def heartbeat(name: str) -> bodies.Body:
        report = {"topic": name, "reporter": name, "sequence": 1, "tasks": [{"task": "send_mail", "failed": 10}]}
        return {"consumer": name, "topics": [name], "task_reports": [report]}

    cluster.send_all("/queue/heartbeat", (heartbeat(f"worker-{number}") for number in range(count)))


def add_schedules(cluster: Cluster, count: int) -> None:
    daily = {"data": DATA, "every_ms": DAY_MS, "starts_at_ms": int(time.time() * 1000) + DAY_MS}
    schedules = ({"topic": f"t{number // 10}", "name": f"s{number}", **daily} for number in range(count))
    cluster.send_all("/queue/schedule", schedules)


def add_topics(cluster: Cluster, count: int) -> None:
    cluster.send_all("/queue/publish", ({"topic": f"t{number}", "data": DATA} for number in range(count)))


def add_blocked_schedules(cluster: Cluster, count: int) -> None:
    topics = [f"full-{number}" for number in range(10)]
    cluster.send_all("/queue/settings", ({"topic": topic, "max_length": 1} for topic in topics))
    cluster.send_all("/queue/publish", map(bodies.publish, topics))
    names = [f"s{number}" for number in range(count // len(topics))]
    schedules = ({"topic": topic, "name": name, "data": DATA, "every_ms": 1000} for topic in topics for name in names)
    cluster.send_all("/queue/schedule", schedules)
    time.sleep(1)  # until all are due


class Kind(NamedTuple):
    title: str
    build: Callable[[Cluster, int], None]
    usual: int
    actions: list[tuple[str, Action]]
    is_counted: bool = False
    """Whether the nodes count it in the background. Then it is measured between two counts."""


KINDS = (
    Kind(
        "waiters",
        add_waiters,
        100,
        [("one more", one_more_waiter), get("/locks/waits", "waits"), get(f"/lock/{LOCK}"), get("/locks", "locks")],
    ),
    Kind("cache keys", add_cache_keys, 5_000, [get("/locks")]),
    Kind(
        "messages",
        add_messages,
        10_000,
        [
            get(f"/queue/{TOPIC}"),
            get(f"/queues/history?topic={TOPIC}"),
            post("/queue/peek", topic=TOPIC, describe=True),
            post("/queue/find", topic=TOPIC, id="last"),
        ],
    ),
    Kind(
        "dead letters",
        add_dead_letters,
        1_000,
        [post("/queue/dead-groups", topic="failed"), get("/tasks?topic=failed")],
    ),
    Kind("workers", add_workers, 100, [get("/workers", "workers"), get("/tasks/failing", "tasks")]),
    Kind("schedules", add_schedules, 1_000, [get("/schedules/next", "schedules"), get("/schedules?topic=t0")]),
    Kind(
        "topics",
        add_topics,
        1_000,
        [
            get("/queues", "topics"),
            get("/queues?sort=depth", "topics"),
            *map(get, ("/metrics", "/cluster", "/history", "/scripts", "/audit")),
        ],
        is_counted=True,
    ),
)
DUE_SCHEDULES = Kind(
    "due schedules",
    add_blocked_schedules,
    100,
    [(f"{REFUSED_S} s on ten full topics", lambda _: time.sleep(REFUSED_S))],
)
"""These keep a node busy, so they get their own clusters."""


def are_idle(*clusters: Cluster) -> bool:
    return all(cluster.crowd.is_idle() for cluster in clusters)


def rows_of(stage: Stage, smaller: Cluster, larger: Cluster, kind: Kind) -> Iterator[list[str]]:
    usual = stage.size(kind.usual, 10)
    kind.build(larger, 10 * usual)
    kind.build(smaller, usual)
    if kind is DUE_SCHEDULES and not stage.options.quick:
        time.sleep(STAYS_FULL_S)
    avoids_counts = kind.is_counted and not stage.options.quick
    if avoids_counts:
        time.sleep(COUNT_EVERY_S)
    for title, action in kind.actions:
        if avoids_counts:
            wait_until(partial(are_idle, smaller, larger), "a count to end", START_MOST_S)
        sides = {"larger": partial(larger.sample, action), "smaller": partial(smaller.sample, action)}
        found = stage.turns(sides, ROUNDS).values()
        commands = [f"{median(sample.commands for sample in samples):,.0f}" for samples in found]
        larger_ms, smaller_ms = ([sample.cpu_ms for sample in samples] for samples in found)
        yield [f"{10 * usual:,} {kind.title}: {title}", *commands, figure(larger_ms), ratio(larger_ms, smaller_ms, 1)]


def measure(stage: Stage) -> Iterator[str]:
    _, most_files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))  # each waiter is a connection
    rows: list[list[str]] = []
    for kinds in (KINDS, [DUE_SCHEDULES]):
        with Stage(stage.options) as own:
            smaller, larger = Cluster(own), Cluster(own)
            for kind in kinds:
                rows += rows_of(own, smaller, larger, kind)
    yield table(["", "Redis commands", "in the smaller cluster", "CPU ms", "ratio to the smaller cluster"], rows)
