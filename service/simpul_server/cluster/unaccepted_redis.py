"""The fault of other nodes that are connected to a Redis which the cluster has not accepted."""

from simpul_server.cluster.faults import ClusterFault
from simpul_server.cluster.guidance import page_about
from simpul_server.decisions.leader.leader_requests import NodeView
from simpul_server.decisions.member import Member
from simpul_server.error_registry import StoreUnblessed
from simpul_server.store.connection.incarnation import describes


def unaccepted_redis_faults(member: Member, reports: dict[str, NodeView]) -> list[ClusterFault]:
    state = member.machine.state
    connections = sorted(
        f"{member.name_of(node)} ({address})"
        for node, report in reports.items()
        if report.generation == state.generation and report.since_report_ms <= state.setting("owner_silent_ms")
        for address, description in report.redis.items()
        if description and not any(describes(description, primary.run_id) for primary in state.primaries)
    )
    if not connections:
        return []
    detail = f"Nodes at a Redis that the cluster has not accepted: {', '.join(connections)}."
    action = "Check GET /readyz and REDIS_URL on those nodes."
    return [ClusterFault(["locks", "queues", "caches"], detail, action, page_about(StoreUnblessed.code))]
