"""The error messages and warnings of the blocking and the async client."""

import asyncio
import re
import socket
import ssl
from collections.abc import Awaitable, Callable, Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from threading import Thread
from typing import Any

import pytest
from simpul import AsyncSimpul, LockHeld, LockLost, NoAnswer, Retry, Simpul
from simpul.cache import cache_calls
from simpul.errors import SubscriptionUnknown, TopicFull, TopicPaused

from tests.client.lock.forced import end_hold
from tests.harness.network.certificates import make_certificates
from tests.harness.network.scripted_server import ScriptedServer, json_response
from tests.harness.support import NodeProcess

Name = Callable[[], str]
OTHERS = r"^{} is held by alice for \d+ s more\. Wait longer with a larger `wait`"


def test_blocking_errors_name_the_lock_holder_and_the_reason_for_a_loss(
    sp: Simpul, nodes: list[NodeProcess], name: Name
) -> None:
    lock = name()
    with sp.lock(lock, owner="alice", wait=0), pytest.raises(LockHeld, match=OTHERS.format(lock)):
        sp.lock(lock, wait=0).acquire()
    with pytest.raises(LockLost, match=rf"^An operator ended the hold of {lock}: host-7 is on fire\."), sp.lock(lock):
        with pytest.raises(LockHeld, match=r"already held by this thread.*reentrant=True"):
            sp.lock(lock, wait=0).acquire()
        end_hold(nodes, lock)


async def test_async_errors_name_the_lock_holder_and_the_reason_for_a_loss(
    urls: list[str], nodes: list[NodeProcess], name: Name
) -> None:
    lock = name()
    async with AsyncSimpul(urls) as sp:
        async with sp.lock(lock, owner="alice", wait=0):
            with pytest.raises(LockHeld, match=OTHERS.format(lock)):
                await sp.lock(lock, wait=0).acquire()
        held = await sp.lock(lock).acquire()
        with pytest.raises(LockHeld, match=r"already held by this task.*reentrant=True"):
            await sp.lock(lock, wait=0).acquire()
        await asyncio.to_thread(end_hold, nodes, lock)
        with pytest.raises(LockLost, match=rf"^An operator ended the hold of {lock}: host-7 is on fire\."):
            await held.release()


WITH_TIMES: list[Callable[[Simpul, Any], object]] = [
    lambda _, time: Simpul("http://n1:8001", timeout=time),
    lambda _, time: AsyncSimpul("http://n1:8001", timeout=time),
    lambda sp, time: sp.lock("a", ttl=time).acquire(),
    lambda sp, time: sp.lock("a", wait=time).acquire(),
    lambda sp, time: sp.lock("a", max_hold=time).acquire(),
    lambda sp, time: sp.put("a", 1, ttl=time),
    lambda sp, time: sp.touch("a", time),
    lambda sp, time: sp.cached("a", ttl=time),
    lambda sp, time: sp.cached("a", ttl=1, stale=time),
    lambda sp, time: sp.cached("a", ttl=1, compute=time),
    lambda sp, time: sp.topic("a", visibility=time),
    lambda sp, time: sp.topic("a").publish(1, delay=time),
    lambda sp, time: sp.topic("a").publish(1, ttl=time),
    lambda sp, time: sp.topic("a").consume(wait=time),
    lambda sp, time: sp.topic("a").consume(visibility=time),
    lambda sp, time: sp.topic("a").worker(visibility=time),
    lambda sp, time: sp.topic("a").schedule("b", 1, every=time),
    lambda _, time: Retry(time),
]


@pytest.mark.parametrize("use", WITH_TIMES)
def test_string_as_a_time_is_refused_with_the_accepted_types(use: Callable[[Simpul, Any], object]) -> None:
    with Simpul("http://127.0.0.1:1") as sp, pytest.raises(TypeError, match="not a number of seconds or a timedelta"):
        use(sp, "60")


