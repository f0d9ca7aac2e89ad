"""The manual's change of a password survives a restart, wherever Redis keeps its default user."""

import re
from contextlib import ExitStack
from pathlib import Path

import pytest
import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

from simpul_server.cli.host.redis_setup import Instance
from tests.docs.procedures.terminal import FLAVOUR, Terminal, block
from tests.harness.redis.redis_servers import ask, watched
from tests.harness.redis.replication_group import PATIENT, SETTINGS, UNASSIGNED, ReplicationGroup
from tests.harness.redis.shipped_redis import NO_TLS_OR_PASSWORD, PASSWORD, QUICK_FAILOVER, SERVICE, ConfiguredServer
from tests.harness.redis.used_redis import used_redis
from tests.harness.suite.release_tier import cases
from tests.harness.support import DEADLINE_S, FLAVOURS, free_port, require, shared_cluster, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.needs_server(FLAVOUR)]

NEW = "new-password"
ADD_NEW = block("redis-settings.md", 'SETUSER default ">$NEW"')
SET_MASTERAUTH = block("redis-settings.md", "CONFIG SET masterauth")
REMOVE_OLD = block("redis-settings.md", "CONFIG SET requirepass")
REMOVE_OLD_FROM_SENTINEL = block("redis-settings.md", "SENTINEL FLUSHCONFIG")
PRINT_USER = block("redis-settings.md", "ACL LIST")
PRINT_ACL_FILE = block("redis-settings.md", "CONFIG GET aclfile")
NO_TLS = {name: None for name in NO_TLS_OR_PASSWORD if name.startswith("tls-")}


def run_on(server: ConfiguredServer, terminal: Terminal, commands: str, password: str) -> str:
    definition = block("redis-settings.md", "server() {").replace("10.0.0.1 -p 6379", f"{server.host} -p {server.port}")
    login = {"REDISCLI_AUTH": password} if password else {}
    return terminal.succeed(definition + commands, NEW=NEW, **login).output


def edit_configuration(server: ConfiguredServer, terminal: Terminal) -> None:
    """Step 6, with the `masterauth` of step 3."""
    user = run_on(server, terminal, PRINT_USER, NEW)
    _, *acl_file = run_on(server, terminal, PRINT_ACL_FILE, NEW).split()
    for setting in ("requirepass", "masterauth"):
        put_line(server.conf, setting, f"{setting} {NEW}\n")
    if acl_file:
        put_line(Path(*acl_file), "user default", user)
    elif "user default" in server.conf.read_text():
        put_line(server.conf, "user default", user)


def put_line(file: Path, start: str, line: str) -> None:
    """Adds a line in place of those that begin with `start`."""
    file.write_text(re.sub(rf"(?m)^{start} .*\n", "", file.read_text()) + line)


def accepted_passwords(server: ConfiguredServer, *passwords: str) -> list[str]:
    """An empty password stands for a client that does not authenticate."""
    accepted = []
    options = {"protocol": 2, "socket_timeout": DEADLINE_S, "retry": Retry(NoBackoff(), 0)}
    for password in passwords:
        with redis.Redis(server.host, server.port, password=password, **options) as client:
            try:
                client.ping()
            except redis.AuthenticationError:
                continue
        accepted.append(password)
    return accepted


def restart(server: ConfiguredServer) -> None:
    server.kill()
    server.start()


def use_password(server: ConfiguredServer, password: str) -> None:
    server.settings = {**server.settings, "requirepass": password}
    pool = server.kept_client().connection_pool
    pool.disconnect()
    pool.reset()
    pool.connection_kwargs["password"] = password


