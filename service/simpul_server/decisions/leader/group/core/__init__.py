"""The rules of a replication group, as pure functions of the log and of what the servers report.

REPLICAOF erases a server, so when in doubt these rules choose nothing, and say what is missing.
tests/server/decisions/group enumerates their histories.
"""
