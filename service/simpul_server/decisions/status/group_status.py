"""The state of each server of a replication group, and what stands in the way of its next failover.

Each node asks the servers itself. So this needs no leader, and a server that has just restarted never shows as in sync.
"""

from collections.abc import Iterator, Mapping
from typing import Literal, NamedTuple

import msgspec

from simpul_server.decisions.leader.group.core.disks import (
    counted_members,
    has_data_on_disk,
    in_sync_run_ids,
    is_kept_out,
    lacks_file,
)
from simpul_server.decisions.leader.group.core.eligibility import is_eligible, minimum_of
from simpul_server.decisions.leader.group.core.roles import chosen_view, why_unused
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.replicated.state import State
from simpul_server.decisions.status.group_disks import COPIES_FAIL, describe_slow_disk, is_left_out
from simpul_server.store.topology.group import Group
from simpul_server.store.topology.group_connection import describe_error
from simpul_server.store.topology.group_view import LINK_ADVICE, START_OPTION, DiskNotice, ServerView, is_receiving_copy

ServerState = Literal["primary", "promoting", "in_sync", "backup", "syncing", "unassigned", "unused", "unreachable"]
Results = Mapping[str, ServerView | Exception]
_DISK_FAILED = (
    "it cannot write to its disk. Its log has the cause: free space or repair the disk, and run `BGREWRITEAOF` there"
)
_NO_FILE = "it has no append-only file, but the primary has one, so it stays out of the in-sync set. Set appendonly yes"
_MEMBER_WITHOUT_FILE = (
    "it has no append-only file, so a failover to it would leave writes in memory only. Set appendonly yes"
)


class GroupServer(msgspec.Struct, frozen=True):
    """One server of a replication group."""

    address: str
    """Its address in `REDIS_URL`."""
    state: ServerState
    """`promoting`: chosen, but not accepted yet. `in_sync`: its disk has every acknowledged write, and it can take
    over. `backup`: it replicates with `replica-priority 0`. `syncing`: it is loading, copying, saving its copy or
    catching up, or its disk keeps it out of the in-sync set. `unassigned`: it waits for a role. `unused`: the
    leader leaves it alone."""
    detail: str = ""
    """Why it is in that state, and what to do; empty if there is nothing to add."""
    version: str | None = None
    """Product and version; null if it is unreachable."""
    generation: int | None = None
    """Generation of its data; null if it has none of this `CLUSTER_NAME`, or that cannot be read."""
    rounds: int | None = None
    """A counter in its data. Within a generation, the server with the highest one has the most writes."""


class Advice(NamedTuple):
    """Sentences for operators."""

    detail: str
    action: str


class GroupRisks(NamedTuple):
    obstacles: list[Advice]
    """Why a failover would fail or do harm."""
    server_problems: list[Advice]
    """What is wrong with single servers. A failover may still be possible."""


async def group_servers(group: Group | None, machine: DecisionMachine) -> list[GroupServer]:
    """Empty without a group."""
    return describe_servers(await group.survey_for_status(), machine.state, group.disks) if group else []


async def group_risks(group: Group | None, machine: DecisionMachine) -> GroupRisks:
    """Empty without a group."""
    if group is None:
        return GroupRisks([], [])
    results, state = await group.survey_for_status(), machine.state
    refusals = (_refusal_advice(refusal) for refusal in group.notice.refusals)
    problems = [*_server_problems(results, state, group.disks), *_disk_problems(group.disks)]
    return GroupRisks([*_obstacles(results, state, group.disks), *refusals], problems)


def describe_servers(results: Results, state: State, disks: DiskNotice) -> list[GroupServer]:
    views = _views(results)
    primary = chosen_view(views, state)
    servers = []
    for address, view in results.items():
        if isinstance(view, Exception):
            servers.append(GroupServer(address, "unreachable", describe_error(view)))
            continue
        generation, rounds = view.progress if view.cluster_id else (None, None)
        servers.append(GroupServer(address, *_state_of(view, primary, views, state), view.version, generation, rounds))
    return [_with_verdict_on_disk(server, disks, state) for server in servers]


def _with_verdict_on_disk(server: GroupServer, disks: DiskNotice, state: State) -> GroupServer:
    """The leader's verdict is the cause of what this node sees. A slow server can miss the deadline of the status, and
    the leader has its report, so the log gives its state."""
    if server.address in disks.failing_copies and server.state in ("syncing", "unassigned"):
        return msgspec.structs.replace(server, detail=COPIES_FAIL)
    slow_disk = describe_slow_disk(server.address, disks, state)
    if not slow_disk or server.state in ("unused", "promoting"):
        return server
    shown = _state_in_log(server.address, state) if server.state == "unreachable" else server.state
    return msgspec.structs.replace(server, state=shown, detail=f"it {slow_disk}")


def _state_in_log(address: str, state: State) -> ServerState:
    if state.group is not None and state.group.choice.address == address:
        return "promoting" if state.is_promoting else "primary"
    is_complete = any(member.address == address and member.standing.is_complete for member in counted_members(state))
    return "in_sync" if is_complete and not state.is_promoting else "syncing"


def _views(results: Results) -> list[ServerView]:
    return [view for view in results.values() if isinstance(view, ServerView)]


