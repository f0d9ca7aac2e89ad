"""`make pods-test`: installs the Helm chart as the manual says, and injects faults under writes and a held lock.

Each class has a namespace, and each test leaves a working cluster for the next. The tests print each event's pause.
"""

import re
import shlex

import pytest

from tests.containers.checkout import HANG_S, example
from tests.containers.namespace import RISKS, Namespace
from tests.containers.pods import WORKS, image, namespace, restart_on_snapshot

__all__ = ["image", "namespace"]

pytestmark = [pytest.mark.slow, pytest.mark.timeout(2 * HANG_S)]

SERVERS = [f"shop-simpul-redis-{number}" for number in range(3)]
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


def image_values(image: str) -> str:
    repository, _, tag = image.rpartition(":")
    return f"--set image.repository={repository} --set-string image.tag={tag}"


def install(namespace: Namespace, image: str, options: str = "", release: str = "shop") -> None:
    command = namespace.manual("helm install shop docker/helm/simpul -n team").strip()
    command = command.replace("-n team", f"-n {namespace.name}").replace("install shop", f"install {release}")
    namespace.run(f"{command} {image_values(image)} --set ipFamily={namespace.ip_family} --timeout 10m {options}")


def redis_cli(server: str, command: str) -> str:
    return f"kubectl exec {server} -c redis -- /scripts/redis-cli {command}"


def appendfsync_policies(shop: Namespace) -> set[str]:
    servers = shop.run("kubectl get pods -l app=$NAME-redis -o name").split()
    return {shop.run(redis_cli(server, "config get appendfsync")).split()[1] for server in servers}


def wait_until_healthy(shop: Namespace) -> None:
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
    install(namespace, image)
    namespace.start_worker(image)
    wait_until_healthy(namespace)
    return namespace


