"""Bulk workers in threads and in tasks, on real nodes."""

import asyncio
import logging
import threading
from contextlib import contextmanager, nullcontext, suppress
from contextvars import ContextVar
from datetime import timedelta
from decimal import Decimal

import pytest
from simpul import AlreadyDone, AsyncSimpul, Reject, Retry, current_job
from simpul.queue import settling
from simpul.worker.worker import running

from tests.client.worker.running import until, workers_of
from tests.harness.support import DEADLINE_S

FOR_EVER_S = 3000
GOOD = list(range(99))
POISONED = [*GOOD[:50], "bad", *GOOD[50:]]


class Rows:
    """A topic with one attempt for each message, and a bulk worker that records its calls."""

    def __init__(self, sp, name):
        self.sp = sp
        self.topic = sp.topic(name, max_deliveries=1)
        self.calls = []
        self.stored = []
        self.may_return = threading.Event()

    def worker(self, work=lambda messages: None, client=None, **options):
        def store(messages):
            values = [message.data for message in messages]
            self.calls.append(values)
            returned = work(messages)
            if "bad" in values:
                raise ValueError("bad row")
            self.stored.extend(message.data for message in messages if not message.is_settled)
            return returned

        async def store_async(messages):
            return await asyncio.to_thread(store, messages)

        client = client or self.sp
        client.topic(self.topic.name).bulk_worker(**options)(store_async if isinstance(client, AsyncSimpul) else store)
        return workers_of(client)

    async def handle_all(self, *args, **options):
        async with self.worker(*args, **options):
            await self.until_empty()

    def block(self, messages):
        assert self.may_return.wait(DEADLINE_S)

    @property
    def sizes(self):
        return [len(call) for call in self.calls]

    @property
    def runtime(self):
        (worker,) = (worker for worker in running.copy() if worker.deliveries.worker.topic.name == self.topic.name)
        return worker

    def dead(self):
        return [letter.data for letter in self.topic.peek("dead", 100)]

    def ready(self):
        return [(message.data, message.attempts) for message in self.topic.peek("ready", 100)]

    async def until_held(self, count):
        await until(lambda: self.topic.status().inflight == count, "the deliveries")
        await until(lambda: self.runtime.dispatcher.dispatched == count, "the worker to hold them")

    async def until_empty(self):
        def is_empty():
            status = self.topic.status()
            return not (status.ready or status.inflight or status.waiting or status.delayed)

        await until(is_empty, "all messages to end")


@pytest.fixture
def rows(sp, name):
    rows = Rows(sp, name())
    yield rows
    rows.may_return.set()


async def test_backlog_is_handled_in_full_lists_in_order_without_warnings(rows, client, caplog):
    rows.topic.configure(concurrency=100)
    rows.topic.publish_many(range(400))
    await rows.handle_all(client=client, linger=FOR_EVER_S)
    assert rows.sizes == [100] * 4
    assert rows.stored == list(range(400))
    assert "concurrency" not in caplog.text


@pytest.mark.parametrize("linger", [timedelta(milliseconds=10), Decimal("0.01")])
async def test_short_list_runs_after_the_linger(rows, linger):
    rows.topic.publish_many([1, 2])
    await rows.handle_all(linger=linger)
    assert rows.calls == [[1, 2]]


def test_running_workers_takes_a_decimal_stop_timeout(rows, sp):
    rows.topic.publish(1)
    sp.topic(rows.topic.name).bulk_worker(linger=0)(lambda _: rows.may_return.set())
    with sp.running_workers(stop_timeout=Decimal(60)):
        assert rows.may_return.wait(60)


@pytest.mark.parametrize("size", [3, 3.0])
async def test_lists_of_concurrent_calls_are_capped_at_max(rows, size):
    rows.topic.publish_many(range(6))
    await rows.handle_all(max=size, concurrency=2, linger=FOR_EVER_S)
    assert rows.sizes == [3, 3]


async def test_poison_message_leaves_the_other_99_done(rows, client):
    rows.topic.publish_many(POISONED)
    await rows.handle_all(client=client)
    assert rows.sizes == [100] + [1] * 100
    assert (rows.stored, rows.dead()) == (GOOD, ["bad"])