@pytest.mark.parametrize("flavour", cases(FLAVOURS, in_ci=[FLAVOUR]))
@pytest.mark.parametrize("old", ["", "old-password"])
def test_password_change_repairs_an_edit_of_requirepass_that_redis_ignored(
    tmp_path: Path, terminal: Terminal, flavour: str, old: str
) -> None:
    """From Redis 7, `CONFIG SET requirepass` alone does nothing here, because the setting already has that value."""
    with used_redis(tmp_path, flavour) as (server, _):
        ask(server, "CONFIG", "SET", "requirepass", old)
        use_password(server, old)
        ask(server, "ACL", "SETUSER", "default", "-flushall")
        ask(server, "CONFIG", "REWRITE")
        server.conf.write_text(f"{server.conf.read_text()}requirepass {NEW}\n")
        restart(server)
        assert accepted_passwords(server, old) == [old]

        run_on(server, terminal, ADD_NEW, old)
        run_on(server, terminal, REMOVE_OLD, old)
        assert accepted_passwords(server, old, NEW) == [NEW]
        edit_configuration(server, terminal)
        use_password(server, NEW)
        restart(server)
        assert accepted_passwords(server, old, NEW) == [NEW]
        with pytest.raises(redis.exceptions.NoPermissionError):
            ask(server, "FLUSHALL")


DEFAULT_USER = "user default on >old-password ~* &* +@all\n"
OTHER_USER = "user other on >other-password ~* +ping\n"
SETUPS = {
    "requirepass alone": ("requirepass old-password\n", None, "old-password"),
    "line in redis.conf": (DEFAULT_USER, None, "old-password"),
    "ACL file with the line": ("", OTHER_USER + DEFAULT_USER, "old-password"),
    "ACL file without the line": ("", OTHER_USER, ""),
}
"""The lines of redis.conf, the ACL file, and the password that Redis accepts with them."""


def configure(server: ConfiguredServer, lines: str, acl: str | None, password: str) -> None:
    if acl is not None:
        (acl_file := server.folder / "users.acl").write_text(acl)
        lines += f"aclfile {acl_file}\n"
    server.conf.write_text(server.conf.read_text() + lines)
    use_password(server, password)
    restart(server)


@pytest.mark.parametrize("flavour", cases(FLAVOURS, in_ci=[FLAVOUR]))
@pytest.mark.parametrize("setup", SETUPS)
def test_password_change_survives_a_restart(tmp_path: Path, terminal: Terminal, flavour: str, setup: str) -> None:
    lines, acl, old = SETUPS[setup]
    with used_redis(tmp_path, flavour) as (server, _):
        configure(server, lines, acl, old)
        run_on(server, terminal, ADD_NEW, old)
        run_on(server, terminal, REMOVE_OLD, old)
        edit_configuration(server, terminal)
        use_password(server, NEW)
        restart(server)
        assert accepted_passwords(server, "", old, NEW) == [NEW]
        assert (b"other" in ask(server, "ACL", "USERS")) == (acl is not None)


@pytest.mark.parametrize("flavour", cases(FLAVOURS, in_ci=[FLAVOUR]))
def test_with_an_acl_file_requirepass_is_ignored_and_a_user_in_redis_conf_stops_the_start(
    tmp_path: Path, flavour: str
) -> None:
    with used_redis(tmp_path, flavour) as (server, _):
        configure(server, f"requirepass {NEW}\n", OTHER_USER, "")
        assert accepted_passwords(server, "") == [""]

        put_line(server.conf, "user default", DEFAULT_USER)
        server.kill()
        server.start(wait=False)
        assert server.process.wait(DEADLINE_S) != 0
        assert "ACL file" in server.log.read_text()


