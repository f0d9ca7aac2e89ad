"""A worker that is stopped with SIGSTOP, and continues later, starts no job that another consumer has finished."""

import asyncio
import signal
import subprocess
import threading
from collections.abc import Iterator

import pytest

from tests.client.worker.program.shop import Shop, log_at_exit
from tests.harness.network.proxy import Proxy, ProxyThread
from tests.harness.support import DEADLINE_S, wait_until

pytestmark = pytest.mark.slow

PROGRAM = """
from simpul.worker.pipeline import dispatcher, leases

leases.CONFIRM_TIMEOUT_S = 60
sp = (AsyncSimpul if os.environ.get("ASYNC") else Simpul)(timeout=60)
topic = sp.topic(TOPIC, visibility=1)
if os.environ.get("PREFETCH"):
    dispatcher.Dispatcher._fetch_count = dispatcher.Dispatcher._room = lambda self: 0 if self.dispatched else 2
    dispatcher.Dispatcher.requeue_stuck = lambda self: asyncio.Event().wait()  # it races with the end of the job

def handle(message):
    note(message.data)
    while message.data == "slow" and not Path("thawed").exists():
        time.sleep(0.01)

async def handle_async(message):
    await asyncio.to_thread(handle, message)

if os.environ.get("BULK"):
    topic.bulk_worker(max=1)(lambda messages: handle(*messages))
else:
    topic.worker(handle_async if os.environ.get("ASYNC") else handle)
"""


class WatchingProxy(Proxy):
    loses_extensions = False

    def __init__(self, thread: ProxyThread, port: int) -> None:
        super().__init__(thread, port)
        self.is_polling, self.is_extending = threading.Event(), threading.Event()

    async def edit_request(self, chunk: bytes, rest: asyncio.StreamReader) -> bytes:
        if b"/queue/consume" in chunk and b'"wait_ms":20000' in chunk:
            self.is_polling.set()
        if b"/queue/extend" in chunk:
            self.is_extending.set()
            return b"" if self.loses_extensions else chunk
        return chunk


@pytest.fixture
def proxy(urls: list[str]) -> Iterator[WatchingProxy]:
    thread = ProxyThread()
    yield WatchingProxy(thread, int(urls[0].rpartition(":")[2]))
    thread.stop()


def frozen_with_a_message(shop: Shop, proxy: WatchingProxy, program: str = PROGRAM) -> subprocess.Popen[str]:
    """A worker that has the message "frozen" in its socket. Its visibility timeout has passed."""
    worker = shop.start(program, f"--url 127.0.0.1:{proxy.port}")
    assert proxy.is_polling.wait(DEADLINE_S)
    worker.send_signal(signal.SIGSTOP)
    shop.topic.publish("frozen")
    wait_until(lambda: not shop.topic.status().ready, "the delivery")
    wait_for_a_visibility_timeout(shop)
    return worker


def wait_for_a_visibility_timeout(shop: Shop) -> None:
    timer = shop.sp.topic(f"{shop.topic.name}-timer")
    timer.publish(None, delay=1.1)
    assert timer.consume(wait=DEADLINE_S)


def finish_elsewhere(shop: Shop, count: int) -> None:
    for _ in range(count):
        (message,) = shop.topic.consume(wait=DEADLINE_S)
        message.ack()


def test_thawed_worker_drops_a_fetched_message_that_was_finished_elsewhere(shop: Shop, proxy: WatchingProxy) -> None:
    worker = frozen_with_a_message(shop, proxy)
    finish_elsewhere(shop, 1)
    shop.topic.publish("next")
    worker.send_signal(signal.SIGCONT)
    shop.wait_for("next")
    assert shop.ledger() == ["next"]


def test_thawed_worker_drops_all_messages_of_a_fetch(shop: Shop, proxy: WatchingProxy) -> None:
    worker = shop.start(PROGRAM, f"--url 127.0.0.1:{proxy.port} --concurrency 3")
    assert proxy.is_polling.wait(DEADLINE_S)
    worker.send_signal(signal.SIGSTOP)
    shop.topic.publish_many(["frozen"] * 3)
    wait_for_a_visibility_timeout(shop)
    finish_elsewhere(shop, 3)
    shop.topic.publish("next")
    worker.send_signal(signal.SIGCONT)
    shop.wait_for("next")
    assert shop.ledger() == ["next"]


def test_message_after_a_long_poll_runs_on_its_first_attempt(shop: Shop, proxy: WatchingProxy) -> None:
    shop.topic.configure(max_deliveries=1)
    shop.start(PROGRAM, f"--url 127.0.0.1:{proxy.port}")
    assert proxy.is_polling.wait(DEADLINE_S)
    wait_for_a_visibility_timeout(shop)
    shop.topic.publish("fresh")
    shop.wait_for("fresh")
    assert proxy.is_extending.is_set()


def test_job_runs_if_no_node_responds_to_the_extension(shop: Shop, proxy: WatchingProxy) -> None:
    worker = frozen_with_a_message(shop, proxy, f"{PROGRAM}leases.CONFIRM_TIMEOUT_S = 0.1")
    finish_elsewhere(shop, 1)
    proxy.loses_extensions = True
    worker.send_signal(signal.SIGCONT)
    shop.wait_for("frozen")


def test_stop_ends_the_wait_for_the_extension(shop: Shop, proxy: WatchingProxy) -> None:
    endless_wait = """
from simpul.worker import worker
from simpul.worker.pipeline.leases import Leases

worker._LAST_RESPONSE_S = 3600
Leases._request = lambda *_: (note("extending"), asyncio.Event().wait())[1]
"""
    worker = frozen_with_a_message(shop, proxy, PROGRAM + endless_wait)
    worker.send_signal(signal.SIGCONT)
    shop.wait_for("extending")
    worker.terminate()
    log_at_exit(worker)
    assert "frozen" not in shop.ledger()


@pytest.mark.first_cases(2)
@pytest.mark.parametrize(
    ("options", "variables"),
    [("", {}), ("--processes 1", {}), ("", {"ASYNC": "yes"}), ("", {"BULK": "yes"})],
    ids=["threads", "processes", "tasks", "bulk"],
)
def test_thawed_worker_skips_prefetched_messages(shop: Shop, options: str, variables: dict[str, str]) -> None:
    shop.topic.publish_many(["slow", "prefetched"])
    worker = shop.start(PROGRAM, options, PREFETCH="yes", **variables)
    shop.wait_for("slow")
    worker.send_signal(signal.SIGSTOP)
    assert shop.topic.status().ready == 0
    wait_for_a_visibility_timeout(shop)  # the worker counts it from the response, which it may have read late
    finish_elsewhere(shop, 2)
    (shop.folder / "thawed").touch()
    worker.send_signal(signal.SIGCONT)
    shop.topic.publish("next")
    shop.wait_for("next")
    assert shop.ledger() == ["slow", "next"]
