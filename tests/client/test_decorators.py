"""What the decorators of both faces refuse before any work is lost. No node is needed."""

import asyncio
import functools
import inspect
import itertools
import pickle
import time
from collections.abc import AsyncIterator, Callable, Iterator
from datetime import UTC, datetime
from typing import Any

import pytest
from simpul import AsyncSimpul, Reject, Retry, Simpul
from simpul.common.name_template import NameTemplate

NOWHERE = "http://localhost:1"
_numbers = itertools.count()
DECORATORS: dict[str, Callable[[Any], Callable[[Any], Any]]] = {
    "locked": lambda sp: sp.locked("report"),
    "cached": lambda sp: lambda function: sp.cached("report", ttl=1, ignore=_parameters(function))(function),
    "worker": lambda sp: sp.topic(f"reports-{next(_numbers)}").worker(),
}
decorators = pytest.mark.parametrize("decorator", DECORATORS.values(), ids=DECORATORS)


def _parameters(function: Any) -> list[str]:
    return list(inspect.signature(function).parameters)


def plain(message: Any = None) -> None: ...


async def waits(message: Any = None) -> None: ...


def generates(message: Any = None) -> Iterator[int]:
    yield 1


async def generates_async(message: Any = None) -> AsyncIterator[int]:
    yield 1


class Waits:
    async def __call__(self, message: Any = None) -> None: ...


@functools.wraps(waits)
def wrapped(message: Any = None) -> Any:
    return waits(message)


@decorators
def test_blocking_decorators_refuse_coroutine_and_generator_functions(
    decorator: Callable[[Any], Callable[[Any], Any]],
) -> None:
    with Simpul(NOWHERE) as sp:
        for function in (waits, functools.partial(waits), Waits()):
            with pytest.raises(TypeError, match=r"is async.*AsyncSimpul"):
                decorator(sp)(function)
        for generator in (generates, generates_async):
            with pytest.raises(TypeError, match=r"generates.* yield"):
                decorator(sp)(generator)
        decorator(sp)(plain)


@decorators
def test_async_code_refuses_what_cannot_be_awaited(decorator: Callable[[Any], Callable[[Any], Any]]) -> None:
    sp = AsyncSimpul(NOWHERE)
    with pytest.raises(TypeError, match=r"plain is not async.*Simpul"):
        decorator(sp)(plain)
    for generator in (generates, generates_async):
        with pytest.raises(TypeError, match=r"generates.* yield"):
            decorator(sp)(generator)
    for function in (waits, functools.partial(waits), Waits(), wrapped):
        decorator(sp)(function)


@pytest.mark.parametrize("sp", [Simpul(NOWHERE), AsyncSimpul(NOWHERE)], ids=["blocking", "async"])
def test_a_worker_that_could_handle_nothing_is_refused(sp: Any) -> None:
    with pytest.raises(ValueError, match="concurrency: 0"):
        sp.topic("reports").worker(concurrency=0)
    with pytest.raises(ValueError, match="visibility: 0"):
        sp.topic("reports").worker(visibility=0)


@pytest.mark.parametrize("sp", [Simpul(NOWHERE), AsyncSimpul(NOWHERE)], ids=["blocking", "async"])
def test_handler_that_cannot_take_a_message_is_refused(sp: Any) -> None:
    def blocking(to: str, subject: str) -> None: ...

    async def waiting(to: str, subject: str) -> None: ...

    send = blocking if isinstance(sp, Simpul) else waiting
    with pytest.raises(TypeError, match=r"\w+\(to.*subject.*\).*: a worker gets one argument, the message"):
        sp.topic("mails").worker(send)
    with pytest.raises(TypeError, match=r"20 is not a function.*worker\(concurrency=20\)"):
        sp.topic("mails").worker(20)
    with pytest.raises(TypeError, match=r'use locked\("report"\)'):
        sp.lock("report")(send)
    sp.topic("mails").worker(functools.partial(send, "ada"))


@pytest.mark.parametrize("sp", [Simpul(NOWHERE), AsyncSimpul(NOWHERE)], ids=["blocking", "async"])
def test_time_of_day_is_refused_as_a_period(sp: Any) -> None:
    for moment in (datetime.now(UTC), time.time()):
        with pytest.raises(TypeError, match=r"once: .* time of day.*date\.today\(\)"):
            sp.lock("invoices", once=moment)
    sp.lock("invoices", once=datetime.now(UTC).date())


def test_what_a_worker_raises_is_checked_where_it_is_made() -> None:
    assert Reject(ValueError("no customer")).reason == "no customer"
    for delay in ("soon", True):
        with pytest.raises(TypeError, match=r"delay: .* seconds"):
            Retry(delay)  # type: ignore[arg-type]
    for seconds in (-1, float("nan"), 1e9):
        with pytest.raises(ValueError, match=r"delay: .* seconds"):
            Retry(seconds)


