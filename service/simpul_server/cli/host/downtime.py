"""Takes this host out of the cluster without a failed request, and brings it back."""

import uuid
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Any

import click

from simpul_server.cli.common import Failure
from simpul_server.cli.host import group_roles, restore, safety
from simpul_server.cli.host.machine import Machine, redis_info, run, wait_for
from simpul_server.cli.host.safety import query

_REPLICAS_SETTLE_S = 10.0
_REWRITE_MAX_S = 3_600.0


def stop(machine: Machine, wait_s: float) -> None:
    def step(obstacle: Callable[[], str]) -> None:
        if found := wait_for(obstacle, wait_s):
            raise Failure(f"{found}. It is not safe to take this host down: `simpul host start` undoes what was done")

    with safety.permission_to_stop(machine) as others:
        if machine.is_in_group:
            if obstacle := wait_for(lambda: group_roles.replicas_obstacle(machine, others[0]), _REPLICAS_SETTLE_S):
                raise Failure(f"{machine.name} must not stop now: {obstacle}. Nothing was changed")
            if _primary(others[0])[0] == machine.redis_address:
                click.echo("Moving the Redis primary to another host")
                step(partial(group_roles.fail_over, machine, others, request_id=uuid.uuid4().hex))
            click.echo("Stopping Redis")
            run("systemctl", "stop", "simpul-redis")
            step(lambda: _in_sync_obstacle(machine, others))
            # These steps may have outlasted the maintenance lock, and a voter may have failed meanwhile.
            step(lambda: safety.voters_obstacle(machine))
        click.echo("Stopping the node, which hands over the Raft leadership if it has it")
        run("systemctl", "stop", "simpul")
        step(lambda: _leader_obstacle(machine, others))
    click.echo(f"{machine.name} can be taken down. A reboot starts it again, and so does `simpul host start`.")


def start(machine: Machine, wait_s: float) -> None:
    restore.require_no_mark()
    units = ("simpul-redis", "simpul") if machine.is_in_group else ("simpul",)
    run("systemctl", "start", *units)

    def wait_until_back() -> str:
        return wait_for(lambda: safety.node_obstacle(machine) or _own_redis_obstacle(machine), wait_s)

    obstacle = wait_until_back()
    if obstacle and wait_s and machine.is_in_group and _is_rewriting():
        click.echo("Waiting until Redis has written its append-only file")
        wait_for(lambda: "it is rewriting" if _is_rewriting() else "", _REWRITE_MAX_S)
        obstacle = wait_until_back()
    if obstacle:
        raise Failure(f"{machine.name} is started, but not back yet: {obstacle}. See journalctl -u 'simpul*'")
    click.echo(f"{machine.name} is back in the cluster.")


def _is_rewriting() -> bool:
    """A restarted server gets a full copy, and is in sync only after the rewrite, whose time grows with the data."""
    with suppress(Failure):
        info = redis_info()
        return info["aof_rewrite_in_progress"] == "1" and info["aof_last_bgrewrite_status"] == "ok"
    return False


def _primary(url: str) -> tuple[str, dict[str, Any]]:
    """The address and the state of the Redis primary that this node uses. Raises Failure if it has none."""
    for address, view in query(url, "/cluster")["redis"].items():
        if view and view["is_blessed"]:
            return address, view
    raise Failure(f"{url} has no usable Redis")


def _in_sync_obstacle(machine: Machine, others: list[str]) -> str:
    is_awaited = any(machine.redis_address in _primary(url)[1]["in_sync"] for url in others)
    return "writes still wait for the Redis of this host" if is_awaited else ""


def _leader_obstacle(machine: Machine, others: list[str]) -> str:
    for url in others:
        if query(url, "/cluster")["leader"] in (None, machine.url):
            return f"{url} knows no new leader"
        query(url, "/readyz?part=locks")
    return ""


def _own_redis_obstacle(machine: Machine) -> str:
    return group_roles.sync_obstacle(machine.url, machine.redis_address) if machine.is_in_group else ""
