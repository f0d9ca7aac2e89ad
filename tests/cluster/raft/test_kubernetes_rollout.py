"""A rollout of the voters with the probes and times of their manifest, while DNS caches have their old addresses."""

import asyncio
from contextlib import suppress
from typing import Any

import pytest
import yaml

from tests.harness.support import ROOT
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

DNS_CACHE_S = 30
ELECTION_S = 2


class Rollout:
    """Imitates the StatefulSet controller, the kubelet and the DNS cache."""

    def __init__(self, cluster: TimedCluster, patch: pytest.MonkeyPatch) -> None:
        manifests = yaml.safe_load_all((ROOT / "docker/kubernetes/voters.yaml").read_text())
        (self.spec,) = (manifest["spec"] for manifest in manifests if manifest["kind"] == "StatefulSet")
        (container,) = self.spec["template"]["spec"]["containers"]
        self.probe = container["readinessProbe"]
        self._pre_stop_s = int(container["lifecycle"]["preStop"]["exec"]["command"][-1])
        self._cluster = cluster
        self._led_at_s = cluster.now_s
        self._stale_until_s: dict[str, float] = {}
        network = cluster.nodes[0].node.machine.network
        self._connect = network.connect
        patch.setattr(network, "connect", self._connect_by_name)

    async def _connect_by_name(self, loop: Any, factory: Any, address: tuple[str, int]) -> Any:
        is_from_node = any(loop.machine is voter.node.machine for voter in self._cluster.nodes)
        if is_from_node and self._cluster.now_s < self._stale_until_s.get(address[0], 0):
            await asyncio.Event().wait()  # nothing responds at the old address
        return await self._connect(loop, factory, address)

    def replace(self, voter: TimedNode) -> None:
        """Stop the pod, start it at a new address, and wait until it is ready."""
        self.wait_with_leader(self._pre_stop_s)
        voter.stop()
        self._stale_until_s[voter.address[0]] = self._cluster.now_s + DNS_CACHE_S
        voter.node.restart()
        self.wait_with_leader(self.probe.get("initialDelaySeconds", 0))
        while not self._is_ready(voter):
            self.wait_with_leader(self.probe["periodSeconds"])

    def _is_ready(self, voter: TimedNode) -> bool:
        with suppress(ConnectionRefusedError):
            return voter.get(self.probe["httpGet"]["path"]).status == 200
        return False

    def wait_with_leader(self, seconds: int) -> None:
        for _ in range(seconds):
            self._cluster.pass_time(1)
            if any(voter.node.context.member.runner.leads() for voter in self._cluster.nodes):
                self._led_at_s = self._cluster.now_s
            assert self._cluster.now_s - self._led_at_s <= ELECTION_S, "the voters have no leader"


@pytest.mark.first_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("guard", ["minReadySeconds", "initialDelaySeconds"])
@on_virtual_time
def test_rollout_with_stale_dns_keeps_a_leader_with_either_guard_alone(cluster: TimedCluster, guard: str) -> None:
    with pytest.MonkeyPatch.context() as patch:
        rollout = Rollout(cluster, patch)
        if guard == "minReadySeconds":
            rollout.probe.pop("initialDelaySeconds", None)
        for voter in reversed(cluster.nodes):
            rollout.replace(voter)
            if guard == "minReadySeconds":
                rollout.wait_with_leader(rollout.spec.get("minReadySeconds", 0))
        assert all(voter.get("/readyz?part=locks").status == 200 for voter in cluster.nodes)
