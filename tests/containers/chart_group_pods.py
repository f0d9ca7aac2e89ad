"""`make pods-test`: the Helm chart with `redis.failover=simpul`, and the moves between that and Sentinel.

Each class has a namespace, and each test leaves a working cluster for the next. The tests print each event's pause.
"""

import os
import re
import shlex
import signal
from pathlib import Path

import pytest

from tests.containers import chart_pods
from tests.containers.chart_pods import SERVERS, install, redis_cli
from tests.containers.chart_recovery_pods import (
    BACKUP,
    RESTORE,
    back_up,
    count_jobs,
    new_token,
    previous,
    publish_jobs,
    upgrade_only_the_chart,
    upgrade_the_image,
)
from tests.containers.checkout import HANG_S, failing_program, procedure
from tests.containers.namespace import MANUAL, Namespace
from tests.containers.pods import WORKS, image, namespace, required

__all__ = ["image", "namespace", "previous"]

pytestmark = [pytest.mark.slow, pytest.mark.timeout(2 * HANG_S)]

STOP, CHANGE_FAILOVER, NAME_PRIMARY = procedure(MANUAL, "Move to a group and back")
SIMPUL = "kubectl exec $NAME-0 -- simpul"
UPGRADE = "helm upgrade shop docker/helm/simpul --reset-then-reuse-values --force-conflicts"
REDIS_PID = '$(grep -l "^[rv][a-z]*-server" /proc/[0-9]*/comm | cut -d / -f 3)'
PRIMARY_FAULTS = {
    "pod deleted": "kubectl delete pod $POD",
    "process killed": f"kubectl exec $POD -- sh -c 'kill -9 {REDIS_PID}'",
    "volume emptied": f"kubectl exec $POD -- sh -c 'pid={REDIS_PID}; kill -STOP $pid; rm -r /data/*; kill -9 $pid'",
}
LONG_LEASE_S = 600
"""For events that stop all nodes."""


def wait_until_in_sync(shop: Namespace) -> None:
    shop.wait_for_status(WORKS)
    shop.run(f"{SIMPUL} redis wait")
    shop.wait_for("kubectl get pods -l app=$NAME-redis", r"(1/1 Running.*){3}")
    shop.wait_for_voters()


def make_primary(shop: Namespace, server: str) -> None:
    shop.run(f"{SIMPUL} redis failover {server}; {SIMPUL} redis wait")


def stop_all_pods(shop: Namespace) -> None:
    shop.follow("--replicas=0")
    shop.run("""
        kubectl scale statefulset/$NAME-redis --replicas=0
        kubectl wait pod -l app=$NAME-redis --for=delete --timeout=5m
    """)


@pytest.fixture(scope="class")
def shop(namespace: Namespace, image: str) -> Namespace:
    namespace.env["NAME"] = "shop-simpul"
    install(namespace, image, "--set redis.failover=simpul")
    namespace.start_worker(image)
    wait_until_in_sync(namespace)
    return namespace


