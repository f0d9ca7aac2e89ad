"""Calls `queue.run_schedule` with the keys that a node passes."""

from simpul_server.queue.topics import QUEUE_KEYS
from tests.lua.runner import KEEP_MS, Reply, Runner


def run_schedule(run: Runner, request_id: str, data: str = "1") -> Reply:
    known = run.keys_of("topic", request_id)
    keys = [known[kind] for kind in ("fence", "outcome", "topic_settings", "shared", "due", "sessions", *QUEUE_KEYS)]
    argv = [run.fence, "ran", data, "", f"of-{request_id}" if request_id else "", KEEP_MS]
    code, *fields = run.evalsha(run.scripts["queue.run_schedule"], keys, argv)
    return Reply(code.decode(), fields)
