"""The faults of the model, the repairs that follow them, and the worlds in which histories begin."""

from collections.abc import Callable, Iterator
from functools import partial

from simpul_server.decisions.leader.group.core.operator_order import command_for_order
from simpul_server.decisions.replicated.commands import KeepInSync, ReleaseGroup
from simpul_server.errors import SimpulError
from tests.server.decisions.group import invariants
from tests.server.decisions.group.model import ADDRESSES, RoleCommand, World
from tests.server.decisions.group.server import OTHER_PROGRAM, Data, Server, generation_in, writes_in

Event = tuple[str, Callable[[], World]]
DISKS = ("current", "unflushed", "snapshot", "old", "empty", "detached")
EXITS_MAX = 2
"""A server that has exited more often for its full disk stays down until that has space. The only good copy could
otherwise be promoted for ever."""


def faults(world: World) -> Iterator[Event]:
    """Each has a description, and a function that returns the world after it."""
    for server in world.servers:
        if server.is_up:
            yield from _faults_of(world, server)
        for disk in DISKS if server.is_up else DISKS[1:]:
            if _can_start_with(server, disk) and (disk == "current" or not _is_unchosen_primary(world, server)):
                verb = "restarts at once" if server.is_up else "starts"
                yield f"{server.address} {verb}, disk {disk}", partial(_started, world, server, disk)
    if world.in_flight is not None and world.late is None:
        yield from _delays(world)
    if world.backup_log not in (None, world.log) and not invariants.is_loss_accepted(world):
        yield "the nodes start from an old log", partial(_with_old_log, world)
    if all(server.is_up for server in world.servers):
        yield "the power fails", partial(_without_power, world)
        if world.log.state.group is not None and all(_can_start_with(server, "empty") for server in world.servers):
            yield "all servers restart without their volumes", partial(_without_volumes, world)
        if world.log.is_generation_new and not world.servers[0].fsyncs_always:
            yield "the power fails, and the disks lose the new generation", partial(_without_new_generation, world)
    if _waits_for_servers(world):
        yield "the grace period ends", lambda: world._replace(is_grace_over=True)
    if world.has_used_primary:
        yield "all nodes restart", partial(_restarted_nodes, world)


def _is_unchosen_primary(world: World, server: Server) -> bool:
    """Whether it was the primary under Sentinel, and the group has made no choice yet. The log then lacks its address,
    so the loss of its volume cannot be told from that of a replica's."""
    primary = world.log.primary
    return world.log.state.group is None and primary is not None and primary.run_id.startswith(server.address)


def _waits_for_servers(world: World) -> bool:
    primary = world.accepted_primary(world.log)
    lacks_primary = primary is None or not primary.responds
    return lacks_primary and not world.is_grace_over and not all(server.responds for server in world.servers)


def _restarted_nodes(world: World) -> World:
    return world._replace(in_flight=None, late=None, lagging_log=None, has_used_primary=False, is_grace_over=False)


def _without_power(world: World) -> World:
    return _restarted_nodes(world._replace(servers=tuple(map(Server.stopped, world.servers))))


def _without_volumes(world: World) -> World:
    """The volumes can come back, so no write is lost without a trace."""
    servers = tuple(server.restarted(())._replace(detached=server.on_disk) for server in world.servers)
    return world._replace(servers=servers, may_need_operator=True)


def _without_new_generation(world: World) -> World:
    """`appendfsync everysec` allows that, and the loss of the writes since."""
    world = _without_power(world)
    for server in world.servers:
        if generation_in(server.data) == world.log.generation:
            world = world.with_server(server._replace(data=_data_on(server.data, "old")))
            world = world._replace(untraceable=world.untraceable | writes_in(server.data))
    return world


def _with_old_log(world: World) -> World:
    return _restarted_nodes(world)._replace(
        log=world.backup_log,
        backup_log=None,
        may_need_operator=True,
        untraceable=world.untraceable | world.acknowledged,
        unknown_to_log=world.acknowledged,
        given_up=frozenset(),  # the log has forgotten which copies it must keep
    )


