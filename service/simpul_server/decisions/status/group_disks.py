"""What the status says about the disks of a replication group. The leader judges them, and sends a `DiskNotice`."""

from collections.abc import Collection

from prometheus_client.core import Metric

from simpul_server.decisions.leader.group.core.slow_disks import RECOVERY_S
from simpul_server.decisions.replicated.state import State
from simpul_server.runtime.prometheus_helpers import gauge
from simpul_server.store.topology.group_view import DiskNotice

COPIES_FAIL = (
    "its full copies fail, so the leader unassigns it between attempts. Its log has the cause: if its disk is full, "
    "free space there"
)
SLOW_DISK_ACTION = "Check the latency of its disk, as with `iostat -x 1`. If that is low, the host lacks CPU time."


def is_left_out(address: str, disks: DiskNotice, state: State) -> bool:
    """Whether it is a replica with a slow disk, for which writes do not wait. It falls behind, so it counts as dead."""
    members = (replica.address for in_sync in state.in_sync for replica in in_sync.replicas)
    is_primary = state.group is not None and state.group.choice.address == address
    return address in disks.slow_ms and not is_primary and address not in members


def slow_disk_sentences(disks: DiskNotice, state: State) -> dict[str, str]:
    """By address."""
    return {address: f"Redis at {address} {describe_slow_disk(address, disks, state)}." for address in disks.slow_ms}


def disk_faults_metric(addresses: Collection[str], disks: DiskNotice) -> Metric:
    faulty = {"slow": disks.slow_ms, "copies": disks.failing_copies}
    about = "1 while the disk of this server of the replication group is slow, or its full copies fail."
    values = (((address, fault), address in faulty[fault]) for address in addresses for fault in faulty)
    return gauge("simpul_redis_disk_fault", about, ("server", "fault"), values)


def describe_slow_disk(address: str, disks: DiskNotice, state: State) -> str:
    """Completes the server's address, or the word "it", to a sentence without a full stop. Empty if it is not slow."""
    if address not in disks.slow_ms:
        return ""
    effect = "and writes wait for it"
    if is_left_out(address, disks, state):
        effect = f"so it stays out of the in-sync set until the disk has been fast for {RECOVERY_S} s"
    return f"has a slow disk: an fsync takes about {disks.slow_ms[address]} ms, {effect}"
