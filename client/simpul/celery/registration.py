"""All that importing `simpul.celery` changes in Celery and kombu. Other brokers and backends work as before.

The `celery` command loads this at every start, so it does not import the client.
"""

from __future__ import annotations

from collections.abc import Callable
from contextvars import ContextVar
from functools import wraps
from typing import Any

from celery import Celery
from celery.app import utils
from celery.app.backends import BACKEND_ALIASES
from celery.signals import task_prerun, worker_init
from kombu.transport import TRANSPORT_ALIASES

from simpul.celery.url_parts import with_key

_SCHEMES = ("simpul", "simpuls")

sending_without_retry = ContextVar("sending_without_retry", default=False)
"""True while a task is sent with `retry=False`. Kombu does not pass that argument on to a transport."""


def register() -> None:
    for scheme in _SCHEMES:
        TRANSPORT_ALIASES[scheme] = "simpul.celery.transport:Transport"
        BACKEND_ALIASES[scheme] = "simpul.celery.backend:Backend"
    worker_init.connect(_allow_mingle)
    task_prerun.connect(_record_handover)
    Celery.send_task = _exposing_retry(Celery.send_task)
    for name in ("maybe_sanitize_url", "sanitize_url"):  # in Celery 5.6, and from 5.7 on
        if hasattr(utils, name):
            setattr(utils, name, _sanitizing_simpul_urls(getattr(utils, name)))


def _allow_mingle(**_: Any) -> None:
    """Lets a new worker ask the others which tasks are revoked. Celery does that only on the brokers that it lists."""
    from celery.worker.consumer.mingle import Mingle  # noqa: PLC0415 - programs that only send tasks do not need it

    Mingle.compatible_transports.add("simpul")


def _record_handover(**_: Any) -> None:
    """A task's reads of the cache must see what was written before it was sent, also in a child of the pool."""
    from simpul.transport import handovers  # noqa: PLC0415 - it imports the client

    handovers.record()


def _exposing_retry(send_task: Callable[..., Any]) -> Callable[..., Any]:
    @wraps(send_task)
    def wrapper(app: Any, /, *args: Any, **options: Any) -> Any:
        retry = options.get("retry")
        token = sending_without_retry.set(not (app.conf.task_publish_retry if retry is None else retry))
        try:
            return send_task(app, *args, **options)
        finally:
            sending_without_retry.reset(token)

    return wrapper


def _sanitizing_simpul_urls(sanitize: Callable[..., Any]) -> Callable[..., Any]:
    """For `celery report` and `inspect conf`. Celery 5.6 cannot parse a URL of several nodes, and no version hides a
    key in the position of the user name."""

    @wraps(sanitize)
    def wrapper(url: Any, mask: str = "*" * 8) -> Any:
        if not isinstance(url, str) or url.partition("://")[0].lower() not in _SCHEMES:
            return sanitize(url, mask)
        return with_key(url, mask)

    return wrapper
