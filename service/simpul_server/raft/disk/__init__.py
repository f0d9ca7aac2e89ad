"""The Raft log on disk, and the identity of each member's disk."""
