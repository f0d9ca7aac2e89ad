"""Locks of the client for blocking code."""

import asyncio
import concurrent.futures
import contextvars
import gc
import os
import socket
import sys
import threading
from collections.abc import Callable
from typing import Any

import pytest
from simpul import AlreadyDone, AsyncSimpul, Deadlock, LockHeld, LockLost, NoAnswer, Simpul, SimpulError
from simpul.transport.call import Call, Reply

from tests.harness.support import NodeProcess

Name = Callable[[], str]


def test_lock_held_error_names_the_holder(sp: Simpul, name: Name) -> None:
    lock = name()
    with sp.lock(lock) as held:
        with pytest.raises(LockHeld) as refused, sp.lock(lock, wait=0, owner="late"):
            pytest.fail("the lock is held")
        assert refused.value.fields["holders"][0]["owner"] == held.owner
        assert str(os.getpid()) in held.owner, "people find the process by the owner"


@pytest.mark.slow
async def test_unanswered_release_ends_at_the_timeout_and_not_with_the_lease(sp, asp, hung, name, caplog) -> None:
    held, awaited = sp.lock(name(), ttl=3600).acquire(), await asp.lock(name(), ttl=3600).acquire()
    hung()
    sp._timeout_s = asp._timeout_s = 0.2
    held.release()
    await awaited.release()
    assert caplog.text.count("stays locked") == 2


def test_a_lock_that_an_operator_ended_is_lost_when_it_is_released(
    sp: Simpul, nodes: list[NodeProcess], name: Name
) -> None:
    lock = name()
    with pytest.raises(LockLost), sp.lock(lock):
        assert nodes[0].post("/lock/force-release", {"resource": lock, "reason": "test"}).status == 200


