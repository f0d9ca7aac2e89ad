"""A node whose open connection has outlived its password warns before a failover needs a new connection."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from simpul_server.store.connection import login_check
from tests.cluster.redis.reported_status import details, status_text
from tests.harness.in_process.loop_node import LoopNode
from tests.harness.redis.redis_servers import ask
from tests.harness.support import RedisServer, redis_server, wait_until

pytestmark = pytest.mark.slow

RAISED = b'simpul_store_warning{kind="no_failover"} 1'


class Checks:
    """Moves the clock that says when the check is due."""

    def __init__(self) -> None:
        self.now_s = 0.0

    def make_due(self) -> None:
        self.now_s += login_check.CHECKED_EVERY_S


@pytest.fixture
def checks(monkeypatch: pytest.MonkeyPatch) -> Checks:
    checks, refresh = Checks(), login_check.RecentResult.refresh
    monkeypatch.setattr(login_check, "steady_s", lambda: checks.now_s)
    monkeypatch.setattr(refresh, "__defaults__", (60.0,))  # a request waits for the check, also on a busy machine
    return checks


@pytest.fixture
def redis(tmp_path: Path) -> Iterator[RedisServer]:
    with redis_server(tmp_path / "redis") as server:
        ask(server, "ACL", "SETUSER", "app", "on", ">old-secret", "~*", "&*", "+@all")
        yield server


@pytest.fixture
def start_node(tmp_path: Path, checks: Checks) -> Iterator:
    nodes = []

    def start(url: str) -> LoopNode:
        nodes.append(node := LoopNode(tmp_path / "n1", url, None).start())
        assert not details(node, "no_failover")
        return node

    yield start
    for node in nodes:
        node.stop()


@pytest.mark.parametrize(
    ("login", "change", "undo", "reason"),
    [
        ("?username=app&password=old-secret", "app resetpass >new", "app >old-secret", "does not accept the user"),
        ("?username=app&password=old-secret", "app off", "app on", "does not accept the user"),
        ("", "default >new", "default nopass", "requires a password"),
    ],
    ids=["new password", "disabled user", "first password"],
)
def test_refused_login_warns_until_it_is_accepted_again(
    redis, start_node, checks, *, login, change, undo, reason
) -> None:
    node = start_node(redis.url + login)
    admin = redis.kept_client()  # its connection outlives the change, too
    admin.execute_command("ACL", "SETUSER", *change.split())
    assert not details(node, "no_failover"), "the check is not due yet"

    checks.make_due()
    assert RAISED in node.get("/metrics").body
    status = status_text(node)
    assert reason in status
    assert "restart the nodes one at a time" in status
    assert "old-secret" not in status
    node.ok("/cache/put", key="k", value=1)

    admin.execute_command("ACL", "SETUSER", *undo.split())
    checks.make_due()
    assert not details(node, "no_failover")


def test_new_password_in_its_file_ends_the_warning_without_a_restart(tmp_path, redis, start_node, checks) -> None:
    file = tmp_path / "password"
    file.write_text("old-secret")
    node = start_node(f"{redis.url}?username=app&password_file={file}")
    ask(redis, "ACL", "SETUSER", "app", "resetpass", ">new")
    checks.make_due()
    assert details(node, "no_failover")
    file.write_text("new")
    checks.make_due()
    assert not details(node, "no_failover")


def test_login_check_leaves_no_connection_and_a_full_redis_causes_no_warning(redis, start_node, checks) -> None:
    node = start_node(redis.url)
    admin = redis.kept_client()
    clients = admin.info()["connected_clients"]
    for _ in range(5):
        checks.make_due()
        node.get("/metrics")
    wait_until(lambda: admin.info()["connected_clients"] <= clients, "the connections to be closed")

    admin.config_set("maxclients", 1)
    checks.make_due()
    assert not details(node, "no_failover")
    assert admin.info()["rejected_connections"] >= 1
