"""Every public argument that takes seconds also takes a timedelta."""

import inspect
import re
from collections.abc import Callable, Iterator
from datetime import timedelta
from typing import Any

import msgspec
import pytest
import simpul
from simpul import AsyncSimpul, JobOptions, RateLimit, Retry, Simpul, TopicSettings, current_job, redis_lock, testing
from simpul.celery.options import options_of
from simpul.django.cache import SimpulCache
from simpul.transport import handovers
from simpul.transport.call import Call

from tests.harness.support import DEADLINE_S
from tools.generate.client_pages import _CLASSES, _MADE_BY_USERS

MINUTE = timedelta(minutes=1)


def public_functions() -> Iterator[Callable[..., Any]]:
    exported = [getattr(simpul, name) for name in simpul.__all__]
    constructed = {*_MADE_BY_USERS, AsyncSimpul, redis_lock.Lock}
    yield from filter(inspect.isfunction, exported)
    yield from (kind.__init__ for kind in constructed)
    for kind in {*filter(inspect.isclass, exported), *_CLASSES, *constructed, SimpulCache, testing.SimpulFixture}:
        yield from (method for name, method in inspect.getmembers(kind, inspect.isfunction) if name[0] != "_")


def test_no_public_argument_is_annotated_as_seconds_without_timedelta() -> None:
    annotations = {
        f"{function.__qualname__}({name})": parameter.annotation
        for function in public_functions()
        for name, parameter in inspect.signature(function).parameters.items()
    }
    annotations |= {f"JobOptions.{name}": kind for name, kind in JobOptions.__annotations__.items()}
    annotations |= {f"TopicSettings.{name}": kind for name, kind in TopicSettings.__annotations__.items()}
    assert annotations["Simpul.lock(ttl)"] == "Seconds"
    floats = {name: str(kind) for name, kind in annotations.items() if "float" in str(kind)}
    assert [name for name, kind in floats.items() if not re.search("timedelta|datetime", kind)] == [], (
        "Annotate these as `Seconds`"
    )


class Sent(BaseException):
    """Ends a call at its first request."""


REQUESTS: dict[str, Callable[[Simpul, Any], object]] = {
    "lock": lambda sp, time: sp.lock("a", ttl=time, wait=time, max_hold=2 * time).acquire(),
    "locks": lambda sp, time: sp.locks("{a}1", "{a}2", ttl=time, wait=time).acquire(),
    "semaphore": lambda sp, time: sp.semaphore("a", limit=2, ttl=time, wait=time, max_hold=time).acquire(),
    "locked": lambda sp, time: sp.locked("a", ttl=time, wait=time)(lambda: 1)(),
    "put": lambda sp, time: sp.put("a", 1, ttl=time),
    "put_many": lambda sp, time: sp.put_many({"a": 1}, ttl=time),
    "increment": lambda sp, time: sp.increment("a", ttl=time),
    "touch": lambda sp, time: sp.touch("a", time),
    "expire": lambda sp, time: sp.expire("a", time),
    "changes": lambda sp, time: sp.changes({"a": 0}, wait=time),
    "rate_limit": lambda sp, time: sp.rate_limit("a", limit=1, per=time, wait=time),
    "rate_limits": lambda sp, time: sp.rate_limits("a", [RateLimit(1, per=time)], wait=time),
    "reset_rate_limit": lambda sp, time: sp.reset_rate_limit("a", per=time),
    "cached": lambda sp, time: sp.cached("a", ttl=time, stale=time, compute=time)(lambda: 1)(),
    "publish": lambda sp, time: sp.topic("a").publish(1, delay=time, ttl=2 * time, keep=time),
    "enqueue": lambda sp, time: sp.enqueue("a", "b", key="c", coalesce=True, delay=time, max_delay=time),
    "consume": lambda sp, time: sp.topic("a").consume(wait=time, visibility=time),
    "find": lambda sp, time: sp.topic("a").find("b", wait=time),
    "configure": lambda sp, time: sp.topic("a").configure(visibility=time, backoff=time, per=time, keep=time),
    "subscribe": lambda sp, time: sp.topic("a").subscribe("b", idle=time),
    "schedule": lambda sp, time: sp.topic("a").schedule("b", 1, every=time, ttl=time),
}


@pytest.mark.parametrize("operation", REQUESTS)
def test_timedelta_sends_the_same_request_as_its_seconds(operation: str, monkeypatch: pytest.MonkeyPatch) -> None:
    def intercept(_client: Simpul, call: Call, **_options: Any) -> None:
        raise Sent(call.body)

    def request_with(time: float | timedelta) -> dict[str, Any]:
        with Simpul("http://127.0.0.1:1", timeout=time) as sp, pytest.raises(Sent) as sent:
            REQUESTS[operation](sp, time)
        return msgspec.json.decode(sent.value.args[0]) | {"request_id": None, "owner": None}

    monkeypatch.setattr(handovers, "age_s", lambda: 1.0)  # it is part of a read, and grows between the calls
    monkeypatch.setattr(Simpul, "_call", intercept)
    assert request_with(timedelta(seconds=1.5)) == request_with(1.5) != request_with(2.5)


@pytest.mark.parametrize(
    "use",
    [
        lambda sp, time: sp.task(keep=time),
        lambda sp, time: sp.task(every=time),
        lambda sp, time: sp.task(name="a", time_limit=time)(lambda: 1),
        lambda sp, time: sp.topic("a").worker(visibility=time),
        lambda sp, time: sp.topic("a").consume(wait=time),
        lambda sp, time: sp.topic("a").publish(1, ttl=time, delay=MINUTE),
        lambda _, time: Retry(time),
    ],
)
def test_negative_timedelta_is_refused_with_its_seconds(sp: Simpul, use: Callable[[Simpul, Any], object]) -> None:
    with pytest.raises(ValueError, match=" -60 "):
        use(sp, -MINUTE)


def test_job_runs_with_timedeltas_in_its_options_and_steps(sp: Simpul, name: Callable[[], str]) -> None:
    short, long = timedelta(milliseconds=1), timedelta(seconds=DEADLINE_S)

    @sp.task(sp.topic(name(), visibility=long), time_limit=long, keep=long)
    def approve() -> str:
        job = current_job()
        if job.attempt == 1:
            raise Retry(short)
        job.sleep("pause", short)
        return job.retrying(backoff=short, max_backoff=long).step("upper", str.upper, job.wait_for("verdict", long))

    job = approve.options(delay=short).enqueue()
    job.signal("verdict", "yes")
    with sp.running_workers():
        assert job.result(long) == "YES"


def test_integrations_take_timedeltas(sp: Simpul, urls: list[str], name: Callable[[], str]) -> None:
    assert options_of({"visibility_timeout": MINUTE}).visibility_timeout == 60
    assert SimpulCache(urls, {"TIMEOUT": MINUTE}).default_timeout == 60
    with redis_lock.Lock(sp, name(), timeout=60 * MINUTE, blocking_timeout=MINUTE) as lock:
        assert lock.extend(MINUTE)
