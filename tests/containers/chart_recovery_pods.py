"""`make pods-test`: a release of the Helm chart is upgraded, crashes, and is restored as the manual says.

Each test leaves a working cluster for the next one of its class.
"""

import json
import re

import pytest

from tests.containers.chart_pods import SERVERS, image_values, install, redis_cli, wait_until_healthy
from tests.containers.checkout import HANG_S
from tests.containers.namespace import Namespace
from tests.containers.pods import image, namespace, required
from tests.harness.nodes.releases import LATEST
from tests.harness.support import ROOT

__all__ = ["image", "namespace"]

pytestmark = [pytest.mark.slow, pytest.mark.timeout(2 * HANG_S)]

BACKUP = "docs/operate/kubernetes-backup.md"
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


def back_up(shop: Namespace) -> None:
    assert re.search(r"(?m)^/data/shop-simpul/\S+Z$", shop.follow("create job", BACKUP))
    shop.follow("with-volume", BACKUP)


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
        small.follow("restore-redis", BACKUP)
        assert new_token(small) > token
        assert jobs_and_schedules(small) == [["saved"], ["saved"]]

    def test_small_release_grows_only_by_a_restore_into_a_new_release(self, small: Namespace, image: str) -> None:
        token = new_token(small)
        small.run("helm uninstall shop --wait")
        refusal = small.run(f"helm install shop docker/helm/simpul {image_values(image)} 2>&1 || true")
        assert "Only the first voter has a volume" in refusal
        small.run("kubectl delete pvc data-$NAME-0 data-$NAME-redis-0")
        install(small, image, f"--set backup.claim=backups {ARBITRARY_USER}")
        # `restore-redis` can end before the voters reconnect. This order always makes the first attempt too early.
        with small.start(small.manual("simpul adopt", BACKUP)) as adopting:
            assert "is not the id of a cluster" in adopting.stderr.readline()
            small.follow("restore-redis", BACKUP)
            output = adopting.communicate(timeout=HANG_S)
            assert adopting.returncode == 0, output
        assert new_token(small) > token
        assert jobs_and_schedules(small) == [["saved"], ["saved"]]

    def test_grown_release_is_backed_up_without_a_phantom_replica_and_restored_in_place(self, small: Namespace) -> None:
        publish_job_and_schedule(small, "second")
        for server in SERVERS:  # the download then outlasts the 10 s between Sentinel's polls
            small.run(redis_cli(server, "config set repl-diskless-sync-delay 12"))
        back_up(small)
        wait_until_healthy(small)
        publish_job_and_schedule(small, "lost")
        token = new_token(small)
        small.follow("restore-redis", BACKUP)
        wait_until_healthy(small)
        assert new_token(small) > token
        assert jobs_and_schedules(small) == [["second"], ["saved", "second"]]


@pytest.fixture(scope="class")
def previous(namespace: Namespace, pytestconfig: pytest.Config, tmp_path_factory: pytest.TempPathFactory) -> Namespace:
    """The chart and the image of the last release."""
    namespace.env["NAME"] = "shop-simpul"
    previous_image = required(pytestconfig, "--previous-image")
    folder = tmp_path_factory.mktemp("previous")
    namespace.run(f"""
        git -C {ROOT} archive {LATEST} docker/helm | tar -x -C {folder}
        helm install shop {folder}/docker/helm/simpul {image_values(previous_image)} --wait --timeout 10m
    """)
    namespace.start_worker(previous_image)
    return namespace


class TestPreviousRelease:
    def test_upgrade_with_reused_values_loses_nothing_and_keeps_redis_running(self, previous: Namespace) -> None:
        redis_pods = "kubectl get pods -l app=$NAME-redis -o jsonpath={..metadata.uid}"
        before = previous.run(redis_pods)
        with previous.ledger("helm upgrade changes the chart"):
            previous.run("helm upgrade shop docker/helm/simpul --reuse-values; kubectl rollout status statefulset")
        assert previous.run(redis_pods) == before

    def test_service_serves_queues_during_the_quarantine_after_a_crash(self, previous: Namespace) -> None:
        # A command in the pod cannot kill a node that is process 1.
        shared = json.dumps({"spec": {"template": {"spec": {"shareProcessNamespace": True}}}})
        previous.run(f"kubectl patch statefulset/$NAME -p '{shared}'; kubectl delete pod -l part=voter")
        wait_until_healthy(previous)
        previous.run(previous.in_worker("import os; sp.lock('shop/long', ttl=600).acquire(); os._exit(0)"))
        previous.run("""
            processes='$(grep -lE "^(simpul|redis-server)" /proc/[0-9]*/comm | cut -d / -f 3)'
            for signal in STOP KILL; do
                for pod in $NAME-redis-{0,1,2} $NAME-{0,1,2}; do
                    kubectl exec $pod -- sh -c "kill -$signal $processes" &
                done
                wait
            done
        """)
        previous.wait_for("kubectl get pods -l part=voter", r"(1/1 Running [1-9].*){3}")
        assert previous.run(previous.in_worker("print(double.enqueue(21).result(wait=120))")) == "42"
        previous.wait_for(previous.in_worker("sp.lock('shop/new', wait=0).acquire()"), "(?i)quarantine")
