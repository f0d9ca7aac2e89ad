"""Finds the values in a stream that no longer count, after a failed attempt, a rerun or a restart."""

from collections.abc import Container

from simpul_server.queue.streams.entries import groups_in, read_entries
from simpul_server.queue.topics import Topic, Topics

_PAGES_MAX = 400
"""Enough for a full stream of the smallest entries."""


async def stale_steps(topics: Topics, topic: Topic, job_id: bytes, done: Container[str]) -> list[str | None]:
    """The steps that are not `done`, but have values after their last `begin`. None stands for outside of steps."""
    with_values: dict[str | None, None] = {}
    first = ""
    for _ in range(_PAGES_MAX):
        reply = await read_entries(topics, topic, job_id, first)
        if not reply.is_ok:
            break
        for entry in reply.entries:
            for group in groups_in(entry.batch):
                if group.kind == "value":
                    with_values[group.step] = None
                elif group.kind == "begin":
                    with_values.pop(group.step, None)
        if not reply.is_full:
            break
        first = reply.entries[-1].id
    return [step for step in with_values if step is None or step not in done]
