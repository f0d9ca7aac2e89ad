"""Explains calls that name an argument wrongly: other libraries have other names for the same things."""

from __future__ import annotations

import functools
import inspect
from collections.abc import Callable, Collection
from difflib import get_close_matches
from typing import Any, TypeVar

Kind = TypeVar("Kind", bound=type)

_ALIASES = {
    "wait": ("blocking", "block", "blocking_timeout", "timeout", "acquire_timeout"),
    "ttl": (
        "timeout",
        "ex",
        "px",
        "expire",
        "expires",
        "expiry",
        "expires_in",
        "lease",
        "lease_time",
        "refresh_after",
        "refresh_interval",
    ),
    "max_deliveries": ("retries", "max_retries", "attempts", "max_attempts", "tries", "max_tries", "max_receives"),
    "backoff": ("retry_backoff", "default_retry_delay"),
    "rate": ("rate_limit", "limiter"),
    "topic": ("queue", "queue_name"),
    "concurrency": ("max_concurrency",),
    "visibility": ("visibility_timeout", "ack_timeout"),
    "time_limit": ("timeout", "job_timeout", "soft_time_limit"),
    "keep": ("result_ttl", "result_expires", "keep_result", "keep_finished"),
    "at": ("eta", "run_at", "run_after", "deliver_at"),
    "delay": ("countdown", "delay_seconds"),
    "id": ("job_id", "message_id", "task_id", "dedup_id"),
    "ids": ("id", "job_id", "job_ids", "message_id", "message_ids", "task_id", "task_ids"),
    "after": ("last_event_id", "last_id", "since", "cursor", "offset", "start", "start_index", "from_id"),
    "refresh": ("force", "force_fresh", "overwrite", "overwrite_cache"),
    "key": ("api_key", "token", "password", "group", "group_id", "ordering_key"),
    "stop_timeout": ("timeout", "graceful_timeout", "shutdown_timeout", "grace_period"),
    "max": ("batch_size", "max_batch_size", "size", "max_size", "max_messages", "flush_every"),
    "linger": ("wait", "max_wait", "batch_timeout", "batch_window", "flush_interval"),
    "missed": ("catchup", "catch_up"),
    "cost": ("tokens", "amount", "weight"),
    "urls": ("url", "host", "hosts", "nodes", "address", "addresses"),
    "tls": ("ssl", "ssl_context", "verify", "ca", "cafile"),
}
"""Names that other libraries have for an argument."""
_TASK_RETRIES = ("max_deliveries", "backoff", "backoff_max")
_THREADS = ("threads", "workers", "max_workers")
ARGUMENTS_OF: dict[str, Collection[str]] = {
    "worker({}=...)": (),
    "topic(name, {}=...)": (),
    "lock(name, {}=...)": (),
    "options({}=...).enqueue(...)": (),
    "bulk_worker({}=...)": (),
}
"""Calls to which a misplaced argument may belong, the likeliest first. The module of each enters its arguments."""
_LOCK_CALLS = ("lock(name, {}=...)",)
_QUEUE_CALLS = tuple(call for call in ARGUMENTS_OF if call not in _LOCK_CALLS)
_RELATED_CALLS: dict[tuple[str, ...], tuple[str, ...]] = {
    ("lock", "locks", "locked", "semaphore", "acquire", "upgrade", "downgrade"): _LOCK_CALLS,
    ("__init__", "task", "fallback_task", "worker", "bulk_worker", "run_workers", "running_workers"): _QUEUE_CALLS,
    ("enqueue", "batch", "publish", "publish_many", "schedule", "subscribe", "consume", "nack"): _QUEUE_CALLS,
}
"""The calls to which the errors of these methods may refer. For any other method, such advice would be unrelated."""
_MISSING_FEATURES = {
    "stream": (
        ("timeout", "wait", "block"),
        "it reads until the job ends. To stop earlier, leave the loop, or read with AsyncSimpul in asyncio.timeout()",
    ),
    "cached": (("refresh",), "call refresh(...) on the cached function, or use stale to serve an expired result"),
}
"""By method: arguments that have no counterpart, and what to do instead."""


