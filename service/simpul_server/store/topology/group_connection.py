"""Connections to single servers of a replication group: to read a server's state, and to change its role."""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Iterable
from contextlib import closing
from ipaddress import ip_address
from math import inf
from typing import Any

import hiredis

from simpul_server.errors import SimpulError
from simpul_server.keys import GROUP_IN_SYNC, GROUP_OWNER, Partition
from simpul_server.runtime import system_calls
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.host_lookup import is_ip_address, look_up
from simpul_server.settings.redis_url import RedisUrl, Server, split
from simpul_server.store.connection.dial import ADDRESS_AGE_S_MAX, DialError, Line, dial
from simpul_server.store.connection.error_replies import is_lack_of_rights
from simpul_server.store.connection.incarnation import fields_of
from simpul_server.store.connection.multiplexer import Multiplexer
from simpul_server.store.topology.group_view import Marks, ServerView, view_of

TIMEOUT_S = 2.0
NAME_CHECK_S = 2.0
"""How often the leader checks that a server's name still leads to the process at the other end of its connection."""
RECENT_LOOKUP_S = 0.25
"""The result of a lookup confirms a new connection for this long. No server takes over an IP address that quickly."""
CONNECTION_ERRORS = (DialError, SimpulError, TimeoutError)
"""What the coroutines of this module raise."""

_ROLE_CLIENT = "simpul-roles-"
"""With the cluster's id, this begins the name of every connection that may change a role."""
_COUNT_SENTINELS = ("PUBSUB", "NUMSUB", "__sentinel__:hello")
_ROLE_PROBES = {
    "REPLICAOF": ("REPLICAOF", "127.0.0.1", "no-port"),
    "CLIENT ID": ("CLIENT", "ID"),
    "CLIENT LIST": ("CLIENT", "LIST", "TYPE", "master"),
    "CLIENT KILL": ("CLIENT", "KILL", "ID", 2**62),
    "WAIT": ("WAIT", "no-number", 1),
}
"""The commands that a failover needs, each with a call that changes nothing."""
_TRANSIENT_ERRORS = ("BUSY", "LOADING")
_ALLOW_COMMANDS = "Allow what docs/reference/redis-user.md lists for a group"
_PUBLISH_OWNER = """
redis.pcall("PERSIST", KEYS[1])
return redis.pcall("MSET", KEYS[1], ARGV[1], KEYS[2], ARGV[2])
"""
"""Redis checks `maxmemory` only until a script's first write. PERSIST counts as one, and needs no memory."""

Command = tuple[Any, ...]


class CommandRefused(DialError):
    """The server responds, but its settings keep the nodes from managing it."""


