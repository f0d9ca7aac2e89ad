"""The header of a script is its contract: what it says is what the code does and what every caller sends."""

import ast
import re
from collections.abc import Callable, Iterator
from importlib import import_module
from pathlib import Path

import pytest

from simpul_server.error_registry import BY_CODE
from simpul_server.store.lua_build import bundle
from simpul_server.store.lua_build.bundle import LuaScript
from simpul_server.store.lua_build.lua_header import OK, Argument
from simpul_server.store.scripts.script_call import Script
from tests.harness.support import ROOT, RedisServer
from tools.generate.error_entries import read

SCRIPTS = bundle.shipped().scripts
OF_THE_LEADER = {name for name in SCRIPTS if name.startswith("fence.")}
"""Called from simpul_server/decisions only, by the leader's own version of them and not by the active script set's."""
ONLY_FOR_EVALSHA = {"cache.rate_limits"}
"""Public, because it has an operation's name. Nodes call cache.rate_limits_with_time."""
OF_THE_CACHE = {
    "cache.begin_tag_removal",
    "cache.get_or_lease",
    "cache.remove_tagged",
    "cache.begin_key_index",
    "cache.index_keys",
    "cache.remove_up_to_version",
}
"""A lease whose answer was lost ends by itself, what was removed is not there any more, and a name is kept once."""
OF_A_LINE = {"lock.hand_over", "lock.renew_session", "lock.end_deadlocked_wait", "queue.renew_session"}
"""Wait queue maintenance: identified by waiter and session, and idempotent."""
OF_A_MOVE = {"queue.move_in"}
"""Known by the ids that were made for the move."""
OF_EVENTS = {"lock.record_events", "lock.note_end", "lock.force_release", "lock.raise_token_counter"}
"""Events that nodes cause and record: identified by the hold's token, and idempotent."""
OF_A_LIST = {"queue.add_task_counts", "queue.drop_task_counts", "queue.save_report", "queue.heartbeat"}
"""Reports of nodes about topics and workers, which are idempotent."""

OF_A_SCHEDULE = {"queue.replace_schedule"}
"""It acts only on the definition that the node has read, so a repeat changes nothing."""
OF_IDLENESS = {"queue.expire_subscription"}
"""It decides by the time of Redis alone, so any node may call it any number of times."""
OF_EVICTION = {
    "cache.evict",
    "cache.record_reads",
    "queue.admit",
    "queue.drop_journals",
    "queue.release_reserves",
    "queue.sweep_reserving",
}
"""Nodes call them, not clients, and a retry does no harm."""
OF_A_JOURNAL = {"queue.fail_step", "queue.on_failure", "queue.children", "queue.step", "queue.steps"}
"""A step is known by its name: a repeat finds the stored one."""
OF_A_CONSUME = {"queue.limit_deliveries"}
"""The consume before it has the outcome, and a repeat stores the same limits."""
OF_A_STREAM = {"queue.emit", "queue.drop_streams"}
"""A batch is known by its number, and a deleted stream stays deleted."""
OF_CHILDREN = {
    "queue.publish_children",
    "queue.collect_children",
    "queue.release_children",
    "queue.check_parent",
    "queue.schedule_check",
    "queue.stop_children",
    "queue.undo_children",
    "queue.advance_wind_down",
    "queue.check_child_wait",
    "queue.stop_awaiting_child",
    "queue.stop_awaiting_cleanup",
}
"""Children are known by the ids that their parent's step has fixed."""
KNOWN_OTHERWISE = (
    OF_A_JOURNAL
    | OF_A_SCHEDULE
    | OF_CHILDREN
    | OF_A_STREAM
    | OF_A_CONSUME
    | (OF_EVICTION | OF_IDLENESS | OF_A_LIST | OF_THE_LEADER | OF_A_LINE | OF_A_MOVE | OF_THE_CACHE | OF_EVENTS)
)

