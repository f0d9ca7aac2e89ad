"""`make pods-test`: releases of earlier charts are upgraded as the manual says, under writes and a held lock.

Each class has a namespace, and each test leaves a working cluster for the next. The tests print each event's pause.
"""

from pathlib import Path

import pytest

from tests.containers.chart_pods import (
    LONG_LEASE_S,
    SERVERS,
    SIMPUL,
    appendfsync_policies,
    image_values,
    redis_cli,
    wait_until_healthy,
)
from tests.containers.checkout import HANG_S, failing_program, procedure
from tests.containers.namespace import RISKS, UPGRADE_MANUAL, Namespace
from tests.containers.pods import WORKS, image, namespace, required, with_image
from tests.harness.nodes.releases import COMMITS, LATEST, Release

__all__ = ["image", "namespace"]

pytestmark = [pytest.mark.slow, pytest.mark.timeout(2 * HANG_S)]

EARLIER_RELEASES = "docs/operate/earlier-releases.md"
CHECK, UPGRADE, _, ACTIVATE = procedure(UPGRADE_MANUAL, "Node by node")
MOVE, REPLACE_NEW_PODS = procedure(
    EARLIER_RELEASES, "Move the chart from Sentinel to a group", "If the new chart was applied first"
)
WAIT_FOR_GROUP = f"{SIMPUL} redis wait"
"""Not for new locks, which wait for the long lease of the ledger if a learner has granted it."""
WITH_SENTINEL = COMMITS["0.18.0"]
"""The last release whose chart has Sentinel, and which has the overlay `trial`."""


def install_release(namespace: Namespace, commit: str, its_image: str, options: str = "") -> None:
    namespace.env["NAME"] = "shop-simpul"
    chart = Release(commit, namespace.folder).tree / "docker/helm/simpul"
    namespace.run(f"helm install shop {chart} {image_values(its_image)} --wait --timeout 10m {options}")
    namespace.start_worker(its_image)
    namespace.wait_for_status(WORKS)


def images_of_nodes(shop: Namespace) -> set[str]:
    return set(shop.run("kubectl get pods -l app=$NAME,part -o jsonpath={..spec.containers[0].image}").split())


@pytest.fixture
def previous_image(pytestconfig: pytest.Config) -> str:
    return required(pytestconfig, "--previous-image")


@pytest.fixture(scope="module")
def sentinel_image(pytestconfig: pytest.Config) -> str:
    return pytestconfig.getoption("--sentinel-image") or pytest.skip("give the image of 0.18.0 with --sentinel-image")


@pytest.fixture
def oldest_image(pytestconfig: pytest.Config) -> str:
    return pytestconfig.getoption("--oldest-image") or pytest.skip("give the image of 0.16.0 with --oldest-image")


class TestGroupUpgrade:
    def test_rollout_gives_a_pinned_redis_the_latency_monitor_and_loses_nothing(
        self, namespace: Namespace, image: str, previous_image: str
    ) -> None:
        install_release(namespace, LATEST, previous_image, f"--set redis.failover=simpul,redis.image={previous_image}")
        with namespace.ledger("a group is upgraded"):
            namespace.run(with_image(f"{CHECK}\n{UPGRADE}\n{ACTIVATE}", image))
            wait_until_healthy(namespace)
        assert (images_of_nodes(namespace), appendfsync_policies(namespace)) == ({image}, {"always"})
        for server in SERVERS:
            assert namespace.run(redis_cli(server, "config get latency-monitor-threshold")).split()[1] == "50"


class TestSmallUpgrade:
    def test_check_finds_foreign_keys_and_reused_values_keep_the_jobs(
        self, namespace: Namespace, image: str, previous_image: str
    ) -> None:
        install_release(namespace, LATEST, previous_image, "--set small=true")
        namespace.run(redis_cli(SERVERS[0], "set session 1"))
        assert "flush" in namespace.fail(with_image(CHECK, image))
        namespace.run(with_image(f"{CHECK.strip()} flush", image))
        namespace.run(redis_cli(SERVERS[0], "del session"))
        with namespace.ledger("a small release is upgraded", lease_s=LONG_LEASE_S):
            upgrade = UPGRADE.replace("--reset-then-reuse-values", "--reuse-values")
            namespace.run(with_image(f"{CHECK}\n{upgrade}\n{ACTIVATE}", image))
        assert (images_of_nodes(namespace), appendfsync_policies(namespace)) == ({image}, {"always"})


@pytest.fixture(scope="class")
def sentinel(sentinel_image: str, namespace: Namespace) -> Namespace:
    """Its primary is not the first server."""
    install_release(namespace, WITH_SENTINEL, sentinel_image, "--set nodes.learners=1")
    namespace.run(f"kubectl delete pod {SERVERS[0]}")
    wait_for_sentinels(namespace)
    return namespace


def wait_for_sentinels(shop: Namespace) -> None:
    shop.wait_for("kubectl get pods -l app=$NAME-redis", r"(2/2 Running.*){3}")
    shop.wait_for_voters()
    shop.wait_for_status(rf"{WORKS}.*2 in sync")