class Shop:
    """Its objects have no text that tells them apart."""

    async def price(self, sku: str, currency: str = "EUR") -> float:
        return 1


SHOP = Shop()


@pytest.mark.parametrize("sp", [Simpul(NOWHERE), AsyncSimpul(NOWHERE)], ids=["blocking", "async"])
def test_results_of_different_arguments_cannot_share_a_key(sp: Any) -> None:
    def blocking(self: Shop, sku: str, currency: str = "EUR") -> None: ...

    function = blocking if isinstance(sp, Simpul) else Shop.price
    for key, ignore, said in (
        ("price", ["self"], r'sku of \w+\(\) is not in the key.* \{sku\} .*ignore=\["sku"\]'),
        ("price:{sku}", ["self"], "currency of"),
        ("price:{sku}:{currency}", [], r"self of .*all objects.*\{self\.id\}"),
        ("price:{self}:{sku}", ["currency", "db"], "no parameter db"),
        ("price:{sku}{currency}", ["self"], r"where \{sku\} ends.*as \{sku\}:"),
        ("price:{sku}%{currency}", ["self"], r"where \{sku\} ends"),
    ):
        with pytest.raises(ValueError, match=said):
            sp.cached(key, ttl=60, ignore=ignore)(function)
    with pytest.raises(ValueError, match=r"^price:\{id\}: \w+\(\) has no parameter id$"):
        sp.cached("price:{self}:{sku}:{currency}", ttl=60, tags=["prices", "price:{id}"])(function)
    with pytest.raises(TypeError, match=r'ignore: give a list, as \["self"\]'):
        sp.cached("price", ttl=60, ignore="self")
    with pytest.raises(ValueError, match="ttl: 0 is not above 0 seconds"):
        sp.cached("price", ttl=0)


@pytest.mark.parametrize(
    ("said", "use"),
    [
        (r'tags: .* \["prices"\]', lambda sp: sp.put("price", 1, tags="prices")),
        (r'tags: .* \["prices"\]', lambda sp: sp.atomic().put("price", 1, tags="prices")),
        (r'keys: .* \["price"\]', lambda sp: sp.get_many("price")),
        (r'ids: .* \["cat.png"\]', lambda sp: sp.topic("images").purge(ids="cat.png")),
        (r'ids: .* \["cat.png"\]', lambda sp: sp.topic("images").redrive(ids="cat.png")),
        (r'ids: .* \["cat.png"\]', lambda sp: sp.topic("images").publish_many([1], ids="cat.png")),
        (r"data: .* \[\{'to': 'ada'\}\]", lambda sp: sp.topic("mails").publish_many({"to": "ada"})),
        (r"data: .* \['ada'\]", lambda sp: sp.topic("mails").publish_many("ada")),
        (r'locks\("a", "b"\)', lambda sp: sp.lock(["a", "b"])),
        (r'locks\("a", "b"\)', lambda sp: sp.locks()),
        ("'30' is not a number of seconds", lambda sp: sp.topic("images").worker(visibility="30")),
    ],
)
@pytest.mark.parametrize("kind", [Simpul, AsyncSimpul])
def test_a_string_is_not_taken_for_a_list_of_its_letters(kind: Any, said: str, use: Callable[[Any], Any]) -> None:
    async def run() -> None:
        async with AsyncSimpul(NOWHERE, timeout=0) as sp:
            await use(sp)

    with pytest.raises(TypeError, match=said):
        use(Simpul(NOWHERE, timeout=0)) if kind is Simpul else asyncio.run(run())


def test_a_name_is_not_made_of_an_address_in_memory() -> None:
    """It is another one in each process, and another object's later."""
    with Simpul(NOWHERE) as sp:
        decorators: list[Any] = [sp.cached("shop:{shop}", ttl=60), sp.locked("shop:{shop}")]
        for decorate, shop in itertools.product(decorators, (SHOP, [SHOP], {1: SHOP}, plain, "".join)):
            with pytest.raises(TypeError, match=r"does not say which one.*\{shop\.id\}"):
                decorate(lambda shop: None)(shop)


@pytest.mark.parametrize("template", ["{a}:{b}", "{a}2{b}", "%{a}é%{b}", "{a}{{{b}}}"])
def test_different_texts_never_make_the_same_key(template: str) -> None:
    texts = ["".join(letters) for length in range(3) for letters in itertools.product("%:25é{\udce9", repeat=length)]
    name = NameTemplate(template, lambda a, b: None)
    keys = {name.fill_unambiguously((a, b), {})[0] for a in texts for b in [*texts, None, True, False]}
    assert len({key.encode() for key in keys}) == len(texts) * (len(texts) + 3)


@Simpul(NOWHERE).cached("price:{sku}", ttl=60)
def price(sku: str) -> float:
    return 1


def test_a_cached_function_can_be_sent_to_other_processes() -> None:
    assert pickle.loads(pickle.dumps(price)) is price  # noqa: S301