async def test_concurrent_calls_with_a_poison_message_store_each_row_once(rows):
    rows.topic.publish_many([*POISONED, *range(99, 400)])
    await rows.handle_all(concurrency=2)
    assert (sorted(rows.stored), rows.dead()) == (list(range(400)), ["bad"])


async def test_outage_costs_each_message_one_attempt(rows):
    rows.topic.publish_many(["bad"] * 10)
    await rows.handle_all()
    assert rows.sizes == [10] + [1] * 10
    assert [letter.attempts for letter in rows.topic.peek("dead")] == [1] * 10


@pytest.mark.parametrize("method", ["bury", "nack"])
async def test_settling_one_message_leaves_the_others_to_the_return(rows, client, method):
    loop = asyncio.get_running_loop()

    def settle_second(messages):
        if coroutine := getattr(messages[1], method)():
            asyncio.run_coroutine_threadsafe(coroutine, loop).result()

    rows.topic.publish_many([1, 2, 3])
    await rows.handle_all(settle_second, client)
    assert (rows.sizes, rows.stored, rows.dead()) == ([3], [1, 3], [2])


@pytest.mark.parametrize(("error", "dead"), [(Reject("no"), [2]), (Retry(), [2]), (AlreadyDone("done", ""), [])])
async def test_decision_about_one_message_does_not_apply_to_its_list(rows, client, error, dead):
    def refuse_two(messages):
        if any(message.data == 2 for message in messages):
            raise error

    rows.topic.publish_many([1, 2, 3])
    await rows.handle_all(refuse_two, client)
    assert (rows.stored, rows.dead()) == ([1, 3], dead)


async def test_retry_without_an_attempt_applies_to_all_messages_at_once(rows, monkeypatch):
    def postpone(messages):
        raise Retry(count_attempt=False)

    nack = settling.nack
    monkeypatch.setattr(settling, "nack", lambda message, failure, _default_delay: nack(message, failure, FOR_EVER_S))
    rows.topic.publish_many([1, 2])
    async with rows.worker(postpone, max=2):
        await until(lambda: rows.topic.status().delayed == 2, "the retries")
    assert rows.calls == [[1, 2]]
    assert [message.attempts for message in rows.topic.peek("delayed")] == [0, 0]


@pytest.mark.parametrize(
    ("settings", "options", "state"),
    [
        ({}, {}, "delayed"),
        ({}, {"count_attempt": False}, "delayed"),
        ({"backoff": FOR_EVER_S}, {"count_attempt": False}, "delayed"),
        ({}, {"delay": 0}, "ready"),
    ],
)
async def test_nack_in_a_bulk_call_has_the_delay_of_an_exception(rows, settings, options, state, monkeypatch):
    def nack_and_block(messages):
        messages[1].nack(**options)
        nacked.set()
        rows.block(messages)

    nacked = threading.Event()
    monkeypatch.setattr("simpul.queue.message.RETRY_S", FOR_EVER_S)
    rows.topic.configure(max_deliveries=5, **settings)
    rows.topic.publish_many([1, 2])
    async with rows.worker(nack_and_block, max=2):
        await until(nacked.is_set, "the nack")
        left = [message.data for message in rows.topic.peek(state)]
        rows.runtime.dispatcher.stop()
        rows.may_return.set()
    assert left == [2]


async def test_returned_list_is_ignored(rows, client, caplog):
    rows.topic.publish_many(range(4))
    await rows.handle_all(lambda messages: messages[:1], client, max=2)
    assert (rows.sizes, rows.dead(), caplog.messages) == ([2, 2], [], [])


async def test_rerun_gets_the_data_as_published_after_the_failed_call_changed_it(rows):
    rows.topic.publish_many([{"id": 1}, {}])
    await rows.handle_all(lambda messages: [message.data.pop("id") for message in messages])
    assert rows.dead() == [{}]


@pytest.mark.parametrize("use", [lambda job: job.step("s", int), lambda job: job.progress(1)], ids=["step", "progress"])
async def test_steps_and_progress_are_refused(rows, use):
    rows.topic.publish(1)
    await rows.handle_all(lambda _: use(current_job()), linger=0)
    assert "A bulk worker has no steps" in rows.topic.peek("dead")[0].error


