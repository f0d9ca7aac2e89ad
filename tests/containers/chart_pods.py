"""`make pods-test`: installs the Helm chart as the manual says, and injects faults under writes and a held lock.

Each class has a namespace, and each test leaves a working cluster for the next. The tests print each event's pause.
"""

import re
import shlex

import pytest

from tests.containers.checkout import HANG_S, example
from tests.containers.namespace import Namespace
from tests.containers.pods import WORKS, image, namespace, required, restart_on_snapshot

__all__ = ["image", "namespace"]

pytestmark = [pytest.mark.slow, pytest.mark.timeout(2 * HANG_S)]

SERVERS = [f"shop-simpul-redis-{number}" for number in range(3)]
PRIMARY_FAULTS = {
    "pod deleted": "kubectl delete pod $POD",
    "process killed": "kubectl exec $POD -c redis -- sh -c 'kill -9 $(cat /data/redis.pid)'",
    # Both processes are stopped first, so that neither writes a file again.
    "volume emptied": """kubectl exec $POD -c redis -- sh -c '
        pids=$(grep -l "^[rv][a-z]*-server" /proc/[0-9]*/comm | cut -d / -f 3)
        kill -STOP $pids; rm -r /data/*; kill -9 $pids'""",
}


def image_values(image: str) -> str:
    repository, _, tag = image.rpartition(":")
    return f"--set image.repository={repository} --set-string image.tag={tag}"


def install(namespace: Namespace, image: str, options: str = "", release: str = "shop") -> None:
    command = namespace.manual("helm install shop docker/helm/simpul -n team").strip()
    command = command.replace("-n team", f"-n {namespace.name}").replace("install shop", f"install {release}")
    namespace.run(f"{command} {image_values(image)} --set ipFamily={namespace.ip_family} --timeout 10m {options}")


def upgrade(namespace: Namespace, options: str) -> None:
    namespace.run(f"helm upgrade shop docker/helm/simpul --reset-then-reuse-values --wait --timeout 10m {options}")
    namespace.run("kubectl rollout status statefulset")
    wait_until_healthy(namespace)


def redis_cli(server: str, command: str) -> str:
    return f"kubectl exec {server} -c redis -- /scripts/redis-cli {command}"


def primary(namespace: Namespace) -> str:
    return namespace.run(redis_cli(SERVERS[0], "-p 26379 sentinel get-master-addr-by-name simpul")).split()[0]


def wait_until_healthy(namespace: Namespace) -> None:
    sentinels = "\n".join(redis_cli(server, "-p 26379 info sentinel") for server in SERVERS)
    namespace.wait_for(
        sentinels, r"status=ok,address=(\S+),slaves=2,sentinels=3(.*status=ok,address=\1,slaves=2,sentinels=3){2}"
    )
    namespace.wait_for_status(rf"{WORKS}.*2 in sync")
    namespace.wait_for("kubectl get pods -l app=$NAME-redis", r"(2/2 Running.*){3}")
    namespace.wait_for_voters()


def make_primary(namespace: Namespace, server: str) -> None:
    if primary(namespace) == server:
        return
    namespace.run(redis_cli(server, "config set replica-priority 1"))
    namespace.wait_for(redis_cli(server, "-p 26379 sentinel replicas simpul"), r"slave-priority 1\b")
    namespace.wait_for(redis_cli(server, "-p 26379 sentinel failover simpul"), "OK")
    namespace.wait_for(redis_cli(server, "info replication"), r"role:master.*state=online.*state=online")
    namespace.run(redis_cli(server, "config set replica-priority 100"))
    wait_until_healthy(namespace)
    # A sentinel that has last seen the old primary in that role would undo its next promotion.
    replicas = "\n".join(redis_cli(pod, "-p 26379 sentinel replicas simpul") for pod in SERVERS)
    namespace.wait_for(replicas, r"(role-reported slave.*?){6}")


def secrets_of(namespace: Namespace) -> str:
    return namespace.run("kubectl get secret $NAME $NAME-ca $NAME-tls -o jsonpath={..data}")


