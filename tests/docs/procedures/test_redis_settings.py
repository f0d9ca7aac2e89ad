"""The manual's procedures that change Redis and Sentinel, on servers that have another application's keys."""

import re
import shutil
from pathlib import Path

import pytest

from tests.docs.procedures.terminal import FLAVOUR, Terminal, block
from tests.harness.manual_pages import Page, page
from tests.harness.redis.redis_servers import ask, watched
from tests.harness.redis.shipped_redis import SERVICE, ConfiguredServer
from tests.harness.redis.used_redis import Servers, assert_has_application_keys, crash_and_restart, used_redis
from tests.harness.support import FLAVOURS, RedisServer, cluster, wait_until

pytestmark = pytest.mark.slow

APPENDONLY = "Turn on the append-only file"


def at(server: RedisServer, text: str, port: int = 6379) -> str:
    """Replaces the manual's example address with that of the server."""
    example = f"-h 10.0.0.1 -p {port} "
    assert example in text
    return text.replace(example, f"-h 127.0.0.1 -p {server.port} ")


def follow(terminal: Terminal, server: ConfiguredServer, heading: str) -> None:
    """Runs the commands of a section, and then adds their settings to the server's configuration."""
    manual = page("docs/operate/redis-settings.md")
    definition = block("redis-settings.md", "server() {")
    steps = [step.text for step in Page(manual.path, manual.section(heading)).blocks if step.text != definition]
    terminal.succeed("".join([at(server, definition), *steps]))
    with server.conf.open("a") as conf:
        conf.writelines(re.findall(r"CONFIG SET (.+\n)", "".join(steps)))


def reset_commands(primary: RedisServer, sentinel: RedisServer) -> str:
    definitions = at(sentinel, at(primary, block("runbook.md", "sentinel() {")), 26379)
    return definitions + block("runbook.md", "SENTINEL RESET")


@pytest.mark.parametrize("flavour", FLAVOURS)
def test_appendonly_steps_keep_all_keys_if_a_snapshot_delays_the_rewrite(
    tmp_path: Path, terminal: Terminal, flavour: str
) -> None:
    with used_redis(tmp_path, flavour) as servers:
        for server in reversed(servers):
            ask(server, "CONFIG", "SET", "rdb-key-save-delay", 3_000)
            ask(server, "BGSAVE")
            follow(terminal, server, APPENDONLY)
        ask(servers.primary, "SET", "after the rewrite", 1)
        crash_and_restart(servers)
        assert_has_application_keys(servers)
        assert ask(servers.primary, "EXISTS", "after the rewrite")


def test_redis_that_restarted_empty_is_recovered_from_its_snapshot(tmp_path: Path, terminal: Terminal) -> None:
    with used_redis(tmp_path) as servers:
        primary = servers.primary
        original = primary.conf.read_text()
        primary.conf.write_text(f"{original}appendonly yes\n")
        crash_and_restart(servers)
        assert [ask(server, "DBSIZE") for server in servers] == [0, 0]
        copy = shutil.copy(primary.folder / "dump.rdb", tmp_path)
        primary.process.terminate()
        primary.process.wait()
        shutil.copy(copy, primary.folder)
        primary.conf.write_text(original)
        primary.start()
        follow(terminal, primary, APPENDONLY)
        crash_and_restart(servers)
        assert_has_application_keys(servers)


