"""A replay does not repeat what an earlier run has enqueued, published or sent outside of steps."""

import asyncio
import json
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from itertools import count
from secrets import token_hex
from typing import Any

import pytest
from simpul import AsyncSimpul, JobFailed, JobPending, Message, Reject, RunningJob, Simpul, TaskCall, current_job
from simpul.api_types import FindRequest
from simpul.steps.replay import sent_messages
from simpul.testing import SimpulFixture
from simpul.transport.call import call as build_call

from tests.client.worker import drained
from tests.client.worker.sample_jobs import start

movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp

SENDS: dict[str, tuple[Callable[[Simpul], Any], int]] = {
    "enqueue": (lambda sp: sp.enqueue("mails", "send", args=["ada"]).id, 1),
    "enqueue with an id": (lambda sp: sp.enqueue("mails", "send", id="welcome").is_duplicate, 1),
    "publish": (lambda sp: sp.topic("mails").publish("ada"), 1),
    "publish with a header": (lambda sp: sp.topic("mails").publish(1, headers={"tenant": "acme"}), 1),
    "publish in a trace": (lambda sp: sp.topic("mails").publish(1, headers={"sentry-trace": token_hex()}), 1),
    "id with a new header": (lambda sp: sp.topic("mails").publish(1, id="one", headers={"request": token_hex()}), 1),
    "publish twice": (lambda sp: [sp.topic("mails").publish("ada") for _ in range(2)], 2),
    "duplicate": (lambda sp: [sp.topic("mails").publish(number, id="welcome") for number in range(2)], 1),
    "publish_many": (lambda sp: sp.topic("mails").publish_many(["ada", "bob", "ada"]), 3),
    "batch": (lambda sp: ids_of(sp.batch([TaskCall("a"), TaskCall("b")], then=TaskCall("c"), topic="mails")), 3),
}


def ids_of(batch: Any) -> list[str]:
    return [batch.id, batch.then.id, *(job.id for job in batch.jobs)]


def mails(sp: SimpulFixture) -> list[Any]:
    """Removes the messages, so that an id does not make a repeat a duplicate."""
    taken = []
    while messages := sp.topic("mails").consume(100):
        taken += (message.data for message in messages)
        for message in messages:
            message.ack()
    return taken


def run_to_end(sp: SimpulFixture, rounds: int = 3) -> list[Any]:
    """Returns the mails of all runs."""
    sent = []
    for _ in range(rounds):
        sp.drain(retry=True)
        sent += mails(sp)
        sp.advance(61)
    return sent


def signals_of(sp: SimpulFixture, job: Any) -> list[str]:
    reply = sp._call(build_call(FindRequest(topic=job.topic, id=job.id)))
    return [signal["name"] for signal in json.loads(reply.body)["journal"]["signals"]]


@pytest.mark.parametrize("name", SENDS)
def test_send_before_two_sleeps_happens_once_and_each_run_gets_its_reply(sp: SimpulFixture, name: str) -> None:
    (send, expected), replies = SENDS[name], []

    def welcome(job: RunningJob) -> None:
        replies.append(send(sp))
        job.sleep("first", 60)
        job.sleep("second", 60)

    job = start(sp, welcome)
    assert len(run_to_end(sp)) == expected
    assert replies == replies[:1] * 3
    assert job.status().state == "done"


def test_equal_message_in_each_round_of_a_loop_is_sent_once_for_each(sp: SimpulFixture) -> None:
    def remind(job: RunningJob) -> None:
        for day in range(2):
            sp.topic("mails").publish("reminder")
            job.sleep(f"day {day}", 60)
        sp.topic("mails").publish("reminder")

    start(sp, remind)
    assert run_to_end(sp) == ["reminder"] * 3


def test_replay_with_another_list_publishes_only_the_new_messages(sp: SimpulFixture) -> None:
    lists, ids = iter([["ada", "bob"], ["eve", "bob", "ada"]]), []

    def invite(job: RunningJob) -> None:
        guests = next(lists)
        ids.append(dict(zip(guests, sp.topic("mails").publish_many(guests), strict=True)))
        job.sleep("replies", 60)

    start(sp, invite)
    assert run_to_end(sp) == ["ada", "bob", "eve"]
    assert ids[0].items() < ids[1].items()


