"""What it costs to keep what was acknowledged: a program beside its peers, and then each durability setting."""

from collections.abc import Callable, Iterator
from functools import partial
from time import perf_counter

from loadtest import bodies, load
from loadtest.caller import Caller
from loadtest.measurements import replicated_program
from loadtest.rounds import figure, ratio, table
from loadtest.stage import Stage, new_name
from tests.harness.support import NodeProcess, wait_until


def one_caller(node: NodeProcess, messages: int) -> float:
    topic, began = new_name(), perf_counter()
    with Caller(node.port) as caller:
        for _ in range(messages):
            caller.post("/queue/publish", **bodies.publish(topic))
    return messages / (perf_counter() - began)


def measure(stage: Stage) -> Iterator[str]:
    with stage.part() as first:
        yield from replicated_program.measure(first)
    yield from durability_settings(stage)


def durability_settings(stage: Stage) -> Iterator[str]:
    primary = stage.redis("--repl-diskless-sync-delay", "0")
    for _ in range(2):
        stage.redis("--replicaof", f"127.0.0.1 {primary.port}")
    client = primary.kept_client()
    wait_until(lambda: str(client.info("replication")).count("online") == 2, "the replicas")
    nodes = {
        "`appendfsync everysec`": stage.node(stage.redis()),
        "`appendfsync always`": stage.node(stage.redis("--appendfsync", "always")),
        "two replicas, not waited for": stage.node(primary, CLUSTER_NAME="alone", SIMPUL_DURABILITY="primary"),
        "two replicas, waited for": stage.node(primary, SIMPUL_DURABILITY="replicas", SIMPUL_IN_SYNC_MIN="2"),
    }
    works: dict[str, Callable[[NodeProcess], float]] = {
        "one caller": partial(one_caller, messages=stage.size(500, 10)),
        "batches": partial(load.publish_batches, messages=stage.size(40_000, 400)),
    }
    if not stage.options.quick:
        works = {f"{load.CONNECTIONS} callers": lambda node: load.publish(node, new_name()).per_s, **works}

    def caught_up_after(work: Callable[[NodeProcess], float], node: NodeProcess) -> float:
        """Replicas that nobody waited for must not take CPU from the next turn."""
        per_s = work(node)
        client.pipeline(transaction=False).incr("bench").wait(2, 10_000).execute()
        return per_s

    rows = {title: [title] for title in nodes}
    for work in works.values():
        found = stage.turns({title: partial(caught_up_after, work, node) for title, node in nodes.items()})
        plain = next(iter(found.values()))
        for title, per_s in found.items():
            rows[title] += [figure(per_s), "" if per_s is plain else ratio(per_s, plain)]
    yield table(["messages/s", *(cell for work in works for cell in (work, "ratio to row 1"))], rows.values())
