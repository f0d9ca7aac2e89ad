"""Tests one server of a replication group for `simpul check`, whatever its role. It changes no role and no data."""

import asyncio
from contextlib import closing
from typing import Any, NamedTuple

from redis.exceptions import AuthenticationError, ResponseError

from simpul_server.error_registry import StoreRightsMissing
from simpul_server.keys import GROUP_IN_SYNC, GROUP_OWNER, Keys
from simpul_server.settings.redis_url import Credentials, RedisUrl
from simpul_server.store.connection.dial import DialError, dial
from simpul_server.store.connection.error_replies import is_lack_of_rights
from simpul_server.store.connection.incarnation import fields_of
from simpul_server.store.connection.offers import Offers, ask_offers
from simpul_server.store.connection.redis_permissions import Rights
from simpul_server.store.durability.replication import replication_of
from simpul_server.store.topology.group_connection import ServerConnection
from simpul_server.store.topology.group_view import ServerView

_CLIENT_NAME = "simpul-check"
_TRY_OWNER_WRITE = ("MSET", GROUP_OWNER, "", GROUP_IN_SYNC)
"""The last value is missing, so Redis checks the permissions for both keys, and then writes nothing."""


class Announcement(NamedTuple):
    """The settings from which a replica's address in the INFO of its primary is made."""

    host: str
    """`replica-announce-ip`. If it is empty, the primary shows the IP address of the connection."""
    port: int


class ReplicationSettings(NamedTuple):
    """How a server connects to its primary."""

    login: Credentials
    """`masteruser` and `masterauth`."""
    is_tls: bool


class CheckedServer(NamedTuple):
    view: ServerView
    offers: Offers
    """What it offers once it is the primary."""
    replicas: tuple[str, ...] = ()
    """The addresses that its connected replicas announce."""
    announcement: Announcement | None = None
    """None if it refuses CONFIG GET."""
    link: ReplicationSettings | None = None
    """None if it refuses CONFIG GET."""
    maxmemory: int = 0
    backlog_size: int | None = None
    """None if INFO does not show it."""


async def check_server(url: RedisUrl, address: str, keys: Keys, timeout_s: float) -> CheckedServer:
    """Raises the errors of `ServerConnection`, and those of `Rights.check`."""
    with closing(_CheckConnection(url, address, keys.partitions[0])) as connection:
        await connection.open(_CLIENT_NAME, timeout_s)
        async with asyncio.timeout(timeout_s):
            return await connection.check(Rights(keys, of_redis_cluster=False), is_tls=url.is_tls)


async def refuses_replica(url: RedisUrl, address: str, login: Credentials, timeout_s: float) -> bool:
    """Whether this server refuses the first steps of a replica with this login. Raises the other errors of `dial`."""
    server = url.server_with_login(address, login)
    try:
        with closing(await dial(server, client_name=_CLIENT_NAME, timeout_s=timeout_s)) as line:
            await line.execute("REPLCONF")  # without arguments, it changes nothing
    except StoreRightsMissing:
        return True
    except DialError as error:
        if isinstance(error.__cause__, AuthenticationError | ResponseError):
            return True
        raise
    return False


class _CheckConnection(ServerConnection):
    async def check(self, rights: Rights, *, is_tls: bool) -> CheckedServer:
        view = await self.view()
        info = await self._call("INFO")
        if view.is_loading:
            return CheckedServer(view, Offers({}, {}))
        await self._call("CLIENT SETNAME", _CLIENT_NAME)
        await self.check_permissions()
        await self._check_owner_write()
        # Redis checks a permission before it refuses a write to a replica.
        untested = await rights.check(self._send_one, self._server)
        offers = await ask_offers(self._send_one, info, untested)
        replication = replication_of(info)
        replicas = tuple(replication.copied) if replication else ()
        fields = fields_of(info)
        return CheckedServer(
            view,
            offers,
            replicas,
            await self._announcement(is_tls=is_tls),
            await self._link_settings(),
            maxmemory=int(fields.get("maxmemory") or 0),
            backlog_size=int(fields["repl_backlog_size"]) if "repl_backlog_size" in fields else None,
        )

    async def _check_owner_write(self) -> None:
        replies = await self._send(*self._in_database_0(_TRY_OWNER_WRITE))
        if any(is_lack_of_rights(str(reply)) or "unknown command" in str(reply) for reply in replies):
            self._reply_in_database_0("MSET", replies)

    async def _send_one(self, *words: Any) -> Any:
        (reply,) = await self._send(words)
        return reply

    async def _announcement(self, *, is_tls: bool) -> Announcement | None:
        names = ("replica-announce-ip", "replica-announce-port", "tls-port" if is_tls else "port")
        replies = await self._send(*(("CONFIG", "GET", name) for name in names))
        if not all(isinstance(reply, list) and len(reply) == 2 for reply in replies):
            return None
        host, announced_port, own_port = ((value or b"").decode(errors="replace") for _, value in replies)
        return Announcement(host, int(announced_port) or int(own_port))

    async def _link_settings(self) -> ReplicationSettings | None:
        """A server that was built without TLS has no setting for it."""
        names = ("masteruser", "masterauth", "tls-replication")
        replies = await self._send(*(("CONFIG", "GET", name) for name in names))
        if not all(isinstance(reply, list) for reply in replies) or not replies[1]:
            return None
        user, password, tls = (b"".join(filter(None, reply[1:])).decode(errors="replace") for reply in replies)
        # Redis does not log in without a password.
        return ReplicationSettings(Credentials(user if password else "", password), is_tls=tls == "yes")
