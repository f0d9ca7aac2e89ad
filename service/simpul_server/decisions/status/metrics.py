"""Metrics about leadership and Raft for Prometheus. Useful alerts: no leader, terms that keep rising, an index that
does not advance."""

from collections import Counter
from collections.abc import Iterator, Mapping

from prometheus_client.core import GaugeMetricFamily, Metric

from simpul_server.decisions.authority import Authority
from simpul_server.decisions.member import Member
from simpul_server.raft.ready import Role
from simpul_server.runtime.prometheus_helpers import counter, counters, gauge, gauges, histograms

# These are numbers, so that a graph shows the roles in order of power.
_ROLE_NUMBERS = {Role.FOLLOWER: 0, Role.PRE_CANDIDATE: 1, Role.CANDIDATE: 2, Role.LEADER: 3}


def decision_metrics(authority: Authority) -> Iterator[Metric]:
    yield from gauges(
        ("simpul_generation", "Generation with which this node works.", authority.fence.generation),
        (
            "simpul_delegation_left_seconds",
            "Time for which this node may still grant locks without a leader.",
            authority.delegation.left_s(),
        ),
        (
            "simpul_quarantine_left_seconds",
            "Remaining time in which no lock is granted after a loss of data. 0 on all nodes except the leader.",
            authority.reconciler.quarantine_left_s(),
        ),
        (
            "simpul_partitions_owned",
            "Partitions for which this node runs the background tasks.",
            len(authority.owned()),
        ),
    )
    member = authority.member
    yield _unreachable_voters(authority)
    yield from _gauges(member)
    yield from _counters(member)
    yield histograms(
        "simpul_raft_write_seconds",
        "Time to write one transaction of the Raft log to the disk.",
        "disk",
        {"log": member.writer.flush_times},
    )


def _unreachable_voters(authority: Authority) -> Metric:
    """This shows a voter that Prometheus no longer has as a target, such as a pod that is not scheduled."""
    member = authority.member
    live = authority.reconciler.node_statuses.live(member.machine.state)
    voters = member.members.voters if member.runner.leads() else ()
    # Two voters can have one name, and a series must not appear twice.
    unreachable = {member.name_of(voter) for voter in voters if voter not in live}
    values = (((name,), name in unreachable) for name in sorted({*map(member.name_of, voters)}))
    about = "1 while the leader gets no reports from this voter. Only the leader reports this."
    return gauge("simpul_voter_unreachable", about, ("peer",), values)


def _gauges(member: Member) -> Iterator[Metric]:
    runner = member.runner
    log, soft = runner.core.log, runner.soft_state
    yield from gauges(
        ("simpul_raft_term", "Current Raft term of this node.", soft.term),
        (
            "simpul_raft_role",
            "Raft role: 0 is a follower, 1 a pre-candidate, 2 a candidate, 3 the leader.",
            _ROLE_NUMBERS[soft.role],
        ),
        ("simpul_raft_has_leader", "1 while this node knows a leader.", int(soft.leader is not None)),
        ("simpul_raft_commit_index", "Index of the newest entry that is known to be committed.", log.commit),
        (
            "simpul_raft_applied_index",
            "Index of the newest entry that was applied to the replicated state.",
            runner.applied,
        ),
        ("simpul_raft_commit_lag", "Entries in the log that are not yet known to be committed.", log.last - log.commit),
        (
            "simpul_raft_writes_waiting",
            "Writes of the Raft log that the disk has not confirmed yet.",
            member.writer.pending,
        ),
    )
    lag = GaugeMetricFamily(
        "simpul_raft_follower_lag",
        "Entries that a follower does not have yet. Only the leader reports this.",
        labels=["peer"],
    )
    for node, peer in runner.core.peer_states().items():
        lag.add_metric([member.name_of(node)], log.last - peer.match)
    yield lag


def _counters(member: Member) -> Iterator[Metric]:
    transport, runner = member.transport, member.runner
    yield from counters(
        ("simpul_raft_elections", "Elections that this node has started.", member.chronicle.elections),
        (
            "simpul_raft_strangers",
            "Connections to the port for nodes whose sender did not know the cluster secret.",
            transport.counts.strangers,
        ),
        (
            "simpul_raft_stalls",
            "Number of times that the event loop was blocked for longer than a heartbeat.",
            runner.stalls,
        ),
    )
    yield _labelled(
        "simpul_raft_proposals", "Decisions that were requested through this node.", "outcome", member.decisions.counts
    )
    yield _labelled("simpul_raft_requests", "Requests sent to other nodes.", "path", transport.counts.requests)
    yield _labelled(
        "simpul_raft_requests_received", "Requests received from other nodes.", "path", transport.counts.received
    )
    by_name = Counter({member.name_of(node): count for node, count in transport.counts.failures.items()})
    yield _labelled("simpul_raft_request_failures", "Requests to other nodes that failed.", "peer", by_name)


def _labelled(name: str, about: str, label: str, counts: Mapping[str, int]) -> Metric:
    return counter(name, about, (label,), (((value,), count) for value, count in list(counts.items())))