class TestGroup:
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

    @pytest.mark.parametrize(("server", "fault"), list(zip(SERVERS, PRIMARY_FAULTS, strict=True)))
    def test_fault_of_the_primary_loses_nothing(self, shop: Namespace, server: str, fault: str) -> None:
        make_primary(shop, server)
        with shop.ledger(f"{server}: {fault}"):
            shop.run(f"POD={server}\n{PRIMARY_FAULTS[fault]}")
            shop.wait_for(redis_cli(server, "info replication"), "master_link_status:up")
            wait_until_healthy(shop)

    def test_server_out_of_sync_is_not_ready_and_blocks_the_eviction_of_another(self, shop: Namespace) -> None:
        make_primary(shop, SERVERS[0])
        shop.run(redis_cli(SERVERS[1], "config set masterauth wrong"))
        shop.run(redis_cli(SERVERS[1], "client kill type master"))
        shop.wait_for(f"kubectl get pod {SERVERS[1]}", "0/1 Running")
        shop.wait_for("kubectl get pdb $NAME-redis -o jsonpath=allowed={.status.disruptionsAllowed}", "allowed=0")
        shop.run(f"kubectl delete pod {SERVERS[1]}")
        wait_until_healthy(shop)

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
            wait_until_healthy(shop)

    def test_rollout_stops_at_a_wrong_setting_and_finishes_after_the_correction(self, shop: Namespace) -> None:
        make_primary(shop, SERVERS[2])
        with shop.ledger("a rollout of Redis, after a failed one"):
            shop.run(f"{UPGRADE} --set redis.settings.hz=fast")
            shop.wait_for(f"kubectl logs {SERVERS[2]}", "FATAL CONFIG FILE ERROR")
            shop.run(f"""
                {UPGRADE} --set redis.settings.hz=10,redis.maxmemory=512mb
                kubectl delete pod {SERVERS[2]}
                kubectl rollout status statefulset/$NAME-redis
            """)
            wait_until_healthy(shop)
        assert {shop.run(redis_cli(server, "config get maxmemory")).split()[1] for server in SERVERS} == {str(2**29)}

    def test_everysec_accepts_its_risk_and_the_way_back_loses_nothing(self, shop: Namespace) -> None:
        for policy, risks in (("everysec", "crash"), ("always", "")):
            with shop.ledger(f"appendfsync becomes {policy}"):
                shop.run(f"{UPGRADE} --set redis.settings.appendfsync={policy}; kubectl rollout status statefulset")
                wait_until_healthy(shop)
            assert appendfsync_policies(shop) == {policy}
            assert shop.run("kubectl exec $NAME-0 -- sh -c 'echo $SIMPUL_ACCEPT_RISKS'") == risks

    def test_full_copy_keeps_the_overwritten_data(self, shop: Namespace) -> None:
        make_primary(shop, SERVERS[0])
        shop.run(shop.in_worker("sp.topic('shop/overwritten').publish('before-the-copy')"))
        shop.run(f"kubectl delete pod {SERVERS[1]}")
        shop.wait_for(f"kubectl logs {SERVERS[1]}", "The previous data is in /data/overwritten")
        assert shop.run(f"kubectl exec {SERVERS[1]} -- grep -rl before-the-copy /data/overwritten")
        wait_until_healthy(shop)

    def test_group_returns_by_itself_after_all_pods_are_deleted(self, shop: Namespace) -> None:
        with shop.ledger("all pods are deleted", lease_s=LONG_LEASE_S):
            shop.run('kubectl delete pod -l "app in ($NAME, $NAME-redis)"')
            wait_until_healthy(shop)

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
            wait_until_healthy(shop)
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
            wait_until_healthy(shop)

    def test_ca_is_replaced_after_a_failed_upgrade(self, shop: Namespace) -> None:
        read_ca = "kubectl get secret $NAME-tls -o 'jsonpath={.data.ca\\.crt}'"
        old_ca = shop.run(read_ca)
        shop.run(shop.in_worker("sp.topic('shop/ca').publish(4711)"))
        stop_all_pods(shop)
        shop.run("kubectl delete secret $NAME-ca")
        assert "misspelt" in shop.fail(f"{UPGRADE} --set misspelt=1")
        shop.run(UPGRADE)
        wait_until_healthy(shop)
        shop.run("kubectl delete pod -l app=shop-worker; kubectl rollout status deployment/shop-worker")
        assert shop.run(read_ca) != old_ca
        assert shop.run(shop.in_worker("print(sp.topic('shop/ca').status().ready)")) == "1"

    def test_rollout_of_a_newer_redis_loses_nothing(self, shop: Namespace, pytestconfig: pytest.Config) -> None:
        if not (newer := pytestconfig.getoption("--newer-redis-image")):
            pytest.skip("give an image of this checkout with a later Redis as --newer-redis-image")
        make_primary(shop, SERVERS[2])
        with shop.ledger("a rollout of a newer Redis"):
            shop.run(f"{UPGRADE} --set redis.image={newer}; kubectl rollout status statefulset/$NAME-redis")
            wait_until_healthy(shop)

    def test_jobs_and_keys_move_to_an_own_redis(self, shop: Namespace, image: str) -> None:
        """Comes last, because it removes the chart's Redis."""
        make_primary(shop, SERVERS[1])
        shop.run(shop.in_worker("sp.topic('shop/moved').publish(4711)"))
        same_version = shop.run(f"kubectl get pod {SERVERS[0]} -o 'jsonpath={{.spec.containers[0].image}}'")
        shop.run(f"kubectl create secret generic own --from-literal=REDIS_URL={shop.start_redis('own', same_version)}")
        shop.follow("--replicas=0")
        shop.follow("--rdb")
        shop.run("kubectl exec -i own -- sh -c 'cat > /data/dump.rdb' < dump.rdb")
        restart_on_snapshot(shop, "own")
        shop.run("helm uninstall shop --wait")
        install(shop, image, f"--set 'redis.urlSecret=own,nodes.settings.SIMPUL_ACCEPT_RISKS={RISKS}'")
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
    install(namespace, image, f"--set {values} --set 'nodes.settings.SIMPUL_ACCEPT_RISKS={RISKS}'", "own")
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
