"""The TypeScript client on the real workerd: concurrent requests share one client in module scope."""

import json
import socket
import struct
import threading
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from tests.harness.network.scripted_server import Request, ScriptedServer, response
from tests.harness.support import DEADLINE_S, NodeProcess, call, wait_until
from tests.typescript.cloudflare.guide import GUIDE, LOCK_EXAMPLE, limited_site
from tests.typescript.cloudflare.workerd import COMPATIBILITY_DATE, CONCURRENT_REQUESTS, Workerd, workerd

pytestmark = pytest.mark.slow

INDEXES = range(CONCURRENT_REQUESTS)


@pytest.fixture(scope="module")
def shared_worker(node: NodeProcess, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Workerd]:
    options = json.dumps({"maxConnections": 1})  # a limit would make calls wait for each other
    with workerd(tmp_path_factory.mktemp("workerd"), SIMPUL_URL=node.url, CLIENT_OPTIONS=options) as started:
        yield started


@pytest.fixture
def worker(shared_worker: Workerd) -> Iterator[Workerd]:
    shared_worker.run("takeSubrequests")
    yield shared_worker
    assert shared_worker.run("warnings") == []
    assert "console warning" not in shared_worker.log.read_text()
    assert "different request" not in shared_worker.log.read_text()


def stored_data(node: NodeProcess, topic: str) -> list:
    return [entry["message"]["data"] for entry in node.ok("/queue/peek", topic=topic, max=100)["messages"]]


def test_concurrent_rate_limits_count_exactly_with_one_subrequest_each(worker: Workerd) -> None:
    for key in ("first", "second"):  # on Node, the second round would be combined
        assert Counter(worker.run_concurrently("rateLimit", key=key, limit=7)) == {True: 7, False: 13}
    assert worker.run("takeSubrequests") == ["/cache/rate-limit"] * 2 * CONCURRENT_REQUESTS


def test_concurrent_cache_calls_get_their_values_and_compute_once(worker: Workerd) -> None:
    assert worker.run_concurrently("cache", prefix="cache") == [[f"é😀{index}", index, 1] for index in INDEXES]
    assert "/cache/mget" not in worker.run("takeSubrequests")


def test_lock_has_one_holder_among_concurrent_requests(worker: Workerd) -> None:
    assert sorted(worker.run_concurrently("countUnderLock", name="counter")) == [index + 1 for index in INDEXES]


def test_publishes_of_one_synchronous_stretch_share_a_batch_and_keep_their_order(
    worker: Workerd, node: NodeProcess
) -> None:
    earlier = worker.run("countInFlight")
    worker.run_concurrently("publish", topic="batches")
    assert worker.run("countInFlight") <= earlier, "a later close() would wait for a finished publish"
    assert worker.run("takeSubrequests") == ["/queue/publish"] * CONCURRENT_REQUESTS
    by_request = sorted(stored_data(node, "batches"), key=lambda data: data[0])
    assert by_request == [[index, position] for index in INDEXES for position in range(3)]


@pytest.mark.parametrize("client", ["own", "shared"])
def test_close_waits_for_publishes_that_nobody_awaits(client: str, worker: Workerd, node: NodeProcess) -> None:
    worker.run_concurrently("publishWithoutAwait", topic=client, hasOwnClient=client == "own")
    assert sorted(stored_data(node, client)) == [[index, position] for index in INDEXES for position in range(2)]


def test_publish_in_wait_until_is_stored(worker: Workerd, node: NodeProcess) -> None:
    worker.run("publishAfterResponse", topic="late")
    wait_until(lambda: stored_data(node, "late") == ["late"], "the message")


