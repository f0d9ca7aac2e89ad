"""Raft as a pure core. docs/internals.md#raft explains it; start reading the code at `core`.

These rules differ from the paper, besides those that the manual lists:

* A member responds to a leader of an older term with a heartbeat reply that carries the newer term. That leader ignores
  the member's vote requests. Without the reply it would never learn the term, and the member could not rejoin.
* Vote requests and TimeoutNow are repeated at every heartbeat interval. A member that has just started waits less than
  a full timeout before it campaigns. So neither a lost packet nor the start of a new cluster costs a whole election
  timeout.
* Heartbeats are a message type of their own, not empty AppendEntries. They are sent even when the window of entries in
  flight is full. They carry the ReadIndex round, and cannot be refused for a log mismatch.
* The leader sends entries while it writes them to its own disk, and counts itself once the write is durable (thesis
  §10.2.1). So a commit waits for one disk write instead of two in sequence.
* A candidate's own vote counts only once it is on disk, so that one rule covers all votes.
* The leader sends a new commit index at once. A follower that refuses entries says where the logs may agree. Some
  entries before a snapshot are kept. So nodes act on decisions soon, and catch up in few round trips.
* A voter receives the entry that demotes it only once that entry is committed. With the entry in its log, the voter
  would no longer campaign, and its longer log could keep the others from winning an election.
* Requests are accepted from any node, but responses only from members. A new node does not know yet that its leader is
  a member, and a removed node's response must not depose the leader.
* A message that shows an impossible state is dropped and logged. Some member has lost durable state, but that must not
  crash the receiver.
* A disk acknowledgement from an older term confirms no entries. Suppose that n2 begins to write entry 10 in term 3.
  Before the disk responds, the leader of term 4 replaces that entry. The acknowledgement is for the old entry 10, so n2
  must not report the new entry as stored. Entering term 4 is itself a write, and the acknowledgement of that write
  confirms the log again.
"""

from simpul_server.raft.config import Config as Config
from simpul_server.raft.core import Raft as Raft
from simpul_server.raft.ready import Ready as Ready
from simpul_server.raft.state import Stored as Stored
