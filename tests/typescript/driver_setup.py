"""What the drivers of the two Python clients share."""

import json
import socket
import threading
from contextlib import contextmanager
from contextvars import ContextVar

from simpul import Reject, Retry, SimpulError, current_job
from simpul.common import clock
from simpul.transport import silent_nodes
from simpul.worker.pipeline import leases

_ATTRIBUTES = ("id", "topic", "reason", "error", "state", "resource", "owner", "token", "step", "attempts", "field")
_tenant = ContextVar("tenant")
_printing = threading.Lock()
_getaddrinfo = socket.getaddrinfo


def _resolve(host, *args, **kwargs):
    hosts = ("127.0.0.1", "127.0.0.2", "127.0.0.3") if host == "localhost" else (host,)
    return [address for name in hosts for address in _getaddrinfo(name, *args, **kwargs)]


def set_up(sp):
    silent_nodes.CHECKED_EVERY_S = 0.5
    leases._CHECK_EVERY = 1 / 3000  # so that it soon notices a moved clock
    socket.getaddrinfo = _resolve

    @sp.before_publish
    def send_tenant(topic, headers):
        headers["tenant"] = topic

    @sp.around_job
    @contextmanager
    def use_tenant(job):
        _tenant.set(job.headers.get("tenant"))
        yield


def report(event, value=None):
    with _printing:
        print(json.dumps([event, value]), flush=True)


@contextmanager
def describing_errors():
    try:
        yield
    except SimpulError as error:
        attributes = {name: value for name in _ATTRIBUTES if (value := getattr(error, name, None)) is not None}
        report("raised", {"class": type(error).__name__, "code": error.code, "retry": error.retry, **attributes})
        raise


def advance(ms):
    clock.moved_s += ms / 1000


class CardDeclined(Reject):
    pass


class BankBusy(Retry):
    pass


class BankError(Exception):
    pass


class Unprintable(Exception):
    def __str__(self):
        raise ValueError("no text")


def raise_error(kind):
    errors = {
        "named rejection": CardDeclined("no funds"),
        "long rejection": Reject("é\n" * 10_000),
        "named retry": BankBusy(0, "later"),
        "long": BankError("é" * 10_000),
        "empty": BankError(),
        "surrogate": BankError("\ud83d"),
        "unprintable": Unprintable(),
    }
    raise errors[kind]


def sized(size):
    """A value whose JSON has this many bytes, or for None one without a form in JSON."""
    return object() if size is None else "é" + "x" * (size - 4)


def end_job(how, value):
    if how == "raise":
        raise_error(value)
    if how == "sized result":
        return sized(value)
    if how == "fail" and current_job().attempt == 1:
        raise RuntimeError("not yet")
    if how == "reject":
        raise Reject("never")
    return _tenant.get() if how == "tenant" else value
