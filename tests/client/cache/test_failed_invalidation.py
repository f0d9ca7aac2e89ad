"""A cached function never serves a result whose `invalidate` has failed."""

import asyncio

import pytest
from simpul import AsyncSimpul, NoAnswer

from tests.client.either_client import done, for_client


class Outage:
    """While `error` is set, the client's invalidations raise it before they are sent."""

    def __init__(self, client, monkeypatch):
        self.error, self.sent = None, 0
        send = client._send

        def failing_send(call, *args):
            if call.path == "/cache/invalidate":
                if self.error:
                    raise self.error
                self.sent += 1
            return send(call, *args)

        monkeypatch.setattr(client, "_send", failing_send)


@pytest.fixture
def outage(client, monkeypatch):
    return Outage(client, monkeypatch)


@pytest.fixture
def plans():
    return {"ada": "free", "bob": "free"}


@pytest.fixture
def plan(client, name, plans):
    return client.cached(name() + ":{user}", ttl=600)(for_client(client, lambda user: plans[user]))


def no_answer():
    return NoAnswer("no node has responded")


@pytest.mark.parametrize("is_interrupted", [False, True])
async def test_failed_invalidate_raises_and_is_repeated_once_before_the_next_call(
    client, plan, plans, outage, is_interrupted
):
    await done(plan("ada"))
    plans["ada"] = "pro"
    interruption = asyncio.CancelledError if isinstance(client, AsyncSimpul) else KeyboardInterrupt
    outage.error = interruption() if is_interrupted else no_answer()
    with pytest.raises(type(outage.error)):
        await done(plan.invalidate("ada"))
    outage.error = None
    assert await done(plan("bob")) == "free"
    assert outage.sent == 1, "other processes must not wait for a call with the same arguments"
    assert (await done(plan("ada")), outage.sent) == ("pro", 1)


async def test_function_runs_without_the_cache_while_the_repeat_fails(plan, plans, outage):
    await done(plan("ada"))
    plans["ada"], outage.error = "pro", no_answer()
    with pytest.raises(NoAnswer):
        await done(plan.invalidate("ada"))
    assert await done(plan("ada")) == "pro"


async def test_failed_invalidate_of_the_client_is_not_repeated(client, name, plan, outage):
    outage.error = no_answer()
    with pytest.raises(NoAnswer):
        await done(client.invalidate(name()))
    outage.error = None
    await done(plan("ada"))
    assert outage.sent == 0
