"""What a node tries before it uses a connection is all that it will need, and nothing else."""

import re

from simpul_server.store.connection.redis_permissions import CALLS
from simpul_server.store.lua_build import bundle
from tests.harness.support import RedisServer


def test_the_commands_that_are_tried_are_those_that_scripts_call(server: RedisServer) -> None:
    with server.client() as client:
        commands = {name.upper() for name in client.command()}
    sources = "".join(script.source for script in bundle.shipped().scripts.values())
    tried = {command for several, _ in CALLS for command in several.split()}
    assert tried == commands.intersection(re.findall('"([A-Z]+)"', sources)), (
        "Use only the commands in CALLS of store/connection/redis_permissions.py, and remove unused ones there. If "
        "you add one, operators with a restricted Redis user must grant it before they upgrade"
    )
