"""Redis 7.2.0 to 7.2.4 pass a round Lua number such as 100000000 to a command as `1e+8`, which is not an integer.

The command then fails, possibly after the script's first write. Numbers below 10^8 are always passed as digits.
"""

import re

import pytest

from simpul_server import limits
from simpul_server.lock.waiting.parked_requests import SESSION_MS as LOCK_SESSION_MS
from simpul_server.queue.delivery.waiting_consumers import SESSION_MS as CONSUMER_SESSION_MS
from simpul_server.store.lua_build.bundle import sources_dir
from simpul_server.store.lua_build.lua_text import TEXT_OR_COMMENT

FIRST_UNSAFE = 10**8
POSITIONS = {
    **dict.fromkeys(("EXPIRE", "EXPIREAT", "PEXPIRE", "PEXPIREAT", "SETEX", "PSETEX"), (2,)),
    **dict.fromkeys(("INCRBY", "DECRBY", "SETRANGE", "LINDEX"), (2,)),
    **dict.fromkeys(("GETRANGE", "LRANGE", "LTRIM", "ZRANGE", "ZREVRANGE", "ZREMRANGEBYRANK"), (2, 3)),
    "HINCRBY": (3,),
}
"""The positions of each command's lifetimes, increments and offsets."""
OPTIONS = {'"EX"', '"PX"', '"EXAT"', '"PXAT"', '"MINID"', '"LIMIT"'}
"""The options that are followed by a lifetime or an offset."""

TEXT = None
"""Stands for a bound if the value is a string, from ARGV or from Redis."""
LEASE_MS = 1.1 * limits.LEASE_MS_MAX
"""The longest lease, with more than its allowance for clock drift."""
RANK = FIRST_UNSAFE - 1
"""The position of a stored member, or the end of its page. No list or sorted set is meant to have 10^8 members."""

BOUNDS = {
    "cache/begin_tag_removal.lua": {"ARGV.max - 1": RANK},
    "cache/get_or_lease.lua": {"needed_ms": limits.FILL_TOKEN_MS},
    "cache/get_within_budget.lua": {"excess_at": limits.MGET_BYTES_MAX + 160, "length + step - 1": 2 << 20},
    "cache/lib/entry.lua": {"kept_ms": TEXT, "first_byte": 160, "last_byte": 2 << 20},
    "cache/list_evictable.lua": {"first": RANK, "first + ARGV.max - 1": RANK},
    "cache/weigh_evictable.lua": {"first": RANK, "math.min(first + samples_at_once, to) - 1": RANK},
    "fence/restore_hold.lua": {"left_ms": TEXT},
    "lib/idempotency.lua": {"keep_ms": TEXT},
    "lock/lib/change_hold.lua": {"last": TEXT, "own.expires_in_ms": LEASE_MS},
    "lock/lib/plain_grant.lua": {"expires_in_ms": LEASE_MS, "other_count": limits.LOCK_RESOURCES_MAX},
    "lock/lib/plain_turns.lua": {"expires_in_ms": LEASE_MS},
    "lock/lib/turns.lua": {"rank": limits.LOCK_WAITERS_MAX},
    "lock/lib/wait_queue.lua": {
        "keep_ms": LOCK_SESSION_MS + 1000 * limits.LOCK_WAIT_S_MAX,
        "session_ms": LOCK_SESSION_MS,
    },
    "lock/record_events.lua": {"record_ms": TEXT},
    "lock/renew.lua": {"expires_in_ms": LEASE_MS},
    "lock/renew_session.lua": {"session_ms": TEXT},
    "queue/admin/export.lua": dict.fromkeys(("at + scan_max", "at - 1", "from", "start", "start + page_max - 1"), RANK),
    "queue/admin/finish_times.lua": {"first": RANK, "first + count - 1": RANK},
    "queue/admin/peek.lua": {"past - 1": 10_000},
    "queue/admin/purge.lua": {"count - 1": RANK},
    "queue/admin/release_reserves.lua": {"skipped": RANK, "skipped + part_max - 1": RANK},
    "queue/dead_letters/dead_groups.lua": {"ARGV.offset + page_max - 1": RANK},
    "queue/delivery/renew_session.lua": {"session_ms": TEXT},
    "queue/lib/delivery/dead_retention.lua": {"rank": RANK, "math.min(rank + count, expired_count) - 1": RANK},
    "queue/lib/delivery/kick.lua": {"request.offset": RANK, "request.offset + read_count - 1": RANK},
    "queue/lib/delivery/waiting_consumers.lua": {"session_ms": CONSUMER_SESSION_MS},
    "queue/lib/jobs/claimable.lua": {"offset": RANK, "offset + examined_max - 1": RANK},
    "queue/lib/publishing/store.lua": {"dropped": RANK},
    "queue/lib/storage/message.lua": dict.fromkeys(("offset", "offset + count - 1"), RANK),
    "queue/lib/storage/ready_head.lua": {"count - 1": RANK},
    "queue/lib/storage/seen_tasks.lua": {"rank + 1": RANK},
    "queue/schedules/next_schedules.lua": {"limit": RANK},
}
"""For each file, the largest value of each argument that is neither formatted nor a constant."""