class TestMoveFromSentinel:
    @pytest.mark.parametrize("reuse", ["--reset-then-reuse-values", "--reuse-values"])
    def test_upgrade_is_refused_before_any_change(self, sentinel: Namespace, image: str, reuse: str) -> None:
        refusal = sentinel.fail(with_image(UPGRADE.replace("--reset-then-reuse-values", reuse), image))
        assert f"docker/helm/stop-in-sync shop-simpul {image}" in refusal
        assert sentinel.run("helm get metadata shop | grep REVISION") == "REVISION: 1"

    def test_risk_stops_the_move_before_any_change(self, sentinel: Namespace, image: str) -> None:
        sentinel.run(redis_cli(SERVERS[0], "config set maxmemory-policy allkeys-lru"))
        refusal = sentinel.fail(with_image(MOVE, image))
        sentinel.run(redis_cli(SERVERS[0], "config set maxmemory-policy noeviction"))
        assert "eviction" in refusal
        assert "Nothing was changed" in refusal

    def test_server_refuses_its_volume_if_the_chart_is_applied_without_lookup(
        self, sentinel: Namespace, image: str
    ) -> None:
        values = f"{image_values(image)} --set existingSecret=$NAME,tls.existingSecret=$NAME-tls,nodes.learners=1"
        apply = "kubectl apply --server-side --force-conflicts --field-manager helm -f -"
        with sentinel.ledger("the new chart is applied too early"):
            sentinel.run(f"helm template shop docker/helm/simpul -n {sentinel.name} --no-hooks {values} | {apply}")
            sentinel.wait_for(f"kubectl logs {SERVERS[2]} -c redis", "was not stopped in sync")
            sentinel.run(f"helm get manifest shop | {apply}\n{REPLACE_NEW_PODS}")
            wait_for_sentinels(sentinel)

    def test_interrupted_move_is_finished_by_repeating_it_and_loses_nothing(
        self, sentinel: Namespace, image: str, tmp_path: Path
    ) -> None:
        move = with_image(MOVE, image)
        with sentinel.ledger("the move, with four interruptions", lease_s=LONG_LEASE_S):
            for last_call in ("scale*statefulset*", "*sentinel?remove*", "*sentinel.conf*", "patch*stopped-in-sync*"):
                failure = sentinel.fail(f"{failing_program(tmp_path, 'kubectl', last_call)}\n{move}")
                assert "repeat this command" in failure, failure
            sentinel.run(f"{move}\n{WAIT_FOR_GROUP}")
        assert (images_of_nodes(sentinel), appendfsync_policies(sentinel)) == ({image}, {"always"})
        assert "nothing to do" in sentinel.run(move)


class TestMoveFromAnOlderRelease:
    def test_move_replaces_sentinel_and_the_scripts_and_removes_a_learner_that_is_gone(
        self, namespace: Namespace, image: str, oldest_image: str
    ) -> None:
        as_by_helm_3 = "--server-side=false"
        install_release(namespace, COMMITS["0.16.0"], oldest_image, f"--set nodes.learners=1 {as_by_helm_3}")
        namespace.run("""
            kubectl scale statefulset/$NAME --replicas=0
            kubectl wait pod -l part=voter --for=delete --timeout=5m
            kubectl delete pod -l part=learner
            kubectl scale statefulset/$NAME --replicas=3
        """)
        namespace.wait_for(f"{SIMPUL} members", "learner no")
        namespace.wait_for_voters()
        with namespace.ledger("the move from 0.16.0", lease_s=LONG_LEASE_S):
            namespace.run(with_image(f"{MOVE}\n{WAIT_FOR_GROUP}", image))


class TestStopAll:
    def test_nodes_on_an_own_redis_stop_and_replace_the_scripts(
        self, namespace: Namespace, image: str, oldest_image: str
    ) -> None:
        namespace.run(f"kubectl create secret generic own --from-literal=REDIS_URL={namespace.start_redis('own')}")
        install_release(namespace, COMMITS["0.16.0"], oldest_image, "--set redis.urlSecret=own,nodes.learners=1")
        assert "SIMPUL_ACCEPT_RISKS=crash" in namespace.fail(with_image(CHECK, image))
        namespace.run(with_image(f"{CHECK.strip()} '{RISKS}'", image))
        with namespace.ledger("all nodes stop for an upgrade", lease_s=LONG_LEASE_S):
            namespace.follow("--replicas=0")
            options = f"--server-side=true --force-conflicts --set 'nodes.settings.SIMPUL_ACCEPT_RISKS={RISKS}'"
            namespace.run(with_image(f"{UPGRADE.strip()} {options}\n{ACTIVATE}", image))
        assert "replaced the script set" in namespace.run("kubectl logs -l part=voter --tail=-1")
        assert images_of_nodes(namespace) == {image}


class TestLeaveTrial:
    def test_jobs_and_keys_move_to_a_small_release(self, namespace: Namespace, image: str, sentinel_image: str) -> None:
        previous = Release(WITH_SENTINEL, namespace.folder).tree
        namespace.configure(previous, "trial", sentinel_image)
        namespace.run(f"""
            kubectl create secret generic simpul-redis --from-literal=password=secret
            kubectl create secret generic simpul --from-literal=SIMPUL_CLUSTER_SECRET=$(openssl rand -hex 32) \
                --from-literal=REDIS_URL=redis://:secret@redis:6379/0
            kubectl apply -k {previous}/docker/kubernetes-overlays/trial
        """)
        namespace.wait_for_voters()
        key = namespace.run(f"{SIMPUL} keys create shop --allow queue:publish:shop/ --allow queue:consume:shop/")
        queue = f"kubectl exec $NAME-0 -- env SIMPUL_KEY={key} simpul queue"
        namespace.run(f"{queue} publish shop/kept 4711")

        export, snapshot, restore = procedure(EARLIER_RELEASES, "Leave the kustomize files without TLS")
        namespace.run(export)
        namespace.follow("--replicas=0")
        namespace.run(f"{snapshot}\n{with_image(restore, image)}")
        namespace.env["NAME"] = "shop-simpul"
        namespace.follow("simpul adopt", "docs/operate/kubernetes-backup.md")
        namespace.wait_for_status(WORKS)
        assert "4711" in namespace.run(f"{queue} consume shop/kept")