UNPACKED_WHOLE = {
    *("redis.call", "option"),  # a fixed number of values
    *("fields_of", "deliveries", "timeouts", "fields"),  # two for each of a chunk of 500, or three for each of 250
    *("delivery_fields", "acked"),  # one for each of a chunk of 250
    *("asked", "marks", "ids"),  # one for each of a chunk, of 500 at the most
    *("forgotten", "late", "running", "topics", "ended"),  # read with a LIMIT of 100 at the most
    *("values", "tokens", "codes", "hold_keys", "endings"),  # three for each of 16 locks at the most
    "holders",  # four for each of 100
    "guard_keys",  # two for each of 100 combined puts
    "remaining",  # one for each of 8 rate limits at the most
    "changed",  # two for each of the 100 holds that are ended at the most
}
"""What is unpacked without saying from where to where; anything else says so, and at most 1000 values."""

CALLS = {
    *("call", "_call", "call_and_record_leases", "call_on_delivery", "call_on_tagged", "ask", "_ask"),
}
OF_THE_CALL = {"keys", "items", "read", "undo", "before_check", "rounds", "issues_token", "may_pass_quarantine"}
"""What a call takes beside the arguments of the script."""


def calls() -> Iterator[tuple[str, ast.Call]]:
    """Every call of a script in the service, with the name of the script."""
    for path in sorted((ROOT / "service").rglob("*.py")):
        if path.stem == "__main__":
            continue
        module = import_module(".".join(path.relative_to(ROOT).with_suffix("").parts))
        tree = ast.parse(path.read_text())
        for one in ast.walk(tree):
            function = one.func if isinstance(one, ast.Call) else None
            name = getattr(function, "attr", getattr(function, "id", ""))
            if isinstance(one, ast.Call) and name in CALLS:
                scripts = [getattr(module, given.id, None) for given in one.args if isinstance(given, ast.Name)]
                yield from ((script.name, one) for script in scripts if isinstance(script, Script))


def names(arguments: tuple[Argument, ...]) -> tuple[str, ...]:
    return tuple(argument.name for argument in arguments)


def is_duty(script: LuaScript) -> bool:
    return "duty" in names(script.keys) and "assignment" in names(script.args)


def code_of(script: LuaScript) -> str:
    return re.sub(r"--[^\n]*", "", script.source)


def test_every_script_is_called() -> None:
    sources = "".join(path.read_text() for path in (ROOT / "service").rglob("*.py"))
    assert set(re.findall(r'Script\("([\w.]+)"', sources)) == set(SCRIPTS) - OF_THE_LEADER - ONLY_FOR_EVALSHA, (
        'Declare each script as Script("group.name") in the module that calls it'
    )


@pytest.mark.slow
def test_callers_name_arguments_of_the_header() -> None:
    """Those that they leave out may be absent: the others are asked for when the call is made."""
    found = list(calls())
    assert len(found) > len(SCRIPTS) / 2
    for name, call in found:
        given = {keyword.arg for keyword in call.keywords if keyword.arg} - OF_THE_CALL
        known = {argument.name for argument in SCRIPTS[name].args if not argument.repeats}
        assert given <= known, f"{name} takes no {given - known}"


def breaking(keeps_rule: Callable[[LuaScript], bool]) -> list[str]:
    """Scripts that do not."""
    return [name for name, script in SCRIPTS.items() if not keeps_rule(script)]


def test_only_the_last_arguments_repeat() -> None:
    def keeps_rule(script: LuaScript) -> bool:
        found = [[argument.repeats for argument in arguments] for arguments in (script.keys, script.args)]
        return found == [sorted(repeats) for repeats in found]

    assert breaking(keeps_rule) == [], "Move the keys and arguments with a + to the end of their lists"


def test_the_fence_is_the_first_thing_a_script_reads() -> None:
    def keeps_rule(script: LuaScript) -> bool:
        first = re.search(r'redis\.call\("(\w+)", KEYS\[(\d+)\]|(Queue|EachRequest)_open\(KEYS\[1\]', code_of(script))
        is_fence = script.keys[0].name == "fence" and script.args[0].name == "fence"
        reads_fence = first is not None and (first[3] or first.groups()[:2] in (("GET", "1"), ("MGET", "1")))
        return is_fence and bool(reads_fence)

    assert breaking(keeps_rule) == [], "Begin KEYS with `fence`, and read that key in the first GET or MGET"


