"""Looks up host names, so that a slow name server uses up neither threads nor the deadlines of requests.

If a name server does not respond, a query blocks a thread for 10 s or more, and an event loop has few threads for all
queries. So each name has only one query at a time, in a thread of its own. The query continues after its caller has
given up, and its result is used while the next query is slow.
"""

import asyncio
import socket
import ssl
import threading
from collections.abc import Awaitable, Callable, Sequence
from concurrent.futures import Future
from ipaddress import ip_address
from math import inf
from typing import Any, NamedTuple, TypeVar

from aiohappyeyeballs import AddrInfoType, start_connection

from simpul_server.runtime.clock import steady_s

SLOW_S = 0.05
"""After this many seconds, a query counts as slow."""
NEXT_ADDRESS_S = 0.05
"""How long an address may be silent before the next one is tried too. Some callers have only 0.2 s for all."""
_NAMES_MAX = 1_000

Connected = TypeVar("Connected")


class _Result(NamedTuple):
    outcome: list[str] | OSError
    at: float


_in_flight: dict[str, Future[_Result]] = {}
_previous: dict[str, _Result] = {}


async def look_up(host: str, *, age_s_max: float = inf) -> list[str]:
    """The IP addresses of a name. If the query is slow, the previous result counts, unless it is older than
    `age_s_max`. Raises OSError if the name has no address.
    """
    if not host or is_ip_address(host):
        return [host]
    query = _in_flight.get(host)
    if query is None:
        query = _in_flight[host] = Future()
        # This is a daemon thread, so a node that stops does not wait for it.
        threading.Thread(target=_resolve, args=(host, query), name=f"lookup of {host}", daemon=True).start()
    previous = _previous.get(host)
    fallback = previous if previous and steady_s() - previous.at <= age_s_max else None
    await asyncio.wait([asyncio.wrap_future(query)], timeout=SLOW_S if fallback else None)
    result = fallback if fallback and not query.done() else query.result()
    if isinstance(result.outcome, OSError):
        raise result.outcome.with_traceback(None)
    return result.outcome


async def connect_to_any(
    addresses: Sequence[str], port: int, connect: Callable[..., Awaitable[Connected]]
) -> Connected:
    """Connects to the first address that responds. `connect` gets the keywords `host` and `port`, or `sock`, as
    `asyncio.open_connection` takes them.

    Raises OSError, which is ConnectionRefusedError only if all have refused.
    """
    if len(addresses) == 1:
        return await connect(host=addresses[0], port=port)
    candidates = [_address_info(address, port) for address in addresses]
    errors: list[OSError] = []
    while candidates:
        try:
            sock, winner = await _race(candidates)
        except OSError as error:
            errors.append(error)
            break
        try:
            return await connect(sock=sock)
        except ssl.SSLError:
            raise  # the server was reached
        except OSError as error:
            errors.append(error)
            candidates.remove(winner)
    raise errors[0]


async def _race(candidates: Sequence[AddrInfoType]) -> tuple[socket.socket, AddrInfoType]:
    """Opens one TCP connection. A lost host does not refuse but is silent, so the attempts overlap."""
    attempts: dict[socket.socket, AddrInfoType] = {}

    def new_socket(candidate: AddrInfoType) -> socket.socket:
        sock = socket.socket(*candidate[:3])
        attempts[sock] = candidate
        return sock

    try:
        sock = await start_connection(candidates, happy_eyeballs_delay=NEXT_ADDRESS_S, socket_factory=new_socket)
    except RuntimeError as error:  # uvloop reports some failed connections this way
        raise OSError(str(error)) from error
    return sock, attempts[sock]


def _address_info(address: str, port: int) -> AddrInfoType:
    if ":" not in address:
        return socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP, "", (address, port)
    host, _, interface = address.partition("%")
    return socket.AF_INET6, socket.SOCK_STREAM, socket.IPPROTO_TCP, "", (host, port, 0, int(interface or 0))


def _resolve(host: str, query: Future[_Result]) -> None:
    outcome: list[str] | OSError
    try:
        outcome = [_address_text(info[4]) for info in socket.getaddrinfo(host, None, type=socket.SOCK_STREAM)]
    except OSError as error:
        outcome = error
    except UnicodeError as error:
        outcome = OSError(f"{host!r} is not a valid host name: {error}")
    if len(_previous) >= _NAMES_MAX:
        _previous.clear()
    result = _previous[host] = _Result(outcome, steady_s())
    del _in_flight[host]
    query.set_result(result)


def _address_text(socket_address: tuple[Any, ...]) -> str:
    """A link-local IPv6 address needs the number of its interface."""
    interface = socket_address[3] if len(socket_address) == 4 else 0
    return f"{socket_address[0]}%{interface}" if interface else str(socket_address[0])


def is_ip_address(host: str) -> bool:
    try:
        ip_address(host)
    except ValueError:
        return False
    return True