def test_settings_and_states_that_do_not_exist_are_refused_with_those_that_do(sp: Simpul) -> None:
    topic = sp.topic("reports")
    with pytest.raises(TypeError, match=r"max_retries is not a topic setting.*max_deliveries, visibility,"):
        topic.configure(max_retries=3)  # type: ignore[call-arg]
    with pytest.raises(ValueError, match=r"'failed' is none of ready, .*dead"):
        topic.peek("failed")  # type: ignore[arg-type]
    with pytest.raises(ValueError, match=r"'inflight' is none of ready, delayed, waiting, dead, finished$"):
        topic.purge("inflight")  # type: ignore[arg-type]


def test_advice_in_errors_uses_the_names_of_the_client(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name(), max_length=1)
    topic.publish(1)
    with pytest.raises(TopicFull, match=r"or raise its `max_length`\.$"):
        topic.publish(2)
    topic.pause()
    with pytest.raises(TopicPaused, match=r"after the topic is resumed with resume\(\)\.$"):
        topic.publish(2)
    with pytest.raises(SubscriptionUnknown, match=r"Create it with subscribe\(\) of the topic"):
        sp.topic(topic.name, subscription="mails").consume()


MISNAMED: list[tuple[Callable[[Any], object], str]] = [
    (
        lambda sp: type(sp)(url="http://n1:8001"),
        r"Simpul\(\) has no argument url: use urls\. It has urls, key, ",
    ),
    (
        lambda sp: sp.lock("a", timeout=3),
        r"Simpul\.lock\(\) has no argument timeout: use wait or ttl\. It",
    ),
    (lambda sp: sp.lock("a", ttl_ms=3000), r"ttl_ms: use ttl in seconds\."),
    (lambda sp: sp.lock("a").acquire(blocking=False), r"blocking: use lock\(name, wait=\.\.\.\) \(0 does not wait, "),
    (lambda sp: sp.run_workers(concurrency=4), r"concurrency: use worker\(concurrency=\.\.\.\)\."),
    (
        lambda sp: sp.topic("a", threads=4),
        r"threads is not a topic setting: use worker\(concurrency=\.\.\.\)",
    ),
    (lambda sp: sp.topic("a").worker(retries=3), r"retries: use topic\(name, max_deliveries=\.\.\.\)\."),
    (lambda sp: sp.topic("a").publish(1, prioriti=3), r"prioriti: use priority\. It has data, id, key, "),
    (lambda sp: sp.topic("a").publish(to="ada"), r"Topic\.publish\(\) has no argument to\. It has data, id, key, "),
    (lambda sp: sp.task(rate_limit="10/s"), r"rate_limit: use topic\(name, rate=\.\.\.\)\."),
    (lambda sp: sp.task(queue="mails"), r"queue: use topic\."),
    (lambda sp: sp.task(retry_backoff=True), r"retry_backoff: use backoff\."),
    (lambda sp: sp.running_workers(timeout=5), r"timeout: use stop_timeout\."),
    (lambda sp: sp.run_workers(graceful_timeout=5), r"graceful_timeout: use stop_timeout\."),
    (lambda sp: sp.topic("a").bulk_worker(batch_size=5), r"batch_size: use max\."),
    (lambda sp: sp.topic("a").bulk_worker(wait=5), r"wait: use linger\."),
    (lambda sp: sp.topic("a").worker(linger=5), r"linger: use bulk_worker\(linger=\.\.\.\)\."),
    (lambda sp: sp.topic("a").search(ordering_key="a"), r"ordering_key: use key\."),
    (lambda sp: sp.correct_rate_limit("", tokens=5), r"tokens: use cost\."),
    (lambda sp: sp.task(catchup=False), r"catchup: use missed\."),
    (lambda sp: sp.atomic().put("a", 1, ex=3), r"ex: use ttl\."),
    (lambda sp: sp.job("a", "j").stream(timeout=5), r"timeout: it reads until the job ends\. To stop earlier"),
    (lambda sp: sp.job("a", "j").stream(block_ms=5), r"block_ms: it reads until the job ends\."),
    (lambda sp: sp.job("a", "j").stream(last_event_id="1"), r"last_event_id: use after\."),
    (lambda sp: sp.job("a", "j").stream(key="a"), r"key\. It has after"),
    (lambda sp: sp.job("a", "j").cancel(wait=True), r"wait\. It has no arguments"),
    (lambda sp: sp.topic("a").kick(id="j"), r"id: use ids \(a list\)\."),
    (lambda sp: sp.topic("a").purge(job_id="j"), r"job_id: use ids \(a list\)\."),
    (lambda sp: sp.topic("a").redrive(message_ids=["j"]), r"message_ids: use ids \(a list\)\."),
    (lambda sp: sp.topic("a").kick(["j"], delay=5), r"delay\. It has ids"),
    (lambda sp: sp.topic("a").kick(10), r"ids: give a list of strings, not int"),
    (lambda sp: sp.topic("a").kick(sp.job("a", "j")), r"ids: give a list of strings, not \w*Job"),
    (lambda sp: sp.get("a", timeout=1), r"timeout\. It has key"),
    (lambda sp: sp.get_or_put("a", int, force=True), r"force: use refresh\."),
    (lambda sp: sp.get_or_put("a", int, refresh_after=30), r"refresh_after: use ttl\."),
    (lambda sp: sp.cached("a", ttl=1, refresh=30), r"refresh: call refresh\(\.\.\.\) on the cached function"),
    (lambda sp: sp.lock("a", retries=3), r"retries\. It has "),
]


