"""Locks that blocking code holds, and their renewal in the background."""

from __future__ import annotations

import threading
from contextlib import suppress

from simpul.blocking.base_client import BaseClient
from simpul.blocking.deadline_event import DeadlineEvent
from simpul.blocking.threads import Timer
from simpul.common.arguments.argument_names import explains_arguments
from simpul.common.clock import steady_s
from simpul.common.process import start_thread
from simpul.common.seconds import Seconds, to_seconds
from simpul.error import SimpulError
from simpul.errors import LockLost
from simpul.lock import lock_calls
from simpul.lock.hold import Hold
from simpul.lock.lazy_attribute import LazyAttribute
from simpul.lock.options import LockOptions
from simpul.lock.owner import Claim
from simpul.transport.call import RELEASE_TIMEOUT_S, Reply

ON_LOST_THREAD = "simpul-on-lost"


def _new_event() -> threading.Event:
    """Creates an Event. The class is looked up at each call, because gevent may replace it after the import."""
    return threading.Event()


@explains_arguments
class Held(Hold):
    """A lock that this thread holds. It is renewed in the background until it is released."""

    lost = LazyAttribute(_new_event)
    """An event that is set as soon as the lock is lost, before others can get it. An ordinary release does not set it.
    A release does if it finds the lock lost, or if another thread, whose own hold has already ended, ends this hold
    with `lock.release()`.
    """

    def __init__(self, client: BaseClient, options: LockOptions, owner: str, reply: Reply, claim: Claim) -> None:
        super().__init__(options, owner, reply, claim)
        self._client = client
        self._timers = client._timers
        self._pending_on_lost = [] if options.on_lost is None else [options.on_lost]
        """`on_lost`, until it is called. Several threads may find the loss, and only one can pop it from the list."""
        self._end_timer: Timer | None = None
        self._renewal_timer: Timer | None = None
        if self._is_renewed:
            self._renewal_timer = self._timers.at(self._renew_at(), self._start_renewal)
        else:
            self._end_timer = self._timers.at(self._stop_at, self._stop_if_due)
        if not self._timers.is_running:
            self.lost = DeadlineEvent(lambda: self._stop_at, self._lose_if_late)

    def __getstate__(self) -> object:
        _ = self.lost  # created now, so that a copy shares it
        return super().__getstate__()

    def upgrade(self, wait: Seconds | None = 5.0) -> int:
        """Convert a shared hold into an exclusive one; returns its new token. Waits up to `wait` seconds for the other
        readers.

        Raises LockHeld if other readers still hold the lock then, and Deadlock if another reader is already waiting for
        an upgrade.
        """
        return self._client._run(self._upgrade(to_seconds(wait)))

    def downgrade(self) -> None:
        """Convert an exclusive hold into a shared one, which lets other readers in."""
        with lock_calls.releasing(self.names), self._noting_loss():
            self._apply_downgrade(self._client._call(self._downgrade_request()))

    def release(self) -> None:
        """End the hold. Raises LockLost if it had already ended. Does nothing in a forked child of the process that has
        the lock.
        """
        if self._is_of_parent:
            return
        self._timers.cancel(self._renewal_timer, self._end_timer)
        request, timeout_s = self._begin_release(self._client._timeout_s)
        try:
            with lock_calls.releasing(self.names):
                self._client._call(request, timeout_s=timeout_s)
        except SimpulError as error:
            self._apply_failed_release(request, error)
        except BaseException:
            self._is_release_repeated = True  # the request may or may not have been sent
            try:
                self._client._call(request, timeout_s=RELEASE_TIMEOUT_S)
            except SimpulError as error:
                self._apply_failed_release(request, error)
            raise
        else:
            self._claim.end()
        self._raise_if_lost()

    # -- renewal, in the threads of the client

    def _start_renewal(self) -> None:
        if not self._is_released:
            if self._end_timer is None:
                self._end_timer = self._timers.at(self._stop_at, self._stop_if_due)
            self._client._renewals.do(self._renew)

    def _retry_renewal(self) -> None:
        self._client._renewals.do(self._renew)

    def _renew(self) -> None:
        # Under gevent the threads of the client are greenlets, which keep running in a forked child.
        if self._is_released or self._is_of_parent or self._lost is not None or steady_s() >= self._stop_at:
            return
        try:
            reply = self._client._call(self._renew_request(), timeout_s=self._try_s)
        except SimpulError as error:
            self._apply_failed_renewal(error)
            self._notify_if_lost()
            self._renewal_timer = self._timers.at(self._next_attempt_at, self._retry_renewal)
        else:
            self._apply_renewal(reply)
            self._renewal_timer = self._timers.at(self._renew_at(), self._start_renewal)

    def _stop_if_due(self) -> None:
        if self._is_released or self._is_of_parent:
            return
        if steady_s() >= self._stop_at:
            self._lose_by_time()
            self._notify_if_lost()
        else:
            self._end_timer = self._timers.at(self._stop_at, self._stop_if_due)

    # -- notifying the program

    def _set_lost(self) -> None:
        """Sets the event only once, because a thread that has stopped at the program's exit may hold its mutex."""
        is_checked_by_callers = isinstance(self.lost, DeadlineEvent)  # its `is_set` may call `on_lost`
        if is_checked_by_callers or not self.lost.is_set():
            self.lost.set()

    def _on_foreign_release(self) -> None:
        # `on_lost` is not called, because it may end a program that has passed its hold on deliberately.
        self._pending_on_lost.clear()
        self._set_lost()

    def _raise_if_lost(self) -> None:
        if self._lost is not None:
            self._notify_from_caller()
            super()._raise_if_lost()

    def _notify_from_caller(self) -> None:
        """Sets `lost`, and starts `on_lost` in a new thread, because the caller may hold a mutex that it needs."""
        self._set_lost()
        if self._pending_on_lost and not self._is_released:
            with suppress(RuntimeError):  # no thread can start, so a timer or a reader of `lost` will call it
                start_thread(ON_LOST_THREAD, self._call_on_lost_once, self._lost)

    def _notify_if_lost(self) -> None:
        if self._lost is None or self._is_released:
            return
        self._set_lost()
        if self._pending_on_lost:
            try:
                start_thread(ON_LOST_THREAD, self._call_on_lost_once, self._lost)
            except RuntimeError:  # no thread can start, as at the exit of Python 3.12
                self._call_on_lost_once(self._lost)

    def _call_on_lost_once(self, loss: LockLost) -> None:
        try:
            on_lost = self._pending_on_lost.pop()
        except IndexError:
            return
        on_lost(loss)