def test_message_is_remembered_as_it_was_sent_although_the_job_changes_its_objects(sp: SimpulFixture) -> None:
    def invite(job: RunningJob) -> None:
        guests, headers = [["ada"], ["bob"]], {"tenant": "acme"}
        results = sp.topic("mails").publish_many(guests, headers=headers)
        for changed in (guests[0], guests, headers, results):
            changed.clear()
        job.sleep("replies", 60)

    start(sp, invite)
    assert run_to_end(sp) == [["ada"], ["bob"]]


def test_job_keeps_few_of_its_large_messages_in_memory_and_remembers_all(sp: SimpulFixture) -> None:
    kept_bytes = []

    def export(job: RunningJob) -> None:
        for _ in range(12):
            sp.topic("mails").publish("x" * 200_000)
        kept_bytes.append(sum(len(message.data) for new in job._calls.sent._undigested for message in new.messages))
        job.sleep("replies", 60)

    start(sp, export)
    assert len(run_to_end(sp)) == 12
    assert max(kept_bytes) <= 1024 * 1024


def test_message_of_one_tenant_is_not_taken_for_that_of_another(sp: SimpulFixture) -> None:
    pending = ["acme", "bolt"]

    def invoice_all(job: RunningJob) -> None:
        for tenant in pending.copy():
            sp.topic("mails").publish("invoice", headers={"tenant": tenant})
            job.step(tenant, pending.remove, tenant)
            if job.attempt == 1:
                raise ConnectionError

    start(sp, invoice_all)
    sp.drain(retry=True)
    assert [message.headers["tenant"] for message in sp.topic("mails").consume(10)] == ["acme", "bolt"]


@pytest.mark.parametrize("skipped", ["by a condition", "by a retry loop"])
def test_message_that_a_replay_skips_is_not_taken_for_a_later_one(sp: SimpulFixture, skipped: str) -> None:
    tries, later_ids = count(), []

    def edit() -> None:
        if next(tries) == 0 and skipped == "by a retry loop":
            raise ConnectionError

    def update(job: RunningJob) -> None:
        while True:
            if skipped == "by a retry loop" or not runs:
                sp.topic("mails").publish("reindex")
            with suppress(ConnectionError):
                job.step("edit", edit)
                break
        runs.append(job.attempt)
        job.sleep("first", 60)
        later_ids.append(sp.topic("mails").publish("reindex").id)
        job.sleep("second", 60)

    runs: list[int] = []
    start(sp, update)
    assert len(run_to_end(sp, 1)) == (2 if skipped == "by a retry loop" else 1)
    assert run_to_end(sp, 2) == ["reindex"]
    assert later_ids == later_ids[:1] * 2


@pytest.mark.parametrize("first", ["mail", "step"])
def test_replay_with_another_order_and_a_new_step_sends_nothing_again(sp: SimpulFixture, first: str) -> None:
    orders = iter([["ada", "bob"], ["eve", "bob", "ada"]])

    def invite(job: RunningJob) -> None:
        for guest in next(orders):
            if first == "step":
                job.step(guest, int)
            sp.topic("mails").publish(guest)
            if first == "mail":
                job.step(guest, int)
        job.sleep("replies", 60)

    start(sp, invite)
    assert run_to_end(sp) == ["ada", "bob", "eve"]


def test_slow_branch_gets_its_reply_after_another_branch_has_finished_its_replay(
    sp: SimpulFixture, asp: AsyncSimpul
) -> None:
    runs = count()

    async def welcome(job: RunningJob) -> None:
        is_replay, has_slept = next(runs) > 0, asyncio.Event()

        async def mail() -> None:
            if is_replay:
                await has_slept.wait()
            await asp.topic("mails").publish("ada")

        mailing = asyncio.create_task(mail())
        await job.asleep("pause", 60)
        has_slept.set()
        await mailing

    start(sp, welcome, asp)
    assert run_to_end(sp) == ["ada"]


def test_hook_publishes_around_each_run(sp: SimpulFixture) -> None:
    @sp.around_job
    @contextmanager
    def count_running(_: RunningJob) -> Iterator[None]:
        sp.topic("mails").publish(1)
        yield
        sp.topic("mails").publish(-1)

    start(sp, lambda job: job.sleep("pause", 60))
    assert run_to_end(sp) == [1, -1, 1, -1]