@pytest.mark.parametrize(("use", "expected"), MISNAMED)
def test_misnamed_argument_is_refused_with_the_right_name_in_both_clients(
    use: Callable[[Any], object], expected: str
) -> None:
    async def use_async() -> None:
        async with AsyncSimpul("http://127.0.0.1:1") as sp:
            result = use(sp)
            if isinstance(result, Awaitable):
                await result

    with Simpul("http://127.0.0.1:1") as sp, pytest.raises(TypeError, match=expected):
        use(sp)
    with pytest.raises(TypeError, match=expected):
        asyncio.run(use_async())


MISUSED: list[tuple[Callable[[Simpul], object], str]] = [
    (lambda _: Simpul(key="abc"), "a key begins with simpul_, and this one does not: check where"),
    (lambda _: Simpul(tls="/nowhere/ca.pem"), "tls: /nowhere/ca.pem cannot be read: No such file or directory$"),
    (lambda _: Simpul(tls=__file__), "test_wording.py cannot be read: it holds no certificate. A PEM file must"),
    (lambda _: Simpul(tls=True), "True is neither the file of a certificate authority nor"),  # type: ignore[arg-type]
    (lambda sp: sp.lock(None), "None is not a lock name: it must be a string$"),  # type: ignore[arg-type]
    (lambda sp: sp.locked(print), r'as in locked\("report"\)$'),  # type: ignore[arg-type]
    (lambda sp: sp.lock(["a", "b"]), r'Name several locks one by one: locks\("a", "b"\)$'),  # type: ignore[arg-type]
    (lambda sp: sp.lock("a", wait=-1).acquire(), "wait: -1 is below 0. None waits without a limit, and 0 not at all"),
    (lambda sp: sp.topic("a").worker(concurrency="4"), "concurrency: '4' is not an integer"),  # type: ignore[call-overload]
]


@pytest.mark.parametrize(("use", "expected"), MISUSED)
def test_value_of_the_wrong_type_is_refused_with_a_hint(use: Callable[[Simpul], object], expected: str) -> None:
    with Simpul("http://127.0.0.1:1") as sp, pytest.raises((TypeError, ValueError), match=expected):
        use(sp)


async def test_blocking_client_in_async_code_points_to_the_async_client(sp: Simpul, name: Name) -> None:
    """Its tasks are one owner, so a reentrant lock would let in all of them."""
    lock = name()
    with sp.lock(lock), pytest.raises(LockHeld, match=r"perhaps for another task\. Use AsyncSimpul in async code"):
        sp.lock(lock, wait=0).acquire()


def test_a_path_in_the_address_of_a_node_is_kept() -> None:
    with ScriptedServer(lambda request: json_response({"ok": True, "version": len(request.path)})) as server:
        url = f"{server.url}/simpul"

        async def put() -> int:
            async with AsyncSimpul(url) as sp:
                return await sp.put("x", 1)

        with Simpul(url) as sp:
            assert sp.put("x", 1) == asyncio.run(put()) == len("/simpul/cache/put")


