"""Checks whether the cluster can do without this host, and whether the host is back.

A function whose name ends in `obstacle` returns what is wrong, or no text. It may also raise Failure.
"""

import asyncio
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from simpul_server.cli.common import Failure, note
from simpul_server.cli.host.machine import Machine, is_running, wait_for
from simpul_server.cli.node_requests import Node, NodeAway, Refusal
from simpul_server.settings.config import Config
from simpul_server.store.connection.dial import DialError
from simpul_server.store.risks.rule import refusal_text
from simpul_server.store.risks.survey import unaccepted_risks

QUERY_TIMEOUT_S = 3.0
LOCK = "simpul/host-maintenance"
_LOCK_TTL_MS = 50_000
"""Below the default of SIMPUL_LEASE_COVER_MS, so that no longer lease is announced."""
_SETTLE_S = 5.0
"""A node that has just started, or a leader that was just elected, needs a moment."""


def query(url: str, path: str) -> Any:
    try:
        return Node(url).get(path, QUERY_TIMEOUT_S)
    except NodeAway as away:
        raise Failure(away.what) from None


def other_voters(machine: Machine) -> list[dict[str, Any]]:
    """The entries of GET /nodes. If this host's node is down, they come from one that its settings name."""
    failures = []
    for url in dict.fromkeys(machine.settings.known_urls):
        try:
            nodes = query(url, "/nodes")["nodes"]
        except Failure as failure:
            failures.append(failure.message)
            continue
        if nodes and nodes[0]["is_heard"] is not None:
            return [node for node in nodes if node["votes"] and node["url"] != machine.url]
        failures.append(f"{url} reaches no leader")
    raise Failure("; ".join(failures))


def voters_obstacle(machine: Machine) -> str:
    voters = other_voters(machine)
    for voter in voters:
        if not voter["is_heard"]:
            return f"the voter {voter['name']} is down or unreachable from the leader"
        try:
            query(voter["url"], "/readyz")
        except Failure as failure:
            return f"the voter {voter['name']} is not ready: {failure.message}"
    return "" if len(voters) >= 2 else "the other voters are no majority"


def node_obstacle(machine: Machine) -> str:
    """Whether this host's node serves requests, and the leader counts it."""
    query(machine.url, "/readyz")
    is_heard = any(node["is_heard"] for node in query(machine.url, "/nodes")["nodes"] if node["url"] == machine.url)
    return "" if is_heard else f"{machine.name} is unreachable from the leader"


def require_other_voters(machine: Machine) -> None:
    if obstacle := wait_for(lambda: voters_obstacle(machine), _SETTLE_S):
        raise Failure(f"{machine.name} must not stop now: {obstacle}. Nothing was changed")


def require_stopped_nodes(machine: Machine) -> None:
    if is_running("simpul"):
        raise Failure(f"the node of {machine.name} still runs. Stop all nodes first. Nothing was changed")
    for url in dict.fromkeys(machine.settings.known_urls):
        try:
            query(url, "/livez")
        except Failure:
            continue
        raise Failure(f"the node at {url} still runs. Stop all nodes first. Nothing was changed")


def require_accepted_risks(settings: Config) -> None:
    """Raises Failure if a node with these settings would refuse its Redis, and so would never become ready."""
    try:
        risks = asyncio.run(unaccepted_risks(settings))
    except DialError as error:
        raise Failure(f"the node keeps its release, because Redis cannot be checked: {error}") from None
    if risks:
        reason = refusal_text(risks, settings)
        raise Failure(f"the node keeps its release, because the new one would refuse Redis: {reason}")


@contextmanager
def permission_to_stop(machine: Machine) -> Iterator[list[str]]:
    """Checks the other voters, and yields their URLs. Raises Failure if this host must not stop.

    The block holds a lock of the cluster, so that two hosts cannot both pass the check before either has stopped.
    """
    require_other_voters(machine)
    urls = [voter["url"] for voter in other_voters(machine)]
    hold = {"resource": LOCK, "owner": f"{machine.name}-{uuid.uuid4().hex[:8]}"}
    try:
        token = Node(*urls).post("/lock/acquire", **hold, ttl_ms=_LOCK_TTL_MS, timeout=0)["token"]
    except Refusal as refusal:
        why = "another host is being stopped or upgraded" if refusal.code == "lock_held" else refusal.message
        raise Failure(f"{machine.name} must not stop now: {why.rstrip('.')}. Nothing was changed") from None
    try:
        require_other_voters(machine)
        yield urls
    finally:
        try:
            Node(*urls).post("/lock/release", **hold, token=token)
        except Failure as failure:
            note(f"the lock {LOCK} was not released, and ends by itself within a minute: {failure.message}")
