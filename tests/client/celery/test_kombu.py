"""Programs that use kombu without Celery, on Redis and on Simpul."""

import subprocess
import sys
from contextlib import suppress
from uuid import uuid4

import pytest
import simpul.celery  # noqa: F401 - registers simpul://
from kombu import Connection

from tests.celery.workers import url_of
from tests.harness.suite.release_tier import cases
from tests.harness.support import DEADLINE_S, DEFAULT_FLAVOUR, START_MOST_S, redis_server, wait_until

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module", params=cases(["redis", "simpul"], in_ci=["simpul"]))
def url(request, nodes, tmp_path_factory):
    if request.param == "simpul":
        yield url_of(nodes)
    else:
        with redis_server(tmp_path_factory.mktemp("kombu") / "redis", DEFAULT_FLAVOUR) as redis:
            yield f"redis://127.0.0.1:{redis.port}"


@pytest.fixture
def backlog(url, monkeypatch):
    """A SimpleQueue with the numbers below 300."""
    monkeypatch.setattr("simpul.celery.fetcher._POLL_S", 0.1)
    with Connection(url) as connection, connection.SimpleQueue(uuid4().hex) as queue:
        with queue.producer.batch():
            for number in range(300):
                queue.put(number)
        yield queue


@pytest.mark.parametrize("no_ack", [False, True])
def test_one_get_leaves_the_backlog_to_other_readers(url, backlog, no_ack):
    with Connection(url) as connection:
        assert connection.SimpleQueue(backlog.queue.name, no_ack=no_ack).get(timeout=DEADLINE_S).payload == 0
        assert len({backlog.get_nowait().payload for _ in range(298)}) == 298


def test_reader_gets_150_messages_in_order_before_any_ack(backlog):
    assert [backlog.get(timeout=DEADLINE_S).payload for _ in range(150)] == list(range(150))
    assert backlog.qsize() >= 50


@pytest.mark.parametrize("url", ["simpul"], indirect=True)
@pytest.mark.parametrize("no_ack", [False, True])
def test_reader_that_polls_rarely_gets_ever_larger_batches(url, backlog, no_ack, monkeypatch):
    monkeypatch.setattr("simpul.celery.prefetch._READ_AHEAD_S", 0)  # as if the polls were seconds apart
    monkeypatch.setattr("simpul.celery.prefetch._STARVED_WITHIN_S", DEADLINE_S)
    with Connection(url) as connection:
        queue = connection.SimpleQueue(backlog.queue.name, no_ack=no_ack)
        inbox = connection.transport.inbox
        read = [queue.get(timeout=DEADLINE_S)]

        def poll(waiting):
            wait_until(lambda: len(inbox) >= min(waiting, 300 - len(read)), "the read-ahead")
            with suppress(TimeoutError):
                while True:
                    connection.drain_events(timeout=0)
            read.extend(queue.buffer)
            queue.buffer.clear()

        for waiting in (1, 100, 200):
            poll(waiting)
        assert [message.payload for message in read] == list(range(300))


@pytest.mark.parametrize("prefetch_count", [0, 20])
def test_closed_queue_of_an_open_connection_holds_no_unread_message(backlog, prefetch_count):
    backlog.consumer.qos(prefetch_count=prefetch_count)
    for _ in range(5):
        backlog.get(timeout=DEADLINE_S).ack()
    backlog.close()
    wait_until(lambda: backlog.qsize() == 295, "the unread messages to return")


@pytest.mark.parametrize("url", ["simpul"], indirect=True)  # kombu on Redis promises no order here
@pytest.mark.parametrize("closes_queue_first", [False, True])
def test_close_keeps_the_order_of_unacked_and_unread_messages(url, backlog, closes_queue_first):
    with Connection(url) as connection:
        queue = connection.SimpleQueue(backlog.queue.name)
        queue.consumer.qos(prefetch_count=20)
        for _ in range(5):
            queue.get(timeout=DEADLINE_S)
        wait_until(lambda: len(connection.transport.inbox) == 15, "the read-ahead")
        if closes_queue_first:
            queue.close()
            wait_until(queue.channel._receiver._deliveries.is_flushed, "the pending requests")
    assert [backlog.get_nowait().payload for _ in range(25)] == list(range(25))