def _state_of(
    view: ServerView, primary: ServerView | None, views: list[ServerView], state: State
) -> tuple[ServerState, str]:
    if view.is_loading:
        return "syncing", "it is loading its data"
    if primary is not None and view.run_id == primary.run_id:
        if view.is_primary and not state.is_promoting:
            return "primary", _describe_disk(view)
        return "promoting", "" if _is_on_disk(view, state) else _describe_unsaved(view)
    if primary is not None and view.follows == primary.address:
        return _state_of_replica(view, primary, views, state)
    if primary is not None and (reason := why_unused(view, primary, state)):
        return "unused", reason
    return "unassigned", _describe_unassigned(view)


def _is_on_disk(view: ServerView, state: State) -> bool:
    return has_data_on_disk(view.run_id, view.replication_ids, view.persistence, state)


def _describe_unsaved(view: ServerView) -> str:
    return _describe_disk(view) or "it is writing its append-only file, and counts only when that has ended"


def _describe_disk(view: ServerView) -> str:
    return _DISK_FAILED if view.has_disk_failed else ""


def _describe_unassigned(view: ServerView) -> str:
    if view.is_primary:
        return "it runs as a primary, but the nodes do not use it"
    return "it waits for the leader to give it a role" if view.is_unassigned else f"it still replicates {view.follows}"


def _state_of_replica(
    view: ServerView, primary: ServerView, views: list[ServerView], state: State
) -> tuple[ServerState, str]:
    if view.is_linked and is_kept_out(view.run_id, view.persistence, primary.persistence, state):
        return "syncing", _NO_FILE
    if view.is_linked and not _is_on_disk(view, state):
        return "syncing", _describe_unsaved(view)
    if view.is_linked and view.is_backup:
        return "backup", ""
    if view.is_linked and is_eligible(view, state) and view.run_id in in_sync_run_ids(state) and not state.is_promoting:
        is_in_memory = lacks_file(view.persistence, primary.persistence)
        return "in_sync", _MEMBER_WITHOUT_FILE if is_in_memory else _describe_disk(view)
    if view.is_linked:
        return "syncing", "it is catching up"
    detail = f"it has no link to the primary. {LINK_ADVICE}"
    if is_receiving_copy(view, views):
        detail = "it is receiving a full copy"
    if not view.can_load_copy_of(primary):
        detail += f". It may be unable to load a full copy from {primary.version}: if its log says so, upgrade it"
    return "syncing", detail


def _obstacles(results: Results, state: State, disks: DiskNotice) -> Iterator[Advice]:
    views = _views(results)
    if watched := [view.address for view in views if view.has_sentinel]:
        detail = f"A sentinel watches {', '.join(watched)}, and can undo a failover."
        yield Advice(detail, "Stop and disable every sentinel.")
    primary = chosen_view(views, state)
    if primary is None or state.is_promoting:
        return  # that is a fault, and not a risk
    servers = describe_servers(results, state, disks)
    # A replica that is not linked may never be, as with a wrong password.
    linked = (view for view in views if view.follows == primary.address and view.is_linked)
    able = (view for view in linked if not is_kept_out(view.run_id, view.persistence, primary.persistence, state))
    replicas = [view for view in able if not is_left_out(view.address, disks, state)]
    missing = [server.address for server in servers if server.state not in ("primary", "in_sync", "backup")]
    action = f"Start or repair {', '.join(missing)}." if missing else "Add a server whose replica-priority is not 0."
    if not any(server.state == "in_sync" for server in servers):
        yield Advice(f"No failover is possible: no replica of {primary.address} is eligible.", action)
    elif len(replicas) <= minimum_of(state):
        needs = f"the new primary would have {len(replicas) - 1} replicas, and writes need {minimum_of(state)}"
        yield Advice(f"A failover of Redis at {primary.address} would not restore writes: {needs}.", action)


def _server_problems(results: Results, state: State, disks: DiskNotice) -> Iterator[Advice]:
    primary = chosen_view(_views(results), state)
    if state.group is None or primary is None or state.is_promoting:
        return
    if not state.group.chosen_run_ids.get(primary.run_id):
        yield Advice(
            f"{primary.address} was a primary before the cluster chose it. If it restarts as one, it can empty its "
            "replicas.",
            f"Put {START_OPTION} on the command line of every server, and run `simpul redis failover`.",
        )
    for view in _views(results):
        if view.has_disk_failed:
            yield advice_in(f"{view.address} has a failed disk: {_DISK_FAILED}")
    for server in describe_servers(results, state, disks):
        if server.state == "unused" or server.detail == _NO_FILE:
            yield advice_in(f"{server.address} is not used: {server.detail}")
        elif server.detail == _MEMBER_WITHOUT_FILE:
            yield advice_in(f"{server.address} is in sync, but {server.detail}")
        elif server.state == "unreachable":
            yield Advice(f"{server.address} is unreachable from this node.", "Start it, or repair the network to it.")


def _disk_problems(disks: DiskNotice) -> Iterator[Advice]:
    for address in disks.failing_copies:
        yield advice_in(f"{address} is not used: {COPIES_FAIL}")
    for address, reason in disks.unmeasured.items():
        yield advice_in(f"A slow disk of {address} would go unnoticed, and delay every write: {reason}")


def _refusal_advice(refusal: str) -> Advice:
    """The reply of Redis stands in parentheses, and may have sentences of its own."""
    cause, _, action = refusal.rpartition("). ")
    return Advice(f"{cause}).", f"{action}.") if cause else advice_in(refusal)


def advice_in(text: str) -> Advice:
    """Splits a text of the leader, whose first sentence says what is wrong."""
    cause, _, action = text.partition(". ")
    return Advice(f"{cause}.", f"{action}." if action else "")