@pytest.fixture(scope="class")
def shop(namespace: Namespace, image: str, pytestconfig: pytest.Config) -> Namespace:
    """The nodes begin with the last release, so that the upgrade to `image` brings new scripts."""
    namespace.env["NAME"] = "shop-simpul"
    install(namespace, required(pytestconfig, "--previous-image"), f"--set redis.image={image}")
    namespace.start_worker(image)
    wait_until_healthy(namespace)
    return namespace


class TestChart:
    def test_new_image_loses_nothing_and_status_names_the_activation(self, shop: Namespace, image: str) -> None:
        secrets = secrets_of(shop)
        with shop.ledger("helm upgrade changes the image"):
            upgrade(shop, f"{image_values(image)} --set redis.image= --set redis.settings.hz=11")
            command = shop.wait_for_status("simpul scripts activate")
            shop.run(f"kubectl exec $NAME-0 -- {command}")
        assert secrets_of(shop) == secrets

    def test_readme_program_runs_with_the_key_of_the_notes(self, shop: Namespace) -> None:
        assert '"order"' in shop.follow("keys create billing")
        assert "passed a message" in shop.run("helm test shop --logs")
        (first_key,) = re.findall(r"(?s)KEY=\$\(.*?\)\n", shop.run("helm get notes shop"))
        program = re.sub(r'Simpul\("http.*"\)', "Simpul()", example("README.md", "def write_report"))
        program = program.replace('"reports"', '"shop/reports"').replace('"report:', '"shop/report:')
        run = f"env SIMPUL_KEY=$KEY timeout 120 python3 -uc {shlex.quote(program)}"
        with shop.start(f"{first_key}kubectl exec deployment/shop-worker -- {run}") as process:
            assert process.stdout.readline().startswith("writing the report of 2031-05-01"), process.communicate()
        settings = f"{first_key}kubectl exec $NAME-0 -- env SIMPUL_KEY=$KEY simpul queue settings shop/reports"
        assert re.search(r"max.deliveries\W+10\b", shop.run(settings))

    @pytest.mark.parametrize("fault", PRIMARY_FAULTS)
    @pytest.mark.parametrize("server", SERVERS)
    def test_fault_of_the_primary_loses_nothing(self, shop: Namespace, server: str, fault: str) -> None:
        make_primary(shop, server)
        with shop.ledger(f"{server}: {fault}"):
            shop.run(f"POD={server}\n{PRIMARY_FAULTS[fault]}")
            shop.wait_for(redis_cli(server, "info replication"), "master_link_status:up")
            wait_until_healthy(shop)

    def test_drain_of_each_machine_loses_nothing(self, shop: Namespace, pytestconfig: pytest.Config) -> None:
        if not pytestconfig.getoption("--drain"):
            pytest.skip("a drain cordons machines: allow it with --drain")
        # The selector spares the worker, which runs the load.
        drain = shop.manual("kubectl drain").strip() + " --pod-selector app.kubernetes.io/instance=shop"
        for machine in shop.run("kubectl get pods -l app=$NAME-redis -o jsonpath={..spec.nodeName}").split():
            with shop.ledger(f"{machine} is drained"):
                try:
                    shop.run(f"MACHINE={machine}\n{drain}")
                finally:
                    shop.follow("kubectl uncordon", MACHINE=machine)
                wait_until_healthy(shop)

    def test_new_redis_setting_loses_nothing_and_keeps_the_sentinels_ids(self, shop: Namespace) -> None:
        ids = "\n".join(redis_cli(server, "-p 26379 sentinel myid") for server in SERVERS)
        ids_before = shop.run(ids)
        with shop.ledger("helm upgrade changes a setting of Redis"):
            upgrade(shop, "--set redis.maxmemory=512mb")
        assert {shop.run(redis_cli(server, "config get maxmemory")).split()[1] for server in SERVERS} == {str(2**29)}
        assert shop.run(ids) == ids_before

    def test_restart_of_all_voters_loses_nothing(self, shop: Namespace) -> None:
        with shop.ledger("all voters restart"):
            shop.run("kubectl delete pod -l part=voter")
            wait_until_healthy(shop)

    def test_cluster_returns_with_its_jobs_after_all_pods_have_stopped(self, shop: Namespace) -> None:
        with shop.ledger("all pods are stopped", keeps_lock=False):
            shop.run("""
                kubectl scale statefulset/$NAME statefulset/$NAME-redis --replicas=0
                kubectl wait pod -l "app in ($NAME, $NAME-redis)" --for=delete --timeout=5m
                kubectl scale statefulset/$NAME statefulset/$NAME-redis --replicas=3
            """)
            wait_until_healthy(shop)

    def test_renewed_certificate_is_served_by_nodes_servers_and_sentinels(self, shop: Namespace) -> None:
        read = "kubectl get secret $NAME-tls -o jsonpath={.data.tls\\\\.crt} | base64 -d"
        before = shop.run(read)
        with shop.ledger("the certificate is renewed"):
            shop.follow("tls.serial")
            renewed = shop.run(read)
            assert renewed != before
            for number, server in enumerate(SERVERS):
                for address in ((f"shop-simpul-{number}", 8001), (server, 6379), (server, 26379)):
                    code = shlex.quote(f"import ssl; print(ssl.get_server_certificate({address}))")
                    command = f"kubectl exec {SERVERS[0] if address[1] != 8001 else '$NAME-0'} -- python3 -c {code}"
                    shop.wait_for(command, re.escape(" ".join(renewed.split())))
            wait_until_healthy(shop)

    def test_jobs_and_keys_move_to_an_own_redis(self, shop: Namespace, image: str) -> None:
        """Comes last, because it removes the chart's Redis."""
        make_primary(shop, SERVERS[1])
        shop.run(shop.in_worker("sp.topic('shop/moved').publish(4711)"))
        shop.run(f"kubectl create secret generic own --from-literal=REDIS_URL={shop.start_redis('own')}")
        shop.follow("--replicas=0")
        shop.follow("--rdb")
        shop.run("kubectl exec -i own -- sh -c 'cat > /data/dump.rdb' < dump.rdb")
        restart_on_snapshot(shop, "own")
        shop.run("helm uninstall shop --wait")
        install(shop, image, "--set redis.urlSecret=own")
        shop.wait_for_status(WORKS)
        assert shop.run(shop.in_worker("print(sp.topic('shop/moved').consume(max=10)[0].data)")) == "4711"