class TestGroup:
    def test_first_install_passes_helm_test(self, shop: Namespace) -> None:
        assert "passed a message" in shop.run("helm test shop --logs")

    @pytest.mark.parametrize(("server", "fault"), list(zip(SERVERS, PRIMARY_FAULTS, strict=True)))
    def test_fault_of_the_primary_loses_nothing(self, shop: Namespace, server: str, fault: str) -> None:
        make_primary(shop, server)
        with shop.ledger(f"{server}: {fault}"):
            shop.run(f"POD={server}\n{PRIMARY_FAULTS[fault]}")
            shop.wait_for(redis_cli(server, "info replication"), "master_link_status:up")
            wait_until_in_sync(shop)

    def test_server_out_of_sync_is_not_ready_and_blocks_the_eviction_of_another(self, shop: Namespace) -> None:
        make_primary(shop, SERVERS[0])
        shop.run(redis_cli(SERVERS[1], "config set masterauth wrong"))
        shop.run(redis_cli(SERVERS[1], "client kill type master"))
        shop.wait_for(f"kubectl get pod {SERVERS[1]}", "0/1 Running")
        shop.wait_for("kubectl get pdb $NAME-redis -o jsonpath=allowed={.status.disruptionsAllowed}", "allowed=0")
        shop.run(f"kubectl delete pod {SERVERS[1]}")
        wait_until_in_sync(shop)

    def test_drain_of_the_primarys_machine_loses_nothing(self, shop: Namespace, pytestconfig: pytest.Config) -> None:
        if not pytestconfig.getoption("--drain"):
            pytest.skip("a drain cordons machines: allow it with --drain")
        make_primary(shop, SERVERS[1])
        machine = shop.run(f"kubectl get pod {SERVERS[1]} -o jsonpath={{.spec.nodeName}}")
        drain = shop.manual("kubectl drain").strip() + " --pod-selector app.kubernetes.io/instance=shop"
        with shop.ledger("the primary's machine is drained"):
            try:
                shop.run(f"MACHINE={machine}\n{drain}")
            finally:
                shop.follow("kubectl uncordon", MACHINE=machine)
            wait_until_in_sync(shop)

    def test_rollout_stops_at_an_older_image_and_finishes_after_the_correction(
        self, shop: Namespace, pytestconfig: pytest.Config
    ) -> None:
        make_primary(shop, SERVERS[2])
        with shop.ledger("a rollout of Redis, after a failed one"):
            shop.run(f"{UPGRADE} --set redis.image={required(pytestconfig, '--previous-image')}")
            shop.wait_for(f"kubectl logs {SERVERS[2]}", "needs an image of Simpul 0.18.0")
            shop.run(f"""
                {UPGRADE} --set redis.image=,redis.maxmemory=512mb
                kubectl delete pod {SERVERS[2]}
                kubectl rollout status statefulset/$NAME-redis
            """)
            wait_until_in_sync(shop)
        assert {shop.run(redis_cli(server, "config get maxmemory")).split()[1] for server in SERVERS} == {str(2**29)}

    def test_group_returns_by_itself_after_all_pods_are_deleted(self, shop: Namespace) -> None:
        with shop.ledger("all pods are deleted", lease_s=LONG_LEASE_S):
            shop.run('kubectl delete pod -l "app in ($NAME, $NAME-redis)"')
            wait_until_in_sync(shop)

    def test_password_is_changed_after_an_attempt_that_left_out_the_stop(self, shop: Namespace) -> None:
        make_primary(shop, SERVERS[0])
        with shop.ledger("the primary restarts with another password than the other pods"):
            shop.run("""
                kubectl patch secret $NAME -p '{"stringData": {"REDIS_PASSWORD": "changed"}}'
                kubectl delete pod $NAME-redis-0
            """)
            shop.wait_for_status("(?i)password")
            shop.wait_for(f"kubectl get pod {SERVERS[0]}", "0/1 Running")
        with shop.ledger("the password is changed", lease_s=LONG_LEASE_S):
            stop_all_pods(shop)
            shop.run("kubectl scale statefulset/$NAME-redis --replicas=3")
            shop.follow("--replicas=3")
            wait_until_in_sync(shop)
        assert shop.run(redis_cli(SERVERS[0], "config get masterauth")).split()[1] == "changed"

    def test_renewed_certificate_replaces_one_with_a_wrong_key_and_survives_a_failover(self, shop: Namespace) -> None:
        with shop.ledger("the certificate is renewed, after a failed attempt"):
            shop.run("""
                certificate=$(kubectl get secret $NAME-ca -o 'jsonpath={.data.tls\\.crt}')
                kubectl patch secret $NAME-tls -p '{"data": {"tls.crt": "'$certificate'"}}'
            """)
            shop.wait_for_status("(keeps its previous certificate.*){3}")
            for server in SERVERS:
                shop.wait_for(f"kubectl logs {server}", "Failed to load private key")
            shop.run(f"{SIMPUL} redis failover; {SIMPUL} redis wait")
            shop.run(f"{shop.manual('tls.serial').strip()} --force-conflicts")
            renewed = shop.run("kubectl get secret $NAME-tls -o jsonpath={.data.tls\\\\.crt} | base64 -d")
            for server in SERVERS:
                code = shlex.quote(f"import ssl; print(ssl.get_server_certificate({(server, 6379)}))")
                shop.wait_for(f"kubectl exec $NAME-0 -- python3 -c {code}", re.escape(" ".join(renewed.split())))
            shop.run(f"{SIMPUL} redis failover")
            wait_until_in_sync(shop)

    def test_ca_is_replaced_after_a_failed_upgrade(self, shop: Namespace) -> None:
        read_ca = "kubectl get secret $NAME-tls -o 'jsonpath={.data.ca\\.crt}'"
        old_ca = shop.run(read_ca)
        publish_jobs(shop, "ca", 5)
        stop_all_pods(shop)
        shop.run("kubectl delete secret $NAME-ca")
        assert "misspelt" in shop.fail(f"{UPGRADE} --set misspelt=1")
        shop.run(UPGRADE)
        wait_until_in_sync(shop)
        shop.run("kubectl delete pod -l app=shop-worker; kubectl rollout status deployment/shop-worker")
        assert shop.run(read_ca) != old_ca
        assert count_jobs(shop, "ca") == 5

    def test_rollout_of_a_newer_redis_loses_nothing(self, shop: Namespace, pytestconfig: pytest.Config) -> None:
        if not (newer := pytestconfig.getoption("--newer-redis-image")):
            pytest.skip("give an image of this checkout with a later Redis as --newer-redis-image")
        make_primary(shop, SERVERS[2])
        with shop.ledger("a rollout of a newer Redis"):
            shop.run(f"{UPGRADE} --set redis.image={newer}; kubectl rollout status statefulset/$NAME-redis")
            wait_until_in_sync(shop)


