"""Sends the requests of the async client: connections, retries, and the tasks that belong to an event loop."""

from __future__ import annotations

import asyncio
import ssl
from collections.abc import Mapping, Sequence
from contextlib import nullcontext, suppress
from types import TracebackType
from typing import TYPE_CHECKING
from weakref import WeakKeyDictionary, WeakSet

import aiohttp
from yarl import URL

from simpul import tracing
from simpul.aio.publisher import Publisher
from simpul.aio.silent_nodes import SilentNodes
from simpul.aio.worker import run_workers
from simpul.api_key import find_key, headers_with
from simpul.argument_names import explains_arguments
from simpul.batching import publisher_of
from simpul.call import GIVEN_BACK_WITHIN_S, LIST_NODES, Answer, Call, Reply, Steps
from simpul.certificate_authority import Authority, context_of
from simpul.error import SimpulError
from simpul.message import Source
from simpul.nodes import LOOK_WITHIN_S, nodes_at
from simpul.retry_policy import Exchange
from simpul.seconds import require_seconds, warn_of_hours
from simpul.silent_nodes import ANSWERS_WITHIN_S, LIVES, is_watched
from simpul.topic_settings import DeclaredSettings
from simpul.worker_options import RegisteredWorker

if TYPE_CHECKING:
    from typing import Self

_CLOSED = (aiohttp.ServerDisconnectedError, aiohttp.ClientOSError, aiohttp.ClientPayloadError)
"""Errors that aiohttp raises when a node has closed the connection after a request was sent."""


class _LoopState:
    """The connections and tasks that belong to one event loop."""

    def __init__(self, loop: asyncio.AbstractEventLoop, headers: Mapping[str, str], tls: ssl.SSLContext | None) -> None:
        self.loop = loop
        self.session = aiohttp.ClientSession(
            headers=headers,
            connector=aiohttp.TCPConnector(limit=0, ssl=tls or True),
            cookie_jar=aiohttp.DummyCookieJar(),
            skip_auto_headers=("User-Agent", "Accept", "Accept-Encoding"),
            auto_decompress=False,
        )
        self.silent_nodes = SilentNodes(self._lives)
        self.publishers: dict[str, Publisher] = {}
        self.sending_settings = asyncio.Lock()

    async def close(self) -> None:
        self.silent_nodes.stop()
        await self.session.close()

    async def _lives(self, node: str) -> bool:
        try:
            async with self.session.get(node + LIVES.path, timeout=aiohttp.ClientTimeout(total=ANSWERS_WITHIN_S)):
                return True
        except (aiohttp.ClientError, TimeoutError, OSError):
            return False