@pytest.mark.parametrize("has_step", [False, True])
def test_retry_publishes_again_only_if_no_call_has_followed(sp: SimpulFixture, has_step: bool) -> None:
    """A job that has stored nothing may have rolled back what its message announces."""

    def order(job: RunningJob) -> None:
        sp.topic("mails").publish("ada")
        if has_step:
            job.step("pay", int)
        if job.attempt == 1:
            raise ConnectionError

    start(sp, order)
    assert len(run_to_end(sp, 1)) == (1 if has_step else 2)


@pytest.mark.parametrize("following", ["sleep", "backoff", "failure"])
def test_signals_are_sent_once(sp: SimpulFixture, following: str) -> None:
    basket, runs, payments = sp.enqueue("baskets", "fill"), [], count()

    def pay() -> None:
        if next(payments) == 0:
            raise ConnectionError

    def shop(job: RunningJob) -> None:
        runs.append((basket.send("item"), basket.send("item"), basket.signal("open")))
        if following == "sleep":
            job.sleep("pause", 60)
        elif following == "backoff":
            job.retrying(backoff=60).step("pay", pay)
        else:
            pay()

    job = start(sp, shop)
    sp.drain(retry=following == "failure")  # a retrying drain would not suspend the job for its backoff
    sp.advance(61)
    sp.drain()
    assert job.status().state == "done"
    assert signals_of(sp, basket) == ["item #1", "item #2", "open"]
    assert runs == [(True, True, True), (True, True, following != "failure")]


@pytest.mark.parametrize("is_sleep_first", [False, True])
def test_publish_beside_a_sleep_is_remembered_before_the_suspension(
    sp: SimpulFixture, asp: AsyncSimpul, is_sleep_first: bool
) -> None:
    async def welcome(job: RunningJob) -> None:
        await job.asleep("loaded", 0)
        calls = [asp.topic("mails").publish("ada"), job.asleep("pause", 60)]
        await asyncio.gather(*(reversed(calls) if is_sleep_first else calls))

    job = start(sp, welcome, asp)
    assert run_to_end(sp) == ["ada"]
    assert job.status().state == "done"


@pytest.mark.parametrize("other", ["async", "blocking", "blocking in a thread"])
def test_publish_through_another_client_is_remembered(
    sp: SimpulFixture, asp: AsyncSimpul, movable_url: str, other: str
) -> None:
    async def welcome(job: RunningJob) -> None:
        if other == "async":
            async with AsyncSimpul(movable_url) as client:
                await client.topic("mails").publish("ada")
        elif other == "blocking":
            sp.topic("mails").publish("ada")
        else:
            await asyncio.to_thread(sp.topic("mails").publish, "ada")
        await job.asleep("pause", 60)

    job = start(sp, welcome, asp)
    assert run_to_end(sp) == ["ada"]
    assert job.status().state == "done"


@pytest.mark.parametrize("how", ["result", "result in a step", "cancel"])
def test_retry_enqueues_again_a_job_whose_end_has_failed_the_run(sp: SimpulFixture, how: str) -> None:
    ids = []

    def report(job: RunningJob) -> None:
        part = sp.enqueue("parts", "render", keep=3600)
        ids.append(part.id)
        job.step("prepare", int)
        if job.attempt > 1:
            return
        if how == "cancel":
            part.cancel()
            raise ConnectionError
        sp.topic("parts").consume()[0].bury("broken")
        job.step("wait", part.result) if how == "result in a step" else part.result()

    start(sp, report)
    sp.drain(retry=True)
    assert len(set(ids)) == 2


@pytest.mark.parametrize("coalesce", [False, True])
def test_replay_enqueues_again_a_job_whose_result_is_no_longer_kept(sp: SimpulFixture, coalesce: bool) -> None:
    ids = []

    def report(job: RunningJob) -> None:
        for number in range(6):
            part = sp.enqueue("parts", "render", args=[number], key=f"part {number}", coalesce=coalesce)
            ids.append(part.id)
            with suppress(JobPending):
                part.result(wait=0)
        job.sleep("pause", 60)

    job = start(sp, report)
    sp.drain()
    for message in sp.topic("parts").consume(6):
        message.ack()
    sp.advance(61)
    sp.drain(retry=True)
    assert job.status().state == "done"
    assert ids == [message.id for message in sp.topic("parts").consume(6)] * 2