class TestGroupRestore:
    def test_interrupted_restore_starts_no_server_and_is_finished_and_undone(self, shop: Namespace) -> None:
        shop.follow("backup.claim", BACKUP)
        publish_jobs(shop, "restored", 5)
        back_up(shop)
        publish_jobs(shop, "restored", 1)
        make_primary(shop, SERVERS[2])
        token = new_token(shop)
        with shop.ledger("an interrupted restore", lease_s=LONG_LEASE_S, keeps_jobs=False):
            with shop.start(shop.manual(RESTORE, BACKUP)) as restoring:
                assert any("redis-0: restored" in line for line in restoring.stdout)
                os.killpg(restoring.pid, signal.SIGTERM)
                restoring.communicate(timeout=HANG_S)
            shop.run("kubectl scale statefulset/$NAME-redis --replicas=3")
            for server in SERVERS:
                shop.wait_for(f"kubectl logs {server}", "restore of this volume has not finished")
            shop.follow(RESTORE, BACKUP)
            wait_until_in_sync(shop)
        assert count_jobs(shop, "restored") == 5
        assert new_token(shop) > token

        server, before = shop.follow("was-primary", BACKUP).split()
        assert server == SERVERS[2]
        with shop.ledger("a restore is undone", lease_s=LONG_LEASE_S, keeps_jobs=False):
            shop.follow("$BEFORE", BACKUP, SERVER=server, BEFORE=before)
        assert count_jobs(shop, "restored") == 6

    def test_backup_is_restored_into_a_new_release_on_empty_volumes(self, shop: Namespace) -> None:
        publish_jobs(shop, "new", 5)
        back_up(shop)
        shop.follow("helm uninstall", BACKUP)
        shop.follow("delete pvc", BACKUP)
        shop.run("kubectl delete pvc -l app=$NAME-redis")
        shop.follow("helm install", BACKUP)
        wait_until_in_sync(shop)
        assert "Now adopt it" in shop.follow(RESTORE, BACKUP)
        shop.follow("simpul adopt", BACKUP)
        wait_until_in_sync(shop)
        assert count_jobs(shop, "new") == 5