class ServerConnection:
    """A connection to one process. Once it has ended, it is never opened again."""

    def __init__(self, url: RedisUrl, address: str, partition: Partition) -> None:
        """`partition`: the one whose keys stand for all data of the cluster."""
        self.is_lost = asyncio.Event()
        self._server: Server = url.server(address)
        self._database = int(dict(url.options).get("db", 0))
        self._read_marks = ("MGET", partition.cluster, partition.fence, partition.rounds)
        self._line: Line | None = None
        self._ip_address = ""
        self._fsyncs_always = False
        self._multiplexer = Multiplexer(
            address=address, in_flight_max=100, timeout_s=TIMEOUT_S, on_lost=lambda _: self.is_lost.set()
        )

    async def open(self, client_name: str, timeout_s: float, *, address_age_s_max: float = ADDRESS_AGE_S_MAX) -> None:
        self._line = await dial(
            self._server, client_name=client_name, timeout_s=timeout_s, address_age_s_max=address_age_s_max
        )
        transport = self._line.detach()
        self._ip_address, *_ = transport.get_extra_info("peername") or ("",)
        self._multiplexer.attach(transport)

    def close(self) -> None:
        self._multiplexer.close("the node closed the connection")
        if self._line is not None:
            self._line.close()
        self.is_lost.set()

    async def view(self) -> ServerView:
        """Reads the server's state. It shows the effect of every earlier command on this connection."""
        read_owner = self._in_database_0(("MGET", GROUP_OWNER, GROUP_IN_SYNC))
        replies = await self._send(("INFO",), ("PING",), _COUNT_SENTINELS, self._read_marks, *read_owner)
        info_reply, pong, sentinels, own_marks, *owner_replies = replies
        info, marks = fields_of(self._checked("INFO", info_reply)), Marks()
        if info.get("loading") != "1":
            values = [*self._checked("MGET", own_marks), *self._reply_in_database_0("MGET", owner_replies)]
            marks = Marks(*((value or b"").decode(errors="replace") for value in values))
        try:
            return view_of(
                self._server.address,
                info,
                marks,
                refuses_writes_for_disk=str(pong).startswith("MISCONF"),
                has_sentinel=self._checked("PUBSUB NUMSUB", sentinels)[1] > 0,
                fsyncs_always=self._fsyncs_always,
            )
        except KeyError as error:
            raise CommandRefused(f"INFO of {self._server.address} lacks {error}, which a group needs") from None

    async def check_permissions(self) -> None:
        """Raises CommandRefused if the server would refuse a command of a failover."""
        for name, reply in zip(_ROLE_PROBES, await self._send(*_ROLE_PROBES.values()), strict=True):
            error = str(reply) if isinstance(reply, hiredis.ReplyError) else ""
            if is_lack_of_rights(error) or "unknown" in error.lower() or "not allowed" in error:
                self._checked(name, reply)

    async def _call(self, name: str, *arguments: Any) -> Any:
        (reply,) = await self._send((*name.split(), *arguments))
        return self._checked(name, reply)

    async def _send(self, *commands: Command) -> list[Any]:
        return await asyncio.gather(*self._multiplexer.send_together([*map(hiredis.pack_command, commands)]))

    def _in_database_0(self, command: Command) -> list[Command]:
        """A role concerns the whole server, so clusters in different databases must see the same owner."""
        return [("SELECT", 0), command, ("SELECT", self._database)] if self._database else [command]

    def _reply_in_database_0(self, name: str, replies: list[Any]) -> Any:
        if not self._database:
            return self._checked(name, replies[0])
        self._checked("SELECT", replies[0])
        return self._checked(name, replies[1])

    def _checked(self, name: str, reply: Any) -> Any:
        if not isinstance(reply, hiredis.ReplyError):
            return reply
        refusal = f"{self._server.address} refuses {name} ({str(reply).rstrip('. ')})"
        if str(reply).startswith(_TRANSIENT_ERRORS):
            raise DialError(refusal)
        if str(reply).startswith("MASTERDOWN"):
            raise CommandRefused(f"{refusal}. Set replica-serve-stale-data yes, so that its data can be compared")
        raise CommandRefused(f"{refusal}. {_ALLOW_COMMANDS}")


