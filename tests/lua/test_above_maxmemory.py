"""Above `maxmemory`, each script passes or is refused as the memory class of its operation says."""

import sys

import pytest

from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.catalog import OPERATIONS
from simpul_server.limits import LEASE_MS_SHORT
from simpul_server.store.lua_build.bundle import shipped
from simpul_server.store.scripts.script_call import Script
from tests.lua import groups
from tests.lua.every_script import MUTATIONS, call, prepare
from tests.lua.memory_rules import CALLER_DECIDES, DISPENSABLE, ESSENTIAL, classes_of, describe, must_pass, scripts_of
from tests.lua.runner import Message, Runner, detail, out_of_memory

WRITING = {name for name, script in shipped().scripts.items() if script.writes}
REFUSABLE = dict.fromkeys(DISPENSABLE & WRITING, "it is DISPENSABLE") | {
    name: describe(operation)
    for operation in OPERATIONS
    if not any(memory.passes_above_maxmemory for memory in classes_of(operation))
    for name in scripts_of(operation) & WRITING
}
HOLDS = {
    "plain": ("exclusive", ""),
    "with metadata": ("exclusive", detail(metadata="m")),
    "re-entrant": ("exclusive", detail(reentrant=True)),
    "shared": ("shared", ""),
    "semaphore": ("semaphore", detail(limit=2)),
}


def test_every_writing_script_has_a_memory_rule() -> None:
    known = ESSENTIAL.union(DISPENSABLE, CALLER_DECIDES, *map(scripts_of, OPERATIONS))
    assert WRITING - known == set(), "declare these in the module of their operation, or list them in memory_rules.py"


def test_scripts_are_declared_as_the_memory_class_of_their_operation_requires() -> None:
    modules = [module for name, module in sys.modules.items() if name.startswith("simpul_server.")]
    declared = [value for module in modules for value in vars(module).values() if type(value) is Script]
    metered = {script.name for script in declared if script.needs_memory}
    # Their operations apply the class, because only the scripts know what they store.
    metered |= {"cache.rate_limit", "cache.rate_limits"}
    for operation in OPERATIONS:
        memory, names = operation.memory, scripts_of(operation) & WRITING
        assert bool(names) != (memory is STORES_NOTHING), f"{describe(operation)}, but its writing scripts are {names}"
        if memory.refused_from:
            assert names & metered, f"{describe(operation)}, but none of {names} has needs_memory, so it always passes"
        elif not memory.passes_above_maxmemory:
            assert not names & metered, f"{describe(operation)}, which has no level, but {names} has needs_memory"


def test_refusable_scripts_never_ignore_maxmemory() -> None:
    for name, reason in REFUSABLE.items():
        ignores = "ignore_maxmemory" in shipped().scripts[name].source
        assert not ignores, f"{name} calls ignore_maxmemory, but {reason}. Remove the call, or correct the class"


@pytest.mark.parametrize("name", sorted(REFUSABLE.keys() & MUTATIONS))
def test_refusable_script_is_refused_above_maxmemory(run: Runner, name: str) -> None:
    prepare(run, name)
    with out_of_memory(run), pytest.raises(AssertionError, match="maxmemory"):  # noqa: PT012
        call(run, name)
        pytest.fail(f"{name} passed on a full Redis, but {REFUSABLE[name]}. Its first write must need memory")


@pytest.mark.parametrize("name", sorted(must_pass().keys() & MUTATIONS))
def test_script_passes_above_maxmemory_also_with_nothing_left_to_do(run: Runner, name: str) -> None:
    """Then the first write may be the outcome of the request id."""
    prepare(run, name)
    with out_of_memory(run):
        assert call(run, name, "first").code == "ok"
        call(run, name, "second")  # a refusal by Redis fails the test


def test_group_that_adds_no_data_passes_above_maxmemory(run: Runner) -> None:
    run.publish("m")
    operations = (groups.check(run.granted("a")), groups.ack(run.receipt()), groups.invalidate("absent"))
    with out_of_memory(run):
        for operation in operations:
            assert groups.apply(run, operation, request_id=operation.act).code == "ok"


@pytest.mark.parametrize("kind", HOLDS)
def test_every_kind_of_hold_is_granted_renewed_and_released_above_maxmemory(run: Runner, kind: str) -> None:
    mode, options = HOLDS[kind]
    with out_of_memory(run):
        for owner in "a" if mode == "exclusive" else "ab":
            token = run.granted(owner, mode, detail=options, ttl_ms=LEASE_MS_SHORT, request_id=f"acquire-{owner}")
        assert run.granted(owner, mode, detail=options, request_id=f"acquire-{owner}") == token
        assert run.renew(owner, token, 1_000, request_id="shorter").code == "ok"
        assert run.renew(owner, token, 2 * LEASE_MS_SHORT, request_id="longer").code == "ok"
        if kind == "re-entrant":
            run.granted(owner, mode, detail=options)
        assert run.release(owner, token, request_id="release").code == "ok"


def test_waiter_gets_the_lock_after_a_lease_ends_above_maxmemory(run: Runner) -> None:
    run.granted("a", ttl_ms=1_000)
    with out_of_memory(run):
        assert run.waiting("b") == 1
    run.pass_lease(1_000)
    with out_of_memory(run):
        run.hand_over()
        assert list(run.holders()) == ["b"]


@pytest.mark.parametrize("mode", ["exclusive", "shared"])
def test_long_lease_is_refused_above_maxmemory(run: Runner, mode: str) -> None:
    before = run.snapshot()
    with out_of_memory(run), pytest.raises(AssertionError, match="maxmemory"):
        run.acquire("a", mode, ttl_ms=LEASE_MS_SHORT + 1)
    assert run.snapshot() == before


def test_consumer_waits_and_gets_due_messages_above_maxmemory(run: Runner) -> None:
    run.configure(max_deliveries=3)
    run.publish(Message("late", delay_ms=1_000), Message("later", delay_ms=60_000))
    with out_of_memory(run):
        assert run.park() == []
        assert run.ack_consume("unknown", request_id="r1").code == "ok"
        assert run.purge("dead", request_id="r2").code == "ok"
    run.pass_time(1_002)
    with out_of_memory(run):
        assert [delivery.id for delivery in run.park()] == ["late"]
