"""Exceptions of the client survive `pickle` and `copy`, as they must between the processes of a pool."""

import copy
import importlib
import pickle
import pkgutil
from collections.abc import Iterator

import pytest
import simpul
from simpul import Retry, SimpulError
from simpul.queue.failure import MisfitRetry
from simpul.transport.response_errors import ConnectionFailed
from simpul.transport.wire import NotHttp

_NEED_SETTINGS = ("simpul.django", "simpul.__main__")
_SPECIAL: list[BaseException] = [
    Retry(),
    Retry(3),
    Retry(3, "busy", count_attempt=False),
    MisfitRetry("another step"),
    NotHttp(),
    ConnectionFailed(OSError("reset"), was_reused=True, was_sent=False),
]


def subclasses(kind: type[BaseException]) -> Iterator[type[BaseException]]:
    for subclass in kind.__subclasses__():
        yield subclass
        yield from subclasses(subclass)


def examples() -> Iterator[BaseException]:
    for module in pkgutil.walk_packages(simpul.__path__, "simpul."):
        if not module.name.startswith(_NEED_SETTINGS) and "windows" not in module.name:
            importlib.import_module(module.name)
    yield from _SPECIAL
    for kind in set(subclasses(BaseException)) - set(map(type, _SPECIAL)):
        if kind.__module__.startswith("simpul.") and not kind.__module__.startswith(_NEED_SETTINGS):
            yield kind("detail", "action", {"resource": "r"}) if issubclass(kind, SimpulError) else kind("text")


def state(error: BaseException) -> tuple[object, ...]:
    return type(error), str(error), repr(error.args), {name: repr(value) for name, value in vars(error).items()}


@pytest.mark.slow
def test_every_exception_is_equal_to_its_copies() -> None:
    for error in examples():
        error.add_note("a note")
        pickled = pickle.loads(pickle.dumps(error))  # noqa: S301
        assert [state(copied) for copied in (pickled, copy.copy(error), copy.deepcopy(error))] == [state(error)] * 3
