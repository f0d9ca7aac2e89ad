"""At each request of each public call, the cluster goes silent, or another thread forks the process."""

import asyncio
import inspect
import io
import itertools
import multiprocessing
import threading
from contextlib import AsyncExitStack, suppress

import msgspec
import pytest
from simpul import AsyncSimpul, RateLimit, Simpul, SimpulError
from simpul.aio.topic import AsyncTopic
from simpul.errors import KeyAbsent, MessageUnknown, ScheduleUnknown
from simpul.transport import retry_policy

from tests.client.either_client import done, for_client
from tests.client.operations import OPERATIONS as LEASING
from tests.harness.network.proxy import Proxy, ProxyThread
from tests.harness.support import DEADLINE_S, redis_server, shared_cluster

pytestmark = pytest.mark.slow


async def job(client, name):
    enqueued = await done(client.enqueue(name, "task", keep=60))
    await done(enqueued.signal("go"))
    (message,) = await done(client.topic(name).consume())
    await done(message.ack(1))
    await done(enqueued.status())
    await done(client.topic(name).find(enqueued.id))
    await done(client.topic(name).cancel(enqueued.id))
    await done(enqueued.result(wait=0.01))


async def deliveries(client, name):
    topic = client.topic(name)
    await done(topic.publish_many(range(4)))
    messages = await done(topic.consume(4))
    await done(messages[0].extend(60))
    await done(messages[0].nack())
    await done(messages[1].bury())
    await done(topic.give_back(messages[2:3]))
    await done(topic.ack_many(messages[3:]))


async def batch(client, name):
    task = client.task(name, name="task")(for_client(client, lambda: None))
    client._workers.clear()
    started = await done(client.batch([task.call()], then=task.call()))
    await done(started.status())


async def atomic(client, name):
    async with AsyncExitStack() as stack:
        enter = stack.enter_context if isinstance(client, Simpul) else stack.enter_async_context
        group = await done(enter(client.atomic()))
        group.put(name, 1)


async def transfer(client, name):
    file = io.BytesIO()
    await done(client.topic(name).publish(1))
    await done(client.topic(name).export_to(file))
    file.seek(0)
    await done(client.topic(name + "copy").import_from(file))


async def schedule(client, name):
    topic = client.topic(name)
    await done(topic.schedule("daily", 1, every=3600))
    await done(topic.run_schedule("daily"))
    await done(topic.unschedule("daily"))


async def subscription(client, name):
    await done(client.topic(name).subscribe("audit"))
    await done(client.topic(name).unsubscribe("audit"))


async def corrected_cost(client, name):
    verdict = await done(client.rate_limits(name, [RateLimit(1000, per=60), RateLimit(1000, per=120)]))
    await done(client.correct_rate_limit(verdict.receipt, cost=0))


def single_calls(kind, target):
    """An operation for each public coroutine of the class that no scenario covers."""

    def operation(method):
        async def call(client, name):
            values = {"keys": [name], "values": {name: 1}, "versions": {name: 0}}
            values_by_type = {"int": 1, "Seconds": 60, "Seconds | None": 60}
            bound = getattr(target(client, name), method)
            required = {
                parameter.name: values.get(parameter.name, values_by_type.get(parameter.annotation, name))
                for parameter in inspect.signature(bound).parameters.values()
                if parameter.default is parameter.empty and parameter.kind is not parameter.VAR_KEYWORD
            }
            with suppress(KeyAbsent, MessageUnknown, ScheduleUnknown):  # the names are made up
                await done(bound(**required))

        return call

    methods = [name for name, _ in inspect.getmembers(kind, inspect.iscoroutinefunction) if not name.startswith("_")]
    return {method: operation(method) for method in methods if method not in IN_SCENARIOS | OF_WORKER_TESTS}