@explains_arguments
class AsyncBaseClient:
    def __init__(
        self,
        urls: str | Sequence[str] | None = None,
        *,
        key: str | None = None,
        timeout: float = 10.0,
        tls: Authority | None = None,
    ) -> None:
        self._nodes = nodes_at(urls)
        self._timeout_s = require_seconds(timeout)
        warn_of_hours("timeout", timeout, "A call takes that long if no node answers.")
        self._tls = context_of(tls)
        self._headers = {"Content-Type": "application/json", **headers_with(find_key(key))}
        self._loops: WeakKeyDictionary[asyncio.AbstractEventLoop, _LoopState] = WeakKeyDictionary()
        self._latest: _LoopState | None = None
        """The state of the loop that made the last call, because this is faster than a look-up in the dictionary."""
        self._looking: asyncio.Task[None] | None = None
        self._targets: dict[tuple[str, str], URL] = {}
        self._workers: list[RegisteredWorker] = []
        self._declared = DeclaredSettings()
        clients.add(self)

    async def run_workers(self) -> None:
        """Run the functions decorated with `topic.worker` until SIGTERM, Ctrl-C, or a cancel of this task.

        The workers then finish the messages that they are handling, and give back those that they have only fetched.
        """
        await run_workers(self, self._workers)

    async def close(self) -> None:
        """Close the connections of this event loop. You can use the client again afterwards."""
        own = self._loops.pop(asyncio.get_running_loop(), None)
        self._latest = None
        if self._looking is not None:
            self._looking.cancel()
        if own is not None:
            await own.close()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        await self.close()

    async def _send_settings(self, source: Source) -> None:
        """Send the declared settings of a topic before its first message is published or consumed."""
        if (source.name, source.subscription) in self._declared.unsent:
            async with self._loop_state().sending_settings:
                await self._run(self._declared.send(source))

    async def _run(self, steps: Steps[Answer]) -> Answer:
        """Send the requests of `steps`, and return its result. After an interruption they may send some more, to give
        back what was granted to them.
        """
        timeout_s = None
        try:
            call = next(steps)
            while True:
                try:
                    reply = await self._call(call, timeout_s=timeout_s)
                except SimpulError as error:
                    call = steps.throw(error)
                except BaseException as interruption:
                    timeout_s = GIVEN_BACK_WITHIN_S
                    call = steps.throw(interruption)
                else:
                    call = steps.send(reply)
        except StopIteration as end:
            return end.value  # type: ignore[no-any-return]

    async def _call(self, call: Call, *, timeout_s: float | None = None) -> Reply:
        with tracing.request(call.method, call.path, call.published_in) as headers:
            return await self._send(call, headers, self._timeout_s if timeout_s is None else timeout_s)

    async def _send(self, call: Call, headers: Mapping[str, str], timeout_s: float) -> Reply:
        state = self._loop_state()
        session = state.session
        exchange = Exchange(self._nodes, call, timeout_s)
        while True:
            node, connect_timeout_s, answer_timeout_s = exchange.begin()
            call = exchange.call
            timeout = aiohttp.ClientTimeout(total=answer_timeout_s, connect=connect_timeout_s)
            try:
                target = self._target(node, call.path) if call.body else URL(node + call.path, encoded=True)
                asking = session.request(
                    call.method, target, data=call.body or None, headers=headers or None, timeout=timeout
                )
                async with state.silent_nodes.watch(node) if is_watched(call) else nullcontext(), asking as answer:
                    status, told, body = answer.status, answer.headers, await answer.read()
            except (aiohttp.ClientError, TimeoutError, OSError) as error:
                was_sent = not isinstance(error, (aiohttp.ClientConnectorError, aiohttp.ConnectionTimeoutError))
                exchange.failed(
                    ConnectionResetError() if was_sent and isinstance(error, _CLOSED) else error,
                    was_reused=isinstance(error, aiohttp.ServerDisconnectedError),
                    was_sent=was_sent,
                )
            else:
                reply = exchange.answered(status, told, body)
                if reply is not None:
                    if self._nodes.is_look_due():
                        self._looking = asyncio.create_task(self._look(session), name="simpul nodes")
                    return reply
            await asyncio.sleep(exchange.pause_s)

    async def _look(self, session: aiohttp.ClientSession) -> None:
        """Ask a node for the list of nodes. If that fails, the client asks again later."""
        node = self._nodes.choose()
        with suppress(aiohttp.ClientError, TimeoutError, OSError):
            timeout = aiohttp.ClientTimeout(total=LOOK_WITHIN_S)
            async with session.get(URL(node + LIST_NODES.path), timeout=timeout) as answer:
                self._nodes.follow(node, await answer.read())

    def _publisher(self, topic: str) -> Publisher:
        return publisher_of(topic, self._loop_state().publishers, lambda: Publisher(self, topic))

    def _loop_state(self) -> _LoopState:
        loop = asyncio.get_running_loop()
        own = self._latest
        if own is None or own.loop is not loop:
            own = self._loops.get(loop)
            if own is None:
                own = self._loops[loop] = _LoopState(loop, self._headers, self._tls)
            self._latest = own
        return own

    def _target(self, node: str, path: str) -> URL:
        """Parses the address of a node once, because parsing takes as long as the rest of a request."""
        target = self._targets.get((node, path))
        if target is None:
            target = self._targets[node, path] = URL(node + path)
        return target


clients: WeakSet[AsyncBaseClient] = WeakSet()
"""All clients of this process; `simpul.testing` uses them."""
