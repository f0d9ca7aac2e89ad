"""`make compose-test`: the manual's upgrades, each from a cluster that an earlier release has started."""

import re
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path

import pytest

from simpul_server.store.lua_build.bundle import shipped
from simpul_server.store.replication_buffers import MB, backlog_mb
from tests.containers.checkout import HANG_S, Checkout, example, failing_program, procedure
from tests.containers.compose import (
    NODES,
    ON_HOST,
    UP,
    assert_safe_redis,
    call,
    checkout,
    consume,
    inspect,
    publish,
)
from tests.containers.ledger import SHOP, ledger
from tests.harness.nodes.releases import COMMITS, LATEST, Release
from tests.harness.support import wait_until

__all__ = ["checkout"]

pytestmark = [pytest.mark.slow, pytest.mark.timeout(2 * HANG_S)]

PAGE = "docs/operate/compose.md"
UPGRADE, ACTIVATE = procedure(PAGE, "Upgrade")[:2]
STOP_ALL = example("docs/operate/earlier-releases.md", "--stop-all")
SCRIPT = "docker/compose/upgrade"
SINGLE = "docker/docker-compose.yml"
GROUP = f"{SINGLE}:docker/replicas.yml"
SERVERS = ("redis", "redis2", "redis3")
PUBLISHER = "simpul-test-publisher"
HOLD = {"resource": "upgraded", "owner": "alice", "ttl_ms": 3_600_000}


@contextmanager
def released_cluster(checkout: Checkout, tree: Path, files: str) -> Iterator[None]:
    """Starts the cluster of a release, and a container with its client. The block must upgrade it with its data."""
    urls = ",".join(f"http://127.0.0.1:800{node[1]}" for node in NODES)
    remove = f"docker rm --force --volumes {PUBLISHER}; COMPOSE_FILE={GROUP} docker compose down --volumes"
    checkout.env["COMPOSE_FILE"] = files
    checkout.run(f"""
        {remove}
        cd {tree}
        docker compose up -d --wait --build
        docker run -d --name {PUBLISHER} --network host --no-healthcheck --volume {SHOP}:/shop/shop.py:ro -w /shop \
            -e SIMPUL_URL={urls} $SIMPUL_IMAGE sleep infinity
    """)
    try:
        publish("n1", "before-upgrade")
        token = wait_until(lambda: call("n1", "/lock/acquire", **HOLD, request_id="hold").get("token"), "the lock")
        yield
        wait_until(lambda: {call(node, "/scripts")["version"] for node in NODES} == {shipped().version}, "new scripts")
        assert {call(node, "/cluster")["unfinished_upgrade"] for node in NODES} == {None}
        assert consume("n3", "before-upgrade") == "before-upgrade"
        wait_until(lambda: call("n2", "/lock/renew", **HOLD, token=token).get("renewed"), "the renewal")
        assert_safe_redis(checkout, *(SERVERS if files == GROUP else SERVERS[:1]))
    finally:
        print(checkout.run(f"docker compose logs --tail 30; {remove}"))


def under_load(checkout: Checkout, event: str, lease_s: int = 30) -> AbstractContextManager[None]:
    return ledger(checkout, f"docker exec {PUBLISHER}", event, lease_s=lease_s)


def refusal(checkout: Checkout, script: str) -> str:
    """The output of a script that must fail before it has stopped a container."""

    def starts() -> list[str]:
        return [inspect(checkout, service)["State"]["StartedAt"] for service in (*NODES, "redis")]

    before = starts()
    output = checkout.run(f"! ({script}) 2>&1")
    assert starts() == before, output
    return output


def test_readme_command_upgrades_the_last_release_and_the_host_activates_it(checkout: Checkout, tmp_path: Path) -> None:
    def status() -> str:
        return " ".join(checkout.run(f"simpul status {ON_HOST}").split())

    with released_cluster(checkout, Release(LATEST, tmp_path).tree, SINGLE):
        released = call("n1", "/scripts")["version"]
        checkout.run(example("README.md", UP))
        if released != shipped().version:
            wait_until(lambda: f"{released} is active. Run `simpul scripts activate`" in status(), "the reminder")
        checkout.run(f"simpul scripts activate {ON_HOST}")


def test_single_redis_is_checked_first_and_upgraded_after_a_rollback(checkout: Checkout, tmp_path: Path) -> None:
    tree = Release(LATEST, tmp_path).tree
    with released_cluster(checkout, tree, SINGLE):
        checkout.run("docker compose exec -T redis redis-cli config set maxmemory-policy allkeys-lru")
        assert "SIMPUL_ACCEPT_RISKS=eviction" in refusal(checkout, UPGRADE)
        checkout.run("docker compose exec -T redis redis-cli config set maxmemory-policy noeviction")
        with under_load(checkout, "the upgrade with one Redis"):
            checkout.run(UPGRADE)
        with under_load(checkout, "the rollback, and the second upgrade"):
            checkout.run(f"(cd {tree}; docker compose build); {SCRIPT}")
            assert list(COMMITS)[-1] in checkout.run("docker compose exec -T n3 simpul version")
            checkout.run(f"{UPGRADE}\n{ACTIVATE}")


def test_group_is_upgraded_after_an_interruption_and_gets_its_buffers(checkout: Checkout, tmp_path: Path) -> None:
    with released_cluster(checkout, Release(LATEST, tmp_path).tree, GROUP):
        checkout.run("docker compose exec -T n1 simpul redis wait")
        assert "Export COMPOSE_FILE" in refusal(checkout, f"COMPOSE_FILE={SINGLE} {SCRIPT}")
        with under_load(checkout, "the upgrade with a group"):
            fault = failing_program(tmp_path, "docker", "*no-deps?redis3")
            assert "repeat this command" in checkout.run(f"{fault}; ! ({UPGRADE}) 2>&1")
            checkout.run(f"{UPGRADE}\n{ACTIVATE}")
        for server in SERVERS:
            backlog = checkout.run(f"docker compose exec -T {server} redis-cli config get repl-backlog-size")
            assert int(backlog.split()[-1]) == backlog_mb(1024 * MB) * MB


def test_older_release_is_upgraded_only_by_stopping_all_nodes(checkout: Checkout, tmp_path: Path) -> None:
    with released_cluster(checkout, Release(COMMITS["0.15.0"], tmp_path).tree, SINGLE):
        assert "all nodes must stop" in refusal(checkout, UPGRADE)
        with under_load(checkout, "the upgrade that stops all nodes", lease_s=180):
            checkout.run(STOP_ALL)


def test_everysec_accepts_its_risk_and_a_forgotten_memory_limit_is_refused(checkout: Checkout) -> None:
    checkout.env["COMPOSE_FILE"] = SINGLE
    checkout.run(f"{UP} --build")
    assert "appendfsync-no.env" in refusal(checkout, f"REDIS_APPENDFSYNC=no {SCRIPT}")
    checkout.run(f"REDIS_APPENDFSYNC=everysec REDIS_MAXMEMORY=2gb {SCRIPT}")
    assert "everysec" in checkout.run("docker compose exec -T redis redis-cli config get appendfsync")
    checkout.run("docker compose exec -T n1 simpul check")
    (keep,) = re.findall(r"Export (\S+) to keep it", refusal(checkout, SCRIPT))
    checkout.run(f"{keep} {SCRIPT}")
    assert str(2 << 30) in checkout.run("docker compose exec -T redis redis-cli config get maxmemory")
    assert_safe_redis(checkout, "redis")