def _faults_of(world: World, server: Server) -> Iterator[Event]:
    name = server.address
    yield f"{name} crashes", lambda: world.with_server(server.stopped())
    if server.fsyncs_always and not server.is_disk_slow:
        yield f"the disk of {name} gets slow", lambda: world.with_server(server._replace(is_disk_slow=True))
    if not any(other.is_disk_full for other in world.servers):
        yield f"the disk of {name} gets full", lambda: world.with_server(server._replace(is_disk_full=True))
    if not server.is_hidden:
        yield f"{name} is hidden from the leader", lambda: world.with_server(server._replace(is_hidden=True))
    if world.source_of(server) is not None:
        lagging = server._replace(is_cut_off=True)
        yield f"{name} lags", lambda: world.with_server(lagging)
        yield f"a full copy to {name} fails", lambda: invariants.overwritten(world, _emptied(server))
        yield f"{name} lags beyond the backlog", lambda: world.with_server(lagging._replace(needs_full_copy=True))
        if _can_start_with(server, "old"):
            yield f"{name} is made to copy a stale server", partial(_with_stale_copy, world, server)
    if world.in_flight is None and world.late is None and server.responds:
        yield from _orders(world, name)


def _emptied(server: Server) -> Server:
    """Redis leaves its old file alone until it has loaded a copy."""
    return server._replace(data=(), old_file=server.on_disk, is_cut_off=True, needs_full_copy=True)


def _with_stale_copy(world: World, server: Server) -> World:
    """Its process and this cluster's mark stay. The model keeps what it had as a detached volume."""
    ids = {"replication_id": "stale", "earlier_replication_id": "", "offset": server.offset + 1}
    stale = server.saved()._replace(data=_data_on(server.data, "old"), detached=server.data, is_cut_off=True, **ids)
    untraceable = world.untraceable | (world.acknowledged if world.log.is_generation_new else set())
    return world.with_server(stale)._replace(may_need_operator=True, untraceable=untraceable)


def _orders(world: World, address: str) -> Iterator[Event]:
    for accepts_loss in (False, True):
        try:
            command = command_for_order(world.observed, world.log.state, address, accepts_loss=accepts_loss)
        except SimpulError:
            continue
        flag = " --accept-loss" if accepts_loss else ""
        ordered = world._replace(may_need_operator=world.may_need_operator or accepts_loss)
        yield f"simpul redis failover {address}{flag}", partial(ordered.proposing, command)
        return


def _delays(world: World) -> Iterator[Event]:
    """A leader keeps nothing in memory that it decides by. So a lost reply is a command that has arrived, and a change
    of leader matters only for what is in flight."""
    delayed = world._replace(in_flight=None, late=world.in_flight)
    if not isinstance(world.in_flight, RoleCommand):
        yield "the proposal is delayed", lambda: delayed
        return
    target = world.at(world.in_flight.address)
    yield "the leader changes, and its command is delayed", lambda: delayed
    if target.responds:
        hidden = target._replace(is_hidden=True)
        yield "the same, and the next leader does not reach that server", lambda: delayed.with_server(hidden)


def repairs(world: World) -> Iterator[Event]:
    """They end a fault, and so are not counted."""
    if world.late is not None:
        yield "the delayed message arrives", partial(_with_late_message, world)
    for server in world.servers:
        if server.is_disk_slow or server.is_disk_full:
            healthy = server._replace(
                is_disk_slow=False, is_disk_full=False, have_copies_failed=False, exits_for_disk=0
            )
            yield f"the disk of {server.address} is healthy again", partial(world.with_server, healthy)
        if not server.is_up and server.exits_for_disk <= EXITS_MAX:
            yield f"{server.address} starts, disk current", lambda server=server: _started(world, server, "current")
        elif server.is_hidden or server.is_cut_off:
            healed = server._replace(is_hidden=False, is_cut_off=False)
            yield f"{server.address} is connected again", lambda healed=healed: world.with_server(healed)


def _with_late_message(world: World) -> World:
    """A set that was proposed before a member needed a full copy counts that member until the leader's next pass."""
    is_set = isinstance(world.late, KeepInSync)
    world = world._replace(late=None).delivered(world.late)
    for member in world.log.members if is_set else ():
        server = world.at(member.address)
        lacks_copy = server.run_id != member.run_id or server.needs_full_copy or server.old_file is not None
        if lacks_copy:
            world = world.with_server(server._replace(is_copy_unnoticed=True))
    return world


def _can_start_with(server: Server, disk: str) -> bool:
    if disk == "detached":
        return server.detached is not None
    if disk == "unflushed" and server.fsyncs_always:
        return False
    return disk == "current" or (server.detached is None and _data_on(server.on_disk, disk) != server.on_disk)