@pytest.mark.slow
@pytest.mark.parametrize("size", [2, 3], ids=["running", "lingering"])
async def test_leases_of_all_messages_are_renewed(rows, size):
    rows.topic.publish_many([1, 2])
    async with rows.worker(rows.block, max=size, linger=FOR_EVER_S, visibility=6):
        await rows.until_held(2)
        ends = {delivery: delivery.hidden_until for delivery in rows.runtime.deliveries.held}
        await until(lambda: all(delivery.hidden_until > end for delivery, end in ends.items()), "the renewals")
        rows.may_return.set()


async def test_stop_while_lingering_requeues_without_an_attempt(rows):
    rows.topic.publish_many([1, 2])
    async with rows.worker(linger=FOR_EVER_S):
        await rows.until_held(2)
    assert (rows.calls, rows.ready()) == ([], [(1, 0), (2, 0)])


@pytest.mark.parametrize(("blocked_call", "left"), [(1, [(1, 0), ("bad", 0)]), (2, [("bad", 0)])])
async def test_stop_requeues_pending_reruns_without_an_attempt(rows, blocked_call, left):
    def block_one_call(messages):
        if len(rows.calls) == blocked_call:
            rows.block(messages)

    rows.topic.publish_many([1, "bad"])
    async with rows.worker(block_one_call, max=2):
        await until(lambda: len(rows.calls) == blocked_call, "the call")
        rows.runtime.dispatcher.stop()
        rows.may_return.set()
    assert rows.ready() == left


async def test_slow_reruns_are_not_withdrawn_as_stuck(rows):
    def block_reruns(messages):
        if len(messages) == 1:
            rows.block(messages)

    rows.topic.publish_many([0, 1, 2, "bad", 4, 5, 6, 7])
    async with rows.worker(block_reruns, max=4, linger=FOR_EVER_S):
        await until(lambda: len(rows.calls) == 2, "the first rerun")
        assert not list(rows.runtime.dispatcher.handlers.withdraw_waiting())
        rows.may_return.set()
        await rows.until_empty()
    assert (rows.sizes, rows.dead()) == ([4, 1, 1, 1, 1, 4], ["bad"])


async def test_cancel_of_a_lingering_message_removes_it_from_the_list(rows, asp):
    rows.topic.publish_many([1, 2], ids=["1", "2"])
    async with rows.worker(client=asp, max=3, linger=FOR_EVER_S):
        await rows.until_held(2)
        rows.topic.cancel("1")
        await rows.until_held(1)
        rows.topic.publish_many([3, 4])
        await rows.until_empty()
    assert rows.calls == [[2, 3, 4]]


async def test_cancel_of_a_running_message_does_not_interrupt_its_call(rows, asp):
    rows.topic.publish_many([1, 2], ids=["1", "2"])
    async with rows.worker(rows.block, asp, max=2):
        await until(lambda: rows.calls, "the call")
        held = list(rows.runtime.deliveries.held)
        rows.topic.cancel("1")
        await until(lambda: any(delivery.interruption for delivery in held), "the cancel to arrive")
        rows.may_return.set()
        await rows.until_empty()
    assert (rows.calls, rows.dead()) == ([[1, 2]], [])


async def test_keyed_messages_keep_their_order_and_never_linger(rows):
    for key in "abc":
        rows.topic.publish_many([[key, number] for number in range(5)], key=key)
    await rows.handle_all(linger=FOR_EVER_S)
    for key in "abc":
        assert [number for own_key, number in rows.stored if own_key == key] == list(range(5))


