"""Three Redis servers behind one address, and a node that decides with `primary_rule`.

The operator or Sentinel *intends* one server to be the primary. After each event, the replicas copy their primaries,
the node reacts, and one write is tried. That write is *misplaced* if another server than the intended one acknowledges
it. Time passes only in the event `wait`.

Left out: several nodes, hung servers, races within one reaction, and that the leader asks nobody if Redis has never had
a replica. maintenance_model.py adds lagging replicas and a minimum above 0.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from types import ModuleType
from typing import NamedTuple

from simpul_server.store.connection.incarnation import Incarnation
from simpul_server.store.durability.removal_rule import ADDRESS_MOVE_S
from simpul_server.store.topology import primary_rule
from simpul_server.store.topology.primary_rule import Accepted, Observation

HOSTS = range(3)
Event = tuple
"""The name of a method of World, and its arguments."""


class Server(NamedTuple):
    is_up: bool = False
    follows: int | None = None
    replication_id: str = ""
    earlier_id: str = ""
    has_replicated: bool = False
    has_generation: bool = False
    detached_as: str = ""
    """Either "replica" or "backup", if the operator has made it a primary that is not meant to be used."""
    has_own_replica: bool = False
    """Whether a replica outside the three hosts follows it."""
    # What the log says about this process:
    is_accepted: bool = False
    was_replaced: bool = False
    is_in_sync: bool = False
    is_backup: bool = False


@dataclass(unsafe_hash=True, slots=True)
class World:
    servers: tuple[Server, ...]
    are_replicas_reachable: bool
    intended: int = 0
    address: tuple[int, ...] = (0,)
    """The hosts behind it. One dial reaches the first primary among them, and several dials reach all."""
    link: int | None = 0
    accepted_id: str = "1"
    in_sync_hosts: tuple[int, ...] = ()
    accepted_host: int | None = None
    """If the node knows the accepted primary's own address."""
    since_contact_s: float = 0
    refused: int | None = None
    """The host that the node has reached, and may not use."""
    is_write_acknowledged: bool = True

    @classmethod
    def with_replicas(cls, count: int, *, reachable: bool = True) -> "World":
        primary = Server(is_up=True, replication_id="1", has_generation=True, is_accepted=True)
        others = (Server(is_up=True, follows=0) if host <= count else Server() for host in HOSTS[1:])
        return cls((primary, *others), reachable).after(("wait",))

    def after(self, *events: Event, rule: ModuleType = primary_rule) -> "World":
        world = replace(self)
        for name, *arguments in events:
            getattr(world, name)(*arguments)
            world._replicate()
            world._react(rule, ADDRESS_MOVE_S if name == "wait" else 0)
            world._renumber_ids()
        return world

    @property
    def is_write_misplaced(self) -> bool:
        return self.is_write_acknowledged and self.link != self.intended

    def is_primary(self, host: int | None) -> bool:
        return host is not None and self.servers[host].is_up and self.servers[host].follows is None

    def at_address(self) -> list[int]:
        return [host for host in self.address if self.is_primary(host)]

    def rivals(self) -> list[int]:
        return [host for host in HOSTS if host != self.intended and self.is_primary(host)]

    def events(self) -> Iterator[Event]:
        yield from (("disconnect",), ("restart_node",), ("wait",))
        for host, server in enumerate(self.servers):
            if server.is_up:
                yield "kill", host
            if server.replication_id:
                yield from (("restart", host, data) for data in ("rdb", "aof", "empty"))
                yield from (("point_to", host), ("balance_from", host))
            if host == self.intended:
                continue
            if server.follows is None:
                yield "attach", host
            else:
                yield from ((name, host) for name in ("promote", "fail_over", "detach", "detach_backup"))
            if not server.is_up and self.is_primary(self.intended):
                yield "move_to_copy", host

    # The events

    def wait(self) -> None:
        """A minute passes."""

    def disconnect(self) -> None:
        self.link = None

    def restart_node(self) -> None:
        self.link, self.accepted_host, self.since_contact_s = None, None, 0

    def point_to(self, host: int) -> None:
        self.address = (host,)

    def balance_from(self, host: int) -> None:
        self.address = (*HOSTS[host:], *HOSTS[:host])

    def kill(self, host: int) -> None:
        old = self.servers[host]
        self._put(host, Server(replication_id=old.replication_id, has_generation=old.has_generation))
        if self.link == host:
            self.link = None

    def restart(self, host: int, data: str) -> None:
        """It starts as a primary."""
        self.kill(host)
        old = self.servers[host]
        earlier_id = old.replication_id if data == "rdb" else ""
        has_generation = old.has_generation and data != "empty"
        self._change(host, is_up=True, replication_id="new", earlier_id=earlier_id, has_generation=has_generation)

    def attach(self, host: int) -> None:
        self._change(host, is_up=True, follows=self.intended, is_backup=False, detached_as="", has_own_replica=False)

    def detach(self, host: int) -> None:
        self._stop_following(host)
        self._change(host, detached_as="replica")

    def detach_backup(self, host: int) -> None:
        """As the manual says: first it leaves the set with priority 0. That needs a leader which sees the replica."""
        is_seen = self.are_replicas_reachable and self.servers[host].follows == self.link
        self.detach(host)
        if is_seen:
            self._change(host, is_in_sync=False, is_backup=True, detached_as="backup")

    def promote(self, host: int) -> None:
        self._stop_following(host)
        self.intended = host
        for other in HOSTS:
            if self.servers[other].follows is not None:
                self.attach(other)

    def fail_over(self, host: int) -> None:
        self.promote(host)
        self.point_to(host)

    def move_to_copy(self, host: int) -> None:
        """The node is disconnected while a tool copies the data."""
        self.restart(host, "aof")
        self._change(host, has_generation=self.servers[self.intended].has_generation)
        self.intended, self.link = host, None
        self.point_to(host)

    def repair(self) -> None:
        """The intended primary runs, all other servers follow it, and the address leads to it."""
        if not self.servers[self.intended].is_up:
            self.restart(self.intended, "aof")
        for host in HOSTS:
            if host != self.intended and self.servers[host].is_up:
                self.attach(host)
        self.point_to(self.intended)

    # Redis

    def _put(self, host: int, server: Server) -> None:
        self.servers = (*self.servers[:host], server, *self.servers[host + 1 :])

    def _change(self, host: int, **fields) -> None:
        self._put(host, self.servers[host]._replace(**fields))

    def _stop_following(self, host: int) -> None:
        earlier_id = self.servers[host].replication_id
        self._change(host, follows=None, replication_id="new", earlier_id=earlier_id, was_replaced=False)

    def _replicate(self) -> None:
        for host, server in enumerate(self.servers):
            if self.is_primary(server.follows):
                source = self.servers[server.follows]
                data = {"replication_id": source.replication_id, "has_generation": source.has_generation}
                self._change(host, **data, earlier_id="", has_replicated=True)

    def _renumber_ids(self) -> None:
        """Worlds that differ only in the names of ids become equal."""
        names = {"": "", self.accepted_id: "1"}
        self.accepted_id = "1"
        for host, server in enumerate(self.servers):
            current = names.setdefault(server.replication_id, str(len(names)))
            earlier = names.setdefault(server.earlier_id, str(len(names)))
            if (current, earlier) != (server.replication_id, server.earlier_id):
                self._change(host, replication_id=current, earlier_id=earlier)

    def observe(self, host: int, own_address: str = "") -> Observation:
        server = self.servers[host]
        role = "master" if server.follows is None else "slave"
        identity = Incarnation(str(host), server.replication_id, server.earlier_id, role, "", loading=False)
        was_promoted = server.has_replicated and bool(server.earlier_id)
        return Observation(identity, was_promoted, "ours", int(server.has_generation), own_address=own_address)

    # The node

    def _accepted(self) -> Accepted:
        by_run_id = {str(host): server for host, server in enumerate(self.servers)}
        verified = by_run_id if self.are_replicas_reachable else {}
        return Accepted(
            cluster_id="ours",
            generation=1,
            run_id=next((run_id for run_id, server in by_run_id.items() if server.is_accepted), "ended"),
            replication_id=self.accepted_id,
            in_sync_run_ids=tuple(run_id for run_id, server in verified.items() if server.is_in_sync),
            backup_run_ids=tuple(run_id for run_id, server in verified.items() if server.is_backup),
        )

    def _react(self, rule: ModuleType, waited_s: float) -> None:
        host = self.link if self.is_primary(self.link) else next(iter(self.at_address()), None)
        if self.link is None:
            self.since_contact_s = max(self.since_contact_s, waited_s)
        self.link, self.refused, self.is_write_acknowledged = None, None, False
        if host is None:
            return
        at_address, accepted = [self.observe(other) for other in self.at_address()], self._accepted()
        has_intact_set = {self.servers[member].follows for member in self.in_sync_hosts} == {host}
        connected = self.observe(host)._replace(has_intact_set=has_intact_set)
        if better := rule.better_primary(connected, at_address, accepted):
            host = int(better.identity.run_id)
        objection = rule.objection(
            self.observe(host),
            at_address + self._ask_known_servers(host),
            accepted,
            was_replaced=self.servers[host].was_replaced,
            since_contact_s=self.since_contact_s,
            refused_for_s=waited_s,
        )
        if objection is not None:
            self.refused = host
            return
        if not self.observe(host).identity.is_same(accepted.run_id, accepted.replication_id):
            if self.observe(host).lacks_replicas:
                return  # Redis refuses the new fence
            self._begin_generation(host)
        self.link, self.since_contact_s = host, 0
        self._keep_in_sync(waited_s)

    def _ask_known_servers(self, candidate: int) -> list[Observation]:
        known = {*self.in_sync_hosts, self.accepted_host}
        if self.servers[candidate].was_replaced:
            known |= {host for host in HOSTS if self.servers[host].follows == candidate}
        responding = [host for host in HOSTS if self.are_replicas_reachable and self.servers[host].is_up]
        return [self.observe(host, f"host {host}") for host in responding if host in known]

    def _begin_generation(self, primary: int) -> None:
        if not self.servers[primary].is_accepted:
            self.accepted_host = primary if self.servers[primary].is_in_sync else None
        for host, server in enumerate(self.servers):
            was_accepted = server.is_accepted and server.replication_id == self.accepted_id
            self._change(
                host,
                is_accepted=host == primary,
                was_replaced=host != primary and (server.was_replaced or was_accepted),
                has_generation=primary in (host, server.follows),
                is_in_sync=False,
                is_backup=False,
            )
        self.accepted_id = self.servers[primary].replication_id

    def _keep_in_sync(self, waited_s: float) -> None:
        """A promoted member stays for a minute if the leader can ask it, and writes wait meanwhile."""
        may_stay = self.are_replicas_reachable and waited_s < ADDRESS_MOVE_S
        staying = [host for host in HOSTS if may_stay and self.servers[host].is_in_sync and self.is_primary(host)]
        self.in_sync_hosts = tuple(host for host in HOSTS if host in staying or self.servers[host].follows == self.link)
        for host in HOSTS:
            self._change(host, is_in_sync=host in self.in_sync_hosts)
        self.is_write_acknowledged = not staying


class Transition(NamedTuple):
    before: World
    after: World
    history: tuple[Event, ...]
    """One of the shortest that end with this transition."""

    @property
    def event(self) -> str:
        return self.history[-1][0]


def transitions(
    start: World, events_max: int, is_allowed: Callable[[Transition], bool] = lambda _: True
) -> Iterator[Transition]:
    """Every step of every history of allowed events. Histories that reach the same world are continued only once."""
    seen, frontier = {start}, {start: ()}
    for _ in range(events_max):
        worlds, frontier = frontier, {}
        for world, history in worlds.items():
            for event in world.events():
                step = Transition(world, world.after(event), (*history, event))
                if not is_allowed(step):
                    continue
                yield step
                if step.after not in seen:
                    seen.add(step.after)
                    frontier[step.after] = step.history
