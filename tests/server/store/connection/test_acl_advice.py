"""The `ACL SETUSER` command of `store_rights_missing` works as printed, in a shell and at the prompt of redis-cli."""

import re
import subprocess
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import quote

import pytest

from simpul_server.settings.redis_url import parse
from simpul_server.store.connection.redis_permissions import rights_missing
from tests.harness.redis.redis_servers import ask
from tests.harness.support import DEADLINE_S, RedisServer, redis_server, require

pytestmark = [pytest.mark.slow, pytest.mark.needs_server("redis-7")]

RULES = ["+script|load", "+zadd", "~simpul:shop.eu:*", "&simpul:shop.eu:*"]


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[RedisServer]:
    with redis_server(tmp_path_factory.mktemp("redis"), "redis-7") as started:
        yield started


@pytest.mark.parametrize("place", ["shell", "prompt"])
@pytest.mark.parametrize("user", ["app", "r&d", "$app", "o'brien$1", "corp\\app", 'a"`b\\'])
def test_printed_acl_command_grants_all_rules(server: RedisServer, tmp_path: Path, user: str, place: str) -> None:
    address = f"127.0.0.1:{server.port}"
    error = rights_missing(parse(f"redis://{quote(user, safe='')}:secret@{address}").server(address), RULES)
    assert (error.fields["user"], error.fields["rules"]) == (user, " ".join(RULES))
    (command,) = re.findall(r"(ACL SETUSER .+)\. Nothing", error.detail)

    ask(server, "ACL", "DELUSER", user)
    redis_cli = f"{Path(require('redis-7')).with_name('redis-cli')} -p {server.port}"
    line, typed = (f"{redis_cli} {command}", "") if place == "shell" else (redis_cli, f"{command}\n")
    subprocess.run(["bash", "-c", line], input=typed, text=True, cwd=tmp_path, timeout=DEADLINE_S, check=True)
    (granted,) = (entry.split() for entry in map(bytes.decode, ask(server, "ACL", "LIST")) if f" {user} " in entry)
    assert set(RULES) <= set(granted)
