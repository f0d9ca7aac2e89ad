"""The manual's procedures that move, restore and remove Simpul's keys on a Redis that another application uses."""

import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from tests.docs.procedures.shared_redis import (
    ODD_NAMES,
    PAGE,
    PREFIX,
    SharedRedis,
    add_admin,
    for_server,
    prepared_shell,
    shared_redis,
    stored,
)
from tests.docs.procedures.terminal import FLAVOUR, Terminal, block
from tests.harness.manual_pages import page
from tests.harness.redis.redis_servers import ask, redis_cluster
from tests.harness.suite.release_tier import cases
from tests.harness.support import FLAVOURS, NodeProcess, RedisServer, cluster, redis_server, running, wait_until_serving

pytestmark = [pytest.mark.slow, pytest.mark.needs_server(FLAVOUR)]

REMOVE = block(PAGE, "remove_keys shared")
CHECK_DATABASE, MOVE = block(PAGE, "new_database() {"), block(PAGE, "shared MOVE")
RESTORE = block("backup.md", "copy_keys scratch")
TOPIC = 'it\'s a "topic" é'


@pytest.fixture(params=cases(FLAVOURS, in_ci=[FLAVOUR]))
def product(request: pytest.FixtureRequest) -> str:
    return str(request.param)


@pytest.fixture
def shared(tmp_path: Path, terminal: Terminal, product: str) -> Iterator[SharedRedis]:
    with shared_redis(tmp_path, product, terminal) as created:
        created.add_odd_keys()
        yield created


@pytest.fixture
def own(tmp_path: Path, shared: SharedRedis, product: str) -> Iterator[RedisServer]:
    with redis_server(tmp_path / "own", product) as server:
        add_admin(server, "own-password")
        shared.definitions += for_server(block(PAGE, "own() {"), "10.0.0.9", server)
        shared.succeed("")
        yield server


@pytest.fixture
def nodes(tmp_path: Path, shared: SharedRedis) -> Iterator[list[NodeProcess]]:
    """A cluster with a message, a cached value and a held lock."""
    with cluster(tmp_path, shared.primary.url) as started:
        wait_until_serving(*started)
        started[0].ok("/queue/publish", topic=TOPIC, data="first")
        started[0].ok("/cache/put", key="price", value="first", ttl_ms=3_600_000)
        started[0].ok("/lock/acquire", resource="held", owner="alice", ttl_ms=600_000)
        yield started


def stop(nodes: list[NodeProcess]) -> None:
    for node in nodes:
        assert node.stop() == 0


def start(nodes: list[NodeProcess], redis_url: str) -> None:
    for node in nodes:
        node.env["REDIS_URL"] = redis_url
        node.spawn()
    wait_until_serving(*nodes)


def next_token(node: NodeProcess) -> int:
    token = node.ok("/lock/acquire", resource="counted", owner="bob")["token"]
    node.ok("/lock/release", resource="counted", owner="bob")
    return int(token)


def next_version(node: NodeProcess) -> int:
    return int(node.ok("/cache/put", key="counted", value=1)["version"])


def holders(node: NodeProcess, lock: str) -> list[str]:
    return [holder["owner"] for holder in node.get(f"/lock/{lock}").json["holders"]]


def assert_has_the_first_data(node: NodeProcess) -> None:
    assert node.ok("/queue/consume", topic=TOPIC)["message"]["data"] == "first"
    assert not node.ok("/queue/consume", topic=TOPIC).get("message")
    assert node.ok("/cache/get", key="price")["value"] == "first"
    assert holders(node, "held") == ["alice"]


def copy_to(own: RedisServer) -> str:
    return for_server(block(PAGE, "copy_keys shared own"), "10.0.0.9", own)


