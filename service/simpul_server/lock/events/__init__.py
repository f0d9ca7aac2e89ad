"""Delivers lock events from Redis to the clients that watch them.

`partition_reader` reads the `entries` of one partition. `dispatch` gives each event to every `watcher` of its lock.
`stream` sends one watcher's events to its client.
"""
