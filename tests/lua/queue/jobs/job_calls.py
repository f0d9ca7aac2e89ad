"""Calls the scripts of jobs, batches and workers with default arguments."""

from typing import Any

from simpul_server.queue.publishing.outgoing import pack_texts
from simpul_server.queue.records import job_of
from tests.harness.in_process.script_replies import read_reply
from tests.lua.runner import Reply, Runner, pack


def batch(run: Runner, *ids: str, closes: bool = False, ttl_ms: int = 0, **args: Any) -> Reply:
    """With `closes`, the last id is that of the message that follows."""
    options = [(0, ttl_ms, "", "")] * (len(ids) - closes) + [(0, 0, "", '{"batch":"b"}')] * closes
    texts = pack_texts([part for name in ids for part in (name.encode(), b"0", b"1")])
    given = {"name": "b", "is_new": 1, "open_ms": 5_000, "closes": 1 if closes else "", **args}
    return run.call("queue.batch", "topic", batch=texts, options=pack(options), **given)


def heartbeat(run: Runner, name: str = "w", listed_ms: int = 10_000) -> Reply:
    return run.call("queue.heartbeat", "topic", member=f"topic\0{name}", about="[]", listed_ms=listed_ms)


def state(run: Runner, message_id: str) -> str:
    code, fields = run.call("queue.find", "topic", id=message_id)
    found = read_reply("queue.find", [code.encode(), *fields])
    return (job_of(found.job).state or found.state) if found.is_ok else "gone"
