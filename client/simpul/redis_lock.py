"""A lock of the cluster with the interface of redis-py's `Lock`. Django's `cache.lock` returns it."""

from __future__ import annotations

import inspect
import logging
import math
import sys
import threading
import time
import traceback
import uuid
from collections.abc import Callable
from types import FrameType, SimpleNamespace
from typing import Any, Self

from simpul.api_types import ReleaseRequest, RenewRequest
from simpul.blocking import Held, Simpul
from simpul.common.clock import steady_s
from simpul.common.name_template import fitted
from simpul.common.seconds import Seconds, to_ms, to_seconds
from simpul.common.warn_once import warn_once
from simpul.errors import LockHeld, LockLost, LockNotHeld, LockQuarantine, OperationRefused, ScopeMissing, TokenStale
from simpul.lock.hold import Hold
from simpul.lock.lock_admin import Holder, find_holder
from simpul.lock.options import LockOptions
from simpul.transport.call import call

try:
    # Code that was written for Redis catches these.
    from redis.exceptions import LockError, LockNotOwnedError
except ImportError:

    class LockError(ValueError):  # type: ignore[no-redef]
        """The lock could not be acquired, or was not acquired before."""

        def __init__(self, message: str, lock_name: str) -> None:
            super().__init__(message)
            self.lock_name = lock_name

    class LockNotOwnedError(LockError):  # type: ignore[no-redef]
        """The lock has expired, or has another owner."""


__all__ = ["Lock", "LockError", "LockNotOwnedError"]

_LEASE_S_MIN, _LEASE_S_MAX = 0.05, 24 * 60 * 60
_log = logging.getLogger("simpul")


class Lock:
    """As in Redis, the lock lasts for `timeout` seconds unless it is extended or released, even if its process ends.

    Without a timeout, or with one above a day, it is renewed for as long as its process lives.

    An override in a subclass may call any other method. That call uses the built-in version of the overridden method.
    """

    def __init__(  # noqa: PLR0917 - the signature of redis-py
        self,
        client: Simpul,
        name: str | bytes,
        timeout: Seconds | None = None,
        sleep: Seconds = 0.1,
        blocking: bool = True,
        blocking_timeout: Seconds | None = None,
        thread_local: bool = True,
        raise_on_release_error: bool = True,
    ) -> None:
        self.name: Any = name
        self.timeout = to_seconds(timeout)
        self.sleep = to_seconds(sleep)
        self.blocking = blocking
        self.blocking_timeout = to_seconds(blocking_timeout)
        self.thread_local = bool(thread_local)
        self.raise_on_release_error = raise_on_release_error
        self.local: Any = threading.local() if thread_local else SimpleNamespace()
        """Its `token` is the lock's owner. Set it to extend or release a lock that another process has acquired."""
        self.local.token = None
        self._client = client
        self._holds: dict[str, Hold] = {}
        """The latest hold of this object, by its owner."""

    def acquire(
        self,
        sleep: Seconds | None = None,
        blocking: bool | None = None,
        blocking_timeout: Seconds | None = None,
        token: str | bytes | None = None,
    ) -> bool:
        """Returns whether the lock was acquired.

        Waiters get it in the order of their arrival, but join the end of the queue again after each `timeout` of the
        client. A node keeps a request waiting while Redis is down, so only a new request can notice an outage.
        """
        wait = self.blocking_timeout if blocking_timeout is None else to_seconds(blocking_timeout)
        may_wait = self.blocking if blocking is None else blocking
        ends_at = steady_s() + (math.inf if wait is None else wait)
        pause_s = self.sleep if sleep is None else to_seconds(sleep)
        token = uuid.uuid4().hex if token is None else token
        owner = _as_name(token)
        hold = self._request(owner, 0)
        while hold is None and may_wait and (left_s := ends_at - steady_s()) > 0:
            wait_s = min(left_s, self._client._timeout_s)
            next_at = steady_s() + min(wait_s, pause_s)
            if (hold := self._request(owner, wait_s)) is None:
                time.sleep(max(next_at - steady_s(), 0))  # a request does not wait for its own owner
        if hold is None:
            return False
        self._holds = {owner: hold}
        self.local.token = token if isinstance(token, bytes) else str(token).encode()
        return True

    def do_acquire(self, token: str | bytes) -> bool:
        """Tries once, and leaves `local.token` as it is."""
        if hold := self._request(_as_name(token), 0):
            self._holds = {hold.owner: hold}
        return hold is not None

    @property
    def _resource(self) -> str:
        if not isinstance(self.name, (str, bytes)):
            raise TypeError(f"{self.name!r} is not a lock name: it must be a string or bytes")
        # For the member of an enumeration, str() would return its name instead of its value.
        return _as_name(str.__str__(self.name) if isinstance(self.name, str) else self.name)

    def _request(self, owner: str, wait: float) -> Hold | None:
        try:
            if not self.timeout or self.timeout > _LEASE_S_MAX:
                return self._client.lock(self._resource, wait=wait, owner=owner).acquire()
            options = LockOptions((self._resource,), ttl=_lease_s(self.timeout), wait=wait, owner=owner)
            return Hold(options, owner, self._client._run(options.acquire(owner, "", "thread", ())))
        except (LockHeld, LockQuarantine):
            return None

    def locked(self) -> bool:
        """Whether anybody holds the lock."""
        return self._client.lock(self._resource).locked()

    def owned(self) -> bool:
        """Whether this object holds the lock."""
        if (token := getattr(self.local, "token", None)) is None:
            return False
        hold = self._holds.get(_as_name(token))
        if hold is None:
            return self._holder(token) is not None
        try:
            with self._client.atomic() as group:
                group.check(hold)
        except OperationRefused:
            return False
        return True

    def release(self) -> None:
        """Raises LockError if the lock was not acquired, and LockNotOwnedError if it has expired."""
        token = self._token("release")
        try:
            _call_overridable(self, "do_release", token)
        except LockNotOwnedError:
            self._forget(token)
            raise
        hold = self._holds.get(_as_name(token))
        if hold is None or not hold._may_repeat_release:
            self._forget(token)

    def do_release(self, expected_token: str | bytes) -> None:
        """Releases the lock of the owner with this token, whichever process has acquired it."""
        owner, holds = _as_name(expected_token), self._holds  # the next acquire replaces that dictionary
        hold = holds.get(owner)
        try:
            if isinstance(hold, Held):
                hold.release()
            else:
                token = None if hold is None else hold.token
                self._client._call(call(ReleaseRequest(resource=self._resource, owner=owner, token=token)))
        except (LockLost, LockNotHeld, TokenStale) as error:
            if not error.is_repeat:  # otherwise the first attempt has released it
                raise self._not_owned("release") from error
        if hold is not None and not hold._may_repeat_release:
            holds.pop(owner, None)

    def extend(self, additional_time: Seconds, replace_ttl: bool = False) -> bool:
        """Adds seconds to the remaining time. `replace_ttl` replaces that time instead, but never shortens it."""
        if self.timeout is None:
            raise LockError(f"Cannot extend {self.name}: it has no timeout", self.name)
        return _call_overridable(self, "do_extend", additional_time, replace_ttl)

    def do_extend(self, additional_time: Seconds, replace_ttl: bool) -> bool:
        token = self._token("extend")
        hold = self._holds.get(_as_name(token))
        if isinstance(hold, Held) and _call_overridable(self, "owned"):
            return True  # it is renewed anyway
        holder = hold or self._holder(token)
        if holder is None or isinstance(holder, Held):
            raise self._not_owned("extend")
        left_s = holder.left if isinstance(holder, Hold) else holder.expires_in_ms / 1000
        ttl_ms = to_ms(_lease_s(to_seconds(additional_time) + (0 if replace_ttl else left_s)))
        request = RenewRequest(resource=self._resource, owner=holder.owner, token=holder.token, ttl_ms=ttl_ms)
        try:
            reply = self._client._call(call(request))
        except LockLost as error:
            raise self._not_owned("extend") from error
        if hold is not None:
            hold._apply_renewal(reply)
        return True

    def reacquire(self) -> bool:
        """Starts the timeout again."""
        return _call_overridable(self, "do_reacquire")

    def do_reacquire(self) -> bool:
        return _call_overridable(self, "extend", self.timeout or 0, replace_ttl=True)

    def _holder(self, token: str | bytes) -> Holder | None:
        """The hold that another object has acquired with this token."""
        try:
            return self._client._run(find_holder(self._resource, _as_name(token)))
        except ScopeMissing as error:
            warn_once(None, "%s counts as not owned, because its holder cannot be read: %s", self.name, error)
            return None

    def __enter__(self) -> Self:
        if not _call_overridable(self, "acquire"):
            raise LockError(f"Could not acquire {self.name} in time", self.name)
        return self

    def __exit__(self, *_: object) -> None:
        try:
            _call_overridable(self, "release")
        except LockError as error:
            if self.raise_on_release_error:
                raise
            _log.warning("%s", error)

    def _token(self, action: str) -> str | bytes:
        token: str | bytes | None = getattr(self.local, "token", None)
        if token is None:
            raise LockError(f"Cannot {action} {self.name}: it was not acquired here", self.name)
        return token

    def _forget(self, token: str | bytes) -> None:
        # Without `thread_local`, the next holder may have stored its own token already.
        if self.local.token == token:
            self.local.token = None

    def _not_owned(self, action: str) -> Exception:
        return LockNotOwnedError(f"Cannot {action} {self.name}: it has expired, or has another owner", self.name)