IN_SCENARIOS = {
    "ack_many",
    "cancel",
    "close",
    "enqueue",
    "export_to",
    "find",
    "give_back",
    "import_from",
    "publish",
    "publish_many",
    "run_schedule",
    "subscribe",
    "unschedule",
    "unsubscribe",
}
OF_WORKER_TESTS = {"run_workers"}
OPERATIONS = {
    **single_calls(AsyncSimpul, lambda client, _: client),
    **single_calls(AsyncTopic, lambda client, name: client.topic(name)),
    **{scenario.__name__: scenario for scenario in (job, deliveries, batch, atomic, transfer, schedule, subscription)},
    **LEASING,
    "invalidate": lambda client, name: client.invalidate(name),
    "rate_limits": lambda client, name: client.rate_limits(name, [RateLimit(1, per=60)]),
    "correct_rate_limit": corrected_cost,
    "kick": lambda client, name: client.topic(name).kick([name]),
    "rerun": lambda client, name: client.topic(name).rerun([name], step="step"),
    "search": lambda client, name: client.topic(name).search(name),
    "configure": lambda client, name: client.topic(name).configure(max_deliveries=3),
    "configure_key": lambda client, name: client.topic(name).configure_key(name, key_rate=3),
}


@pytest.fixture(scope="module")
def nodes(tmp_path_factory):
    """With this many topics, the shared cluster would serve its listings to other tests from a cache."""
    folder = tmp_path_factory.mktemp("silence")
    with redis_server(folder / "redis") as server, shared_cluster(folder, server.url) as running:
        yield running


@pytest.fixture
def urls(nodes):
    return [node.url for node in nodes]


@pytest.fixture
def proxy(urls):
    thread = ProxyThread()
    yield Proxy(thread, int(urls[0].rpartition(":")[2]))
    thread.stop()


def before_each_request(client, action):
    send = client._call

    def call(request, **_):
        if not request.is_background:
            action()
        # Only the client's current timeout applies. A silent request would use up its wait, or a longer timeout.
        return send(msgspec.structs.replace(request, waits_s=0, with_wait=None))

    client._call = call


async def run_until_silent(kind, proxy, operation, name, point):
    """Returns whether the operation has a request with this number."""
    client, requests = kind(f"http://127.0.0.1:{proxy.port}"), itertools.count()

    def silence_if_due():
        if next(requests) == point:
            proxy.mute()
            patch.setattr(client, "_timeout_s", 0.01)
            patch.setattr(retry_policy, "RESPONSE_TIMEOUT_S", 0.01)

    before_each_request(client, silence_if_due)
    with pytest.MonkeyPatch.context() as patch, suppress(SimpulError):
        await done(operation(client, name))
    del client._call
    proxy.heal()
    assert await done(client.increment(name + "after")) == 1
    await done(client.close())
    return next(requests) > point


@pytest.mark.parametrize("kind", [Simpul, AsyncSimpul])
@pytest.mark.parametrize("operation", OPERATIONS.values(), ids=OPERATIONS)
@pytest.mark.each_value
async def test_call_to_a_silent_cluster_ends_and_the_client_recovers(kind, proxy, name, operation, monkeypatch):
    monkeypatch.setattr("simpul.transport.nodes.FIRST_REFRESH_S", 100_000)  # other addresses would bypass the proxy
    point = 0
    while await run_until_silent(kind, proxy, operation, name(), point):
        point += 1
    assert point > 0


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
@pytest.mark.parametrize("operation", OPERATIONS.values(), ids=OPERATIONS)
@pytest.mark.each_value
async def test_call_succeeds_in_the_parent_and_in_a_child_that_is_forked_during_it(client, name, operation):
    exit_codes = []

    async def in_child(resource):
        del client._call
        await done(operation(client, resource))
        await done(client.close())

    def fork():
        resource = name()
        child = multiprocessing.get_context("fork").Process(target=lambda: asyncio.run(in_child(resource)))
        forking = threading.Thread(target=child.start)
        forking.start()
        forking.join()
        child.join(DEADLINE_S)
        child.kill()
        exit_codes.append(child.exitcode)

    await done(client.get(name()))  # the child inherits an open connection
    before_each_request(client, fork)
    try:
        await done(operation(client, name()))
    except (SimpulError, TypeError, ValueError) as error:
        error.add_note("If this method needs data or other arguments, give it a scenario in OPERATIONS in this file.")
        raise
    assert set(exit_codes) == {0}