def _data_on(data: Data, disk: str) -> Data:
    """`unflushed` lacks the latest write. `snapshot` is from the start of the current generation, `old` from before."""
    if disk == "unflushed":
        return data[:-1] if data and isinstance(data[-1], str) and generation_in(data) else data
    if disk == "snapshot":
        return data[: data.index(generation_in(data)) + 1] if generation_in(data) else data
    if disk == "old":
        return data[: data.index(generation_in(data))] if generation_in(data) else data
    return () if disk == "empty" else data


def _started(world: World, server: Server, disk: str) -> World:
    server = server._replace(data=server.on_disk)
    data = server.detached if disk == "detached" else _data_on(server.data, disk)
    detached = {"old": server.data, "empty": server.data, "detached": None}.get(disk, server.detached)
    if disk in ("unflushed", "snapshot", "detached") or (disk != "current" and world.log.is_generation_new):
        world = world._replace(
            untraceable=world.untraceable | ((writes_in(server.data) | world.acknowledged) - writes_in(data))
        )
    world = world._replace(may_need_operator=world.may_need_operator or disk != "current")
    return world.with_server(server.restarted(data)._replace(detached=detached))


# Where histories begin


def _unassigned(count: int = 3, *, fsyncs_always: bool = False) -> tuple[Server, ...]:
    return tuple(Server(address, fsyncs_always=fsyncs_always).restarted(()) for address in ADDRESSES[:count])


def _serving(world: World) -> World:
    """In its second generation, so that a disk and a log can be older."""
    first = world.settled()
    command = command_for_order(first.observed, first.log.state, "b", accepts_loss=False)
    second = first._replace(in_flight=command).settled()
    return second._replace(backup_log=second.log)


def _with_lagging_replica(world: World) -> World:
    return world.with_server(world.at("c")._replace(is_cut_off=True))._replace(is_write_due=True).settled()


def _with_disk_of_c(**fault: bool) -> World:
    world = _serving(World(_unassigned(fsyncs_always=True)))
    return world.with_server(world.at("c")._replace(**fault))


def _with_stranger() -> World:
    """The third address leads to a server that is not the group's."""
    world = _serving(World(_unassigned()))
    return world.with_server(world.at("c").restarted((OTHER_PROGRAM,)))._replace(may_need_operator=True)


def _first_start(*data: Data) -> World:
    servers = tuple(server._replace(data=own) for server, own in zip(_unassigned(), data, strict=True))
    return World(servers, may_need_operator=True, given_up=frozenset().union(*map(writes_in, data)))


def _entering(new: World) -> World:
    """The nodes were stopped under Sentinel, and have started with the group's URL. If the primary restarts before it
    is chosen, nothing shows which copy is the best."""
    world = _serving(new)
    log = world.log.applied(ReleaseGroup(world.log.generation, world.log.index))
    return world._replace(log=log, backup_log=None, lagging_log=None, has_used_primary=False, may_need_operator=True)


def _with_backup_replica() -> World:
    world = World(_unassigned())
    return _serving(world.with_server(world.at("c")._replace(is_backup=True)))._replace(may_need_operator=True)


STARTS: dict[str, Callable[[], World]] = {
    "in sync": lambda: _serving(World(_unassigned())),
    "one replica lags": lambda: _with_lagging_replica(_serving(World(_unassigned()))),
    "appendfsync always": lambda: _serving(World(_unassigned(fsyncs_always=True))),
    "empty servers": lambda: World(_unassigned()),
    "empty servers with appendfsync always": lambda: World(_unassigned(fsyncs_always=True)),
    "a slow replica": lambda: _with_disk_of_c(is_disk_slow=True).settled(),
    "a full disk": lambda: _with_disk_of_c(is_disk_full=True),
    "two servers": lambda: _serving(World(_unassigned(2), minimum=0)),
    "minimum 0": lambda: _serving(World(_unassigned(), minimum=0)),
    "priority 0": _with_backup_replica,
    "a wrong address": _with_stranger,
    "entering a group": lambda: _entering(World(_unassigned())),
    "entering a group of two": lambda: _entering(World(_unassigned(2), minimum=0)),
    "first start": lambda: _first_start((), (), ("earlier",)),
    "first start with two data sets": lambda: _first_start(("one",), ("another",), ()),
}