def explains_arguments(kind: Kind) -> Kind:
    """Decorates a class. If one of its methods is called with an argument that it does not have, the error says which
    one is meant, and which it has.
    """
    for name, member in list(vars(kind).items()):
        if inspect.isfunction(member) and (name == "__init__" or not name.startswith("_")):
            is_async = member.__code__.co_flags & inspect.CO_COROUTINE
            setattr(kind, name, _awaited(member) if is_async else _called(member))
    return kind


def meant_by(name: str, known: Collection[str], related_calls: Collection[str] = _QUEUE_CALLS) -> str:
    """Which of the known arguments a wrong name stands for, as the end of a sentence; or where else it belongs."""
    if name in _THREADS and related_calls == _QUEUE_CALLS:
        # A topic has a `concurrency`, too, but that one limits all programs together.
        return ": use worker(concurrency=...)"
    bare, note = name.removesuffix("_ms"), " in seconds" if name.endswith("_ms") else ""
    if name in ("blocking", "block"):
        note = " (0 does not wait, None waits without a limit)"
    meant = [bare, *(own for own, others in _ALIASES.items() if bare in others)]
    here = [candidate for candidate in meant if candidate in known]
    elsewhere = [call for candidate in meant if (call := _use_elsewhere(candidate, related_calls))]
    # A name that only looks similar comes last: rate_limit does not mean time_limit.
    advice = here or elsewhere[:1] or get_close_matches(bare, known, 1)
    if advice == ["ids"]:
        note = " (a list)"
    of_task = next((candidate for candidate in meant if candidate in _TASK_RETRIES), None)
    if advice and advice[0].startswith("topic(") and of_task:
        note += f". For one task, use task(topic, {of_task}=...)"
    elif advice and advice[0].startswith("topic("):
        note += ". That applies to all tasks of a topic, so a task that needs its own value needs a second topic"
    return f": use {' or '.join(advice)}{note}" if advice else ""


def _use_elsewhere(argument: str, related_calls: Collection[str]) -> str | None:
    """The call of another function that has this argument."""
    called = (place.format(argument) for place in related_calls if argument in ARGUMENTS_OF[place])
    return next(called, None)


def _advice_for(method: str, name: str, known: Collection[str]) -> str:
    missing_names, remedy = _MISSING_FEATURES.get(method, ((), ""))
    if name.removesuffix("_ms") in missing_names:
        return f": {remedy}"
    related_calls = next((calls for methods, calls in _RELATED_CALLS.items() if method in methods), ())
    return meant_by(name, known, related_calls)


def _called(function: Callable[..., Any]) -> Callable[..., Any]:
    @functools.wraps(function)
    def call(*args: Any, **kwargs: Any) -> Any:
        try:
            return function(*args, **kwargs)
        except TypeError:
            _refuse_wrong_names(function, args, kwargs)
            raise

    return call


def _awaited(function: Callable[..., Any]) -> Callable[..., Any]:
    @functools.wraps(function)
    async def call(*args: Any, **kwargs: Any) -> Any:
        try:
            return await function(*args, **kwargs)
        except TypeError:
            _refuse_wrong_names(function, args, kwargs)
            raise

    return call


def _refuse_wrong_names(function: Callable[..., Any], args: tuple[Any, ...], kwargs: Collection[str]) -> None:
    parameters = inspect.signature(function).parameters
    if any(parameter.kind is parameter.VAR_KEYWORD for parameter in parameters.values()):
        return  # the function checks them
    known = list(parameters)[1:]  # without `self`
    for name in kwargs:
        if name not in parameters:
            kind = type(args[0]).__name__
            called = kind if function.__name__ == "__init__" else f"{kind}.{function.__name__}"
            has = f"It has {', '.join(known)}" if known else "It has no arguments"
            advice = _advice_for(function.__name__, name, known)
            raise TypeError(f"{called}() has no argument {name}{advice}. {has}") from None
