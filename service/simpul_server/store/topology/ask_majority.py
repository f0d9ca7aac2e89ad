"""Sends a query to several servers concurrently, without waiting for servers that hang."""

import asyncio
from collections.abc import Callable, Coroutine, Sequence
from contextlib import suppress
from typing import Any, TypeVar

from simpul_server.errors import SimpulError
from simpul_server.settings.redis_url import Server
from simpul_server.store.connection.dial import LOOKUP_S, DialError, prepare

Response = TypeVar("Response")
Ask = Callable[[Server], Coroutine[Any, Any, Response]]

RETRY_TIMEOUT_FACTOR = 4


def survey_timeouts(first_s: float, store_timeout_s: float) -> list[float]:
    """The timeout of a survey, and that of a second one if no server has responded. Neither exceeds the store's.

    The first is short, so that lost hosts cost little time. On a busy machine, every TLS handshake can miss it.
    """
    return sorted({min(timeout_s, store_timeout_s) for timeout_s in (first_s, RETRY_TIMEOUT_FACTOR * first_s)})


async def survey(servers: Sequence[Server], ask: Ask[Response], timeout_s: float) -> tuple[list[Response], list[str]]:
    """Returns the responses, and the errors of the other servers. It ends when a majority has responded, when all
    queries have ended, or at the timeout. `ask` may take `timeout_s` to connect after the name lookup, and again for
    the response.

    A majority is enough, because every election needs a majority. Any two majorities overlap, so the newest
    decision is among the responses. If that member is only just learning of it, the caller asks again.
    """
    with suppress(DialError):  # `ask` will find the same error
        await prepare(servers[0])
    asked = {asyncio.ensure_future(ask(server)): server for server in servers}
    running = set(asked)
    total = len(running)
    responses: list[Response] = []
    failures: list[str] = []
    total_s = LOOKUP_S + 2 * timeout_s
    deadline = asyncio.get_running_loop().time() + total_s
    try:
        while running and len(responses) * 2 <= total:
            left_s = deadline - asyncio.get_running_loop().time()
            done, running = await asyncio.wait(running, timeout=left_s, return_when=asyncio.FIRST_COMPLETED)
            if not done:
                failures.append(f"{len(running)} did not respond within {total_s:g} s")
                break
            for task in done:
                try:
                    responses.append(task.result())
                except (DialError, SimpulError, TimeoutError, OSError) as error:
                    failures.append(str(error) or f"{asked[task].address} did not respond within {timeout_s:g} s")
    finally:
        for task in running:
            task.cancel()
        await asyncio.gather(*running, return_exceptions=True)
    return responses, sorted(failures)  # callers log them again whenever their text changes
