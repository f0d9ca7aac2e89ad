"""The commands of docs/reference/redis-user.md keep the nodes' user through an upgrade and a restart."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from tests.docs.procedures.terminal import FLAVOUR, Terminal
from tests.harness.manual_pages import page, table
from tests.harness.redis.redis_servers import ask
from tests.harness.suite.release_tier import cases
from tests.harness.support import FLAVOURS, RedisServer, redis_server

pytestmark = [
    pytest.mark.slow,
    pytest.mark.needs_server(FLAVOUR),
    pytest.mark.parametrize("flavour", cases(FLAVOURS, in_ci=[FLAVOUR])),
]

PAGE = page("docs/reference/redis-user.md")
(
    CREATE,
    GRANT,
    KEYS_OF_GROUP,
    GRANT_IN_GROUP,
    CREATE_FOR_LINK,
    GRANT_ON_CLUSTER,
    CREATE_ON_SENTINEL,
    GRANT_ON_SENTINEL,
    PRINT,
) = (block.text for block in PAGE.blocks if block.language == "sh")
SAVE = {
    row["the server has"]: row["save the users with"] for row in table(PAGE.section("Keep the user after a restart"))
}


class ServerWithFile(RedisServer):
    def command(self, *options: str) -> list[str]:
        return [self.binary, str(self.folder / "redis.conf"), *self._options, *options]


@contextmanager
def configured(folder: Path, flavour: str, settings: str, *options: str) -> Iterator[RedisServer]:
    server = ServerWithFile(folder, flavour, *options)
    (folder / "users.acl").touch()
    (folder / "redis.conf").write_text(f"port {server.port}\nbind 127.0.0.1\ndir {folder}\n{settings}\n")
    try:
        yield server.start()
    finally:
        server.kill()


def run_on(server: RedisServer, terminal: Terminal, commands: str) -> str:
    commands = commands.replace(" -p 26379", "").replace("redis-cli", f"redis-cli -e -p {server.port}")
    return terminal.succeed(commands).output


def rules_of(server: RedisServer) -> set[bytes]:
    (line,) = (line for line in ask(server, "ACL", "LIST") if line.startswith(b"user simpul "))
    return {rule for rule in line.split() if rule != b"sanitize-payload"}  # a default that loading can add


@pytest.mark.parametrize("added", ["+config|get ~other:* &other:* resetpass >changed", "allkeys allchannels"])
def test_upgrade_of_the_user_keeps_its_password_and_added_rules(
    terminal: Terminal, tmp_path: Path, flavour: str, added: str
) -> None:
    with redis_server(tmp_path, flavour) as server:
        run_on(server, terminal, CREATE + GRANT + KEYS_OF_GROUP + GRANT_IN_GROUP + CREATE_FOR_LINK + GRANT_ON_CLUSTER)
        ask(server, "ACL", "SETUSER", "simpul", *added.split())
        expected = rules_of(server)
        for grant in (GRANT, GRANT_IN_GROUP, GRANT_ON_CLUSTER):
            ask(server, "ACL", "SETUSER", "simpul", "-xadd")
            run_on(server, terminal, grant)
            assert rules_of(server) == expected


@pytest.mark.parametrize(
    ("setup", "is_sentinel"),
    [
        ("an ACL file", False),
        ("an ACL file", True),
        ("the role of a sentinel, and no ACL file", True),
    ],
)
def test_saved_user_survives_a_restart(
    terminal: Terminal, tmp_path: Path, flavour: str, setup: str, is_sentinel: bool
) -> None:
    settings = "aclfile users.acl" if setup == "an ACL file" else ""
    options = ["--sentinel"] if is_sentinel else []
    with configured(tmp_path, flavour, settings, *options) as server:
        run_on(server, terminal, CREATE_ON_SENTINEL + GRANT_ON_SENTINEL if is_sentinel else CREATE + GRANT)
        expected = rules_of(server)
        run_on(server, terminal, SAVE[setup])
        server.kill()
        assert rules_of(server.start()) == expected


def test_printed_user_works_in_a_configuration_file(terminal: Terminal, tmp_path: Path, flavour: str) -> None:
    with redis_server(tmp_path, flavour) as server:
        run_on(server, terminal, CREATE + GRANT)
        expected, line = rules_of(server), run_on(server, terminal, PRINT)
    with configured(tmp_path, flavour, line) as server:
        assert rules_of(server) == expected