def why_not_put(urls: Sequence[str], timeout_s: float = 10, tls: Path | None = None) -> Iterator[NoAnswer]:
    """What is raised in blocking code, and then in async code, when each node was tried once."""
    put = cache_calls.put("x", 1).as_optional()

    async def put_async() -> None:
        async with AsyncSimpul(urls, timeout=timeout_s, tls=tls) as sp:
            await sp._call(put)

    for work in (lambda: Simpul(urls, timeout=timeout_s, tls=tls)._call(put), lambda: asyncio.run(put_async())):
        with pytest.raises(NoAnswer) as raised:
            work()
        yield raised.value


def test_both_clients_report_the_failure_of_each_node(nodes: list[NodeProcess]) -> None:
    without_tls = nodes[0].url.replace("http:", "https:")
    for error in why_not_put(["http://127.0.0.1:1", "http://name.invalid:1", without_tls]):
        assert "http://127.0.0.1:1: Connection refused" in error.detail
        assert re.search(r"http://name\.invalid:1: [^;]*name", error.detail, re.IGNORECASE)
        assert f"{without_tls}: it does not speak TLS, so its address may begin with http://" in error.detail
        assert error.retry == "later"


def test_both_clients_report_that_nothing_was_sent_to_an_unreachable_host() -> None:
    with socket.create_server(("127.0.0.1", 0), backlog=0) as host, socket.create_connection(host.getsockname()):
        url = f"http://127.0.0.1:{host.getsockname()[1]}"
        for error in why_not_put([url], 0.3):
            assert str(error).startswith(f"No node responds at {url}: timed out. Nothing was sent.")


def test_both_clients_explain_an_unknown_certificate_authority(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    make_certificates(tmp_path, "localhost")
    own = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    own.load_cert_chain(tmp_path / "localhost.pem", tmp_path / "localhost-key.pem")
    with socket.create_server(("127.0.0.1", 0)) as host:

        def greet_each() -> None:
            with suppress(OSError):
                while True:
                    caller = host.accept()[0]
                    with caller, suppress(ssl.SSLError):
                        own.wrap_socket(caller, server_side=True).close()

        Thread(target=greet_each, daemon=True).start()
        url = f"https://localhost:{host.getsockname()[1]}"
        for error in why_not_put([url]):
            assert "its certificate is not accepted: " in str(error)
            assert "(if a private CA signed it, set its file in SSL_CERT_FILE)" in str(error)
        for error in why_not_put([url], tls=tmp_path / "ca.pem"):
            assert "it closed the connection" in str(error)
        monkeypatch.setenv("SSL_CERT_FILE", "/nowhere/ca.pem")
        for error in why_not_put([url]):
            assert "SSL_CERT_FILE=/nowhere/ca.pem cannot be read" in str(error)
        host.shutdown(socket.SHUT_RDWR)


def test_both_clients_report_a_server_that_does_not_speak_http() -> None:
    """The port for nodes, for example, which is in their log."""
    with socket.create_server(("127.0.0.1", 0)) as host:

        def greet_each() -> None:
            with suppress(OSError):
                while True:
                    caller = host.accept()[0]
                    with caller:
                        caller.recv(1 << 16)
                        caller.sendall(b"simpul 1\nn1\n")
                        # To close with a part of the request unread would reset the connection.
                        with suppress(ConnectionError):
                            caller.shutdown(socket.SHUT_WR)
                            while caller.recv(1 << 16):
                                continue

        Thread(target=greet_each, daemon=True).start()
        url = f"http://127.0.0.1:{host.getsockname()[1]}"
        for error in why_not_put([url]):
            assert f"{url}: the server there does not speak HTTP. It" in str(error)
        host.shutdown(socket.SHUT_RDWR)


def test_both_clients_suggest_tls_when_a_node_closes_the_connection() -> None:
    with socket.create_server(("127.0.0.1", 0)) as host:

        def close_each() -> None:
            with suppress(OSError):
                while True:
                    host.accept()[0].close()

        Thread(target=close_each, daemon=True).start()
        url = f"http://127.0.0.1:{host.getsockname()[1]}"
        for error in why_not_put([url]):
            assert f"{url}: it closed the connection (with TLS its address begins with https://)" in str(error)
        host.shutdown(socket.SHUT_RDWR)