class RoleConnection(ServerConnection):
    """The only connection over which a leader changes the role of a server.

    REPLICAOF carries no term, and can be delayed for any time, in a paused leader or in the network. If it arrived
    after the next leader's failover, it could erase the new primary. So a leader first names its connection, then
    confirms that it still leads, and then closes the cluster's older connections. A deposed leader either fails the
    confirmation, or has an older connection than its successor.

    The leader tells the other servers to replicate a name, so that name must lead to the process that it has judged.
    Containers that restart together can swap their IP addresses. So this connection never uses a remembered address,
    checks its name once it is open, and ends when its name leads elsewhere.
    """

    def __init__(self, url: RedisUrl, address: str, partition: Partition, cluster_id: str) -> None:
        super().__init__(url, address, partition)
        self.other_clusters: set[str] = set()
        """The ids of other clusters that had such a connection to this server when this one was opened."""
        self._cluster_id = cluster_id
        self.name = f"{_ROLE_CLIENT}{cluster_id}:{system_calls.token(8)}"
        self._name_checked_at_s = steady_s()

    async def take_control(
        self, confirm_leadership: Callable[[], Awaitable[None]], own_names: Callable[[], Collection[str]]
    ) -> None:
        """Opens the connection. `own_names` are this leader's open ones, because a server may have two addresses."""
        await self.open(self.name, TIMEOUT_S, address_age_s_max=0)
        await self._confirm_name()
        await self._call("CLIENT SETNAME", self.name)  # `dial` ignores a refusal, and prefers a name in the URL
        await self.check_permissions()
        (appendfsync,) = await self._send(("CONFIG", "GET", "appendfsync"))  # the user need not be allowed that
        self._fsyncs_always = appendfsync == [b"appendfsync", b"always"]
        own_id = await self._call("CLIENT ID")
        await confirm_leadership()
        for client_id, name in _role_clients(await self._call("CLIENT LIST", "TYPE", "normal")):
            cluster_id = name.removeprefix(_ROLE_CLIENT).partition(":")[0]
            if cluster_id != self._cluster_id:
                self.other_clusters.add(cluster_id)
            elif client_id < own_id and name not in own_names():
                await self._call("CLIENT KILL", "ID", client_id)

    async def view(self) -> ServerView:
        if steady_s() - self._name_checked_at_s >= NAME_CHECK_S:
            self._name_checked_at_s = steady_s()
            if await self._has_name_moved():
                raise DialError(f"its name no longer leads to {self._ip_address}")
        return await super().view()

    async def _confirm_name(self) -> None:
        """An attempt to reach a server that has just stopped stays pending, and succeeds if another server gets its IP
        address. That server would count twice, so the leader would not wait for the stopped one."""
        try:
            if await self._does_name_lead_here(age_s_max=RECENT_LOOKUP_S):
                return
        except OSError as error:
            raise DialError(f"its name may no longer lead to {self._ip_address}: {error}") from error
        raise DialError(f"its name no longer leads to {self._ip_address}")

    async def _has_name_moved(self) -> bool:
        try:
            return not await self._does_name_lead_here(age_s_max=inf)
        except OSError:
            return False  # an outage of DNS must not look like a lost server

    async def _does_name_lead_here(self, *, age_s_max: float) -> bool:
        """Raises OSError if the name has no address."""
        host, _ = split(self._server.address)
        if is_ip_address(host):
            return True  # it cannot move, but can differ from the peer's address, as 0.0.0.0 does
        addresses = await look_up(host, age_s_max=age_s_max)
        return _without_interface(self._ip_address) in map(_without_interface, addresses)

    async def replicate(self, address: str) -> None:
        """Makes the server replicate `address`, which can erase its data. An empty address makes it a primary."""
        await self._call("REPLICAOF", *(split(address) if address else ("NO", "ONE")))

    async def publish_owner(self, in_sync: str) -> str:
        """Writes this cluster's id and these run ids into a primary, also above `maxmemory`.

        Returns the server's refusal and what to do about it; empty if it has accepted the write.
        """
        write = ("EVAL", _PUBLISH_OWNER, 2, GROUP_OWNER, GROUP_IN_SYNC, self._cluster_id, in_sync)
        replies = await self._send(*self._in_database_0(write))
        error = next((str(reply) for reply in replies if isinstance(reply, hiredis.ReplyError)), "")
        if not error:
            return ""
        remedy = _ALLOW_COMMANDS if is_lack_of_rights(error) else "Remove that cause"
        return (
            f"{self._server.address} refuses to store the list of servers in sync ({error.rstrip('. ')}). "
            f"{remedy}, because readiness probes read that list"
        )


def _without_interface(address: str) -> str:
    """An IP address in one spelling."""
    return address and str(ip_address(address.partition("%")[0]))


def _role_clients(client_list: bytes) -> Iterable[tuple[int, str]]:
    for line in client_list.decode(errors="replace").splitlines():
        if f" name={_ROLE_CLIENT}" in line:
            fields = dict(word.partition("=")[::2] for word in line.split())
            yield int(fields["id"]), fields["name"]


async def survey_group(
    url: RedisUrl, addresses: Collection[str], partition: Partition, *, client_name: str, timeout_s: float
) -> dict[str, ServerView | Exception]:
    """Asks these servers once, on new connections. A server that gives no view has one of CONNECTION_ERRORS."""

    async def ask(address: str) -> ServerView | Exception:
        try:
            with closing(ServerConnection(url, address, partition)) as connection:
                async with asyncio.timeout(timeout_s):
                    await connection.open(client_name, timeout_s)
                    return await connection.view()
        except CONNECTION_ERRORS as error:
            return error

    return dict(zip(addresses, await asyncio.gather(*map(ask, addresses)), strict=True))


def describe_error(error: Exception) -> str:
    """One of CONNECTION_ERRORS as a part of a sentence."""
    text = error.fields.get("reason", error.detail) if isinstance(error, SimpulError) else str(error)
    return str(text).rstrip(".") or "no response in time"