@pytest.mark.release
@pytest.mark.parametrize("flavour", FLAVOURS)
def test_password_change_after_a_sentinel_failover_survives_restarts_and_the_next_failover(
    tmp_path: Path, terminal: Terminal, flavour: str
) -> None:
    with watched(tmp_path / "redis", flavour, overrides=QUICK_FAILOVER | NO_TLS) as site:
        first, second, old = site.primary, site.replica, PASSWORD

        def is_primary_for_all_sentinels(server: ConfiguredServer) -> bool:
            addresses = [ask(sentinel, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", SERVICE) for sentinel in site.sentinels]
            return all(int(port) == server.port for _, port in addresses)

        def fail_over(primary: ConfiguredServer, replica: ConfiguredServer) -> None:
            primary.kill()
            site.set_timeout()
            # The replica's role is not enough: sentinels can still abort the failover, and keep the old primary.
            wait_until(lambda: is_primary_for_all_sentinels(replica), "the failover")
            site.set_timeout(int(DEADLINE_S * 1000))
            primary.start(wait=False)
            wait_until(lambda: primary.info().get("master_link_status") == "up", "the old primary to follow")

        fail_over(first, second)
        assert "user default" in second.conf.read_text()

        for server in site.servers:
            run_on(server, terminal, ADD_NEW, old)
            assert accepted_passwords(server, old, NEW) == [old, NEW]
            use_password(server, NEW)
        for server in (first, second):
            run_on(server, terminal, SET_MASTERAUTH, old)
        for sentinel in site.sentinels:
            ask(sentinel, "SENTINEL", "SET", SERVICE, "auth-pass", NEW)
            ask(sentinel, "SENTINEL", "CONFIG", "SET", "sentinel-pass", NEW)
        for server in (first, second):
            run_on(server, terminal, REMOVE_OLD, old)
            edit_configuration(server, terminal)
        for sentinel in site.sentinels:
            run_on(sentinel, terminal, REMOVE_OLD_FROM_SENTINEL, NEW)

        for server in (*site.sentinels, first):
            restart(server)
        wait_until(lambda: first.info().get("master_link_status") == "up", "the replica to reconnect")
        wait_until(site.is_settled, "the sentinels to reconnect")
        fail_over(second, first)
        for server in site.servers:
            assert accepted_passwords(server, "", old, NEW) == [NEW]


def group_server(folder: Path, password: str) -> ConfiguredServer:
    instance = Instance("127.0.0.1", free_port(), folder)
    settings = {"bind": instance.host, "port": str(instance.port), "dir": str(folder)}
    settings |= {"requirepass": password, "masterauth": password}
    command = [require(FLAVOUR), str(folder / "redis.conf"), *SETTINGS, *UNASSIGNED]
    return ConfiguredServer(instance, FLAVOUR, settings, command)


def test_password_change_in_a_replication_group_survives_a_switch_and_a_restart(
    tmp_path: Path, terminal: Terminal
) -> None:
    """The switch needs the `masterauth` of the running servers, and a restart that of their files."""
    old = "old-password"
    (password_file := tmp_path / "password").write_text(old)
    group = ReplicationGroup([group_server(tmp_path / f"redis{number}", old) for number in range(3)])
    with ExitStack() as stack:
        for server in group.servers:
            stack.callback(server.kill)
            server.start()
        url = f"{group.url}?password_file={password_file}"
        (node,) = stack.enter_context(shared_cluster(tmp_path, url, 1, **PATIENT))
        first_primary, *_ = group.wait_until_in_sync(node)
        node.ok("/cache/put", key="before", value=1)

        for commands in (ADD_NEW, SET_MASTERAUTH):
            for server in group.servers:
                run_on(server, terminal, commands, old)
        password_file.write_text(NEW)
        for server in group.servers:
            run_on(server, terminal, REMOVE_OLD, old)
        for server in group.servers:
            edit_configuration(server, terminal)
            use_password(server, NEW)

        def all_follow_one_primary() -> bool:
            links = [server.info().get("master_link_status") for server in group.servers]
            return links.count("up") == 2 and first_primary.info().get("role") == "slave"

        node.ok("/cluster/fail-over")
        wait_until(all_follow_one_primary, "the switch")
        restart(first_primary)
        wait_until(all_follow_one_primary, "the restarted server to follow")

        wait_until(lambda: node.post("/cache/put", {"key": "after", "value": 2}).status == 200, "a write")
        assert node.ok("/cache/get", key="before")["value"] == 1
        for server in group.servers:
            assert accepted_passwords(server, "", old, NEW) == [NEW]
