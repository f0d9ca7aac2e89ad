"""`make pods-test`: follows the manual's page on Kubernetes with real pods.

Each class has a namespace, and each test leaves a working cluster for the next.
"""

import os
import re
from collections.abc import Iterator

import pytest

from tests.containers.checkout import HANG_S, procedure
from tests.containers.namespace import MANUAL, RISKS, UPGRADE_MANUAL, Namespace
from tests.harness.nodes.releases import LATEST, Release
from tests.harness.support import ROOT

pytestmark = [pytest.mark.slow, pytest.mark.timeout(2 * HANG_S)]

WORKS = "locks, queues and caches work"


def required(config: pytest.Config, option: str) -> str:
    if not config.getoption(option) or not os.environ.get("KUBECONFIG"):
        pytest.exit(f"Set KUBECONFIG, and give {option} in ARGS: tests/README.md#kubernetes-with-real-pods", 2)
    return config.getoption(option)


@pytest.fixture(scope="module")
def image(pytestconfig: pytest.Config) -> str:
    return required(pytestconfig, "--image")


@pytest.fixture(scope="class")
def namespace(pytestconfig: pytest.Config, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Namespace]:
    created = Namespace(tmp_path_factory.mktemp("pods"), required(pytestconfig, "--kube-context"))
    yield created
    created.delete()


def production_commands(namespace: Namespace) -> str:
    commands = namespace.manual("apply -k docker/kubernetes-overlays/production")
    url_and_risks = f"{namespace.start_redis('first')} --from-literal=SIMPUL_ACCEPT_RISKS='{RISKS}'"
    return re.sub(r"rediss://\S+", url_and_risks, commands)


@pytest.fixture(scope="class")
def production(namespace: Namespace, image: str) -> Namespace:
    namespace.configure(namespace.folder, "production", image)
    namespace.run(production_commands(namespace))
    assert '"order"' in namespace.follow("keys create billing")
    namespace.start_worker(image)
    return namespace


def with_image(commands: str, image: str) -> str:
    """The manual's commands for an upgrade to this image."""
    repository, _, tag = image.rpartition(":")
    return f"TAG={tag}\n{commands.replace('registry.example.org/simpul', repository)}"


def assert_jobs_and_locks_work(namespace: Namespace) -> None:
    namespace.wait_for_voters()
    namespace.wait_for_status(WORKS)
    code = "sp.lock('shop/new').acquire().release(); print(double.enqueue(21).result(wait=120))"
    assert namespace.run(namespace.in_worker(code)) == "42"


class TestVoters:
    def test_error_names_redis_while_the_service_is_empty(self, production: Namespace) -> None:
        with production.start(production.in_worker("call_until_no_node_responds()")) as client:
            assert client.stdout.readline() == "1\n"
            production.run("kubectl set selector service first app=none")
            production.run("kubectl exec first -- redis-cli client kill type normal")
            output, errors = client.communicate(timeout=HANG_S)
        production.run("kubectl set selector service first app=first")
        assert "no connection to Redis" in output, errors
        assert_jobs_and_locks_work(production)

    def test_lost_volume_is_replaced_under_load(self, production: Namespace) -> None:
        with production.load():
            production.follow("delete pvc")
            command = production.wait_for_status(r"simpul members replace-disk \S+ \w+", "simpul-2")
            production.wait_for("kubectl logs -l part=voter --tail=-1", "replace-disk")
            production.run(f"kubectl exec simpul-0 -- {command}")
            assert_jobs_and_locks_work(production)

    def test_documented_lease_survives_a_restart_of_all_voters(self, production: Namespace) -> None:
        (lease_s,) = re.findall(r"`ttl=(\d+)`", (ROOT / MANUAL).read_text())
        with production.load(int(lease_s), sends_requests=False):
            # The worst moment: the nodes stop just before the first renewal.
            production.run(f"sleep {int(lease_s) // 3 - 8}; kubectl delete pod -l part=voter")
            assert_jobs_and_locks_work(production)

    def test_edited_settings_roll_out_under_load(self, production: Namespace) -> None:
        settings = production.folder / "docker/kubernetes/settings.yaml"
        settings.write_text(settings.read_text().replace("SIMPUL_HOSTS: ", "SIMPUL_HOSTS: added.example.org,"))
        with production.load():
            production.follow("kubectl apply", UPGRADE_MANUAL)
        for number in range(3):
            assert "added.example.org" in production.run(f"kubectl exec simpul-{number} -- printenv SIMPUL_HOSTS")