def test_every_reply_is_in_the_registry() -> None:
    assert breaking(lambda script: {reply.code for reply in script.replies} <= {OK, *BY_CODE}) == [], (
        "Add the code to lua/errors.toml, and run `make generate`"
    )


def test_a_script_that_does_not_write_says_so() -> None:
    writes = re.compile(
        r'redis\.p?call\("(SET|HSET\w*|XADD|INCR|DEL|UNLINK|[LR]PUSH|LPOP|Z(?:ADD|REM)|HDEL|PEXPIREAT|PUBLISH)"'
    )
    assert breaking(lambda script: bool(writes.search(code_of(script))) == script.writes) == [], (
        "Write `Retry: read-only` in the header of a script only if it never writes. If it writes with another "
        "command, add that to the pattern above"
    )


def test_what_clients_change_is_kept_as_an_outcome_and_nothing_else_is() -> None:
    """Background tasks and the leader's scripts are idempotent, so they store no outcome."""

    def keeps_rule(script: LuaScript) -> bool:
        is_of_clients = not is_duty(script) and script.name not in KNOWN_OTHERWISE
        return ("outcome" in names(script.keys)) == (script.writes and is_of_clients)

    assert breaking(keeps_rule) == [], (
        "Give a writing script the key `outcome?`, and use lib/idempotency. If a repeat is harmless, add it to a set "
        "of KNOWN_OTHERWISE in this file"
    )


def test_background_task_is_refused_to_a_former_partition_owner() -> None:
    assert breaking(lambda script: is_duty(script) == ("duty_stale" in {reply.code for reply in script.replies})) == []


def test_no_script_asks_for_unbounded_work() -> None:
    """What a caller sends is bounded by the limits of the API: at most 1000 keys may be unpacked."""

    def keeps_rule(script: LuaScript) -> bool:
        code = code_of(script).replace("cmsgpack.unpack(", "").replace("unpack(KEYS,", "")
        if re.search(r'"(KEYS|SCAN|HGETALL|SMEMBERS|HKEYS|HVALS)"|"LRANGE",[^)]*, 0, -1\)|cjson', code):
            return False
        return set(re.findall(r"\bunpack\(([\w.]+)(?:\([^()]*\))?\)", code)) <= UNPACKED_WHOLE

    assert breaking(keeps_rule) == [], (
        "Read a bounded range, and use no cjson. Give `unpack` a range, or state the bound in UNPACKED_WHOLE"
    )


def test_every_script_has_tests_of_its_own() -> None:
    assert (
        breaking(lambda script: any((ROOT / "tests/lua").glob(script.name.replace(".", "/**/test_") + ".py"))) == []
    ), "Test the script `group.name` in a file test_name.py below tests/lua/group/"


@pytest.mark.slow
def test_the_registry_has_no_dead_entries() -> None:
    replied = {reply.code for script in SCRIPTS.values() for reply in script.replies}
    sources = "".join(
        path.read_text() for path in (ROOT / "service").rglob("*.py") if path.name not in ("error_registry.py",)
    )
    entries = read(Path(bundle.sources_dir()) / "errors.toml")
    unraised = {
        entry.code
        for entry in entries
        if entry.code not in replied and not re.search(rf"\b{entry.class_name}\b", sources)
    }
    # Only a release that adds a command to the log raises this code. It stays, because programs import its class.
    assert unraised <= {"node_outdated"}


def test_every_refusal_of_a_script_is_known_to_python() -> None:
    sources = "".join(path.read_text() for path in (ROOT / "service").rglob("*.py") if path.name != "error_registry.py")
    words = set(re.findall(r"\w+", sources))
    replied = {reply.code for script in SCRIPTS.values() for reply in script.replies} - {OK}
    assert [code for code in replied if not {code, BY_CODE[code].__name__} & words] == [], (
        "Raise the error for this code where the script is called"
    )


def test_the_sha_is_the_one_redis_computes(any_server: RedisServer) -> None:
    assert breaking(lambda script: any_server.kept_client().script_load(script.source) == script.sha) == []