def test_memory_settings_survive_a_restart_and_keep_jobs_in_a_failover(tmp_path: Path, terminal: Terminal) -> None:
    with used_redis(tmp_path) as servers:
        primary, replica = servers
        for server in servers:
            server.conf.write_text(f"{server.conf.read_text()}maxmemory 8mb\nmaxmemory-policy allkeys-lru\n")
        crash_and_restart(servers)
        for heading in ("Change a setting", "Set a memory limit", "Turn off eviction"):
            follow(terminal, replica, heading)
            follow(terminal, primary, heading)
        crash_and_restart(servers)
        with cluster(tmp_path, primary.url, nodes=1) as (node,):
            for number in range(20):
                assert node.post("/queue/publish", {"topic": "orders", "data": number}).status == 200
            ask(primary, "SET", "cache:large", "x" * 10_000_000)
            wait_until(lambda: ask(replica, "EXISTS", "cache:large"), "the replica to catch up")
            primary.kill()
            ask(replica, "REPLICAOF", "NO", "ONE")
            node.stop()
            node.env["REDIS_URL"] = replica.url
            node.start()
            assert node.get("/queue/orders").json["ready"] == 20
        assert_has_application_keys([replica])
        assert replica.info("memory")["maxmemory_policy"] == "noeviction"


def test_requirepass_in_the_file_still_works_after_changes_of_settings(tmp_path: Path, terminal: Terminal) -> None:
    with used_redis(tmp_path, FLAVOUR) as (server, _):
        for heading in ("Change a setting", APPENDONLY, "Set a memory limit", "Turn off eviction"):
            follow(terminal, server, heading)
        server.conf.write_text(f"{server.conf.read_text()}requirepass secret\n")
        server.settings = {**server.settings, "requirepass": "secret"}
        server.kill()
        server.start()
        assert "NOAUTH" in terminal.fail(f"redis-cli -e -p {server.port} PING").output


def test_repair_of_a_damaged_file_keeps_the_writes_that_the_replica_has(tmp_path: Path, terminal: Terminal) -> None:
    quoted = re.findall(r"`([^`]+)`", page("docs/operate/runbook.md").section("SimpulRedisAway"))
    with used_redis(tmp_path, FLAVOUR) as servers:
        primary, replica = servers
        for server in servers:
            follow(terminal, server, APPENDONLY)
        ask(primary, "SET", "session:late", 1)
        wait_until(lambda: ask(replica, "EXISTS", "session:late"), "the replica to catch up")
        primary.kill()
        damaged = primary.append_only_file
        damaged.write_bytes(damaged.read_bytes().replace(b"SET\r\n", bytes(5)))
        promote, removed, added, repair = (
            command for command in quoted if command.lower().startswith(("replicaof", "config", "redis-check-aof"))
        )
        ask(replica, *promote.split())
        replica.conf.write_text(re.sub(rf"(?m)^{removed} .*\n", "", replica.conf.read_text()))
        primary.conf.write_text(f"{primary.conf.read_text()}{added} {replica.host} {replica.port}\n")
        terminal.succeed(f"echo y | {repair.replace('FILE', str(damaged))}")
        crash_and_restart(Servers(primary=replica, replica=primary))
        assert [ask(server, "EXISTS", "session:late") for server in servers] == [1, 1]
        assert_has_application_keys(servers)


def test_sentinel_reset_is_not_sent_while_the_primary_is_down(tmp_path: Path, terminal: Terminal) -> None:
    with watched(tmp_path / "redis", FLAVOUR) as redis:
        redis.primary.kill()
        for sentinel in redis.sentinels:
            terminal.fail(reset_commands(redis.primary, sentinel))
        wait_until(lambda: redis.replica.info().get("role") == "master", "the failover")


@pytest.mark.release
def test_sentinel_reset_forgets_only_the_removed_sentinel(tmp_path: Path, terminal: Terminal) -> None:
    with watched(tmp_path / "redis", FLAVOUR) as redis:
        removed, *remaining = redis.sentinels
        removed.process.kill()
        for sentinel in remaining:
            output = terminal.succeed(reset_commands(redis.primary, sentinel)).output
            assert output.split()[-4:] == ["num-slaves", "1", "num-other-sentinels", "1"]
            assert ask(sentinel, "SENTINEL", "CKQUORUM", SERVICE).startswith(b"OK 2 usable")
        redis.sentinels.remove(removed)
        redis.primary.kill()
        wait_until(lambda: redis.replica.info().get("role") == "master", "the failover")
