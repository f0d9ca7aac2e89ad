"""The part of `simpul check` that tests whether each server of a group could replicate the others.

The primary is tested too, because it becomes a replica in the next failover.
"""

from collections.abc import Iterator, Mapping

from simpul_server.settings.redis_url import RedisUrl
from simpul_server.store.group_check import CheckedServer, refuses_replica
from simpul_server.store.replication_buffers import MB, backlog_mb

_HOW_TO_CHANGE = "docs/operate/redis-settings.md#change-a-setting"

Servers = Mapping[str, CheckedServer]
"""Those that respond, by address."""


async def link_fault(url: RedisUrl, server: CheckedServer, servers: Servers, timeout_s: float) -> str:
    """Why `server` could not replicate another, and what to do; empty if it could, or hides its settings.

    Raises one of CONNECTION_ERRORS.
    """
    others = [address for address, other in servers.items() if other.view.run_id != server.view.run_id]
    if server.link is None or not others:
        return ""
    if server.link.is_tls != url.is_tls:
        cause, value = ("expect", "yes") if url.is_tls else ("have no", "no")
        return f"it cannot be a replica, because the others {cause} TLS. Set tls-replication {value}: {_HOW_TO_CHANGE}"
    login = server.link.login
    refusing = ", ".join([address for address in others if await refuses_replica(url, address, login, timeout_s)])
    if not refusing:
        return ""
    if not login.password:
        return (
            f"it has no masterauth, so it cannot be a replica of {refusing}. Set masterauth to their password, and "
            f"masteruser unless that is the default user's: {_HOW_TO_CHANGE}"
        )
    return (
        f"its masterauth for the user {login.user or 'default'} is refused by {refusing}, so it cannot be a replica "
        "there. Correct masterauth and masteruser, or that user: docs/reference/redis-user.md#the-replication-link"
    )


def untested_links(servers: Servers) -> Iterator[str]:
    """A working link proves a replica's settings."""
    hidden = [address for address, server in servers.items() if server.link is None and not server.view.is_linked]
    if hidden and len(servers) > 1:
        yield (
            f"without CONFIG GET, masterauth and tls-replication of {', '.join(hidden)} are untested. To test them, "
            "run this check with an administrator's login in the URL"
        )


def backlog_warnings(servers: Servers) -> Iterator[str]:
    """One warning for all servers that need the same size."""
    addresses_by_size: dict[str, list[str]] = {}
    for address, server in servers.items():
        if server.backlog_size is not None and server.backlog_size < backlog_mb(server.maxmemory) * MB:
            size = f"{backlog_mb(server.maxmemory)}mb"
            addresses_by_size.setdefault(size, []).append(address)
    for size, addresses in addresses_by_size.items():
        yield (
            f"the replication backlog of {', '.join(addresses)} is small. A replica that stalls for a few seconds then "
            f"needs a full copy, and after a failover writes wait for it. Run `CONFIG SET repl-backlog-size {size}` "
            f"there, and put that setting into the configuration. The backlog counts as used memory: {_HOW_TO_CHANGE}"
        )