def arguments_of_calls(code):
    """Yields the source of the arguments of each `redis.call` and `redis.pcall`."""
    code = TEXT_OR_COMMENT.sub(lambda found: "" if found[0].startswith("--") else found[0], code)
    for call in re.finditer(r"redis\.p?call\(", code):
        arguments, depth = [""], 0
        for token in re.compile(rf"{TEXT_OR_COMMENT.pattern}|.", re.DOTALL).finditer(code, call.end()):
            depth += (token[0] in "([{") - (token[0] in ")]}")
            if depth < 0:
                break
            if token[0] == "," and depth == 0:
                arguments.append("")
            else:
                arguments[-1] += token[0]
        yield [" ".join(argument.split()) for argument in arguments]


def integer_arguments(code):
    for arguments in arguments_of_calls(code):
        positions = {at + 1 for at, argument in enumerate(arguments) if argument in OPTIONS}
        if '"BYLEX"' not in arguments and '"BYSCORE"' not in arguments:
            for command in re.findall(r'"(\w+)"', arguments[0]):
                positions.update(POSITIONS.get(command, ()))
        yield from (arguments[at] for at in positions)


def is_reassigned(name, code):
    return len(re.findall(rf"\b{re.escape(name)}(?:, [\w.]+)* = ", code)) > 1


def is_small_constant(expression, code):
    """Whether the expression consists of numbers, limits and the file's constants, and is below 10^8."""
    constants = {}
    for names, values in re.findall(r"^(?:local )?(\w[\w., ]*) = (.*?)(?: --.*)?$", code, re.MULTILINE):
        pairs = zip(names.split(", "), values.split(", "), strict=False)
        constants.update((name, value) for name, value in pairs if value.isdigit() and not is_reassigned(name, code))
    expression = re.sub(r"Limits\.(\w+)", lambda found: str(getattr(limits, found[1].upper())), expression)
    expression = re.sub(r"[\w.]+", lambda found: constants.get(found[0], found[0]), expression)
    return bool(re.fullmatch(r"[\d+* -]+", expression)) and abs(eval(expression)) < FIRST_UNSAFE  # noqa: S307


def arguments_that_need_a_bound(code):
    is_text = re.compile(r'ARGV\.\w+|ARGV\[[^]]+\]|string\.format\("%\.0f", .*\)').fullmatch
    return {value for value in integer_arguments(code) if not is_text(value) and not is_small_constant(value, code)}


def test_each_lifetime_increment_and_offset_is_text_or_has_a_bound_below_1e8():
    found = {
        (path.relative_to(sources_dir()).as_posix(), argument)
        for path in sources_dir().rglob("*.lua")
        for argument in arguments_that_need_a_bound(path.read_text())
    }
    stated = {(file, argument): bound for file, bounds in BOUNDS.items() for argument, bound in bounds.items()}
    assert not found - stated.keys(), 'wrap these in string.format("%.0f", ...), or state their bounds in BOUNDS'
    assert not stated.keys() - found, "remove these from BOUNDS"
    assert not [name for name, bound in stated.items() if bound is not TEXT and bound >= FIRST_UNSAFE]


@pytest.mark.parametrize(
    ("call", "argument"),
    [
        ('redis.call("PEXPIRE", key, ARGV.ttl_ms + 1)', "ARGV.ttl_ms + 1"),
        ('redis.call("PEXPIRE", key, Limits.cache_ttl_ms_max)', "Limits.cache_ttl_ms_max"),
        ('redis.pcall("SET", key, f("a,)", b), "PX", 100000000)', "100000000"),
        ('redis.call(\n  "XADD", key, -- trims, too\n  "MINID", math.max(a, 0), "*"\n)', "math.max(a, 0)"),
        ('local sum = 0\nsum = sum + ARGV.by\nredis.call("INCRBY", key, sum)', "sum"),
        ('redis.call(is_list and "LRANGE" or "ZRANGE", key, 0, last)', "last"),
    ],
)
def test_unformatted_number_needs_a_bound(call, argument):
    assert arguments_that_need_a_bound(call) == {argument}