def test_burst_worker_runs_the_jobs_whose_streams_and_results_other_requests_read(worker: Workerd) -> None:
    for index in INDEXES:
        worker.run("enqueue", topic="words", task="spell", args=[f"word{index}"], id=f"job-{index}")
    with ThreadPoolExecutor() as threads:
        readers = threads.submit(worker.run_concurrently, "readJob", topic="words")
        wait_until(lambda: "/queue/read-stream" in worker.run("takeSubrequests") or readers.done(), "a reader")
        worker.run("burst", topic="words")
        assert readers.result() == [[f"word{index}", f"WORD{index}"] for index in INDEXES]


@pytest.mark.parametrize("is_sent", [False, True])
def test_calls_that_the_runtime_has_cancelled_block_no_later_ones(is_sent: bool, worker: Workerd) -> None:
    name = f"abandoned-{is_sent}"
    worker.run("enqueue", topic=name, task="spell", args=[], id="never-run")
    worker.run("abandonCalls", name=name, isSent=is_sent)
    assert worker.run("rateLimit", key=name, limit=10)
    assert worker.run("cache", prefix=name, index=0) == ["é😀0", 0, 1]
    assert len(worker.run("publish", topic=name, index=0)) == 3


def test_example_of_the_guide_limits_each_address(node: NodeProcess, tmp_path: Path) -> None:
    with limited_site(tmp_path, SIMPUL_URL=node.url) as site:
        responses = [site.visit(address) for address in ("ada", "ada", "ada", "bob")]
    assert [response.status for response in responses] == [200, 200, 429, 200]
    assert responses[0].body == b"the origin"
    assert int(responses[2].headers["Retry-After"]) > 0


def test_guide_names_the_compatibility_settings_that_are_tested() -> None:
    (settings,) = (json.loads(block.text) for block in GUIDE.blocks if "nodejs_compat" in block.text)
    assert (settings["compatibility_date"], settings["compatibility_flags"]) == (COMPATIBILITY_DATE, ["nodejs_compat"])


def test_guide_puts_the_worker_on_a_route_so_that_it_does_not_fetch_itself() -> None:
    (settings,) = (json.loads(block.text) for block in GUIDE.blocks if "nodejs_compat" in block.text)
    assert [route["pattern"] for route in settings["routes"]] == ["shop.example.com/*"]


@pytest.mark.parametrize("status", ["404 Not Found", "408 Request Timeout", "429 Too Many Requests", "403 Forbidden"])
@pytest.mark.first_cases(1)
def test_example_of_the_guide_serves_requests_unless_a_proxy_denies_access(status: str, tmp_path: Path) -> None:
    with (
        ScriptedServer(lambda _: response(b"<html>", status=status)) as proxy,
        limited_site(tmp_path, SIMPUL_URL=proxy.url) as site,
    ):
        is_outage = status != "403 Forbidden"
        assert site.visit("ada").status == (200 if is_outage else 500)
        assert ("let all calls pass" in site.worker.log.read_text()) == is_outage


def test_lock_of_the_guide_is_released_after_its_visitor_has_disconnected(node: NodeProcess, tmp_path: Path) -> None:
    may_respond = threading.Event()

    def respond(_: Request) -> bytes:
        may_respond.wait(DEADLINE_S)
        return response(b"the report")

    source = LOCK_EXAMPLE.replace("{ waitMs:", "{ ttlMs: 600_000, waitMs:")  # only a release frees it in time
    assert source != LOCK_EXAMPLE
    with ScriptedServer(respond) as origin, workerd(tmp_path, source, SIMPUL_URL=node.url) as worker:
        with closing(HTTPConnection(urlsplit(worker.url).netloc)) as visitor:
            visitor.request("GET", "/", headers={"Host": urlsplit(origin.url).netloc})
            wait_until(lambda: origin.requests, "the request under the lock")
            # workerd notices only a reset, and not an orderly close.
            visitor.sock.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        with ThreadPoolExecutor() as threads:
            second = threads.submit(call, worker.url, headers={"Host": urlsplit(origin.url).netloc})
            wait_until(lambda: node.get("/lock/report").json["waiter_count"], "the second visitor's wait")
            may_respond.set()
            assert second.result().body == b"the report"
