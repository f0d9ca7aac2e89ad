"""`make pods-test`: a release of the Helm chart is backed up, crashes, and is restored as the manual says.

Each test leaves a working cluster for the next one of its class.
"""

import json
import re
from pathlib import Path
from typing import Any

import pytest

from tests.containers.chart_pods import SERVERS, install, make_primary, wait_until_healthy
from tests.containers.checkout import HANG_S, failing_program, procedure
from tests.containers.namespace import Namespace
from tests.containers.pods import image, namespace

__all__ = ["image", "namespace"]

pytestmark = [pytest.mark.slow, pytest.mark.timeout(2 * HANG_S)]

BACKUP = "docs/operate/kubernetes-backup.md"
RESTORE = "restore-redis $NAME backup/"
SCRIPT = "docker/helm/restore-redis $NAME"
ARBITRARY_USER = "--set fixedUser=false,podSecurityContext.runAsUser=1000680000,podSecurityContext.fsGroup=1000680000"


def new_token(shop: Namespace) -> int:
    code = "held = sp.lock('shop/token', wait=300).acquire(); held.release(); print(f'token={held.token}')"
    return int(shop.wait_for(shop.in_worker(code), r"(?<=token=)\d+"))


def publish_job_and_schedule(shop: Namespace, name: str) -> None:
    code = f"kept = sp.topic('shop/kept'); kept.publish('{name}'); kept.schedule('{name}', 0, cron='0 0 29 2 *')"
    shop.run(shop.in_worker(code))


def jobs_and_schedules(shop: Namespace) -> list[list[str]]:
    jobs = "[message.data for message in sp.topic('shop/kept').consume(max=10, visibility=3600)]"
    schedules = "[schedule.name for schedule in sp.topic('shop/kept').schedules()]"
    return json.loads(shop.run(shop.in_worker(f"print(json.dumps([{jobs}, {schedules}]))")))


def download(shop: Namespace) -> str:
    return shop.run(f"exec 2>&1\n{shop.manual('download-backup $NAME', BACKUP)}")


def downloaded_export(shop: Namespace) -> dict[str, Any]:
    download(shop)
    return json.loads((shop.folder / "backup/cluster.json").read_text())


def publish_jobs(shop: Namespace, topic: str, count: int) -> None:
    shop.run(shop.in_worker(f"[sp.topic('shop/{topic}').publish(number) for number in range({count})]"))


def count_jobs(shop: Namespace, topic: str) -> int:
    code = f"print('jobs:', sp.topic('shop/{topic}').status().ready)"
    return int(shop.wait_for(shop.in_worker(code), r"(?<=jobs: )\d+"))


def back_up(shop: Namespace) -> None:
    assert re.search(r"(?m)^/data/shop-simpul/\S+Z$", shop.follow("create job", BACKUP))
    assert re.search(r"API keys: [1-9]", download(shop))


@pytest.fixture(scope="class")
def small(namespace: Namespace, image: str) -> Namespace:
    """A small release with a backup, after which it has changed."""
    namespace.env["NAME"] = "shop-simpul"
    install(namespace, image, f"--set small=true,nodes.learners=1,redis.maxmemory=4gb {ARBITRARY_USER}")
    namespace.start_worker(image)
    publish_job_and_schedule(namespace, "saved")
    namespace.follow("backup.claim", BACKUP)
    back_up(namespace)
    publish_job_and_schedule(namespace, "lost")
    return namespace


class TestRestore:
    def test_helm_test_and_the_console_work_with_an_arbitrary_user(self, small: Namespace) -> None:
        assert "passed a message" in small.run("helm test shop --logs")
        with small.start(small.manual("keys create console")) as forwarding:
            key = forwarding.stdout.readline().strip()
            assert "Forwarding" in forwarding.stdout.readline()
            request = f"curl -fsS --cacert ca.crt -H 'Authorization: Bearer {key}' https://localhost:8001/queues"
            assert "shop/kept" in small.run(request)

    def test_log_of_redis_warns_of_its_memory_limit(self, small: Namespace) -> None:
        assert re.search(r"WARNING.*4gb.*2Gi", small.run("kubectl logs $NAME-redis-0"))

    def test_small_release_is_restored_in_place(self, small: Namespace) -> None:
        token = new_token(small)
        small.follow(RESTORE, BACKUP)
        assert new_token(small) > token
        assert jobs_and_schedules(small) == [["saved"], ["saved"]]

    def test_small_release_grows_only_by_a_restore_into_a_new_release(self, small: Namespace) -> None:
        token = new_token(small)
        uninstall, *later_steps = procedure(BACKUP, "Restore into a new release", "Adopt the data")
        small.run(uninstall)
        early_install = small.manual("helm install", BACKUP).strip() + " --set small=false"
        assert "Only the first voter has a volume" in small.fail(early_install)
        for step in later_steps:
            small.run(step)
        assert new_token(small) > token
        assert jobs_and_schedules(small) == [["saved"], ["saved"]]


