"""The leader's tasks: reconciling Redis with the Raft log, and tracking the other nodes."""
