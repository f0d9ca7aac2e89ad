"""Redrives, restarts and cancels of families of jobs, judged by the effects of running workers."""

import asyncio
import threading
from collections.abc import Callable
from typing import Any

import pytest
from simpul import AsyncSimpul, AsyncTopic, Job, JobFailed, Reject, Simpul, current_job

from tests.client.worker.runtime.long_job_runs_once import working
from tests.harness.support import DEADLINE_S, eventually, wait_until

Name = Callable[[], str]


class Shop:
    """An order packs a parcel and pays. The payment is a child that charges through a child of its own."""

    def __init__(self, sp: Simpul, topics: list[str]) -> None:
        self.ledger: list[str] = []
        self.is_bank_down = True
        self.orders, self.payments, self.charges = (sp.topic(topic) for topic in topics)

        @sp.task(self.charges)
        def charge(number: int) -> None:
            if self.is_bank_down:
                raise Reject("the bank is down")
            self.ledger.append(f"charge {number}")

        @sp.task(self.payments)
        def pack(number: int) -> None:
            self.ledger.append(f"pack {number}")

        @sp.task(self.payments)
        def pay(number: int) -> None:
            current_job().child("charge", charge.call(number))

        @sp.task(self.orders, keep=600)
        def order(number: int) -> None:
            job = current_job()
            job.children("parts", [pack.call(number), pay.call(number)])
            job.step("ship", self.ledger.append, f"ship {number}")

        self._order = order

    def fail_orders(self, count: int) -> list[Job[None]]:
        jobs = [self._order.enqueue(number) for number in range(count)]
        for job in jobs:
            with pytest.raises(JobFailed):
                job.result(DEADLINE_S)
        self.is_bank_down = False
        return jobs


@pytest.fixture(params=["one topic", "three topics"])
def shop(request: pytest.FixtureRequest, sp: Simpul, name: Name) -> Shop:
    return Shop(sp, [name()] * 3 if request.param == "one topic" else [name(), name(), name()])


def test_redrive_of_parents_charges_once_and_repeats_no_finished_child(sp: Simpul, shop: Shop) -> None:
    with sp.running_workers():
        jobs = shop.fail_orders(2)
        assert shop.orders.redrive(ids=[job.id for job in jobs]) == 2
        for job in jobs:
            job.result(DEADLINE_S)
    assert sorted(shop.ledger) == ["charge 0", "charge 1", "pack 0", "pack 1", "ship 0", "ship 1"]
    assert shop.payments.status().dead == shop.charges.status().dead == 0


def test_redrive_of_all_topics_charges_once(sp: Simpul, shop: Shop) -> None:
    with sp.running_workers():
        (job,) = shop.fail_orders(1)
        for topic in (shop.orders, shop.payments, shop.charges):
            topic.redrive()
        job.result(DEADLINE_S)
    assert shop.ledger == ["pack 0", "charge 0", "ship 0"]


def test_restart_and_then_a_redrive_of_the_descendants_charges_once(sp: Simpul, shop: Shop) -> None:
    with sp.running_workers():
        (job,) = shop.fail_orders(1)
        assert shop.orders.redrive(restart=True) == 1
        assert shop.charges.redrive() == shop.payments.redrive(restart=True) == 0
        job.result(DEADLINE_S)
    assert sorted(shop.ledger) == ["charge 0", "pack 0", "pack 0", "ship 0"]


async def test_redrive_of_a_parent_redrives_each_of_its_gathered_children(asp: AsyncSimpul, name: Name) -> None:
    ledger: list[str] = []
    failures = ["flight", "hotel"]
    bookings = asp.topic(name())

    @asp.task(bookings)
    async def book(what: str) -> None:
        if what in failures:
            failures.remove(what)
            raise Reject("sold out")
        ledger.append(what)

    @asp.task(name(), keep=600)
    async def trip() -> None:
        job = current_job()
        await asyncio.gather(*(job.achild(what, book.call(what)) for what in ("flight", "hotel")))

    async with working(asp):
        job = await trip.enqueue()
        with pytest.raises(JobFailed):
            await job.result(DEADLINE_S)
        await eventually(lambda: has_dead_letters(bookings, 2), "the dead children")
        await asp.topic(trip.topic).redrive()
        await job.result(DEADLINE_S)
    assert sorted(ledger) == ["flight", "hotel"]


async def has_dead_letters(topic: AsyncTopic[Any], count: int) -> bool:
    return (await topic.status()).dead == count


def test_next_job_of_a_cancelled_parents_key_waits_for_the_cleanup_of_its_child(sp: Simpul, name: Name) -> None:
    ledger: list[str] = []
    may_free = threading.Event()
    trips, hotels = sp.topic(name()), sp.topic(name())

    @sp.task(hotels)
    def free_room() -> None:
        ledger.append("begin to free")
        assert may_free.wait(DEADLINE_S)
        ledger.append("free")

    @sp.task(hotels)
    def hotel() -> None:
        job = current_job()
        job.on_failure("free room", free_room.call())
        job.step("book", ledger.append, "book")
        job.wait_for("confirmed")

    @sp.task(trips)
    def trip() -> None:
        current_job().child("hotel", hotel.call())

    with sp.running_workers():
        try:
            first = trip.options(key="customer-7").enqueue()
            wait_until(lambda: trips.status().delayed == hotels.status().delayed == 1, "the first booking")
            second = trip.options(key="customer-7").enqueue()
            first.cancel()
            wait_until(lambda: "begin to free" in ledger, "the cleanup")
            assert second.status().state == "waiting"
        finally:
            may_free.set()
        wait_until(lambda: len(ledger) == 4, "the second booking")
    assert ledger == ["book", "begin to free", "free", "book"]
