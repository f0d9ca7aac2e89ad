"""The settings of one member. Time is measured in ticks; the runner decides how long a tick is."""

from dataclasses import dataclass

from simpul_server.raft.errors import ConfigError
from simpul_server.raft.messages import NodeId


@dataclass(frozen=True, slots=True)
class Config:
    """All settings of a core. `validate()` raises ConfigError with the broken rule."""

    node: NodeId
    """This member's name. Never use it for another disk: a member that forgot its vote or its log can help to elect a
    second leader for a term."""

    members: tuple[NodeId, ...]
    """The voters that found the cluster, including this one: 1, 3 or 5 different names, the same on every founder.
    Founders with different lists can count different majorities, and commit different entries at one index. Later
    changes of the members are in the log. Empty on a node that joins: it waits until a leader contacts it."""

    heartbeat_ticks: int = 3
    """Ticks between a leader's heartbeats, >= 1. The default is 3 ticks of 50 ms = 150 ms. Half of it would double the
    number of messages of an idle leader, which sends (members - 1) * 1000 / 150 a second. More would delay the
    detection of lost messages."""

    election_ticks: int = 20
    """The shortest silence, in ticks, after which a follower campaigns. The actual time is random in [election_ticks +
    1, 2 * election_ticks]. The default is 20 ticks of 50 ms = 1 s, so a follower campaigns after 1-2 s. This setting
    also limits four other times: how long members refuse other candidates after a leader message, how long a leader
    may go without a majority, how long its own disk may be silent, and how long a transfer may take. It must be at
    least 4 heartbeats, or two lost packets would depose a healthy leader. It must also be longer than the worst stall
    of event loop and fsync."""

    max_entry_bytes: int = 1 << 20
    """Largest `data` of one proposal in bytes, 1..max_message_bytes. A larger one is refused with TooLarge. An entry
    must fit into one message, and uses memory on every member until it is compacted."""

    max_message_bytes: int = 1 << 20
    """Maximum size of the entries in one AppendRequest, in bytes. It always contains at least one entry. Large values
    delay heartbeats on a slow connection. Small ones cost round trips while a follower catches up."""

    max_inflight_messages: int = 64
    """Maximum number of AppendRequests that one follower has not acknowledged yet, >= 1. Multiplied by
    max_message_bytes, this limits what the transport may have to store for one member."""

    max_uncommitted_bytes: int = 16 << 20
    """Maximum size of the entries that the leader has accepted but not committed yet, in bytes, >= max_entry_bytes.
    Beyond it, proposals are refused with BacklogFull. This limits the memory of a leader that has lost its majority."""

    max_uncommitted_entries: int = 10_000
    """The same limit for the number of entries, >= 1. Small entries need much more memory for their objects than for
    their data."""

    max_apply_bytes: int = 4 << 20
    """Maximum size of the entries that one Ready passes to the state machine, in bytes. It always contains at least one
    entry. Large values block the event loop while a restarted member applies its log."""

    max_pending_reads: int = 10_000
    """Maximum number of reads that wait for a confirmation, >= 1. Beyond it, read_index is refused with BacklogFull."""

    trailing_entries: int = 1_000
    """How many applied entries from before a snapshot are kept in memory, >= 0. So a follower that is only a little
    behind gets entries instead of the whole snapshot. With 0, every follower that is behind gets a snapshot."""

    snapshot_retry_ticks: int = 40
    """Ticks after which an unacknowledged InstallSnapshot is resent, >= election_ticks. If this were shorter than the
    transfer itself, the snapshot would be sent for ever. The transport reports failures sooner (`report_snapshot`)."""

    promotion_lag_entries: int = 100
    """How many entries a learner may lack when it becomes a voter, >= 0. While a new voter catches up, it may be needed
    for a majority, and then nothing can be committed (thesis §4.2.1)."""

    history_events: int = 64
    """How many events about changes of role are kept for operators, >= 1."""

    def validate(self) -> None:
        """Raises ConfigError with the first broken rule."""
        rules = (
            (len(self.members) in (0, 1, 3, 5), "members must be 1, 3 or 5 names, or none to join"),
            (len(set(self.members)) == len(self.members), "members must be distinct"),
            (all(self.members), "a member's name must not be empty"),
            (self.node in self.members or not self.members, "node must be one of members"),
            (self.heartbeat_ticks >= 1, "heartbeat_ticks must be >= 1"),
            (
                self.election_ticks >= 4 * self.heartbeat_ticks,
                "election_ticks must be >= 4 * heartbeat_ticks",
            ),
            (self.max_entry_bytes >= 1, "max_entry_bytes must be >= 1"),
            (self.max_message_bytes >= self.max_entry_bytes, "max_message_bytes must be >= max_entry_bytes"),
            (self.max_inflight_messages >= 1, "max_inflight_messages must be >= 1"),
            (
                self.max_uncommitted_bytes >= self.max_entry_bytes,
                "max_uncommitted_bytes must be >= max_entry_bytes",
            ),
            (self.max_uncommitted_entries >= 1, "max_uncommitted_entries must be >= 1"),
            (self.max_apply_bytes >= 1, "max_apply_bytes must be >= 1"),
            (self.max_pending_reads >= 1, "max_pending_reads must be >= 1"),
            (self.trailing_entries >= 0, "trailing_entries must be >= 0"),
            (
                self.snapshot_retry_ticks >= self.election_ticks,
                "snapshot_retry_ticks must be >= election_ticks",
            ),
            (self.promotion_lag_entries >= 0, "promotion_lag_entries must be >= 0"),
            (self.history_events >= 1, "history_events must be >= 1"),
        )
        for holds, rule in rules:
            if not holds:
                raise ConfigError(rule)
