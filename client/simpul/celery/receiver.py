"""The consuming side of a channel: its fetchers, its prefetch limit, and the messages that it has not settled."""

from __future__ import annotations

import logging
from collections.abc import Callable
from functools import partial
from itertools import count
from typing import Any, NamedTuple

from kombu.utils.scheduling import round_robin_cycle
from msgspec import Raw

from simpul import SimpulError
from simpul.blocking import Topic
from simpul.celery import envelope
from simpul.celery.at_exit import ExitFlush
from simpul.celery.background import open_bridge
from simpul.celery.deliveries import Deliveries, Delivery, Outcome
from simpul.celery.envelope import Envelope
from simpul.celery.fetcher import ConsumedQueue, Fetcher
from simpul.celery.inbox import Inbox
from simpul.celery.prefetch import Prefetch
from simpul.celery.revocations import Revocations

_tags = count(1)
_log = logging.getLogger("simpul.celery")


class Received(NamedTuple):
    tag: str
    message: Envelope
    delivery: Delivery
    is_revoked: bool = False


class Receiver:
    """The channel calls its methods. They pass all work over the bridge, so only the background side uses the state."""

    def __init__(
        self,
        inbox: Inbox,
        deliver: Callable[[Fetcher, Received], None],
        revocations: Revocations,
        *,
        visibility_s: float,
        cycle: Any,
    ) -> None:
        """`deliver` is called in the thread that drains `inbox`."""
        self._bridge = open_bridge()
        self._inbox = inbox
        self._deliver = deliver
        self._revocations = revocations
        self._visibility_s = visibility_s
        self._prefetch = Prefetch(cycle)
        self._deliveries = Deliveries(visibility_s)
        self._active: set[Fetcher] = set()
        self._cancelled: list[Fetcher] = []
        self._slots: dict[str, Prefetch] = {}
        """For the tag of each fetched message that is not settled, the limit in which it takes a slot."""
        self._unread: dict[str, Fetcher] = {}
        """The messages in the inbox, by their tags. Both sides use it: the one that pops a tag has the message."""
        self._is_requeue_deferred = False
        self._is_paused = False
        self._was_flushed = False
        self._exit_flush = ExitFlush(partial(self._bridge.submit, self._pause), self._is_flushed, self._resume_on_read)

    def set_prefetch_limit(self, limit: int) -> None:
        self._bridge.submit(partial(self._prefetch.set_limit, limit))

    def consume(self, queue: ConsumedQueue, *, no_ack: bool, more_follow: bool) -> Fetcher:
        # The prefetch count does not apply with `no_ack`.
        prefetch = Prefetch(round_robin_cycle()) if no_ack else self._prefetch
        fetcher = Fetcher(queue, self, prefetch, self._visibility_s)
        self._bridge.submit(partial(self._add, fetcher, more_follow=more_follow and not no_ack))
        return fetcher

    def cancel(self, fetcher: Fetcher) -> None:
        fetcher.is_cancelled = True
        self._bridge.submit(partial(self._remove, fetcher))

    def get(self, source: Callable[[], Topic[Raw]]) -> Received | None:
        """One message, regardless of the prefetch limit. None if the queue has none that is due."""
        return self._bridge.call(partial(self._get, source))

    def settle(self, tag: str, outcome: Outcome) -> None:
        self._bridge.submit(partial(self._settle, tag, outcome))

    def mark_starved(self) -> None:
        self._bridge.submit(self._mark_starved)

    def unsettled_tags(self) -> list[str]:
        return self._bridge.call(lambda: list(self._slots))

    def close(self) -> None:
        """Cancel all fetchers first. This requeues what is not settled."""
        self._bridge.call(self._close)
        self._exit_flush.unregister()
        self._bridge.close()

    def _resume_on_read(self) -> None:
        self._inbox.put(partial(self._bridge.submit, self._resume))

    def _is_flushed(self) -> bool:
        """Does not wait for a reply over the bridge, because the thread that opened it may have ended."""
        self._bridge.submit(self._check_flushed)
        return self._was_flushed

    def _hand_over(self, fetcher: Fetcher, received: Received, is_read_ahead: bool) -> None:
        """Runs in the thread that drains the inbox."""
        if fetcher.is_cancelled:
            self._bridge.submit(self._requeue_unread)
            return
        if not self._unread.pop(received.tag, None):
            return  # the background side has requeued it
        if is_read_ahead:
            self._bridge.submit(partial(fetcher.prefetch.mark_read, [received.tag]))
        self._deliver(fetcher, received)

    # -- on the background side

    def on_deliveries(self, fetcher: Fetcher, deliveries: list[Delivery]) -> None:
        accepted = self._accept(deliveries)
        self._slots.update((received.tag, fetcher.prefetch) for received in accepted)
        if len(accepted) < len(deliveries):
            fetcher.prefetch.release(len(deliveries) - len(accepted))
        is_read_ahead = not fetcher.prefetch.has_limit
        if not is_read_ahead:  # once for the batch, which saves a Celery worker a call over the bridge for each task
            fetcher.prefetch.mark_read([received.tag for received in accepted])
        # All at once, so that a stop in another thread does not requeue half of them.
        self._unread |= {received.tag: fetcher for received in accepted if not received.delivery.message.handle_alone}
        for received in accepted:
            if received.delivery.message.handle_alone:
                fetcher.prefetch.wait_until_alone(fetcher, received.tag)
                self._unread[received.tag] = fetcher
            self._bridge.reply(partial(self._inbox.put, partial(self._hand_over, fetcher, received, is_read_ahead)))
        if fetcher.is_cancelled and not self._is_paused:
            self._requeue_unread_in_order()
        elif fetcher.is_stopped:
            self._requeue_unread()

    def on_error(self, fetcher: Fetcher, error: Exception) -> None:
        if not fetcher.is_cancelled:
            self._bridge.reply(partial(self._inbox.put, partial(_raise, error)))

    def _mark_starved(self) -> None:
        for fetcher in self._active.copy():
            fetcher.prefetch.mark_starved()

    def _pause(self) -> None:
        self._is_paused = True
        for fetcher in self._active.copy():
            fetcher.pause()
        self._requeue_unread()

    def _resume(self) -> None:
        self._is_paused = False
        for fetcher in self._active.copy():
            fetcher.resume()

    def _check_flushed(self) -> None:
        fetchers = [*self._cancelled, *self._active]
        is_fetching = any(fetcher.is_stopped and fetcher.must_be_awaited for fetcher in fetchers)
        self._was_flushed = not is_fetching and self._deliveries.is_flushed()

    def _add(self, fetcher: Fetcher, *, more_follow: bool) -> None:
        self._active.add(fetcher)
        fetcher.prefetch.add(fetcher, more_follow=more_follow)
        fetcher.start()

    def _remove(self, fetcher: Fetcher) -> None:
        self._active.discard(fetcher)
        fetcher.prefetch.remove(fetcher)
        fetcher.resume()  # so that its thread ends
        self._cancelled = [*(earlier for earlier in self._cancelled if earlier.must_be_awaited), fetcher]
        self._requeue_unread_in_order()

    def _requeue_unread_in_order(self) -> None:
        """Defers the requeue while the program holds messages, because `close` may have to requeue those with them."""
        if len(self._slots) > len(self._unread):
            self._is_requeue_deferred = True
        else:
            self._requeue_unread()

    def _requeue_unread(self) -> None:
        """Requeues what stopped consumers have left in the inbox. The program may never drain it again."""
        self._is_requeue_deferred = False
        # One request requeues them all, so that no other consumer gets a later message between them.
        with self._deliveries.in_one_round():
            for tag, fetcher in self._unread.copy().items():
                if fetcher.is_stopped and self._unread.pop(tag, None) is not None:
                    self._settle(tag, "release")

    def _get(self, open_source: Callable[[], Topic[Raw]]) -> Received | None:
        source = open_source()
        while messages := source.consume(visibility=self._visibility_s):
            if accepted := self._accept([Delivery(source, messages[0])]):
                return accepted[0]
        return None

    def _settle(self, tag: str, outcome: Outcome) -> None:
        self._unread.pop(tag, None)  # `basic_recover` also requeues unread messages
        self._deliveries.end(tag, outcome)
        if prefetch := self._slots.pop(tag, None):
            prefetch.release(1, tag)
        if self._is_requeue_deferred:
            self._requeue_unread_in_order()

    def _close(self) -> None:
        for fetcher in self._cancelled:
            fetcher.join()
        self._deliveries.close()

    def _accept(self, deliveries: list[Delivery]) -> list[Received]:
        """The messages for kombu. A task that is not due is postponed, unless it is revoked."""
        held = [received for delivery in deliveries if (received := self._hold(delivery))]
        scheduled = {
            tag: (message, delivery.message.published_at) for tag, message, delivery, _ in held if envelope.eta(message)
        }
        revoked = self._revocations.find(scheduled) if scheduled else set()
        accepted = []
        for received in held:
            if received.tag not in scheduled:
                accepted.append(received)
            elif revoked is not None and received.tag in revoked:
                accepted.append(received._replace(is_revoked=True))
            elif revoked is not None and envelope.delay_of(received.message) < envelope.HANDOVER_S:
                accepted.append(received)
            else:
                self._deliveries.end(received.tag, "postpone")
        return accepted

    def _hold(self, delivery: Delivery) -> Received | None:
        """None if the message is not from kombu and has become a dead letter, or if the channel is closed."""
        source, stored = delivery
        dispose: Callable[[], None]
        try:
            message = envelope.unpack(stored.data)
        except ValueError as error:
            _log.warning("%r becomes a dead letter: %s", stored, error)
            dispose = partial(stored.bury, str(error))
        else:
            properties = message["properties"]
            tag = properties["delivery_tag"] = str(next(_tags))
            properties.setdefault("delivery_info", {})["redelivered"] = stored.attempt > 1
            if self._deliveries.hold(tag, delivery):
                return Received(tag, message, delivery)
            dispose = partial(source.give_back, [stored])
        try:
            dispose()
        except SimpulError as error:
            _log.warning("%r returns after its visibility timeout. %s", stored, error)
        return None


def _raise(error: Exception) -> None:
    raise error
