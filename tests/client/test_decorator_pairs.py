"""Each pair of decorators, in both orders: a function runs under all its decorators, or Simpul says why not."""

import asyncio
import contextlib
import functools
import inspect
from itertools import permutations, product
from weakref import WeakKeyDictionary

import pytest
from simpul import AsyncSimpul, Simpul, around_every_job
from simpul.common import warn_once
from simpul.common.arguments import decorator_order
from simpul.worker import hooks

from tests.client.either_client import done, for_client, run_next_job
from tests.client.own_node import nodes, urls  # noqa: F401

pytestmark = pytest.mark.slow
HANDLERS = ("task", "worker", "fallback_task")
HOOKS = ("before_publish", "around_job", "around_every_job")
OWN_WRAPPERS = ("locked", "cached")
WRAPPERS = (*OWN_WRAPPERS, "context_decorator", "wraps", "lru_cache", "singledispatch")


@pytest.fixture(autouse=True)
def fresh_program(monkeypatch):
    monkeypatch.setattr(warn_once, "_subjects", {})
    monkeypatch.setattr(decorator_order, "_registered", WeakKeyDictionary())


def transaction():
    yield


async def async_transaction():
    yield


def decorators(client, name):
    is_async = isinstance(client, AsyncSimpul)
    manager = contextlib.asynccontextmanager(async_transaction) if is_async else contextlib.contextmanager(transaction)
    return {
        "task": client.task(name()),
        "worker": client.topic(name()).worker,
        "fallback_task": client.fallback_task(name()),
        "before_publish": client.before_publish,
        "around_job": client.around_job,
        "around_every_job": around_every_job,
        "locked": client.locked(name()),
        "cached": client.cached(name(), ttl=600, ignore=["args"]),
        "context_decorator": manager(),
        "wraps": lambda function: functools.wraps(function)(lambda *args: function(*args)),  # noqa: PLW0108
        "lru_cache": functools.lru_cache(maxsize=0),
        "singledispatch": functools.singledispatch,
        "contextmanager": contextlib.contextmanager,
    }


def module_with(client, name, stack, body="calls.append(1)"):
    """The globals of a module that defines one function under this stack of decorators."""
    function = "_above_".join(stack)
    keyword = "async def" if isinstance(client, AsyncSimpul) else "def"
    lines = [f"@{decorator}" for decorator in stack] + [f"{keyword} {function}(*args): {body}"]
    scope = {**decorators(client, name), "calls": []}
    exec("\n".join(lines), scope)  # noqa: S102
    return {"function": scope[function], "calls": scope["calls"], "globals": scope}


async def start_and_stop_workers(client):
    async with contextlib.AsyncExitStack() as stack:
        enter = stack.enter_async_context if isinstance(client, AsyncSimpul) else stack.enter_context
        await done(enter(client.running_workers()))


async def run_once(client, stack, function):
    if set(stack).isdisjoint(HANDLERS):
        await done(function(1))
    else:
        await done(client.enqueue(client._workers[-1].topic, "_above_".join(stack), [1]))
        await run_next_job(client)


def allowed(pairs):
    return [(outer, inner) for outer, inner in pairs if outer not in OWN_WRAPPERS or inner in WRAPPERS]


async def check_start(client, outer, inner):
    if outer in WRAPPERS and inner not in WRAPPERS:
        with pytest.raises(TypeError, match=f"Put @{inner} above"):
            await start_and_stop_workers(client)
    else:
        await start_and_stop_workers(client)


async def test_only_a_decorator_that_workers_bypass_stops_their_start(client, name, subtests):
    for pair in allowed(permutations(HANDLERS + WRAPPERS, 2)):
        with subtests.test(str(pair)):
            client._workers.clear()
            client.topic(name()).worker(print if isinstance(client, Simpul) else asyncio.sleep)
            module = module_with(client, name, pair)
            await run_once(client, pair, module["function"])
            assert module["calls"] == [1]
            await check_start(client, *pair)


async def test_only_a_decorator_above_that_of_a_hook_stops_the_start(sp, name, subtests, monkeypatch):
    for pair in allowed([*product(HOOKS, WRAPPERS), *product(WRAPPERS, HOOKS)]):
        with subtests.test(str(pair)), Simpul(sp._nodes.urls) as own:
            monkeypatch.setattr(hooks, "_process_hooks", hooks.Hooks())
            module_with(own, name, pair)
            own.topic(name()).worker(print)
            await check_start(own, *pair)


async def test_instrumentation_that_replaces_a_task_in_its_module_does_not_stop_the_start(client, name):
    module = module_with(client, name, ("task",))
    module["globals"]["task"] = decorators(client, name)["wraps"](module["function"])
    await start_and_stop_workers(client)


async def test_bypassed_decorator_of_another_client_does_not_stop_the_start(sp, name):
    with Simpul(sp._nodes.urls) as other:
        module_with(other, name, ("wraps", "task"))
        sp.topic(name()).worker(print)
        await start_and_stop_workers(sp)


@pytest.mark.parametrize(("outer", "inner"), list(product(OWN_WRAPPERS, HANDLERS + HOOKS)))
def test_own_wrapper_above_a_registering_decorator_is_refused(sp, name, outer, inner, monkeypatch):
    monkeypatch.setattr(hooks, "_process_hooks", hooks.Hooks())
    with pytest.raises(TypeError, match=f"Put @{inner} above @{outer}"):
        module_with(sp, name, (outer, inner))


@pytest.mark.parametrize("inner", ["contextmanager", "wraps", "context_decorator"])
def test_generator_that_another_decorator_hides_from_locked_is_refused(sp, name, caplog, inner):
    module = module_with(sp, name, ("locked", inner), "yield calls.append(1)")
    with pytest.raises(TypeError, match="has a yield"):
        module["function"](1)
    assert (module["calls"], caplog.messages) == ([], [])


def test_locked_function_may_consume_or_return_a_generator(sp, name, caplog):
    consuming = functools.wraps(transaction)(lambda: list(transaction()))
    assert sp.locked(name())(consuming)() == [None]
    assert inspect.isgenerator(sp.locked(name())(lambda: (row for row in ()))())
    assert not caplog.messages


@pytest.mark.parametrize("inner", HANDLERS)
async def test_locked_above_a_local_handler_is_refused_at_its_definition(client, name, inner):
    with pytest.raises(TypeError, match=f"Put @{inner} above @locked"):

        @client.locked(name())
        @decorators(client, name)[inner]
        @functools.partial(for_client, client)
        def handle(message): ...


@pytest.mark.parametrize("handler", HANDLERS)
async def test_locked_variant_of_a_handler_under_another_name_causes_no_warning(client, name, caplog, handler):
    module = module_with(client, name, (handler,))
    await done(client.locked(name())(module["function"])())
    await start_and_stop_workers(client)
    assert (module["calls"], caplog.messages) == ([1], [])


@pytest.mark.parametrize("handler", HANDLERS)
@pytest.mark.parametrize("wrapper", ["locked", "cached"])
def test_variant_of_a_local_handler_causes_no_warning(sp, name, caplog, handler, wrapper):
    available = decorators(sp, name)

    @available[handler]
    def handle(*args): ...

    available[wrapper](handle)
    available[wrapper](available["wraps"](handle))
    assert not caplog.messages