class TestRestoreUnderAnotherName:
    def test_new_release_downloads_and_restores_the_backup_of_an_uninstalled_one(self, small: Namespace) -> None:
        keys = downloaded_export(small)["keys"]
        small.run("rm -r backup")
        small.follow("helm uninstall", BACKUP)
        small.run(small.manual("helm install", BACKUP).replace("install shop", "install store"))
        small.env.update(NAME="store-simpul", OLD_NAME="shop-simpul")
        for step in ("$OLD_NAME", RESTORE, "simpul adopt"):
            small.follow(step, BACKUP)
        assert json.loads(small.run("kubectl exec $NAME-0 -- simpul cluster export -"))["keys"] == keys
        key = small.run("kubectl exec $NAME-0 -- simpul keys create reader --allow queue:read:shop/")
        small.wait_for(f"kubectl exec $NAME-0 -- env SIMPUL_KEY={key} simpul queue peek shop/kept", "saved")


@pytest.fixture(scope="class")
def backed_up(namespace: Namespace, image: str, pytestconfig: pytest.Config) -> Namespace:
    """A release of three voters with a claim for backups."""
    namespace.env["NAME"] = "shop-simpul"
    install(namespace, image)
    namespace.start_worker(image)
    commands = namespace.manual("backup.claim", BACKUP)
    if storage_class := pytestconfig.getoption("--limited-storage-class"):
        commands = commands.replace("5Gi}}", f"16Mi}}}}, storageClassName: {storage_class}")
    namespace.run(commands)
    wait_until_healthy(namespace)
    return namespace


def previous_data_of_primaries(shop: Namespace) -> list[str]:
    return re.findall(r"(\S+) .*of the primary", shop.follow("--list", BACKUP))


def redis_pods(shop: Namespace) -> str:
    return shop.run("kubectl get pods -l app=$NAME-redis -o jsonpath={..metadata.uid}")


class TestGroupRestore:
    def test_wrong_file_is_refused_before_redis_stops(self, backed_up: Namespace) -> None:
        back_up(backed_up)
        before = redis_pods(backed_up)
        backed_up.run("head -c -12 backup/redis.rdb > cut.rdb")
        assert re.search(r"(?s)refuses the snapshot.*Nothing was changed", backed_up.fail(f"{SCRIPT} cut.rdb"))
        assert redis_pods(backed_up) == before

    def test_interrupted_restore_starts_no_server_and_is_finished_and_undone(
        self, backed_up: Namespace, tmp_path: Path
    ) -> None:
        shop = backed_up
        publish_jobs(shop, "restored", 5)
        back_up(shop)
        publish_jobs(shop, "restored", 1)
        make_primary(shop, SERVERS[2])
        token = new_token(shop)
        failing = failing_program(tmp_path, "kubectl", "*swap*")
        assert "repeat this command" in shop.fail(f"{failing} {shop.manual(RESTORE, BACKUP)}")
        shop.run("kubectl scale statefulset/$NAME-redis --replicas=3")  # as Argo CD may
        for server in SERVERS:
            shop.wait_for(f"kubectl logs {server}", "restore of this volume has not finished")
        shop.follow(RESTORE, BACKUP)
        assert count_jobs(shop, "restored") == 5
        assert new_token(shop) > token

        (before,) = previous_data_of_primaries(shop)
        assert before.startswith(SERVERS[2])
        shop.run(f"{SCRIPT} --undo {before}")
        wait_until_healthy(shop)
        assert count_jobs(shop, "restored") == 6
        assert "restore" not in shop.run("kubectl get pods -o name")

    def test_backup_is_restored_into_a_new_release_on_empty_volumes(self, backed_up: Namespace) -> None:
        shop = backed_up
        publish_jobs(shop, "new", 5)
        back_up(shop)
        shop.follow("helm uninstall", BACKUP)
        shop.follow("delete pvc", BACKUP)
        shop.run("kubectl delete pvc -l app=$NAME-redis")
        shop.follow("helm install", BACKUP)
        assert "Now adopt it" in shop.follow(RESTORE, BACKUP)
        shop.follow("simpul adopt", BACKUP)
        wait_until_healthy(shop)
        assert count_jobs(shop, "new") == 5


