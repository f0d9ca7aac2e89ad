"""The leader's failover of a replication group. `core/` has the rules, and `failover.py` runs them."""
