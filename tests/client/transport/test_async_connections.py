"""The HTTP connections of the async client, on each kind of event loop."""

import asyncio
import gc
import json
import os
import socket
import ssl
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from itertools import count
from pathlib import Path
from typing import Any

import pytest
import uvloop
from simpul import AsyncSimpul, NoAnswer, SimpulError
from simpul.aio.wire import Connection
from simpul.transport.call import Call, read

from tests.harness.network.certificates import make_certificates, trusting
from tests.harness.network.loopback import require_address
from tests.harness.network.scripted_server import (
    STORED,
    ProactorLoop,
    Request,
    ScriptedServer,
    no_timeouts,  # noqa: F401 - a fixture
    response,
)
from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.usefixtures("no_timeouts")
Serve = Callable[..., ScriptedServer]
ONCE = Call("/cache/put", b"{}", is_optional=True)
"""A request that is not retried."""


@pytest.fixture(params=[asyncio.SelectorEventLoop, uvloop.Loop, ProactorLoop], ids=["selector", "uvloop", "proactor"])
def anyio_backend(request: pytest.FixtureRequest) -> tuple[str, dict[str, Any]]:
    return "asyncio", {"loop_factory": request.param}


@pytest.fixture
def serve() -> Iterator[Serve]:
    with ExitStack() as stack:
        yield lambda script=lambda _: response(), **options: stack.enter_context(ScriptedServer(script, **options))


@pytest.fixture(scope="module")
def certificates(tmp_path_factory: pytest.TempPathFactory) -> Path:
    make_certificates(folder := tmp_path_factory.mktemp("certificates"), "node.test")
    return folder


def client(url: str, **options: Any) -> AsyncSimpul:
    return AsyncSimpul(url, timeout=DEADLINE_S, **options)


def server_context(certificates: Path) -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificates / "node.test.pem", certificates / "node.test-key.pem")
    return context


def resolve_to(monkeypatch: pytest.MonkeyPatch, *hosts: str) -> list[str]:
    """Gives every name these addresses; without any, no name is known. Returns the names that are looked up."""
    names: list[str] = []

    async def getaddrinfo(name: str, port: int, **_: object) -> list[Any]:
        if name[0].isdigit():  # uvloop looks up addresses, too
            return socket.getaddrinfo(name, port, type=socket.SOCK_STREAM)
        names.append(name)
        await asyncio.sleep(0)
        if not hosts:
            raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")
        return [socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)[0] for host in hosts]

    monkeypatch.setattr(asyncio.get_running_loop(), "getaddrinfo", getaddrinfo)
    return names


async def until(condition: Callable[[], object]) -> None:
    async with asyncio.timeout(DEADLINE_S):
        while not condition():  # noqa: ASYNC110 - the server's threads change it
            await asyncio.sleep(0.001)


def echo(request: Request) -> bytes:
    return response(request.body)


async def test_sequential_calls_share_a_connection_that_close_ends(serve: Serve) -> None:
    server = serve()
    async with client(f"{server.url}/my%20proxy/ü", key="simpul_a") as sp:
        assert [await sp.put("a", 1), await sp.put("a", 2)] == [7, 7]
    await until(lambda: server.closed)
    assert len(server.opened) == 1
    request = server.requests[1]
    assert (request.method, request.path, request.fields["value"]) == ("POST", "/my%20proxy/%C3%BC/cache/put", 2)
    headers = [request.headers[name] for name in ("Host", "Authorization", "Content-Type")]
    assert headers == [f"127.0.0.1:{server.port}", "Bearer simpul_a", "application/json"]


async def test_call_in_flight_survives_close(serve: Serve) -> None:
    may_respond = threading.Event()
    server = serve(lambda _: may_respond.wait(DEADLINE_S) and response())
    sp = client(server.url)
    put = asyncio.create_task(sp.put("a", 1))
    await until(lambda: server.requests)
    await sp.close()
    may_respond.set()
    assert await put == 7
    await until(lambda: server.closed)


async def test_connection_that_was_idle_for_long_is_not_used(serve: Serve, monkeypatch) -> None:
    server = serve()
    async with client(server.url) as sp:
        await sp.put("a", 1)
        monkeypatch.setattr("simpul.aio.connections.monotonic", lambda: time.monotonic() + 3600)
        await sp.put("a", 1)
    assert len(server.opened) == 2


