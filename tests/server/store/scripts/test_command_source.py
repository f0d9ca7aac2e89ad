"""The EVALSHA command that a node builds from a script's header."""

import inspect
from dataclasses import replace

import pytest

from simpul_server.api.names import NOT_REPEATED
from simpul_server.keys import Keys
from simpul_server.store.lua_build.bundle import shipped
from simpul_server.store.lua_build.lua_header import Argument
from simpul_server.store.scripts.script_call import ClusterValues, commands_of

LATEST_MS = 1_800_000_000_123
WITH_TIME_BOUND = [
    name for name, script in shipped().scripts.items() if any(arg.name == "latest_ms" for arg in script.args)
]


@pytest.mark.parametrize("name", WITH_TIME_BOUND)
def test_time_bound_is_sent_without_a_request_id_when_a_new_argument_follows_it(name):
    own = shipped().scripts[name]
    newer = replace(own, args=(*own.args, Argument("added", "a new option", repeats=False, default="")))
    make_command = commands_of(own, newer).make
    given = dict.fromkeys(inspect.getfullargspec(make_command).kwonlyargs, b"")
    keys = Keys("test")
    cluster = ClusterValues(keys, keep_ms=1000, latest_ms=lambda _: LATEST_MS)

    command = make_command(keys.partitions[0], b"lock", NOT_REPEATED, cluster, b"1.a", (), (), **given)

    arguments = command[3 + command[2] :]
    position = [arg.name for arg in own.args].index("latest_ms")
    assert arguments[position:] == (LATEST_MS,)