async def test_release_with_a_lost_response_succeeds_although_the_same_owner_name_holds_the_lock(
    sp: Simpul, urls: list[str], name: Name, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    lock = name()

    def hand_over(request: Call) -> None:
        """The request was executed, its response was lost, and another program took the lock."""
        with Simpul(urls) as other:
            other._call(request)
            other.lock(lock, owner="nightly", ttl=0.5, max_hold=0.5).acquire()

    def again(error: SimpulError) -> SimpulError:
        error.is_repeat = True
        return error

    held, call = sp.lock(lock, owner="nightly").acquire(), sp._call

    def call_twice(request: Call, **options: Any) -> Reply:
        hand_over(request)
        try:
            return call(request, **options)
        except SimpulError as error:
            raise again(error) from None

    with monkeypatch.context() as patched:
        patched.setattr(sp, "_call", call_twice)
        held.release()

    async with AsyncSimpul(urls) as asp:
        async_held, async_call = await asp.lock(lock, owner="nightly").acquire(), asp._call

        async def async_call_twice(request: Call, **options: Any) -> Reply:
            await asyncio.to_thread(hand_over, request)
            try:
                return await async_call(request, **options)
            except SimpulError as error:
                raise again(error) from None

        monkeypatch.setattr(asp, "_call", async_call_twice)
        await async_held.release()
    assert not caplog.records

    with pytest.raises(LockLost), sp.lock(lock, owner="nightly", ttl=30) as held:
        hand_over(held._release_request())


async def test_released_lock_is_no_longer_valid(sp: Simpul, asp: AsyncSimpul, name: Name) -> None:
    held = sp.lock(name()).acquire()
    held.release()
    assert held.left == 0
    for use in (held.check, held.release):
        with pytest.raises(LockLost, match="was released by this program"):
            use()

    own = await asp.lock(name()).acquire()
    await own.release()
    with pytest.raises(LockLost, match="was released by this program"):
        own.check()
    with pytest.raises(LockLost, match="was released by this program"):
        await own.release()


async def test_lock_object_has_a_release_method(sp: Simpul, asp: AsyncSimpul, name: Name) -> None:
    """As those of redis-py and of Python can, also when several threads share it."""
    lock, awaited = sp.lock(name(), wait=0), asp.lock(name(), wait=0)
    held = lock.acquire()
    with concurrent.futures.ThreadPoolExecutor(1) as thread:
        with pytest.raises(LockHeld):
            thread.submit(lock.acquire).result()
        with pytest.raises(LockLost, match="nothing to release"):
            thread.submit(lock.release).result()
    held.check()
    lock.release()
    for _ in range(2):
        with pytest.raises(LockLost, match="nothing to release"):
            lock.release()
        lock.acquire().release()
    await awaited.acquire()
    await awaited.release()
    await (await awaited.acquire()).release()
    with pytest.raises(LockLost, match="nothing to release"):
        await awaited.release()


def test_the_only_hold_of_a_lock_object_is_released_from_any_thread(sp: Simpul, name: Name) -> None:
    """FastAPI runs each half of a dependency in any thread of its pool, and in a context of its own."""
    lock, twice = sp.lock(name(), wait=0), sp.lock(name(), reentrant=True)
    with concurrent.futures.ThreadPoolExecutor(1) as pool:

        def elsewhere(half: Callable[[], Any]) -> Any:
            return pool.submit(contextvars.Context().run, half).result()

        lock.acquire()
        with pytest.raises(LockHeld):
            elsewhere(lock.acquire)
        elsewhere(lock.release)
        assert not lock.locked()
        with lock as held:
            with pytest.raises(LockLost, match="nothing to release"):
                elsewhere(lock.release)
            held.check()
        both = [twice.acquire(), twice.acquire()]
        with pytest.raises(LockLost, match="nothing to release"):
            elsewhere(twice.release)
        for held in both:
            held.release()


def test_the_release_of_a_lost_hold_does_not_end_the_next_one(sp: Simpul, nodes: list[NodeProcess], name: Name) -> None:
    lock = sp.lock(resource := name(), wait=60)
    with concurrent.futures.ThreadPoolExecutor(1) as first, concurrent.futures.ThreadPoolExecutor(1) as stranger:
        for late in (first, stranger):
            lost = first.submit(lock.acquire).result()
            nodes[0].post("/lock/force-release", {"resource": resource, "reason": "test"})
            lost._lose_by_time()
            held = lock.acquire()
            with pytest.raises(LockLost):
                late.submit(lock.release).result()
            held.check()
            stranger.submit(lock.release).result()


def test_an_error_of_the_work_is_not_hidden_by_the_loss_of_its_lock(
    sp: Simpul, nodes: list[NodeProcess], name: Name
) -> None:
    lock = name()
    with pytest.raises(ZeroDivisionError), sp.lock(lock):
        nodes[0].post("/lock/force-release", {"resource": lock, "reason": "test"})
        raise ZeroDivisionError


def test_each_thread_is_an_owner_of_its_own(sp: Simpul, name: Name) -> None:
    counter = sp.lock(name(), wait=30)
    inside: list[int] = []
    most: list[int] = []

    def work() -> None:
        for _ in range(5):
            with counter:
                inside.append(1)
                most.append(len(inside))
                inside.pop()

    threads = [threading.Thread(target=work) for _ in range(8)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert (len(most), max(most)) == (40, 1)


def test_deadlock_is_raised_in_one_of_the_waiters(sp: Simpul, name: Name) -> None:
    one, two = name(), name()
    met = threading.Barrier(2)
    cycles: list[list[dict[str, str]]] = []

    def work(first: str, second: str) -> None:
        with sp.lock(first):
            met.wait()
            try:
                with sp.lock(second, wait=30):
                    pass
            except Deadlock as deadlock:
                cycles.append(deadlock.fields["cycle"])

    threads = [threading.Thread(target=work, args=pair) for pair in ((one, two), (two, one))]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert len(cycles) == 1
    assert len({step["owner"] for step in cycles[0]}) == 2


def test_several_locks_and_permits_are_held_as_one_is(sp: Simpul, name: Name) -> None:
    one, two = name(), name()
    with sp.locks(one, two) as held:
        assert set(held.tokens) == {one, two}
        with pytest.raises(LockHeld), sp.lock(one, wait=0, owner="other"):
            pytest.fail("the lock is held")
    places = sp.semaphore(name(), limit=2, wait=0)
    with places, pytest.raises(LockHeld):
        # Each thread has one hold of a semaphore.
        sp.semaphore(places._options.names[0], limit=2, permits=2, wait=0, owner="other").acquire()


def test_a_reader_becomes_the_writer_with_a_new_token(sp: Simpul, name: Name) -> None:
    with sp.lock(name(), shared=True) as held:
        token = held.token
        assert held.upgrade() == held.token > token
        held.downgrade()
        held.check()


def test_renewal_that_overtakes_the_upgrade_response_does_not_end_the_hold(
    sp: Simpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    """It was sent with the token from before the upgrade, so it is refused."""
    call = sp._call

    def renew_before_answering(request: Call, **options: Any) -> Reply:
        reply = call(request, **options)
        if request.path == "/lock/upgrade":
            held._renew()
        return reply

    with sp.lock(name(), shared=True) as held:
        monkeypatch.setattr(sp, "_call", renew_before_answering)
        held.upgrade()
        held.check()


async def test_grant_that_expired_before_its_response_arrived_is_requested_again(
    sp: Simpul, asp: AsyncSimpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    lock, used = name(), name()
    ids = [used, used, name(), used, name()]
    monkeypatch.setattr("simpul.lock.options.new_request_id", lambda: ids.pop(0))
    sp.lock(lock, owner="o").acquire().release()
    sp.lock(lock, owner="o").acquire().release()
    await (await asp.lock(lock, owner="o").acquire()).release()
    assert not ids


def test_a_decorated_function_holds_the_lock_that_its_arguments_name(
    sp: Simpul, nodes: list[NodeProcess], name: Name
) -> None:
    lock = name()

    @sp.locked(lock + ":{customer}")
    def report(customer: int) -> int:
        return int(nodes[0].get(f"/lock/{lock}:{customer}").json["holder_count"])

    assert report(7) == 1
    with pytest.raises(ValueError, match="has no parameter"):
        sp.locked("{nobody}")(report)


@pytest.mark.slow
@pytest.mark.usefixtures("real_timeouts")
async def test_a_request_that_may_wait_long_passes_over_a_host_that_is_switched_off(
    urls: list[str], name: Name
) -> None:
    with socket.create_server(("127.0.0.1", 0), backlog=0) as full, socket.create_connection(full.getsockname()):
        # It takes no further connection, and refuses none.
        away = f"http://127.0.0.1:{full.getsockname()[1]}"
        async with AsyncSimpul([away, urls[0]]) as own:
            own._nodes._current = own._nodes.urls[0]
            async with own.lock(name(), wait=60):
                pass
        with Simpul([away, urls[0]]) as client:
            client._nodes._current = client._nodes.urls[0]
            with client.lock(name(), wait=60):
                assert client._nodes.choose() == own._nodes.choose() == urls[0]


async def test_work_that_was_done_in_a_period_is_not_done_again(sp: Simpul, asp: AsyncSimpul, name: Name) -> None:
    lock = name()
    with pytest.raises(ZeroDivisionError), sp.lock(lock, once="2031-05"):
        raise ZeroDivisionError
    with sp.lock(lock, once="2031-05"):
        pass
    with pytest.raises(AlreadyDone, match=f"{lock} was done for 2031-05"), sp.lock(lock, once="2031-05"):
        pytest.fail("it runs again")
    with pytest.raises(AlreadyDone):
        async with asp.lock(lock, wait=0, once="2031-05"):
            pass
    async with asp.lock(lock, wait=0, once="2031-06"):
        pass
    with pytest.raises(AlreadyDone):
        async with asp.lock(lock, wait=0, once="2031-06"):
            pass
    sp.lock(lock, wait=0).acquire().release()


def test_without_a_limit_a_lock_and_a_message_are_waited_for(
    sp: Simpul, urls: list[str], name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("simpul.lock.options.LOCK_WAIT_S_MAX", 0.1)
    for module in ("blocking", "aio"):
        monkeypatch.setattr(f"simpul.{module}.topic.CONSUME_WAIT_S_MAX", 0.1)
    lock, topic = name(), sp.topic(name())

    async def wait() -> None:
        async with AsyncSimpul(urls) as own, own.lock(lock, wait=None):
            (message,) = await own.topic(topic.name).consume(wait=None)
            await message.ack()

    with concurrent.futures.ThreadPoolExecutor() as threads:
        with sp.lock(lock, owner="first"):
            waiting = threads.submit(asyncio.run, wait())
            assert not concurrent.futures.wait([waiting], 0.5).done
        assert not concurrent.futures.wait([waiting], 0.5).done
        topic.publish(1)
        waiting.result(20)


def test_a_client_that_nobody_closes_leaves_no_connection_open(urls: list[str], name: Name) -> None:
    client = Simpul(urls)
    client.get(name())
    sockets = [connection.sock for idle in client._connections._idle.values() for connection in idle]
    assert [one.fileno() != -1 for one in sockets] == [True]
    del client
    gc.collect()
    assert [one.fileno() for one in sockets] == [-1]


def test_once_counts_a_successful_system_exit_as_done(sp: Simpul, name: Name) -> None:
    lock = name()
    with pytest.raises(SystemExit), sp.lock(lock, once="2031"):
        sys.exit("the printer is on fire")
    with pytest.raises(SystemExit), sp.lock(lock, once="2031"):
        sys.exit(0)
    with pytest.raises(AlreadyDone) as done, sp.lock(lock, once="2031"):
        pytest.fail("it runs again")
    assert f"simpul cache invalidate 'simpul:done:{{{lock}:2031}}'" in done.value.action


def test_work_is_done_once_only_where_its_end_can_be_seen(sp: Simpul, name: Name) -> None:
    with pytest.raises(TypeError, match="needs a block"):
        sp.lock(name(), once="2031").acquire()


async def test_waiting_for_a_lock_inside_its_own_block_is_refused(sp: Simpul, asp: AsyncSimpul, name: Name) -> None:
    lock, own = name(), r"already held by this (thread.*Use AsyncSimpul|task.*reentrant=True)"
    with sp.lock(lock, wait=0), sp.lock(name()), pytest.raises(LockHeld, match=own):
        sp.lock(lock, wait=None).acquire()
    async with asp.lock(lock, wait=0):
        with pytest.raises(LockHeld, match=own):
            await asp.lock(lock, wait=None).acquire()
    with pytest.raises(LockLost), sp.lock(lock, ttl=0.5, max_hold=0.5):
        sp.lock(lock, wait=None).acquire().release()  # the first hold ends by itself


def test_error_for_a_shared_owner_name_does_not_suggest_reentrant(sp: Simpul, name: Name) -> None:
    lock, said = name(), r"same name, nightly.*Omit `owner`"
    with sp.lock(lock, owner="nightly"), pytest.raises(LockHeld, match=said) as reported:
        sp.lock(lock, owner="nightly", wait=0).acquire()
    assert "reentrant" not in str(reported.value)


async def test_lock_can_be_inspected_without_acquiring_it(sp: Simpul, asp: AsyncSimpul, name: Name) -> None:
    lock, other = name(), name()
    with sp.lock(lock):
        assert [sp.lock(lock).locked(), sp.locks(other, lock).locked(), sp.lock(other).locked()] == [True, True, False]
        assert await asp.lock(lock).locked()
    assert not sp.lock(lock).locked()
    assert not await asp.lock(lock).locked()


async def test_a_function_with_a_reentrant_lock_may_call_itself(sp: Simpul, asp: AsyncSimpul, name: Name) -> None:
    @sp.locked(name(), reentrant=True)
    def count(left: int) -> int:
        return count(left - 1) + 1 if left else 0

    @asp.locked(name(), reentrant=True)
    async def count_too(left: int) -> int:
        return await count_too(left - 1) + 1 if left else 0

    assert count(3) == await count_too(3) == 3


def test_a_block_keeps_the_lock_that_an_inner_one_has_upgraded(sp: Simpul, name: Name) -> None:
    lock = name()
    with sp.lock(lock, shared=True, reentrant=True) as held:
        with sp.lock(lock, shared=True, reentrant=True) as inner:
            inner.upgrade()
        held._renew()
        held.check()
        assert held.token == inner.token
    assert not sp.lock(lock).locked()


async def test_lock_can_be_released_after_an_upgrade_whose_response_was_lost(
    asp: AsyncSimpul, name: Name, monkeypatch: pytest.MonkeyPatch
) -> None:
    lock, call = name(), asp._call

    async def lose_answer(request: Call, **options: Any) -> Reply:
        reply = await call(request, **options)
        if request.path == "/lock/upgrade":
            raise NoAnswer("lost")
        return reply

    monkeypatch.setattr(asp, "_call", lose_answer)
    async with asp.lock(lock, shared=True) as held:
        with pytest.raises(NoAnswer):
            await held.upgrade()
        first = held.token
        await held._renew()
        held.check()
        assert held.token > first
    assert not await asp.lock(lock).locked()