async def test_idle_connection_is_closed_without_another_call(serve: Serve, monkeypatch) -> None:
    monkeypatch.setattr("simpul.aio.connections.IDLE_S", 0.01)
    server = serve()
    async with client(server.url) as sp:
        await sp.put("a", 1)
        await until(lambda: server.closed)


async def test_bytes_on_an_idle_connection_are_not_taken_for_the_next_response(serve: Serve) -> None:
    server = serve()
    async with client(server.url) as sp:
        await sp.put("a", 1)
        (idle,) = next(iter(sp._loop_state().connections._pools.values())).idle
        server.requests[0].connection.sendall(response(b"{}", status="408 Request Timeout"))
        await until(lambda: not idle.is_usable(now=0))
        assert await sp.put("a", 1) == 7
    assert len(server.opened) == 2


# -- addresses


async def test_ipv6_address(serve: Serve) -> None:
    require_address("::1")
    server = serve(host="::1")
    async with client(server.url) as sp:
        assert await sp.put("a", 1) == 7
    assert server.requests[0].headers["Host"] == f"[::1]:{server.port}"


@pytest.mark.parametrize("first_address", ["refuses", "is silent"])
async def test_next_address_of_a_name_is_tried_in_the_same_attempt(serve: Serve, monkeypatch, first_address) -> None:
    require_address("127.0.0.2")
    server, loop = serve(), asyncio.get_running_loop()
    resolve_to(monkeypatch, "127.0.0.2", "127.0.0.1")
    connect = loop.sock_connect

    async def connect_unless_silent(sock: socket.socket, address: Any) -> None:
        await (connect(sock, address) if address[0] == "127.0.0.1" else asyncio.Event().wait())

    if first_address == "is silent":
        monkeypatch.setattr(loop, "sock_connect", connect_unless_silent)
    with socket.socket() as not_listening:
        not_listening.bind(("127.0.0.2", server.port))
        async with client(f"node.test:{server.port}") as sp:
            assert (await sp._call(ONCE)).body == STORED


async def test_concurrent_connections_share_a_lookup_and_use_all_addresses(serve: Serve, monkeypatch) -> None:
    require_address("127.0.0.2")
    together = threading.Barrier(4, timeout=DEADLINE_S)
    first = serve(lambda _: (together.wait(), response())[1])
    second = serve(first.script, host="127.0.0.2", port=first.port)
    lookups = resolve_to(monkeypatch, "127.0.0.1", "127.0.0.2")
    async with client(f"node.test:{first.port}") as sp:
        await asyncio.gather(*(sp.put("a", 1) for _ in range(4)))
    assert lookups == ["node.test"]
    assert first.requests
    assert second.requests


async def test_name_is_looked_up_again_after_a_failure(serve: Serve, monkeypatch) -> None:
    server = serve(lambda request: response() if len(server.requests) > 1 else request.close_after(b""))
    lookups = resolve_to(monkeypatch, "127.0.0.1")
    async with client(f"node.test:{server.port}") as sp:
        assert await sp.put("a", 1) == 7
    assert len(lookups) == 2


async def test_errors_of_connecting_say_that_nothing_was_sent(monkeypatch) -> None:
    resolve_to(monkeypatch)
    with socket.socket() as not_listening:
        not_listening.bind(("127.0.0.1", 0))
        port = not_listening.getsockname()[1]
        for host, reason in (("127.0.0.1", "Connection refused"), ("node.test", "Name or service not known")):
            async with client(f"{host}:{port}") as sp:
                with pytest.raises(NoAnswer, match=rf"{reason}\. Nothing was sent"):
                    await sp._call(ONCE)


# -- TLS


