"""What each script must do above `maxmemory`, derived from the memory class of its operation.

Redis refuses a script there only if its first write needs memory. The fixture `run` checks that write in every call of
every test, so each path that has a test is covered. test_above_maxmemory.py has the other rules.
"""

import inspect
import re
import sys
from collections.abc import Mapping
from functools import cache

from simpul_server.api.memory_classes import MemoryClass
from simpul_server.api.operation import Operation
from simpul_server.catalog import OPERATIONS
from simpul_server.store.lua_build.bundle import LuaScript
from tests.harness.support import RedisServer

FURTHER_SCRIPTS = {
    "/lock/acquire": "lock.acquire lock.wait",
    "/lock/release": "lock.release lock.withdraw",
    "/lock/renew": "lock.renew",
    "/queue/ack": "queue.ack_each queue.drop_journals",
    "/queue/bury": "queue.nack",
    "/queue/consume": "queue.consume_each",
    "/queue/delete": "queue.purge queue.drop_task_counts",
    "/queue/pause": "queue.configure",
    "/queue/publish": "queue.publish queue.publish_each queue.fan_out queue.coalesce",
    "/queue/purge": "queue.drop_streams",
    "/queue/redrive": "queue.claim queue.move_in queue.end_claim",
    "/queue/settings": "queue.configure",
    "/queue/steps": "queue.admit",
    "/cache/get": "cache.get_or_lease",
    "/cache/increment": "cache.increment_combined",
    "/cache/invalidate": "cache.begin_tag_removal cache.remove_tagged cache.remove_up_to_version cache.removal_outcome",
    "/cache/put": "cache.put_combined",
    "/cache/rate-limit": "cache.rate_limit_combined",
    "/cache/rate-limits": "cache.rate_limits",
}
"""The writing scripts of an operation that its own module does not declare."""
ESSENTIAL = {
    *("fence.install", "fence.record_finding", "fence.remove", "fence.restore_hold", "fence.shorten_quarantine"),
    *("lock.end_deadlocked_wait", "lock.end_quarantine", "lock.hand_over", "lock.raise_token_counter"),
    *("lock.renew_session", "queue.due_topics", "queue.process_due", "queue.release_reserves", "queue.renew_session"),
    *("queue.sweep_reserving", "queue.limit_deliveries", "cache.evict"),
    *("queue.check_parent", "queue.collect_children", "queue.release_children", "queue.schedule_check"),
    "queue.advance_wind_down",
    "queue.check_child_wait",
    "queue.stop_awaiting_child",
    "queue.stop_awaiting_cleanup",
    "queue.stop_children",
    "queue.undo_children",
}
"""Background work that must pass."""
DISPENSABLE = {
    "queue.add_task_counts",
    "queue.replace_schedule",
    *("lock.note_end", "lock.record_events", "queue.due_schedules", "queue.heartbeat", "queue.publish_scheduled"),
    *("queue.publish_children", "queue.save_report", "cache.begin_key_index", "cache.index_keys", "cache.record_reads"),
}
"""Redis may refuse these, and their callers go on without them or retry later."""
CALLER_DECIDES = {"fence.check_writable"}

_FIRST_WRITE_CHECK = """local call, has_written = redis.call, false
local redis = setmetatable({ call = function(command, ...)
  if not has_written then
    assert(not string.find(" %s ", " " .. command .. " ", 1, true), "%s, but its first write is " .. command
      .. ", which Redis refuses there. Call ignore_maxmemory before it, or correct the class")
    has_written = string.find(" %s ", " " .. command .. " ", 1, true)
  end
  return call(command, ...)
end }, { __index = redis }) """.replace("\n", " ")  # one line, so that errors keep their line numbers


@cache
def scripts_of(operation: Operation) -> set[str]:
    source = inspect.getsource(sys.modules[operation.function.__module__])
    declared = re.findall(r'\bScript\(\s*"([\w.]+)"', source)
    return {*declared, *FURTHER_SCRIPTS.get(operation.path, "").split()} - ESSENTIAL


def classes_of(operation: Operation) -> list[MemoryClass]:
    memory = operation.memory
    return [memory, memory.special_case.memory] if memory.special_case else [memory]


def describe(operation: Operation) -> str:
    return f"{operation.path} has the memory class '{operation.memory.name}'"


@cache
def must_pass() -> dict[str, str]:
    """The scripts that Redis must never refuse, each with the reason."""
    reasons = dict.fromkeys(ESSENTIAL, "it is ESSENTIAL")
    for operation in OPERATIONS:
        if all(memory.passes_above_maxmemory for memory in classes_of(operation)):
            reasons |= dict.fromkeys(scripts_of(operation) - DISPENSABLE, describe(operation))
    return reasons


def with_first_write_check(scripts: Mapping[str, LuaScript], server: RedisServer) -> dict[str, LuaScript]:
    """The same scripts, but one that must pass fails wherever a full Redis would refuse it."""
    return {
        name: _checked(script, server) if script.writes and name in must_pass() else script
        for name, script in scripts.items()
    }


_checked_by_sha: dict[str, LuaScript] = {}


def _checked(script: LuaScript, server: RedisServer) -> LuaScript:
    if script.sha not in _checked_by_sha:
        used = set(re.findall(r'"([A-Z]+)"', script.source))
        flags = {name: flags for name, flags in _flags_of_commands(server).items() if name in used}
        refused, writes = (" ".join(name for name in flags if flag in flags[name]) for flag in ("denyoom", "write"))
        rule = f"{script.name} must pass above maxmemory because {must_pass()[script.name]}"
        _checked_by_sha[script.sha] = script.with_prelude(_FIRST_WRITE_CHECK % (refused, rule, writes))
    return _checked_by_sha[script.sha]


@cache
def _flags_of_commands(server: RedisServer) -> dict[str, list[str]]:
    return {name.upper(): about["flags"] for name, about in server.kept_client().command().items()}
