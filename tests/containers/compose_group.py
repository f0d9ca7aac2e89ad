"""`make compose-test`: the Compose cluster enters a replication group, follows the manual, and leaves it again.

The tests run in order on one cluster, and print the pause of each event.
"""

import re
from collections.abc import Iterator
from contextlib import AbstractContextManager
from pathlib import Path

import pytest

from tests.containers.checkout import HANG_S, Checkout, example, failing_program, procedure
from tests.containers.compose import (
    ADOPT,
    BACK_UP,
    BACKUP_PAGE,
    COMPOSE,
    add_job,
    assert_safe_redis,
    call,
    checkout,
    inspect,
    network_header,
    publish,
    ready_count,
    restore_on_a_new_machine,
    wait_until_healthy,
)
from tests.containers.ledger import SHOP, ledger
from tests.harness.support import wait_until

__all__ = ["checkout"]

pytestmark = [pytest.mark.slow, pytest.mark.timeout(2 * HANG_S)]

PAGE = "docs/operate/compose-replicas.md"
SERVERS = ("redis", "redis2", "redis3")
(ENTER,) = procedure(PAGE, "Start the group")
(UPGRADE_REDIS,) = procedure(PAGE, "Upgrade Redis")
LEAVE, REMOVE_VOLUMES = procedure(PAGE, "Go back to one Redis")
IN_NODE = "docker compose exec -T n1"
PUBLISHER = "simpul-test-publisher"
LONG_LEASE_S = 180
"""For events that stop all nodes."""


@pytest.fixture(scope="module")
def group(checkout: Checkout) -> Iterator[Checkout]:
    """The cluster still has one Redis, but the shell has the overlay."""
    checkout.env["COMPOSE_FILE"] = checkout.run(f"{example(PAGE, 'yml:docker/replicas.yml')}\necho $COMPOSE_FILE")
    checkout.run(f"""
        docker rm --force {PUBLISHER}
        {REMOVE_VOLUMES.replace("volume rm", "volume rm --force")}
        docker run -d --name {PUBLISHER} --network host --no-healthcheck --volume {SHOP}:/shop/shop.py:ro -w /shop \
            -e SIMPUL_URL=http://127.0.0.1:8001,http://127.0.0.1:8002,http://127.0.0.1:8003 $SIMPUL_IMAGE sleep infinity
    """)
    yield checkout
    print(checkout.run(f"docker rm --force --volumes {PUBLISHER}; docker compose logs --tail 30"))
    checkout.run("docker compose down --volumes")


def under_load(
    group: Checkout, event: str, lease_s: int = 30, *, keeps_jobs: bool = True
) -> AbstractContextManager[None]:
    return ledger(group, f"docker exec {PUBLISHER}", event, lease_s=lease_s, keeps_jobs=keeps_jobs)


def wait_until_in_sync(group: Checkout) -> None:
    wait_until_healthy(group)
    group.run(f"{IN_NODE} simpul redis wait")


def make_primary(group: Checkout, server: str) -> None:
    group.run(f"{IN_NODE} simpul redis failover {server}; {IN_NODE} simpul redis wait")


def log_of(group: Checkout, server: str) -> str:
    return group.run(f"docker logs simpul-test-{server}-1 2>&1")


def failing_docker(folder: Path, pattern: str) -> str:
    return failing_program(folder, "docker", pattern)


def test_cluster_enters_the_group_with_its_data(group: Checkout) -> None:
    add_job("entered", "entered")
    with under_load(group, "the move to a group", LONG_LEASE_S):
        group.run(ENTER)
    assert [server["state"] for server in call("n1", "/cluster")["redis_group"]] == ["primary", "in_sync", "in_sync"]
    assert ready_count("entered") == 1
    assert_safe_redis(group, *SERVERS)


@pytest.mark.parametrize("fault", ["kill", "stop", "pause"])
def test_fault_of_the_primary_loses_nothing(group: Checkout, fault: str) -> None:
    make_primary(group, "redis2")
    with under_load(group, f"docker compose {fault} of the primary"):
        group.run(f"docker compose {fault} redis2")
        add_job("faults", fault)
        group.run(f"docker compose {'unpause' if fault == 'pause' else 'start'} redis2")
        wait_until_in_sync(group)


def test_server_keeps_the_data_that_a_full_copy_overwrites(group: Checkout) -> None:
    make_primary(group, "redis2")
    group.run("docker compose exec -T redis2 redis-cli set overwritten-key 1; docker compose stop redis2")
    add_job("faults", "without redis2")
    for server in ("redis", "redis3"):  # one of them is the primary now
        group.run(f"docker compose exec -T {server} redis-cli del overwritten-key")
    reports = log_of(group, "redis2").count("The previous data is in")
    group.run("docker compose start redis2")
    wait_until(lambda: log_of(group, "redis2").count("The previous data is in") > reports, "the full copy")
    (copy,) = re.findall(r"`(docker compose cp .*overwritten.*?)`", (group.folder / BACKUP_PAGE).read_text())
    group.run(f"{copy}\n{example(BACKUP_PAGE, '--dir overwritten')}\ngrep -q overwritten-key redis.rdb")
    wait_until_in_sync(group)


def test_primary_whose_name_is_gone_is_replaced_by_a_replica_with_short_lookups(group: Checkout) -> None:
    """The printed pause depends on those options only if the machine's DNS server is silent."""
    for server in SERVERS:
        assert "timeout:1 attempts:1" in group.run(f"docker compose exec -T {server} cat /etc/resolv.conf")
    make_primary(group, "redis2")
    with under_load(group, "the primary leaves the network"):
        group.run("docker network disconnect simpul-test_default simpul-test-redis2-1")
        for replica in ("redis", "redis3"):  # which then looks the name up, as after a stop of the primary
            group.run(f"docker exec simpul-test-{replica}-1 redis-cli client kill type master")
        add_job("faults", "disconnect")
        group.run("docker network connect --alias redis2 simpul-test_default simpul-test-redis2-1")
        wait_until_in_sync(group)