async def test_tls_checks_the_authority_and_the_name(serve: Serve, certificates: Path, monkeypatch) -> None:
    server = serve(tls=server_context(certificates))
    resolve_to(monkeypatch, "127.0.0.1")
    for host, tls in (("node.test", certificates / "ca.pem"), ("NODE.test.", trusting(certificates))):
        async with client(f"https://{host}:{server.port}", tls=tls) as sp:
            assert [await sp.put("a", 1), await sp.put("a", 1)] == [7, 7]
    assert len(server.opened) == 2
    for host, tls, reason in (("node.test", None, "private CA"), ("other.test", trusting(certificates), "mismatch")):
        async with client(f"https://{host}:{server.port}", tls=tls) as sp:
            with pytest.raises(NoAnswer, match=f"certificate is not accepted.*{reason}.*Nothing was sent"):
                await sp._call(ONCE)
    await until(lambda: len(server.closed) == 4)


# -- proxies

_CHUNKS = b"3;name=value\r\n%b\r\n%x\r\n%b\r\n0\r\n" % (STORED[:3], len(STORED) - 3, STORED[3:])
KEPT_OPEN = {
    "chunks": b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n%b\r\n" % _CHUNKS,
    "trailers": b"HTTP/1.1 200 OK\r\nTransfer-Encoding: Chunked\r\n\r\n%bServer-Timing: a\r\n\r\n" % _CHUNKS,
    "interim responses": b"HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n" + response(),
    "other headers": response(STORED, "Connection: Keep-Alive", "Set-Cookie: a=" + "b" * 8000, "X-A.b:ü", "X-Empty:"),
    "no reason phrase": response(status="200"),
}
CLOSED = {
    "connection: close": response(STORED, "Connection: close"),
    "no length": b"HTTP/1.1 200 OK\r\n\r\n" + STORED,
    "HTTP/1.0": response().replace(b"1.1", b"1.0"),
}


@pytest.mark.parametrize("scheme", ["http", "https"])
async def test_response_forms_of_proxies(serve: Serve, certificates: Path, monkeypatch, scheme: str) -> None:
    server = serve(tls=server_context(certificates) if scheme == "https" else None)
    resolve_to(monkeypatch, "127.0.0.1")
    async with client(f"{scheme}://node.test:{server.port}", tls=trusting(certificates)) as sp:
        for form, data in KEPT_OPEN.items():
            server.script = lambda _, data=data: data
            assert (await sp._call(ONCE)).body == STORED, form
        assert len(server.opened) == 1
        for form, data in CLOSED.items():
            server.script = lambda request, data=data: request.close_after(data)
            reply = await sp._call(ONCE)
            assert (reply.body, reply.is_repeat) == (STORED, False), form
    assert not any(request.headers["Cookie"] for request in server.requests)


@pytest.mark.parametrize(
    ("data", "reason"),
    [
        (b"", "it closed the connection"),
        (response()[:-1], "it closed the connection"),
        (KEPT_OPEN["chunks"][:-5], "it closed the connection"),
        (b"-ERR unknown command\r\n", "the server there does not speak HTTP"),
    ],
    ids=["nothing", "short body", "no last chunk", "not HTTP"],
)
async def test_broken_response_may_have_been_executed(serve: Serve, data: bytes, reason: str) -> None:
    async with client(serve(lambda request: request.close_after(data)).url) as sp:
        with pytest.raises(NoAnswer, match=f"{reason}.*may have been executed"):
            await sp._call(ONCE)


async def test_request_is_sent_again_if_its_idle_connection_was_closed(serve: Serve) -> None:
    server = serve(lambda request: request.close_after(b"") if len(server.requests) == 2 else response())
    async with client(server.url) as sp:
        assert [(await sp._call(ONCE)).is_repeat for _ in range(2)] == [False, True]


async def test_timer_of_an_earlier_request_does_not_end_a_later_one(serve: Serve) -> None:
    may_respond = threading.Event()
    server = serve()
    async with client(server.url) as sp:
        await sp.put("a", 1)
        (connection,) = next(iter(sp._loop_state().connections._pools.values())).idle
        server.script = lambda _: may_respond.wait(DEADLINE_S) and response()
        later = asyncio.create_task(sp._call(ONCE))
        connection.expire_at(time.monotonic() + DEADLINE_S / 2)
        await until(lambda: len(server.requests) == 2)
        connection._timer.cancel()
        connection._on_timer()
        may_respond.set()
        assert not (await later).is_repeat


