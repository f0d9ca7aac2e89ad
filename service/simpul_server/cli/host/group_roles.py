"""Asks the nodes about the servers of a replication group, and moves its primary away from this host.

Like the obstacles of safety.py, each function returns what is wrong, or no text, and may raise Failure.
"""

from typing import Any

from simpul_server.cli.host.machine import Machine
from simpul_server.cli.host.safety import query
from simpul_server.cli.node_requests import Node

_COMPLETE_STATES = ("primary", "in_sync")


def replicas_obstacle(machine: Machine, url: str) -> str:
    """Writes need a primary and a replica on other hosts."""
    complete = {address for address, server in servers(url).items() if server["state"] in _COMPLETE_STATES}
    if len(complete - {machine.redis_address}) < 2:
        return "Redis would be left without a replica that is in sync, and would refuse writes"
    return ""


def sync_obstacle(url: str, address: str) -> str:
    """Whether the server at `address` is the primary, or in sync with it."""
    server = servers(url).get(address)
    if server is None:
        return f"REDIS_URL of {url} does not name {address}"
    if server["state"] in (*_COMPLETE_STATES, "backup"):
        return ""
    return f"its Redis is {server['state']}" + (f": {server['detail']}" if server["detail"] else "")


def fail_over(machine: Machine, others: list[str], *, request_id: str) -> str:
    """Requests a failover while this host has the primary. Calls with the same `request_id` cause only one."""
    for url in others:
        primaries = [address for address, server in servers(url).items() if server["state"] == "primary"]
        if machine.redis_address in primaries:
            Node(*others).post("/cluster/fail-over", request_id=request_id)
        if machine.redis_address in primaries or not primaries:
            return "the failover has not ended"
        query(url, "/readyz")
    return replicas_obstacle(machine, others[0])


def servers(url: str) -> dict[str, dict[str, Any]]:
    return {server["address"]: server for server in query(url, "/cluster?consistency=strong")["redis_group"]}