@pytest.mark.parametrize("url", ["simpul"], indirect=True)
@pytest.mark.parametrize("then", ["ack", "drain"])
def test_closed_queue_with_an_unacked_message_requeues_the_unread_ones_at_its_next_call(backlog, then):
    backlog.consumer.qos(prefetch_count=20)
    message = backlog.get(timeout=DEADLINE_S)
    transport = backlog.channel.connection
    wait_until(lambda: len(transport.inbox) == 19, "the read-ahead")
    backlog.close()
    if then == "ack":
        message.ack()
    else:
        transport.client.drain_events(timeout=DEADLINE_S)
    wait_until(lambda: backlog.qsize() == 299, "the unread messages to return")


READER = """
import atexit, multiprocessing, sys, threading
from kombu import Connection
from simpul.celery import at_exit, deliveries

at_exit.FLUSH_S, deliveries._GATHER_S = 600, 0.5  # so acks are still pending at the exit

def read(block=True, prefetch_count=0):
    queue = Connection(sys.argv[1], transport_options={"visibility_timeout": 3600}).SimpleQueue(sys.argv[2])
    queue.consumer.qos(prefetch_count=prefetch_count)
    for _ in range(5):
        yield queue.get(block, timeout=30)

def ack(messages):
    for message in messages:
        message.ack()

def ack_after_the_main_thread(messages):
    first = next(messages)
    def finish():
        threading.main_thread().join()
        ack([first, *messages])
        first.channel.close()
    threading.Thread(target=finish).start()

def in_child(function):
    multiprocessing.get_context("fork").Process(target=function, args=[read()]).start()
"""
SLOW_REQUEUE = """
import time
def end_slowly(*arguments, end=deliveries.Deliveries.end):
    end(*arguments)
    time.sleep(0.01)
deliveries.Deliveries.end, deliveries._GATHER_S = end_slowly, 0
"""
SCRIPTS = {
    "get": f"{READER}ack(read())",
    "get_nowait": f"{READER}ack(read(block=False))",
    "prefetch count": f"{READER}ack(read(prefetch_count=20))",
    "slow requeue": f"{READER}{SLOW_REQUEUE}ack(read(prefetch_count=20))",
    "gevent": f"import gevent.monkey; gevent.monkey.patch_all(){READER}ack(read())",
    "multiprocessing": f"{READER}in_child(ack)",
    "atexit": f"{READER}held = []; atexit.register(ack, held); held += read()",
}
READS_AT_EXIT = f"""
import atexit
atexit.register(lambda: [ack([first, *messages]), first.channel.close()])
{READER}
messages = read()
first = next(messages)
"""
SCRIPTS_THAT_ACK_AFTER_THE_FLUSH = {
    "thread of a child": f"{READER}in_child(ack_after_the_main_thread)",
    "early atexit": f"import atexit; atexit.register(lambda: [ack(held), held[0].channel.close()]){READER}"
    "held = [*read()]",
    "early atexit that reads": READS_AT_EXIT,
    "early atexit that reads under gevent": f"import gevent.monkey; gevent.monkey.patch_all(){READS_AT_EXIT}",
}


def assert_script_consumes_five_messages(script, url, backlog, sp):
    command = [sys.executable, "-c", script, url, backlog.queue.name]
    assert subprocess.check_output(command, stderr=subprocess.STDOUT, text=True, timeout=START_MOST_S) == ""
    assert (backlog.qsize(), backlog.get_nowait().payload) == (295, 5)
    if url.startswith("simpul"):
        assert sp.topic(f"{url.rpartition('/')[2]}:{backlog.queue.name}").status().inflight == 1


@pytest.mark.parametrize("script", SCRIPTS)
@pytest.mark.first_cases(3)
def test_script_that_exits_without_close_keeps_its_acks_and_leaves_the_rest(url, backlog, sp, script):
    assert_script_consumes_five_messages(SCRIPTS[script], url, backlog, sp)


