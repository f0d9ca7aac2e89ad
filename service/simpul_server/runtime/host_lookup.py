"""Looks up host names, with only one query at a time for each name.

If a name server does not respond, a query blocks a thread for 10 s or more, and an event loop has few threads for all
queries. Repeated attempts to connect to a host that is gone would use all of them. Then no other host could be reached
by name.
"""

import asyncio
import socket
import threading
from concurrent.futures import Future
from ipaddress import ip_address

_in_flight: dict[str, "Future[OSError | None]"] = {}
"""Queries in flight, by name. The result is the reason why a name has no address."""


async def look_up(host: str) -> None:
    """Return once the name has an address. The connection then looks it up again, and gets the result at once.

    Raises OSError if it has none.
    """
    if not host or _is_address(host):
        return
    query = _in_flight.get(host)
    if query is None:
        query = _in_flight[host] = Future()
        # This is a daemon thread, so a node that stops does not wait for it.
        threading.Thread(target=_resolve, args=(host, query), name=f"lookup of {host}", daemon=True).start()
    await asyncio.wait([asyncio.wrap_future(query)])
    if (error := query.result()) is not None:
        raise error


def _resolve(host: str, query: "Future[OSError | None]") -> None:
    failure = None
    try:
        socket.getaddrinfo(host, None)
    except OSError as error:
        failure = error
    del _in_flight[host]
    query.set_result(failure)


def _is_address(host: str) -> bool:
    try:
        ip_address(host)
    except ValueError:
        return False
    return True