async def test_linger_counts_from_a_free_slot_and_a_trickle_fills_the_list(rows, monkeypatch):
    monkeypatch.setattr("simpul.worker.pipeline.bulk.steady_s", lambda: 0)
    rows.topic.publish(0, key="starts-at-once")
    async with rows.worker(rows.block, max=3, linger=FOR_EVER_S):
        await until(lambda: rows.calls, "the first call")
        rows.topic.publish(1)
        await rows.until_held(2)
        monkeypatch.setattr("simpul.worker.pipeline.bulk.steady_s", lambda: 2 * FOR_EVER_S)
        rows.may_return.set()
        for held in (1, 2):
            await rows.until_held(held)
            rows.topic.publish(held + 1)
        await rows.until_empty()
    assert rows.calls == [[0], [1, 2, 3]]


async def test_topic_concurrency_below_max_limits_the_lists(rows, sp):
    sp.topic(rows.topic.name, concurrency=5).publish_many(range(10))
    async with rows.worker(linger=0):
        await rows.until_empty()
    assert max(rows.sizes) == 5


async def test_list_of_workers_counts_the_concurrency_in_messages(rows, sp):
    async with rows.worker(concurrency=2):
        await until(lambda: sp.workers(rows.topic.name), "the heartbeat")
        assert [worker.concurrency for worker in sp.workers(rows.topic.name)] == [200]


async def test_rate_counts_messages_and_reruns_bypass_it(rows):
    rows.topic.configure(rate=3, per=FOR_EVER_S)
    rows.topic.publish_many([1, 2, "bad", 4])
    async with rows.worker(linger=0):
        await until(rows.dead, "the last rerun")
    assert (rows.sizes, rows.ready()) == ([3, 1, 1, 1], [(4, 0)])


def tenant_despite_errors(headers):
    with suppress(Exception):
        return headers["tenant"]
    return "nobody"


@pytest.mark.parametrize(
    "tenant_in",
    [
        lambda headers: headers.get("tenant", "nobody"),
        lambda headers: headers["tenant"] if "tenant" in headers else "nobody",  # noqa: SIM401
        tenant_despite_errors,
    ],
    ids=["get", "in", "caught"],
)
@pytest.mark.each_value
async def test_hook_that_reads_a_header_gets_lists_with_one_value_of_it(rows, client, caplog, tenant_in):
    tenant, seen = ContextVar("tenant"), []
    tracing_headers = "traceparent", "request_id", "X-Correlation-ID", "b3", "X-Amzn-Trace-Id"

    @client.around_job
    @contextmanager
    def as_tenant(job):
        for tracing_header in tracing_headers:
            job.headers.get(tracing_header)
        tenant.set(tenant_in(job.headers))
        yield

    for index, name in enumerate(["a", "b", "a", None, "b"]):
        headers = dict.fromkeys(tracing_headers, str(index)) | ({"tenant": name} if name else {})
        rows.topic.publish(index, headers=headers)
    await rows.handle_all(lambda _: seen.append(tenant.get()), client=client, max=5)
    assert (seen, rows.calls) == (["a", "b", "nobody"], [[0, 2], [1, 4], [3]])
    assert not [record for record in caplog.records if record.levelno >= logging.WARNING]


async def test_each_message_of_a_mixed_list_has_its_own_headers(rows, sp, name):
    seen = []

    def work(messages):
        seen.extend([current_job().batch, *(message.headers["tenant"] for message in messages)])
        sp.topic(name()).publish(1)

    sp.around_job(lambda job: nullcontext(job.topic))
    for tenant in "ab":
        rows.topic.publish(1, headers={"tenant": tenant})
    await rows.handle_all(work, max=2)
    assert seen == [None, "a", "b"]


async def test_function_of_a_mixed_list_sees_the_shared_headers_as_a_plain_dict(rows):
    seen = []
    for tenant in "ab":
        rows.topic.publish(1, headers={"tenant": tenant, "region": "eu"})
    await rows.handle_all(lambda _: seen.append(current_job().headers), max=2)
    assert [(type(headers), headers) for headers in seen] == [(dict, {"region": "eu"})]


@pytest.mark.parametrize(
    ("option", "value"),
    [("max", 0), ("max", 1001), ("max", 2.5), ("linger", -1), ("linger", float("inf")), ("concurrency", 0)],
)
def test_invalid_option_is_refused_by_name(rows, option, value):
    with pytest.raises((TypeError, ValueError), match=f"^{option}: "):
        rows.topic.bulk_worker(**{option: value})