class TestProduction:
    def test_worker_runs_jobs_and_has_no_private_key(self, production: Namespace) -> None:
        assert_jobs_and_locks_work(production)
        assert production.run("kubectl exec deployment/shop-worker -- ls /etc/simpul") == "ca.crt"

    def test_renewed_certificate_is_served_under_load(self, production: Namespace) -> None:
        file = production.folder / "docker/certs/simpul.pem"
        before = file.read_text()
        with production.load():
            production.follow("certs --renew")
            assert file.read_text() != before
            for number in range(3):
                address = f"simpul-{number}.simpul-voters", 8001
                command = production.in_worker(f"import ssl; print(ssl.get_server_certificate({address}))")
                production.wait_for(command, re.escape(" ".join(file.read_text().split())))

    def test_drain_fails_no_request(self, production: Namespace, pytestconfig: pytest.Config) -> None:
        if not pytestconfig.getoption("--drain"):
            pytest.skip("a drain evicts pods of all namespaces: allow it with --drain")

        def machines(selector: str) -> set[str]:
            return set(production.run(f"kubectl get pods -l '{selector}' -o jsonpath={{..nodeName}}").split())

        machine = min(machines("part=voter") - machines("app!=simpul"))
        with production.load():
            try:
                production.follow("kubectl drain", MACHINE=machine)
            finally:
                production.follow("kubectl uncordon", MACHINE=machine)


def redis_url(namespace: Namespace) -> str:
    return namespace.run("kubectl exec simpul-0 -- printenv REDIS_URL")


def redis_name(namespace: Namespace) -> str:
    return re.findall(r"@(\w+):", redis_url(namespace))[0]


def restart_on_snapshot(namespace: Namespace, pod: str) -> None:
    namespace.run(f"kubectl exec {pod} -- redis-cli shutdown nosave || true")  # this ends the container
    namespace.wait_for(f"kubectl exec {pod} -- redis-cli info keyspace", "db0:keys")


def copy_snapshot(namespace: Namespace, source: str, target: str) -> None:
    namespace.run(f"kubectl exec {target} -- redis-cli -h {source} --rdb /data/dump.rdb")
    restart_on_snapshot(namespace, target)


def increment(namespace: Namespace) -> int:
    return int(namespace.run(namespace.in_worker("print(sp.increment('shop/writes'))")))


class TestAnotherRedis:
    def test_status_names_the_node_of_a_stalled_rollout(self, production: Namespace) -> None:
        old_url = redis_url(production)
        with production.load():
            production.follow("stringData", REDIS_URL=production.start_redis("empty"))
            production.run("kubectl rollout restart statefulset/simpul")
            production.wait_for_status(r"has not accepted: simpul-2 \(empty:6379\)")
            production.follow("stringData", REDIS_URL=old_url)
            production.run("kubectl delete pod simpul-2; kubectl rollout status statefulset/simpul")
        assert production.run("kubectl exec empty -- redis-cli dbsize") == "0"

    @pytest.mark.parametrize("target", ["repointed", "renamed"])
    def test_promoted_replica_has_all_writes(self, production: Namespace, target: str) -> None:
        service, new_url = redis_name(production), production.start_redis(target)
        source = production.run(f"kubectl get service {service} -o jsonpath={{.spec.selector.app}}")
        address = production.run(f"kubectl get pod {target} -o jsonpath={{.status.podIP}}")
        production.run(f"kubectl exec {target} -- redis-cli replicaof {source} 6379")
        production.wait_for(f"kubectl exec {target} -- redis-cli role", "connected")
        production.wait_for_status("1 in sync")
        writes = increment(production)
        production.run(f"kubectl exec {source} -- redis-cli -e failover to {address} 6379")
        production.wait_for(f"kubectl exec {target} -- redis-cli role", "master")
        if target == "repointed":
            production.run(f"kubectl set selector service {service} app={target}")
        else:
            production.follow("stringData", REDIS_URL=new_url)
            production.run("kubectl delete pod -l app=simpul")
        assert_jobs_and_locks_work(production)
        production.run(f"kubectl delete pod {source}")
        assert increment(production) == writes + 1

    @pytest.mark.parametrize("target", ["moved", "restored"])
    def test_stopped_nodes_start_on_a_snapshot(self, production: Namespace, target: str) -> None:
        source, new_url = redis_name(production), production.start_redis(target)
        writes = increment(production)
        if target == "restored":
            copy_snapshot(production, source, target)
            increment(production)
        production.follow("--replicas=0")
        if target == "moved":
            copy_snapshot(production, source, target)
        production.follow("stringData", REDIS_URL=new_url)
        production.follow("--replicas=3")
        assert_jobs_and_locks_work(production)
        assert increment(production) == writes + 1


class TestUpgrade:
    def test_upgrade_from_the_last_release_fails_no_request(
        self, namespace: Namespace, image: str, pytestconfig: pytest.Config
    ) -> None:
        previous_image = required(pytestconfig, "--previous-image")
        previous = Release(LATEST, namespace.folder).tree
        namespace.configure(previous, "production", previous_image, learners=1)
        namespace.run(f"cd {previous}\n{production_commands(namespace)}")
        namespace.wait_for_voters()
        namespace.start_worker(previous_image)
        namespace.configure(namespace.folder, "production", image, learners=1)
        check, _, _, activate = procedure(UPGRADE_MANUAL, "Node by node")
        with namespace.load():
            namespace.run(with_image(check, image))
            namespace.follow("kubectl apply", UPGRADE_MANUAL)
            namespace.run(activate)
            assert_jobs_and_locks_work(namespace)
        images = namespace.run("kubectl get pods -l app=simpul -o jsonpath={..spec.containers[0].image}")
        assert images.split() == [image] * 4
