"""Reads and releases the memory reserves of messages."""

from tests.lua.runner import Runner

FIRST = [f"first-{number}" for number in range(100)]


def reserved(run: Runner) -> dict[str, int]:
    """The size of the reserve, by message id."""
    fields = run.redis.hgetall(run.key("messages", "topic"))
    return {field[1:].decode(): len(value) for field, value in fields.items() if field.startswith(b"\t")}


def release_all(run: Runner) -> list[int]:
    """How many reserves each call has released."""
    counts, is_done = [], False
    while not is_done:
        released, is_done = run.call("queue.release_reserves", "topic").fields
        counts.append(released)
    return counts