def test_move_from_a_full_shared_redis_keeps_the_data_of_both_programs(
    shared: SharedRedis, own: RedisServer, nodes: list[NodeProcess]
) -> None:
    others, token = shared.other_keys(), next_token(nodes[0])
    for commands in (copy_to(own), REMOVE, MOVE):
        assert "a node still uses shared" in shared.fail(commands)
    stop(nodes)
    ask(shared.primary, "CONFIG", "SET", "maxmemory", 1)
    shared.succeed(copy_to(own))
    start(nodes, own.url)
    assert "a node still uses own" in shared.fail(copy_to(own))
    shared.succeed(REMOVE)
    shared.assert_has_only(others)
    assert_has_the_first_data(nodes[1])
    assert next_token(nodes[1]) > token


def test_copy_to_another_redis_reports_each_failure_and_can_be_repeated(shared: SharedRedis, own: RedisServer) -> None:
    before, copy = stored(shared.primary), copy_to(own)
    assert "WRONGPASS" in shared.fail(copy.replace("own-password", "mistyped"))
    ask(own, "FLUSHALL")  # its default user needs no password, so the keys have arrived anyway
    assert "has no keys" in shared.fail(f"CLUSTER_NAME=mistyped\n{copy}")
    assert "lacks some keys" in shared.fail(copy.replace("' 0 '", "' 2 '"))
    ask(own, "CONFIG", "SET", "maxmemory", 1)
    assert "OOM" in shared.fail(copy)
    ask(own, "CONFIG", "SET", "maxmemory", 0)
    shared.succeed(copy + copy)
    assert stored(own) == {PREFIX + name: before[PREFIX + name] for name in ODD_NAMES}
    assert "own has keys" in shared.fail("require_no_keys own")
    shared.assert_has_only(before)


@pytest.mark.release
def test_jobs_survive_flushdb_after_a_move_to_another_database(shared: SharedRedis, nodes: list[NodeProcess]) -> None:
    others, token = shared.other_keys(), next_token(nodes[0])
    create, grant, *_ = page("docs/reference/redis-user.md").blocks
    for server in (shared.primary, shared.replica):
        shared.succeed((create.text + grant.text).replace("redis-cli", f"redis-cli -e -p {server.port}"))
    shared.succeed(CHECK_DATABASE)
    stop(nodes)
    shared.succeed(MOVE + MOVE)
    shared.assert_has_only(others)
    start(nodes, f"redis://simpul:a-long-password@127.0.0.1:{shared.primary.port}/1")
    ask(shared.primary, "FLUSHDB")
    assert_has_the_first_data(nodes[1])
    assert next_token(nodes[1]) > token


def test_move_to_another_database_refuses_one_that_is_taken_or_does_not_exist(shared: SharedRedis) -> None:
    with shared.primary.client(db=1) as client:
        client.set(PREFIX + ODD_NAMES[0], "of another cluster")
    assert "new_database has keys" in shared.fail(CHECK_DATABASE)
    assert "out of range" in shared.fail(CHECK_DATABASE.replace("-n 1", "-n 99"))
    assert "shared has keys" in shared.fail(MOVE)


def test_removal_leaves_exactly_the_other_keys_and_users(shared: SharedRedis) -> None:
    before, others, users = stored(shared.primary), shared.other_keys(), ask(shared.primary, "ACL", "LIST")
    ask(shared.primary, "ACL", "SETUSER", "simpul")
    shared.fail(f"unset CLUSTER_NAME\n{REMOVE}")
    assert "READONLY" in shared.fail(prepared_shell(shared.replica) + REMOVE)
    shared.assert_has_only(before)
    shared.succeed(REMOVE)
    shared.succeed(block(PAGE, "DELUSER"))
    shared.assert_has_only(others)
    assert ask(shared.primary, "ACL", "LIST") == users


@pytest.mark.release
def test_removal_from_each_primary_of_a_redis_cluster(tmp_path: Path, terminal: Terminal) -> None:
    with redis_cluster(tmp_path / "redis", FLAVOUR, replicas=1) as redis:
        terminal.succeed(f"redis-cli -c -p {redis.primaries[0].port} SET session theirs")
        with cluster(tmp_path, redis.url, nodes=1) as (node,):
            node.ok("/queue/publish", topic=TOPIC, data=1)
        for primary in redis.primaries:
            terminal.succeed(prepared_shell(primary) + REMOVE)
        assert [key for primary in redis.primaries for key in stored(primary)] == [b"session"]


