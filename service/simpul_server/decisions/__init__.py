"""Cluster-wide decisions, replicated through Raft: the current generation, the script set and the leader."""
