"""Proof of the Raft core: simulator and scenarios."""