@contextmanager
def scratch_server(shared: SharedRedis) -> Iterator[None]:
    shared.definitions += for_server(block("backup.md", "scratch() {"), "10.0.0.1", shared.primary)
    command = ["bash", "-c", "exec " + block("backup.md", "--dbfilename")]
    terminal = shared.terminal
    with subprocess.Popen(command, cwd=terminal.folder, env=terminal.env, stdout=subprocess.PIPE) as server:
        try:
            assert server.stdout
            assert any(b"eady to accept" in line for line in server.stdout)
            yield
        finally:
            server.terminate()


def test_restore_on_a_shared_redis_keeps_other_keys_held_locks_and_rising_tokens(
    shared: SharedRedis, nodes: list[NodeProcess]
) -> None:
    shared.succeed("shared --rdb backup/redis.rdb")
    ask(shared.primary, "MSET", "session", "changed", "new session", "added")
    nodes[0].ok("/queue/publish", topic=TOPIC, data="later")
    nodes[0].ok("/cache/put", key="later", value=1)
    nodes[0].ok("/lock/acquire", resource="later", owner="carol", ttl_ms=600_000)
    others, token, version = shared.other_keys(), next_token(nodes[0]), next_version(nodes[0])
    with scratch_server(shared):
        assert "a node still uses shared" in shared.fail(RESTORE)
        stop(nodes)
        shared.succeed(RESTORE)
    start(nodes, shared.primary.url)
    assert next_version(nodes[1]) > version
    assert next_token(nodes[1]) > token
    assert holders(nodes[1], "later") == ["carol"]
    assert_has_the_first_data(nodes[1])
    assert nodes[1].ok("/cache/get", key="later").get("value") is None
    assert shared.other_keys() == others


def test_restore_on_a_shared_redis_removes_nothing_after_a_mistake_and_can_be_undone(shared: SharedRedis) -> None:
    saved = stored(shared.primary)
    shared.succeed("shared --rdb backup/redis.rdb")
    ask(shared.primary, "SET", PREFIX + b"later", 1)
    present = stored(shared.primary)
    shared.succeed(block("backup.md", "shared --rdb"))
    with scratch_server(shared):
        wrong_source = 'scratch() { redis-cli -e -s backup/scratch.sock -n 3 "$@"; }'
        for mistake in ("DATABASE=2", f"ADDRESS='127.0.0.1 {shared.replica.port}'", wrong_source):
            shared.fail(f"{mistake}\n{RESTORE}")
            assert stored(shared.primary) == present
        shared.succeed(RESTORE + RESTORE)
    shared.assert_has_only(saved)
    shared.succeed("mv before-restore-*.rdb backup/redis.rdb")
    with scratch_server(shared):
        shared.succeed(RESTORE)
    shared.assert_has_only(present)


@pytest.mark.parametrize("next_number", cases([next_version, next_token], in_ci=[next_version]))
def test_restore_on_a_shared_redis_repeats_no_version_or_token_of_a_killed_node(
    shared: SharedRedis, tmp_path: Path, next_number: Callable[[NodeProcess], int]
) -> None:
    """Redis keeps its identity, and the node remembers no token, so only the procedure can reveal the rollback."""
    with cluster(tmp_path, shared.primary.url, nodes=1) as (node,):
        wait_until_serving(node)
        node.ok("/cluster/settings", name="quarantine", value=0)
        next_number(node)
        shared.succeed("shared --rdb backup/redis.rdb")
        before = next_number(node)
    with scratch_server(shared):
        shared.succeed(RESTORE)
    with running([node]):
        wait_until_serving(node)
        assert next_number(node) > before
