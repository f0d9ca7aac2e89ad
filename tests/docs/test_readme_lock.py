"""The commands that the README shows under "How it works" are those that Redis runs for the page's first request."""

import json
import re
import shlex
from itertools import dropwhile, takewhile
from pathlib import Path

from redis.client import Monitor

from tests.harness.manual_pages import page, steps
from tests.harness.support import call, cluster, redis_server

README = page("README.md")
KEY_PREFIX = re.compile(r"simpul:\w+:\{p\d+\}:")


def shown_commands() -> list[str]:
    """The commands without their comments and quotes, as redis-py reports those of MONITOR."""
    (block,) = (block for block in README.blocks if "PSETEX" in block.text)
    return [" ".join(shlex.split(line, comments=True)) for line in block.text.splitlines()]


def commands_of_script(monitor: Monitor, key: str) -> list[str]:
    """The commands of the next script that is called with this key. Another command must follow that script."""
    events = dropwhile(lambda event: key not in event["command"], monitor.listen())
    assert next(events)["command"].startswith("EVALSHA")
    return [event["command"] for event in takewhile(lambda event: event["client_type"] == "lua", events)]


def test_readme_shows_the_redis_commands_of_its_first_lock(tmp_path: Path) -> None:
    first_request = next(steps(block)[0] for block in README.blocks if block.language == "console")
    _, address, _, body = shlex.split(first_request.command)
    path, request = address.partition("/")[2], json.loads(body)

    with (
        redis_server(tmp_path / "redis") as server,
        cluster(tmp_path, server.url) as nodes,
        server.client() as redis,
        redis.monitor() as monitor,
    ):
        response = call(f"{nodes[0].url}/{path}", "POST", request)
        assert response.status == 200
        redis.ping()
        commands = commands_of_script(monitor, f":lock:{request['resource']}")

    token = str(response.json["token"])
    assert [KEY_PREFIX.sub("", command).replace(token, "<token>") for command in commands] == shown_commands()