class TestMove:
    def test_last_release_keeps_sentinel_with_unchanged_values(self, previous: Namespace, image: str) -> None:
        upgrade_only_the_chart(previous)
        upgrade_the_image(previous, image)
        previous.run(f"{SIMPUL} scripts activate")
        previous.follow("backup.claim", BACKUP)
        publish_jobs(previous, "sentinel", 5)
        back_up(previous)

    def test_release_moves_to_a_group_only_when_it_is_stopped(self, previous: Namespace) -> None:
        assert "stop-in-sync" in previous.fail(f"FAILOVER=simpul\n{CHANGE_FAILOVER}")
        with previous.ledger("the move to a group", lease_s=LONG_LEASE_S):
            previous.run(f"FAILOVER=simpul\n{STOP}\n{CHANGE_FAILOVER}\n{NAME_PRIMARY}")
            wait_until_in_sync(previous)

    def test_sentinel_does_not_start_on_the_volumes_of_a_group_that_was_not_stopped_in_sync(
        self, previous: Namespace
    ) -> None:
        assert "stop-in-sync" in previous.fail(f"FAILOVER=sentinel\n{CHANGE_FAILOVER}")
        with previous.ledger("a move without its first step is taken back", lease_s=LONG_LEASE_S):
            stop_all_pods(previous)
            previous.run(f"FAILOVER=sentinel\n{CHANGE_FAILOVER}")
            for server in SERVERS:
                previous.wait_for(f"kubectl logs {server} -c redis", "volume is of a replication group")
            stop_all_pods(previous)
            previous.run(f"FAILOVER=simpul\n{CHANGE_FAILOVER}")
            copies = previous.wait_for_status("several servers have data of their own.*?Empty")
            progress = re.findall(r"(\S+):6379 has generation (\d+), round (\d+)", copies)
            best, _, _ = max(progress, key=lambda found: (int(found[1]), int(found[2])))
            previous.run(NAME_PRIMARY.replace("$NAME-redis-0", best))
            wait_until_in_sync(previous)

    @pytest.mark.parametrize("last_call", ["scale*learners*", "*group.conf", "scale*redis*"])
    def test_group_starts_again_after_an_interrupted_stop(
        self, previous: Namespace, last_call: str, tmp_path: Path
    ) -> None:
        make_primary(previous, SERVERS[1])
        with previous.ledger(f"stop-in-sync fails after `kubectl {last_call}`", lease_s=LONG_LEASE_S):
            advice = previous.fail(f"{failing_program(tmp_path, 'kubectl', last_call)}\n{STOP}")
            (restart,) = re.findall(r"kubectl scale .*--replicas=3", advice)
            previous.run(restart)
            wait_until_in_sync(previous)

    def test_release_moves_back_to_sentinel(self, previous: Namespace) -> None:
        make_primary(previous, SERVERS[1])
        with previous.ledger("the move to Sentinel", lease_s=LONG_LEASE_S):
            previous.run(f"FAILOVER=sentinel\n{STOP}\n{CHANGE_FAILOVER}")
            chart_pods.wait_until_healthy(previous)

    def test_backup_from_before_the_group_is_restored_into_a_new_release_with_a_group(
        self, previous: Namespace
    ) -> None:
        publish_jobs(previous, "sentinel", 1)
        previous.follow("helm uninstall", BACKUP)
        previous.follow("delete pvc", BACKUP)
        previous.run(previous.manual("helm install", BACKUP).strip() + " --set redis.failover=simpul")
        assert "Now adopt it" in previous.follow(RESTORE, BACKUP)
        previous.follow("simpul adopt", BACKUP)
        wait_until_in_sync(previous)
        assert count_jobs(previous, "sentinel") == 5