_BUILT_IN: dict[str, Callable[..., bool]] = dict(vars(Lock))
"""A copy, because a program may also replace methods in the class itself."""


def _call_overridable(lock: Lock, name: str, *args: object, **kwargs: object) -> bool:
    """Calls a method of the lock. If the call comes from that method's override, calls the built-in one instead."""
    method: Callable[..., bool] = getattr(lock, name)
    if getattr(method, "__func__", None) is not _BUILT_IN[name] and _is_inside_override(lock, name):
        return _BUILT_IN[name](lock, *args, **kwargs)
    return method(*args, **kwargs)


def _is_inside_override(lock: Lock, name: str) -> bool:
    """Reads the stack, because a flag would miss an override that the program has called directly."""
    override = inspect.unwrap(getattr(lock, name))
    for frame, _ in traceback.walk_stack(sys._getframe(2)):
        code = frame.f_code
        is_override = _runs(frame, override) or (code is _call_overridable.__code__ and frame.f_locals["name"] == name)
        if is_override and code.co_argcount and frame.f_locals.get(code.co_varnames[0]) is lock:
            return True
    return False


def _runs(frame: FrameType, function: Any) -> bool:
    """Also compares the closure, because all wrappers of one decorator have the same code."""
    if frame.f_code is not getattr(function, "__code__", None):
        return False
    cells = zip(frame.f_code.co_freevars, function.__closure__ or (), strict=True)
    variables = frame.f_locals
    return all(variables[name] is cell.cell_contents for name, cell in cells if name in variables)


def _as_name(text: str | bytes) -> str:
    """A key or token of Redis, which may be any bytes, as a name that nodes accept."""
    return fitted(text.decode(errors="backslashreplace") if isinstance(text, bytes) else str(text))


def _lease_s(seconds: float) -> float:
    return min(max(seconds, _LEASE_S_MIN), _LEASE_S_MAX)
