"""Reports task counts as a worker does."""

import msgspec

from tests.lua.runner import Reply, Runner

MINUTE_MS = 60_000


def report(run: Runner, sequence: int = 1, topic: str = "topic") -> Reply:
    counts = msgspec.msgpack.encode({"ship": {"failed": 1}})
    return run.call("queue.add_task_counts", topic, sequence=sequence, counts=counts, failing=topic)