async def test_response_that_stops_halfway_times_out(serve: Serve) -> None:
    server = serve()
    async with client(server.url) as sp:
        await sp.put("a", 1)
        server.script = lambda _: response()[:-1]
        with pytest.raises(NoAnswer, match="timed out"):
            await sp._call(ONCE, timeout_s=0.05)
        await until(lambda: server.closed)


@pytest.mark.parametrize("scheme", ["http", "https"])
async def test_large_bodies(serve: Serve, certificates: Path, monkeypatch, scheme: str) -> None:
    server = serve(echo, tls=server_context(certificates) if scheme == "https" else None)
    resolve_to(monkeypatch, "127.0.0.1")
    body = json.dumps({"value": os.urandom(2_000_000).hex()}).encode()
    async with client(f"{scheme}://node.test:{server.port}", tls=trusting(certificates)) as sp:
        assert (await sp._call(Call("/a", body))).body == body


# -- redirects


def redirect(status: int, location: str) -> bytes:
    return response(b"{}", f"Location: {location}", status=f"{status} Moved")


@pytest.mark.parametrize("status", [307, 308])
async def test_redirect_repeats_the_request_with_the_key_only_at_the_same_origin(serve: Serve, status: int) -> None:
    other = serve()
    locations = {"/cache/put": "../v2/put?a=b%20c", "/v2/put?a=b%20c": f"{other.url}/v3/put#fragment"}
    server = serve(lambda request: redirect(status, locations[request.path]))
    async with client(server.url, key="simpul_a") as sp:
        assert [await sp.put("a", 1), await sp.put("a", 1)] == [7, 7]
    assert [request.headers["Authorization"] for request in server.requests] == ["Bearer simpul_a"] * 4
    last = other.requests[0]
    assert (last.path, last.body, last.headers["Authorization"]) == ("/v3/put", server.requests[0].body, None)
    assert len(other.opened) == 1
    await until(lambda: other.closed)


@pytest.mark.parametrize("status", [301, 302, 303])
async def test_read_follows_every_kind_of_redirect(serve: Serve, status: int) -> None:
    server = serve(lambda request: response() if request.path == "/moved" else redirect(status, "/moved"))
    async with client(server.url) as sp:
        assert (await sp._call(read("/queues"))).body == STORED


@pytest.mark.parametrize("location", ["/cache/put", "ftp://127.0.0.1/", "http://[", "http://127.0.0.1:port/"])
async def test_endless_or_invalid_redirect_is_an_error(serve: Serve, location: str) -> None:
    async with client(serve(lambda _: redirect(307, location)).url) as sp:
        with pytest.raises(SimpulError):
            await sp._call(ONCE)


@pytest.mark.parametrize(("status", "code"), [(404, "not_found"), (405, "method_not_allowed")])
async def test_redirect_to_a_page_that_the_node_lacks_refuses_no_ack(serve: Serve, status: int, code: str) -> None:
    refusal = response(b'{"code":"%b","retry":"no"}' % code.encode(), status=f"{status} Refused")
    responses = [redirect(302, "/login"), refusal, response(b'{"ack":true}'), redirect(302, "/v2/queue/ack"), refusal]
    async with client(serve(lambda _: responses.pop(0)).url) as sp:
        assert (await sp._call(Call("/queue/ack", b"{}"))).body == b'{"ack":true}'
        with pytest.raises(SimpulError) as refused:  # the node has received the operation itself
            await sp._call(Call("/queue/ack", b"{}"))
    assert refused.value.code == code


# -- cancellation


@pytest.mark.parametrize("scheme", ["http", "https"])
async def test_cancellation_at_any_await_leaks_no_connection_and_mixes_no_responses(
    serve: Serve, certificates: Path, monkeypatch, scheme: str
) -> None:
    server = serve(echo, tls=server_context(certificates) if scheme == "https" else None)
    resolve_to(monkeypatch, "127.0.0.1")
    url, tls = f"{scheme}://node.test:{server.port}", trusting(certificates)
    for awaits in count():
        async with client(url, tls=tls) as sp:
            cancelled = asyncio.create_task(_cancelled_at(awaits, sp._call(Call("/a", b'{"first":1}'))))
            await asyncio.wait([cancelled])
            assert (await sp._call(Call("/a", b'{"second":2}'))).body == b'{"second":2}'
        if not cancelled.cancelled():
            break
    assert cancelled.result().body == b'{"first":1}'
    assert awaits >= 3
    await until(lambda: len(server.closed) == len(server.opened))
    gc.collect(1)  # warns of a socket that was not closed