def test_replay_keeps_a_job_whose_failure_was_handled(sp: SimpulFixture) -> None:
    ids = []

    def report(job: RunningJob) -> None:
        part = sp.enqueue("parts", "render", keep=3600)
        ids.append(part.id)
        for message in sp.topic("parts").consume():
            message.bury("broken")
        with suppress(JobFailed):
            part.result()
        job.step("apologize", int)
        if job.attempt == 1:
            raise ConnectionError

    start(sp, report)
    sp.drain(retry=True)
    assert ids == ids[:1] * 2


def test_job_without_steps_asks_for_its_journal_only_after_a_failure(
    sp: SimpulFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    paths = []

    def recording(request: Any, *args: Any, **kwargs: Any) -> Any:
        paths.append(request.path)
        return build_call(request, *args, **kwargs)

    for module in ("storage.journal", "replay.sent_messages"):
        monkeypatch.setattr(f"simpul.steps.{module}.call", recording)

    def welcome(job: RunningJob) -> None:
        sp.topic("mails").publish("ada")
        if job.attempt == 1:
            paths.append("failure")
            raise ConnectionError

    start(sp, welcome)
    assert len(run_to_end(sp, 1)) == 2
    assert paths == ["failure", "/queue/steps"]


def test_redriven_job_does_not_publish_again_in_its_first_attempt(sp: SimpulFixture) -> None:
    attempts = []

    def welcome(job: RunningJob) -> None:
        attempts.append(job.attempt)
        sp.topic("mails").publish("ada")
        job.step("pay", int)
        if len(attempts) == 1:
            raise Reject("a bug")

    job = start(sp, welcome)
    sp.drain(retry=True)
    sp.topic(job.topic).redrive()
    assert run_to_end(sp, 1) == ["ada"]
    assert attempts == [1, 1]


@pytest.mark.parametrize("has_ids", [False, True])
def test_replay_stops_at_a_message_that_did_not_fit_into_the_records(
    sp: SimpulFixture, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture, has_ids: bool
) -> None:
    monkeypatch.setattr(sent_messages, "SENT_RECORDS_BYTES_MAX", 200)
    guests = [f"guest-{number}" for number in range(20)]

    def invite(job: RunningJob) -> None:
        sp.topic("mails").publish_many(guests, ids=guests if has_ids else None)
        job.sleep("replies", 60)

    job = start(sp, invite)
    sp.drain()
    sp.advance(61)
    sp.drain(retry=True)
    assert mails(sp) == guests
    assert job.status().state == ("done" if has_ids else "delayed")
    assert ("more messages outside of steps than its journal can remember" in caplog.text) != has_ids


def test_new_message_is_sent_after_a_replay_whose_records_are_incomplete(
    sp: SimpulFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sent_messages, "SENT_RECORDS_BYTES_MAX", 200)
    guests = [f"guest-{number}" for number in range(20)]

    def invite(job: RunningJob) -> None:
        sp.topic("invitations").publish_many(guests, ids=guests)
        job.sleep("replies", 60)
        sp.topic("mails").publish("report")

    start(sp, invite)
    assert run_to_end(sp) == ["report"]


def test_worker_of_a_dead_letter_topic_sends_a_message_that_the_dead_job_has_sent(sp: SimpulFixture) -> None:
    def order(job: RunningJob) -> None:
        sp.topic("mails").publish("order changed")
        job.step("pay", int)
        raise Reject("sold out")

    job = start(sp, order)
    sp.topic(job.topic).configure(dead_letter_topic="failed")
    sp.drain(retry=True)
    sp.topic("failed").consume(wait=30)[0].nack(0)
    sp.topic("failed").worker(lambda _: sp.topic("mails").publish("order changed") and None)
    assert run_to_end(sp, 1) == ["order changed"] * 2


@pytest.mark.parametrize("is_removed_first", [False, True])
def test_worker_of_a_dead_letter_topic_may_remove_the_headers_of_its_message(
    sp: SimpulFixture, is_removed_first: bool
) -> None:
    def order(job: RunningJob) -> None:
        sp.topic("mails").publish("order changed")
        job.step("pay", int)
        raise Reject("sold out")

    def review(letter: Message[Any]) -> None:
        if is_removed_first:
            letter.headers.clear()
        sp.topic("mails").publish("order changed")
        letter.headers.clear()
        current_job().sleep("replies", 60)

    job = start(sp, order)
    sp.topic(job.topic).configure(dead_letter_topic="failed")
    sp.drain(retry=True)
    sp.topic("failed").consume(wait=30)[0].nack(0)
    sp.topic("failed").worker(review)
    assert run_to_end(sp) == ["order changed"] * 2
