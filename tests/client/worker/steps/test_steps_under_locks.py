"""A second step under one exclusive hold makes the job wait, because a retry would release the lock between them."""

import asyncio
from functools import partial
from typing import Any
from uuid import uuid4

import pytest
from simpul import Job

from tests.client.worker import drained, either_client
from tests.client.worker.either_client import HOUR_S, App

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
app, async_app = either_client.app, either_client.async_app


def new_lock(app: App, **options: Any) -> Any:
    return app.client.lock(f"stock-{uuid4()}", **options)


async def read_and_write(app: App) -> None:
    await app.job.step("read", app.do, "read")
    await app.job.step("write", app.do, "write")


def assert_waits_before_write(app: App, job: Job[Any]) -> None:
    app.pass_hours()
    status = job.status()
    assert (status.state, app.effects) == ("delayed", ["read"])
    assert "ordering key" in str(status.error)
    assert "this job then repeats the work of" in str(status.error)


def test_second_step_under_a_lock_waits_until_a_deploy_removes_the_lock(app: App) -> None:
    lock = new_lock(app)

    async def program() -> None:
        async with app.holding(lock):
            await read_and_write(app)

    job = app.start(program)
    assert_waits_before_write(app, job)
    app.deploy(partial(read_and_write, app))
    app.pass_hours()
    assert (job.status().state, app.effects) == ("done", ["read", "write"])


def test_second_step_inside_one_step_under_a_lock_waits(app: App) -> None:
    async def sell() -> None:
        await read_and_write(app)

    async def program() -> None:
        async with app.holding(new_lock(app)):
            await app.job.step("sell", sell)

    assert_waits_before_write(app, app.start(program))


def test_step_that_takes_a_lock_around_two_steps_is_not_repeated_while_the_job_waits(app: App) -> None:
    calls = []

    async def sell() -> None:
        calls.append("sell")
        async with app.holding(new_lock(app)):
            await read_and_write(app)

    assert_waits_before_write(app, app.start(partial(app.job.step, "sell", sell)))
    assert calls == ["sell"]


@pytest.mark.parametrize("form", ["acquire", "acquire in wait_for", "upgrade"])
def test_second_step_waits_however_the_hold_became_exclusive(async_app: App, form: str) -> None:
    async def program() -> None:
        lock = new_lock(async_app, shared=form == "upgrade")
        held = await (asyncio.wait_for(lock.acquire(), 60) if form == "acquire in wait_for" else lock.acquire())
        try:
            await async_app.job.step("read", async_app.do, "read")
            if form == "upgrade":
                await held.upgrade()
            await async_app.job.step("write", async_app.do, "write")
        finally:
            await held.release()

    assert_waits_before_write(async_app, async_app.start(program))


@pytest.mark.parametrize("kind", ["semaphore", "shared", "once"])
def test_two_steps_are_allowed_under_other_kinds_of_holds(app: App, kind: str) -> None:
    locks = {
        "semaphore": app.client.semaphore(f"seats-{uuid4()}", limit=1),
        "shared": new_lock(app, shared=True),
        "once": new_lock(app, once="today"),
    }

    async def program() -> None:
        async with app.holding(locks[kind]):
            await read_and_write(app)

    assert app.start(program).status().state == "done"


def test_one_step_and_a_sleep_are_allowed_under_each_hold(app: App) -> None:
    async def sell() -> None:
        await app.job.step("write", app.do, "write")

    async def program() -> None:
        await app.job.step("before", app.do, "before")
        for number in range(2):
            async with app.holding(new_lock(app)):
                await app.job.step(f"sell {number}", sell)
                await app.job.sleep(f"pause {number}", HOUR_S)
        await app.job.step("after", app.do, "after")

    app.start(program)
    app.pass_hours(2)
    assert app.effects == ["before", "write", "write", "after"]


def test_steps_of_a_branch_beside_a_hold_are_allowed(async_app: App) -> None:
    async def program() -> None:
        is_held, has_written = asyncio.Event(), asyncio.Event()

        async def holder() -> None:
            async with new_lock(async_app):
                is_held.set()
                await async_app.job.step("own", int)
                await has_written.wait()

        async def other() -> None:
            await is_held.wait()
            await read_and_write(async_app)
            has_written.set()

        await asyncio.gather(holder(), other())

    assert async_app.start(program).status().state == "done"


@pytest.mark.parametrize("pause", ["sleep", "backoff"])
def test_finally_releases_the_locks_and_semaphores_of_all_branches_at_a_suspension(async_app: App, pause: str) -> None:
    locks, limiter = [new_lock(async_app) for _ in range(3)], asyncio.Semaphore(2)
    calls, failed = async_app.job, set[int]()

    async def fail_once(number: int) -> None:
        if number not in failed:
            failed.add(number)
            raise ConnectionError

    async def branch(number: int) -> None:
        await limiter.acquire()
        try:
            await locks[number].acquire()
            try:
                if pause == "sleep":
                    await calls.sleep(f"pause {number}", HOUR_S)
                else:
                    await calls.retrying(backoff=HOUR_S / 2).step(f"try {number}", fail_once, number)
            finally:
                await locks[number].release()
        finally:
            limiter.release()

    async def program() -> None:
        nonlocal limiter
        limiter = asyncio.Semaphore(2)
        await asyncio.gather(*map(branch, range(3)))

    async_app.deploy(program)
    job = async_app.sp.enqueue("jobs", "job", keep=100 * HOUR_S)
    async_app.sp.drain()
    assert job.status().state == "delayed"
    assert not any(async_app.sp.lock(lock._options.names[0]).locked() for lock in locks)
    async_app.pass_hours(2)
    assert job.status().state == "done"
