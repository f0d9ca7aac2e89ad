"""Bulk workers under `simpul worker`: child processes, bursts, time limits and the stop timeout."""

import signal

import pytest

from tests.client.worker.program.shop import log_at_exit
from tests.harness.support import START_MOST_S, wait_until

pytestmark = pytest.mark.slow

PROGRAM = """
import signal
from simpul import Retry
from simpul.common import clock

TIME_LIMIT_S = 600

def pass_time_limit(*_):
    clock.moved_s += TIME_LIMIT_S

signal.signal(signal.SIGUSR2, pass_time_limit)

def begin(messages):
    values = [message.data for message in messages]
    note(" ".join(values))
    if "bad" in values:
        raise ValueError("bad row")
    if "crash" in values:
        os._exit(3)
    if "later" in values:
        raise Retry(3000)
    return 3000 if "hang" in values else 0

def store(messages):
    for message in messages:
        if message.data == "bury":
            message.bury()
    time.sleep(begin(messages))

async def store_async(messages):
    await asyncio.sleep(begin(messages))

sp, function = (AsyncSimpul(), store_async) if os.environ["POOL"] == "tasks" else (Simpul(), store)
linger = float(os.environ["LINGER"])
sp.topic(TOPIC).bulk_worker(max=3, linger=linger, time_limit=TIME_LIMIT_S, visibility=6000)(function)
"""
POOLS = [
    "threads",
    pytest.param("tasks", marks=pytest.mark.release),
    pytest.param("processes", marks=pytest.mark.release),
]


def start(shop, values, options, pool="processes", *, attempts=1, linger=3000):
    shop.topic.configure(max_deliveries=attempts)
    shop.topic.publish_many(values.split())
    if pool == "processes":
        options += " --processes 1"
    return shop.start(PROGRAM, options, POOL=pool, LINGER=str(linger))


def dead(shop):
    return sorted(letter.data for letter in shop.topic.peek("dead"))


def test_child_process_reruns_only_unsettled_messages_after_an_error_or_a_crash(shop):
    log = log_at_exit(start(shop, "a b c  d bury e  f bad g  bury crash h", "--burst"))
    assert shop.ledger() == ["a b c", "d bury e", "f bad g", "f", "bad", "g", "bury crash h", "crash", "h"]
    assert dead(shop) == ["bad", "bury", "bury", "crash"]
    assert "may be handled again" not in log


def test_burst_awaits_the_linger_and_retry_with_a_delay_applies_to_all(shop):
    log_at_exit(start(shop, "a later", "--burst", attempts=2, linger=1))
    assert shop.ledger() == ["a later"]
    assert [message.attempts for message in shop.topic.peek("delayed")] == [1, 1]


@pytest.mark.parametrize("pool", POOLS)
def test_time_limit_of_a_bulk_call_fails_only_the_message_that_hangs(shop, pool):
    worker = start(shop, "a hang b", "--burst", pool)
    for hung_call in ("a hang b", "hang"):
        shop.wait_for(hung_call)
        worker.send_signal(signal.SIGUSR2)  # moves its clock by the time limit
    log_at_exit(worker)
    assert shop.ledger() == ["a hang b", "a", "hang", "b"]
    assert dead(shop) == ["hang"]


@pytest.mark.parametrize("pool", POOLS)
def test_stop_timeout_requeues_a_bulk_call_without_using_attempts(shop, pool):
    worker = start(shop, "a hang b", "--stop-timeout 0", pool)
    shop.wait_for("a hang b")
    worker.terminate()
    log_at_exit(worker)
    left = shop.topic.peek("delayed") + shop.topic.peek("ready")
    assert {message.data: message.attempts for message in left} == {"a": 0, "hang": 0, "b": 0}


SHARED_PROCESS = """
sp = Simpul()

@sp.task(TOPIC)
def render(number, seconds):
    note(f"task {number}")
    time.sleep(seconds)

@sp.topic(TOPIC + "-rows").bulk_worker(max=3, linger=float(os.environ["LINGER"]))
def store(messages):
    note(f"rows {len(messages)}")
    if messages[0].data == "slow":
        time.sleep(1.1)  # beyond STUCK_S
"""


@pytest.mark.parametrize("linger", [0.1, pytest.param(3000, marks=pytest.mark.release)])
def test_short_list_gets_its_turn_beside_a_backlog_of_long_tasks(shop, linger):
    for number in range(4):
        shop.enqueue("render", number, 3)
    shop.start(SHARED_PROCESS, "--processes 1", LINGER=str(linger))
    shop.wait_for("task 0")
    shop.sp.topic(shop.topic.name + "-rows").publish(1)
    wait_until(lambda: {"rows 1", "task 3"} & set(shop.ledger()), "the list or the last task", START_MOST_S)
    assert "rows 1" in shop.ledger()[:3]


def test_list_still_lingers_after_a_long_call_of_its_own_worker(shop):
    rows = shop.sp.topic(shop.topic.name + "-rows")
    rows.publish_many(["slow", 2, 3, 4])
    shop.start(SHARED_PROCESS, "--processes 1", LINGER="3000")

    def has_fetched_the_rest():
        status = rows.status()
        return status.ready == 0 and status.inflight <= 1

    wait_until(has_fetched_the_rest, "the end of the first call", START_MOST_S)
    rows.publish_many([5, 6])
    wait_until(lambda: len(shop.ledger()) > 1, "the second call")
    assert shop.ledger() == ["rows 3", "rows 3"]


def test_list_still_lingers_beside_short_tasks(shop):
    rows = shop.sp.topic(shop.topic.name + "-rows")
    shop.start(SHARED_PROCESS, "--processes 1", LINGER="3000")
    for number in range(3):
        rows.publish(number)
        shop.enqueue("render", number, 0)
        shop.wait_for(f"task {number}")
    shop.wait_for("rows 3")
