"""Values that a call reads otherwise than its caller meant: texts for false, NaN, infinity, and generator functions."""

import asyncio
import math
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from simpul import AsyncSimpul, RateLimit, Retry, Simpul, Topic
from simpul.common.exceptions.misfit_errors import is_marked_as_misfit
from simpul.errors import FieldInvalid, FieldMissing

from tests.client.either_client import done

Use = Callable[[Any, str], Any]


def with_message(sp: Simpul, name: str, **options: Any) -> Topic:
    topic = sp.topic(name)
    topic.publish(1, **options)
    return topic


FLAGS: list[tuple[str, Callable[[Any, str, Any], object]]] = [
    ("shared", lambda sp, name, flag: sp.lock(name, shared=flag)),
    ("shared", lambda sp, name, flag: sp.locks(name, "other", shared=flag)),
    ("shared", lambda sp, name, flag: sp.locked(name, shared=flag)),
    ("reentrant", lambda sp, name, flag: sp.lock(name, reentrant=flag)),
    ("evictable", lambda sp, name, flag: sp.put(name, 1, ttl=60, evictable=flag)),
    ("evictable", lambda sp, name, flag: sp.put_many({name: 1}, ttl=60, evictable=flag)),
    ("evictable", lambda sp, name, flag: sp.get_or_put(name, lambda: 1, ttl=60, evictable=flag)),
    ("strong", lambda sp, name, flag: sp.get(name, strong=flag)),
    ("strong", lambda sp, name, flag: sp.get_many([name, "other"], strong=flag)),
    ("count_attempt", lambda sp, name, flag: Retry(count_attempt=flag)),
    ("count_attempt", lambda sp, name, flag: with_message(sp, name).consume()[0].nack(count_attempt=flag)),
    ("run_hooks", lambda sp, name, flag: sp.enqueue(name, "task", run_hooks=flag)),
    ("fail_fast", lambda sp, name, flag: Simpul(sp._nodes.urls, fail_fast=flag).close()),
    ("fail_fast", lambda sp, name, flag: AsyncSimpul(sp._nodes.urls, fail_fast=flag)),
]


@pytest.mark.parametrize(("flag", "use"), FLAGS)
def test_flag_refuses_only_a_text_for_false(sp, name, flag, use):
    for meant in (True, False, 2, "true", "1", "read"):
        use(sp, name(), meant)
    for text in ("false", "0"):
        with pytest.raises(TypeError, match=f"^{flag}='{text}' would count as True, so "):
            use(sp, name(), text)


async def test_combined_reads_refuse_a_text_for_false(asp, name):
    results = await asyncio.gather(*(asp.get(name(), strong="false") for _ in range(5)), return_exceptions=True)
    assert [type(result) for result in results] == [TypeError] * 5


@pytest.mark.parametrize("text", ["False", "0", " no", "OFF", b"false"])
def test_lock_refuses_each_text_for_false(sp, name, text):
    with pytest.raises(TypeError, match="would count as True"):
        sp.lock(name(), shared=text)


@pytest.mark.parametrize("period", ["", " ", "--wait", "$TODAY", "$(date +%F)", "`date`"])
async def test_once_refuses_an_unset_or_unexpanded_variable(client, name, period):
    with pytest.raises(ValueError, match="every later run would be skipped"):
        client.lock(name(), once=period)


@pytest.mark.parametrize(
    ("use", "kind", "cause"),
    [
        (lambda sp, key: sp.rate_limit(key, limit=math.inf, per=1), FieldMissing, "limit: inf"),
        (lambda sp, key: sp.rate_limit(key, limit=math.nan, per=1), FieldMissing, "limit: nan"),
        (lambda sp, key: sp.rate_limits(key, [RateLimit(-math.inf, per=1)]), FieldInvalid, "limits[0].limit: -inf"),
        (lambda sp, key: sp.rate_limits(key, [RateLimit(5, 1, cost=math.inf)]), FieldInvalid, "limits[0].cost: inf"),
        (lambda sp, key: sp.semaphore(key, limit=math.inf).acquire(), FieldInvalid, "limit: inf"),
    ],
)
async def test_refusal_of_nan_or_infinity_names_the_value(client, name, caplog, *, use: Use, kind, cause):
    with pytest.raises(kind) as raised:
        await done(use(client, name()))
    assert str(raised.value) == f"{cause} is not a finite number. Pass an integer. Nothing was changed."
    assert caplog.messages == []


def test_refusal_of_another_field_beside_infinity_keeps_its_message(sp, name):
    with pytest.raises(FieldInvalid, match=r"^(limits\[0\]\.)?per"):
        sp.rate_limits(name(), [RateLimit(5, per=0), RateLimit(5, per=1, cost=math.inf)])


@pytest.mark.parametrize(
    ("use", "cause"),
    [
        (lambda sp, key: sp.rate_limit(key, limit=5, per=60, cost=math.inf), "cost: inf"),
        (lambda sp, key: sp.rate_limit(key, limit=5, per=60, cost=math.nan, fail_open=True), "cost: nan"),
        (lambda sp, key: sp.increment(key, math.nan), "by: nan"),
        (lambda sp, key: sp.semaphore(key, limit=2, permits=math.inf), "permits: inf"),
        (lambda sp, key: with_message(sp, key, priority=math.inf), "priority: inf"),
        (lambda sp, key: sp.topic(key).schedule("nightly", 1, every=60, priority=-math.inf), "priority: -inf"),
    ],
)
def test_nan_or_infinity_is_refused_in_place_of_becoming_the_default(sp, name, use: Use, cause):
    with pytest.raises(ValueError, match=f"^{cause} is not a finite number") as raised:
        use(sp, name())
    assert is_marked_as_misfit(raised.value)


def test_infinity_removes_a_limit_of_a_topic_without_a_warning(sp, name, caplog):
    topic = sp.topic(name())
    topic.configure(max_length=1, concurrency=1, rate=1)
    topic.configure(max_length=math.inf, concurrency=math.inf, rate=math.inf)
    assert topic.status().settings.keys().isdisjoint(["max_length", "concurrency", "rate"])
    assert caplog.messages == []


def test_generator_function_as_a_callback_is_refused(sp, name):
    def report(_: object) -> Iterator[None]:
        yield

    with pytest.raises(TypeError, match=r"on_lost: report\(\) has a yield") as raised:
        sp.lock(name(), on_lost=report)
    assert is_marked_as_misfit(raised.value)
    with pytest.raises(TypeError, match=r"on_skipped: report\(\) has a yield"):
        with_message(sp, name()).redrive(on_skipped=report)