@pytest.mark.parametrize("url", ["simpul"], indirect=True)
def test_exit_requeues_the_unread_messages_of_a_closed_queue_with_an_unacked_message(url, backlog):
    script = f"""{READER}
queue = Connection(sys.argv[1]).SimpleQueue(sys.argv[2])
queue.consumer.qos(prefetch_count=20)
queue.get(timeout=30)
queue.close()
"""
    subprocess.run([sys.executable, "-c", script, url, backlog.queue.name], check=True, timeout=START_MOST_S)
    assert backlog.qsize() == 299


@pytest.mark.parametrize("url", ["simpul"], indirect=True)  # on Redis, kombu has requeued these messages by then
@pytest.mark.parametrize("script", SCRIPTS_THAT_ACK_AFTER_THE_FLUSH)
@pytest.mark.first_cases(2)
def test_channel_still_works_after_the_flush_at_exit(url, backlog, sp, script):
    assert_script_consumes_five_messages(SCRIPTS_THAT_ACK_AFTER_THE_FLUSH[script], url, backlog, sp)


FORKS = f"""{READER}
import ctypes, os, time
from simpul import Simpul
from simpul.celery import fetcher

fetcher._POLL_S = deliveries._GATHER_S = 600  # no thread may run during a fork from C
connection = Connection(sys.argv[1], transport_options={{"visibility_timeout": 3600}})
queue = connection.SimpleQueue(sys.argv[2])
address = connection.transport.address

def report():
    with Simpul(address.nodes, timeout=600) as sp:
        status = sp.topic(address.prefix + sys.argv[2]).status()
    print(status.ready, status.inflight, flush=True)

queue.get_nowait().ack()
queue.get()  # held, with one more read ahead
while not len(connection.transport.inbox) or not queue.channel._receiver._deliveries.is_flushed():
    time.sleep(0.01)
queue.get_nowait().ack()  # pending
report()
if not FORK():
    deliveries._GATHER_S = 0
    CHILD
    sys.exit()
assert os.wait()[1] == 0
report()
connection.close()
report()
"""


@pytest.mark.parametrize("url", ["simpul"], indirect=True)
@pytest.mark.parametrize(
    ("fork", "child", "consumed"),
    [
        ("os.fork", "pass", 0),
        ("os.fork", "queue.get_nowait().ack()", 1),
        ("ctypes.PyDLL(None).fork", "queue.get(timeout=60).ack()", 1),
        ("ctypes.PyDLL(None).fork", "pass", 0),
        ("ctypes.PyDLL(None).fork", "connection.close()", 0),
    ],
)
@pytest.mark.first_cases(2)
def test_exit_of_a_forked_child_settles_only_its_own_messages(url, backlog, fork, child, consumed):
    command = [sys.executable, "-c", FORKS.replace("FORK", fork).replace("CHILD", child), url, backlog.queue.name]
    output = subprocess.check_output(command, text=True, timeout=START_MOST_S)
    assert output.splitlines() == ["296 3", f"{296 - consumed} 3", f"{298 - consumed} 0"]


@pytest.mark.parametrize("url", ["simpul"], indirect=True)
def test_exit_gives_up_with_a_warning_if_acks_get_no_response(url, backlog):
    script = f"{READER}at_exit.FLUSH_S = 0.1; deliveries._ack = lambda *_: threading.Event().wait(); ack(read())"
    command = [sys.executable, "-c", script, url, backlog.queue.name]
    output = subprocess.check_output(command, stderr=subprocess.STDOUT, text=True, timeout=START_MOST_S)
    assert "may be delivered again" in output


@pytest.mark.parametrize("url", ["simpul"], indirect=True)
def test_queue_whose_topic_has_a_subscription_is_logged_and_does_not_end_its_reader(url, sp, caplog):
    """An error would also stop the other queues of a Celery worker."""
    name = uuid4().hex
    topic = sp.topic(f"{url.rpartition('/')[2]}:{name}")
    topic.subscribe("audit")
    with Connection(url) as connection, connection.SimpleQueue(name) as queue:
        queue.consumer.consume()
        wait_until(lambda: "has subscriptions" in caplog.text, "the warning")
        topic.unsubscribe("audit")
        queue.put("again")
        assert queue.get(timeout=DEADLINE_S).payload == "again"