class TestFailedSteps:
    def test_full_claim_fails_the_backup_and_an_operator_who_goes_on_can_undo_the_restore(
        self, backed_up: Namespace, pytestconfig: pytest.Config
    ) -> None:
        if not pytestconfig.getoption("--limited-storage-class"):
            pytest.skip("this fills a volume: give --limited-storage-class")
        shop, in_claim = backed_up, "docker/helm/with-volume $NAME backups"
        publish_jobs(shop, "full", 35)
        back_up(shop)
        older = shop.run(f"{in_claim} readlink $NAME/latest")
        publish_jobs(shop, "full", 15)
        assert "No space left" in shop.fail(f"{in_claim} dd if=/dev/zero of=filler bs=1M count=2048")
        shop.run(f"{in_claim} truncate -s -4096 filler")  # room for the export, but not for the snapshot
        assert "is full" in shop.fail(shop.manual("create job", BACKUP))
        assert f"time: {older}" in download(shop)
        shop.run(f"{in_claim} rm filler")

        shop.follow("helm uninstall", BACKUP)
        shop.follow("delete pvc", BACKUP)
        shop.follow("helm install", BACKUP)
        shop.follow(RESTORE, BACKUP)
        shop.follow("simpul adopt", BACKUP)
        wait_until_healthy(shop)
        assert count_jobs(shop, "full") == 35
        before = shop.follow("--list", BACKUP).split()[0]  # new voters know no primary
        shop.run(f"{SCRIPT} --undo {before}")
        wait_until_healthy(shop)
        assert count_jobs(shop, "full") == 50

    def test_lost_majority_fails_the_backup_keeps_its_export_and_needs_no_restore(self, backed_up: Namespace) -> None:
        shop = backed_up
        publish_jobs(shop, "majority", 50)
        back_up(shop)
        export = downloaded_export(shop)
        publish_jobs(shop, "majority", 35)
        shop.follow("--replicas=0")
        shop.run("kubectl delete pvc data-$NAME-0 data-$NAME-1; kubectl scale statefulset/$NAME --replicas=2")
        shop.wait_for_status("belongs to the cluster")
        shop.run("kubectl scale statefulset/$NAME --replicas=3")
        shop.wait_for_status(export["cluster_id"], "$NAME-2")
        assert "is incomplete" in shop.fail(shop.manual("create job", BACKUP))
        assert downloaded_export(shop) == export

        shop.fail(f"VOTER=$NAME-0\n{shop.manual('$VOTER', BACKUP)}")
        shop.follow("$VOTER", BACKUP, VOTER="shop-simpul-2")
        shop.follow("--replicas=0")
        shop.follow("delete pvc", BACKUP)
        shop.run("kubectl scale statefulset/$NAME --replicas=3")
        # Not an empty input, whose end containerd 1.6 sometimes does not pass on.
        shop.fail(shop.manual("simpul adopt", BACKUP).replace("< backup/cluster.json", "<<< damaged"))
        shop.wait_for_voters()
        assert "simpul cluster import" in shop.fail(shop.manual("create job", BACKUP))
        shop.follow("simpul adopt", BACKUP)
        wait_until_healthy(shop)
        assert count_jobs(shop, "majority") == 85
        assert "is protected" in shop.follow("create job", BACKUP)

    def test_service_serves_queues_during_the_quarantine_after_a_crash(self, backed_up: Namespace) -> None:
        # A command in the pod cannot kill a node that is process 1.
        shared = json.dumps({"spec": {"template": {"spec": {"shareProcessNamespace": True}}}})
        backed_up.run(f"kubectl patch statefulset/$NAME -p '{shared}'; kubectl delete pod -l part=voter")
        wait_until_healthy(backed_up)
        backed_up.run(backed_up.in_worker("import os; sp.lock('shop/long', ttl=600).acquire(); os._exit(0)"))
        backed_up.run("""
            processes='$(grep -lE "^(simpul|redis-server)" /proc/[0-9]*/comm | cut -d / -f 3)'
            for signal in STOP KILL; do
                for pod in $NAME-redis-{0,1,2} $NAME-{0,1,2}; do
                    kubectl exec $pod -- sh -c "kill -$signal $processes" &
                done
                wait
            done
        """)
        backed_up.wait_for("kubectl get pods -l part=voter", r"(1/1 Running [1-9].*){3}")
        assert backed_up.run(backed_up.in_worker("print(double.enqueue(21).result(wait=120))")) == "42"
        backed_up.wait_for(backed_up.in_worker("sp.lock('shop/new', wait=0).acquire()"), "(?i)quarantine")
