"""What must hold in every world of model.py, and the only exceptions.

No acknowledged write is lost, no last copy is overwritten, and the group serves again. model.py also raises Violation
at the moment of a wrong acknowledgement, or of a needless failover.
"""

from typing import TYPE_CHECKING

from simpul_server.decisions.replicated.commands import ChoosePrimary
from simpul_server.store.topology.group_view import UNASSIGNED
from tests.server.decisions.group.server import OTHER_PROGRAM, Data, Server, generation_in, writes_in

if TYPE_CHECKING:
    from tests.server.decisions.group.model import World

_RESTARTS_MAX = 3


class Violation(Exception):
    """An invariant does not hold."""


def _copies(world: "World") -> list[Data]:
    return [data for server in world.servers for data in (server.data, server.detached) if data]


def is_loss_accepted(world: "World") -> bool:
    state = world.log.state
    return state.is_promoting and state.group.choice.accepts_loss


def overwritten(world: "World", server: Server) -> "World":
    """The world in which replication has replaced the data of this server. The last copy of a write must stay."""
    changed = world.with_server(server)
    old_data = world.at(server.address).data
    erased = writes_in(old_data).difference(*map(writes_in, _copies(changed)))
    # The data is the group's own once an operator has made that server the primary.
    was_chosen = server.run_id in world.log.state.group.chosen_run_ids if world.log.state.group else False
    if OTHER_PROGRAM in erased and not (generation_in(old_data) or was_chosen):
        raise Violation(f"the data of another program on {server.address} was overwritten")
    if erased & (world.acknowledged | world.given_up) and not is_loss_accepted(world):
        raise Violation(f"the last copy of an acknowledged write was overwritten on {server.address}")
    return changed


def taken_over_by(world: "World", primary: Server) -> "World":
    """A new primary must have each acknowledged write that any server has, also on a detached volume."""
    kept = world.acknowledged & writes_in(primary.data)
    if world.log.state.group.choice.accepts_loss:
        return world._replace(acknowledged=kept, given_up=frozenset(), lagging_log=None)
    if (world.acknowledged - kept) & set().union(*map(writes_in, _copies(world))):
        raise Violation(f"{primary.address} became the primary without an acknowledged write that a server has")
    return world._replace(acknowledged=kept)


def within_stated_limits(world: "World", command: ChoosePrimary) -> "World":
    """The only exceptions from the invariants, as in "What can still be lost" of docs/operate/replicas.md. Each
    needs a write that a disk or the log has lost without a trace."""
    chosen, lost = world.at(command.choice.address), world.acknowledged & world.untraceable

    # 1. The write is only on a server or a volume that is away. The new primary lacks it, but that copy stays.
    hidden = lost.difference(*(writes_in(server.data) for server in _compared(world, command)))
    given_up = world.given_up | hidden

    # 2. That server runs, and replicates another one. Redis then copies the new primary by itself.
    following = (s for s in world.servers if s.is_up and s.is_hidden and s.follows not in ("", UNASSIGNED))
    given_up = given_up.difference(*(writes_in(server.data) for server in following))

    # 3. The leader goes on without it, and the others fsync always. The write is taken for an unacknowledged one.
    is_log_in_doubt = command.choice.is_complete and not world.has_used_primary
    if (world.is_grace_over or is_log_in_doubt) and chosen.fsyncs_always:
        given_up -= hidden

    # 4. The log is from a backup, and names a replica as complete that is not.
    overlooked = frozenset()
    if command.choice.is_complete and world.has_used_primary:
        overlooked = world.unknown_to_log - writes_in(chosen.data)
    return world._replace(acknowledged=world.acknowledged - hidden - overlooked, given_up=given_up - overlooked)


def without_writes_after_backup(world: "World") -> "World":
    """The fourth exception also holds for the primary that such a log names. It is promoted again without a choice,
    unless a server that responds has a later generation."""
    seen = (writes_in(server.data) for server in world.servers if server.responds)
    return world._replace(acknowledged=world.acknowledged - world.unknown_to_log.difference(*seen))


def _compared(world: "World", command: ChoosePrimary) -> list[Server]:
    """The servers whose data a choice must take into account: those that respond, and those it must wait for."""
    awaited, group = set(), world.log.state.group
    if group is not None and not (command.choice.is_complete or world.is_grace_over):
        awaited = {group.choice.address, *(member.address for member in world.log.members)}
    return [server for server in world.servers if server.responds or server.address in awaited]


def require_recovery(world: "World") -> None:
    """Call this when every fault has ended, and no step is left. Staying down would satisfy the invariants."""
    complete = {member.run_id for member in world.log.members if member.is_complete}
    is_recovered = world.accepted_primary(world.log) is not None and len(complete) == len(world.servers) - 1
    if not (is_recovered or world.may_need_operator or _has_lost_first_fence(world)):
        raise Violation("the group has not recovered")


def _has_lost_first_fence(world: "World") -> bool:
    """Whether a new cluster has lost its processes before any disk had its data. It looks like one without its
    volumes. A member that a failed full copy has emptied proves no more than one that has restarted."""
    intact = {server.run_id for server in world.servers if not server.has_failed_to_load}
    has_witness = any(member.run_id in intact for member in world.log.members)
    has_fence = any(generation_in(server.data) for server in world.servers)
    return world.log.generation > 0 and not (has_fence or has_witness)


def require_service(world: "World") -> None:
    """Call this when no step is left. After the grace period, a stopped server may be waited for only if none of
    the others is known to have every acknowledged write."""
    state = world.log.state
    running = [server for server in world.servers if server.is_up]
    is_disturbed = world.late is not None or any(server.is_hidden or server.is_cut_off for server in running)
    if not world.is_grace_over or world.may_need_operator or is_disturbed or len(running) <= world.minimum:
        return
    holders = {member.address for member in world.log.members if member.is_complete}
    if state.group is not None and not state.is_promoting:
        holders.add(state.group.choice.address)
    is_holder_back = any(server.address in holders and server.data for server in running)
    if is_holder_back and world.accepted_primary(world.log) is None:
        raise Violation("the group waits for a server that it does not need")


def require_service_despite_disk(world: "World") -> None:
    """Call this when no step is left. If one sick disk is the only fault, writes pass, and do not wait for that disk.

    A server that has exited for its full disk is started again, as its supervisor would do.
    """
    sick = [server for server in world.servers if server.is_disk_slow or server.is_disk_full]
    are_others_up = all(server.is_up for server in world.servers if not server.is_disk_full)
    is_disturbed = world.late is not None or any(server.is_hidden or server.is_cut_off for server in world.servers)
    if len(sick) != 1 or len(world.servers) < 3 or not are_others_up or is_disturbed or world.may_need_operator:
        return
    if not world.acknowledged:
        return  # without rounds, the copies cannot be proven equal
    address = sick[0].address
    for _ in range(_RESTARTS_MAX):
        if not (server := world.at(address)).is_up:
            world = world.with_server(server.restarted(server.data))
        world = world._replace(is_write_due=True).settled()
    after = world._replace(is_write_due=True).step()
    if after.acknowledged == world.acknowledged and not world.may_need_operator:
        raise Violation(f"the disk of {address} stops all writes")
    if address in (world.log.state.group.choice.address, *(member.address for member in world.log.members)):
        raise Violation(f"writes wait for the disk of {address}")