async def _cancelled_at(awaits: int, coroutine: Any) -> Any:
    """Runs a coroutine, and cancels the task when the coroutine has been suspended `awaits` times before."""

    class Stepped:
        def __await__(self) -> Any:
            step, argument = coroutine.send, None
            for number in count():
                try:
                    awaited = step(argument)
                except StopIteration as end:
                    return end.value
                if number == awaits:
                    asyncio.current_task().cancel()
                try:
                    step, argument = coroutine.send, (yield awaited)
                except BaseException as error:
                    step, argument = coroutine.throw, error

    return await Stepped()


async def test_cancellation_right_after_the_tls_handshake_waits_for_no_node(serve, certificates, monkeypatch) -> None:
    """The loop would begin an orderly end of TLS, which may outlast the loop."""
    server, made = serve(tls=server_context(certificates)), Connection.connection_made
    resolve_to(monkeypatch, "127.0.0.1")
    monkeypatch.setattr(server, "finish_request", lambda *_: may_end.wait(DEADLINE_S))
    monkeypatch.setattr(Connection, "connection_made", lambda *arguments: (made(*arguments), put.cancel()))
    may_end = threading.Event()
    async with client(f"https://node.test:{server.port}", tls=trusting(certificates)) as sp:
        sockets, put = sp._loop_state().connections._sockets, asyncio.create_task(sp.put("a", 1))
        await asyncio.wait([put])
    still_open = [sock for sock in sockets if sock.fileno() >= 0]
    may_end.set()
    assert (put.cancelled(), still_open) == (True, [])


async def test_cancellation_closes_the_connection_so_that_the_node_ends_its_wait(serve: Serve) -> None:
    server = serve(lambda _: b"")
    async with client(server.url) as sp:
        waiting = asyncio.create_task(sp._call(Call("/queue/consume", b"{}", waits_s=20)))
        await until(lambda: server.requests)
        waiting.cancel()
        await until(lambda: server.closed)
    assert waiting.cancelled()


async def test_long_poll_is_aborted_when_the_liveness_probe_fails(serve: Serve, monkeypatch) -> None:
    monkeypatch.setattr("simpul.transport.silent_nodes.CHECKED_EVERY_S", 0.01)
    monkeypatch.setattr("simpul.aio.connections.PROBE_TIMEOUT_S", DEADLINE_S)

    def script(request: Request) -> bytes:
        if request.path != "/livez":
            return b""
        return response() if len(server.requests) < 4 else request.close_after(b"not HTTP\r\n")

    server = serve(script)
    async with client(server.url) as sp:
        with pytest.raises(NoAnswer, match="timed out"):
            await sp._call(Call("/queue/consume", b"{}", waits_s=3600, is_optional=True))
    assert len(server.requests) >= 4


# -- forks

FORKING = """
import asyncio, os, sys, threading, uvloop
from simpul import AsyncSimpul

sp, run = AsyncSimpul(sys.argv[1], timeout=60), {"asyncio": asyncio.run, "uvloop": uvloop.run}[sys.argv[2]]


def fork():
    if (child := os.fork()) == 0:
        os._exit(run(sp.put("child", 1)))
    return os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])


async def main():
    print(await sp.put("parent", 1), await asyncio.to_thread(fork), await sp.put("parent", 2))


run(main())
"""


@pytest.mark.slow
@pytest.mark.parametrize("loop", ["asyncio", "uvloop"])
def test_forked_child_has_its_own_connection_and_leaves_the_parents_open(serve: Serve, loop: str) -> None:
    server = serve()
    command = [sys.executable, "-W", "ignore::DeprecationWarning", "-c", FORKING, server.url, loop]
    done = subprocess.run(command, capture_output=True, text=True, timeout=DEADLINE_S, check=False)
    assert (done.stdout, done.stderr) == ("7 7 7\n", "")
    before, child, after = (request.connection for request in server.requests)
    assert before is after is not child