def test_primary_on_an_empty_volume_copies_its_successor(group: Checkout) -> None:
    make_primary(group, "redis")
    with under_load(group, "the primary loses its volume"):
        group.run("docker compose rm -sf redis; docker volume rm simpul-test_redis-data; docker compose up -d redis")
        wait_until_in_sync(group)


def test_upgrade_of_redis_stops_at_a_server_that_fails_and_can_be_repeated(group: Checkout) -> None:
    with under_load(group, "Redis is upgraded, after a failed attempt"):
        group.run(f"export REDIS_MAXMEMORY=wrong; ! ({UPGRADE_REDIS})")
        assert [inspect(group, server)["RestartCount"] > 0 for server in SERVERS] == [False, False, True]
        group.env["REDIS_MAXMEMORY"] = "512mb"
        group.run(f"docker compose up -d --no-deps redis3\n{UPGRADE_REDIS}")
    for server in SERVERS:
        assert str(2**29) in group.run(f"docker compose exec -T {server} redis-cli config get maxmemory")
        assert str(42 << 20) in group.run(f"docker compose exec -T {server} redis-cli config get repl-backlog-size")


def test_group_returns_by_itself_after_all_containers_have_stopped(group: Checkout) -> None:
    with under_load(group, "docker compose down and up", LONG_LEASE_S):
        group.run("docker compose down; docker compose up -d --wait")
        wait_until_in_sync(group)


def test_start_without_the_overlay_fails_and_the_stale_volume_loses_nothing(group: Checkout) -> None:
    make_primary(group, "redis2")
    group.run("docker compose stop redis")
    add_job("stale", "stale")
    group.run(f"! {COMPOSE} up -d --wait")
    assert "Add-docker/replicas.yml" in log_of(group, "redis")
    group.run("docker compose up -d --wait")
    wait_until_in_sync(group)
    assert ready_count("stale") == 1


def test_backup_works_without_the_first_server(group: Checkout) -> None:
    group.run("docker compose stop redis")
    assert re.search(r"snapshot: [\d,]+ bytes", group.run(f"{BACK_UP} 2>&1"))
    group.run("docker compose start redis")
    wait_until_in_sync(group)


def test_new_nodes_adopt_a_running_group(group: Checkout) -> None:
    add_job("adopted", "adopted")
    group.run(BACK_UP)
    group.run(example("docs/operate/nodes.md", "compose stop"))
    group.run(ADOPT)
    wait_until_in_sync(group)
    assert ready_count("adopted") == 1


def test_cluster_leaves_the_group_after_an_interrupted_attempt_and_enters_again(
    group: Checkout, tmp_path: Path
) -> None:
    make_primary(group, "redis2")
    with under_load(group, "an interrupted move to one Redis", LONG_LEASE_S):
        advice = group.run(f"{failing_docker(tmp_path, 'rm*')}; ! ({LEAVE}) 2>&1")
        (restart,) = re.findall(r"Run '(.*?)' with replicas.yml", advice)
        group.run(restart)
    with under_load(group, "the move to one Redis", LONG_LEASE_S):
        group.run(LEAVE)
    assert "uses no replication group" in group.run(f"! {IN_NODE} simpul redis wait 2>&1")
    add_job("left", "left")
    group.run(REMOVE_VOLUMES)
    group.run(ENTER)
    assert ready_count("left") == 1


def test_group_is_restored_on_a_new_machine(group: Checkout) -> None:
    add_job("new-machine", "new-machine")
    group.run(f"{IN_NODE} simpul keys create moved --allow cluster:read")
    keys = call("n1", "/access/export")["keys"]
    assert "Now adopt it" in restore_on_a_new_machine(group)
    wait_until_in_sync(group)
    assert call("n1", "/access/export")["keys"] == keys
    assert ready_count("new-machine") == 1


def test_upgrade_to_a_newer_redis_loses_nothing(group: Checkout, pytestconfig: pytest.Config) -> None:
    """Comes after the backups, because the image of the nodes may be unable to check the snapshots of that Redis."""
    if not (newer := pytestconfig.getoption("--newer-redis-image")):
        pytest.skip("give an image with a later Redis as --newer-redis-image")
    make_primary(group, "redis3")
    with under_load(group, "Redis is upgraded to a later version"):
        group.env["SIMPUL_REDIS_IMAGE"] = newer
        group.run(UPGRADE_REDIS)
    assert {inspect(group, server)["Config"]["Image"] for server in SERVERS} == {newer}


def test_group_gets_tls_and_keys_and_still_fails_over(group: Checkout) -> None:
    """Comes last, because the other tests have no key."""
    publish("n1", "orders/secured")
    make_primary(group, "redis2")
    group.run(network_header(group).replace("network.yml", "network.yml:docker/replicas.yml"))
    group.env["COMPOSE_FILE"] += ":docker/network.yml"
    key = group.run(f"{IN_NODE} simpul keys create reader --allow queue:consume:orders/")
    group.run(f"{IN_NODE} simpul redis wait; docker compose kill redis2")
    consumer = "SSL_CERT_FILE=docker/certs/ca.pem SIMPUL_URL=https://localhost:8002 simpul queue consume orders/secured"
    assert group.run(f"SIMPUL_KEY={key} {consumer}") == "orders/secured"
    group.run(f"docker compose up -d --wait; {IN_NODE} simpul redis wait")
