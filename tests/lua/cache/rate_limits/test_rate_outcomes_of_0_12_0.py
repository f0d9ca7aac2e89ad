"""The stored outcomes of rate limits are replayed, also those that the scripts of 0.12.0 stored."""

import zlib

import msgspec
import pytest

from simpul_server.store.lua_build import bundle
from tests.harness.in_process.script_replies import kept_commands_of
from tests.harness.nodes.releases import COMMITS, Release, require_commit
from tests.lua.cache.rate_limits.rate_limit_calls import HOUR_MS, moves_the_clock
from tests.lua.runner import now_ms

pytestmark = [pytest.mark.slow, moves_the_clock]

LIMIT = {"limit": 10, "per_ms": HOUR_MS, "cost": 6, "is_short_of_memory": ""}
PRINT_SCRIPTS = """
import sys
from PACKAGE.store.lua_build import bundle
sys.stdout.buffer.write(bundle.pack(bundle.shipped()))
"""


@pytest.fixture(scope="module")
def scripts(tmp_path_factory):
    require_commit(COMMITS["0.12.0"])
    packed = Release(COMMITS["0.12.0"], tmp_path_factory.mktemp("release")).run(PRINT_SCRIPTS)
    _, _, old = msgspec.msgpack.decode(zlib.decompress(packed), type=tuple[int, list[int], list[bundle.LuaScript]])
    return {"old": {script.name: script for script in old}, "new": bundle.shipped().scripts}


def call(run, name, **more):
    """Sends one request as a new node does. Returns what remains, the delay, and the time of the admission."""
    is_new = "cache.rate_limits_with_time" in run.scripts
    more["reserve_within_ms"] = 2 * HOUR_MS
    if name == "cache.rate_limit":
        fields = run.call(name, "a", **LIMIT, with_time=1 if is_new else "", **more).fields
        reply = kept_commands_of(bundle.shipped().scripts[name], run.scripts[name]).readers[b"ok"]([b"ok", *fields])
        assert reply.is_allowed
        return [reply.remaining], reply.delay_ms, reply.admitted_ms
    if is_new:
        reply = run.call("cache.rate_limits_with_time", "a", items=[LIMIT], **more)
        is_allowed, delay_ms, admitted_ms, *remaining = reply.fields
    else:
        is_allowed, delay_ms, *remaining = run.call(name, "a", items=[LIMIT], **more).fields
        admitted_ms = 0
    assert is_allowed
    return remaining, delay_ms, admitted_ms


@pytest.mark.parametrize("name", ["cache.rate_limit", "cache.rate_limits"])
@pytest.mark.parametrize("keeper", ["old", "new"])
def test_stored_outcome_of_either_release_is_replayed(run, scripts, name, keeper):
    for request_id, is_reserved in (("admission", False), ("reservation", True)):
        run.scripts = scripts[keeper]
        remaining, delay_ms, _ = call(run, name, request_id=request_id)
        admitted_ms = now_ms(run) + delay_ms
        assert (delay_ms > 0) == is_reserved
        run.advance_clock(5_000)
        before = run.snapshot()

        run.scripts = scripts["new"]
        replayed = call(run, name, request_id=request_id)
        knows_time = keeper == "new" or is_reserved
        assert replayed == (remaining, max(admitted_ms - now_ms(run), 0), admitted_ms if knows_time else 0)
        assert run.snapshot() == before