@pytest.fixture(scope="class")
def two_releases(namespace: Namespace, image: str) -> Namespace:
    """`shop` has the chart's Redis and a learner. `own` has existing Secrets, and the Redis of the pod `first`."""
    install(namespace, image, "--set small=true --set nodes.learners=1")
    namespace.run(f"""
        simpul certs --out certs own-simpul,own-simpul-0.{namespace.name}.svc
        kubectl create secret generic own-tls --from-file=ca.crt=certs/ca.pem \
            --from-file=tls.crt=certs/own-simpul.pem --from-file=tls.key=certs/own-simpul-key.pem
        kubectl create secret generic own --from-literal=SIMPUL_CLUSTER_SECRET=$(openssl rand -hex 32) \
            --from-literal=REDIS_URL={namespace.start_redis("first")}
    """)
    values = "small=true,existingSecret=own,tls.existingSecret=own-tls,redis.urlSecret=own"
    install(namespace, image, f"--set {values}", "own")
    return namespace


class TestOtherForms:
    def test_small_release_with_a_learner_and_one_on_an_own_redis_share_a_namespace(
        self, two_releases: Namespace
    ) -> None:
        for release in ("shop", "own"):
            assert "passed a message" in two_releases.run(f"helm test {release} --logs")
        assert int(two_releases.run("kubectl exec first -- redis-cli dbsize")) > 0

    @pytest.mark.parametrize(
        ("release", "value", "reason"),
        [
            ("shop", "small=false", "another value of `small`"),
            ("shop", "redis.urlSecret=own", "keeps its jobs in the chart's Redis"),
            ("own", "redis.urlSecret=", "keeps its jobs in a Redis of your own"),
        ],
    )
    def test_upgrade_that_would_replace_voters_or_redis_is_refused(
        self, two_releases: Namespace, release: str, value: str, reason: str
    ) -> None:
        command = f"helm upgrade {release} docker/helm/simpul --reset-then-reuse-values --set {value}"
        assert reason in two_releases.run(f"{command} 2>&1 || true")
