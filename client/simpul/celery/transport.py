"""The transport that kombu uses for simpul:// URLs."""

from __future__ import annotations

from functools import cached_property
from typing import Any

from kombu.transport import virtual

from simpul import Simpul, old_pickles
from simpul.celery.address import Address, address_of, client_at
from simpul.celery.bindings import Bindings
from simpul.celery.channel import Channel, DeclaredQueue
from simpul.celery.inbox import Inbox
from simpul.celery.outages import Unavailable, as_lost_connection
from simpul.celery.queue_expiry import QueueExpiry
from simpul.celery.registration import sending_without_retry
from simpul.celery.url_parts import with_key
from simpul.common.process import ProcessLocal, current_process


class Transport(virtual.Transport):  # type: ignore[misc]
    Channel = Channel
    driver_type = driver_name = "simpul"
    can_parse_url = True
    implements = virtual.Transport.implements.extend(
        asynchronous=True, batch_publish=True, exchange_type=frozenset(["direct", "topic", "fanout"])
    )
    connection_errors = (*virtual.Transport.connection_errors, Unavailable)
    recoverable_connection_errors = connection_errors

    def __init__(self, client: Any, **options: Any) -> None:
        super().__init__(client, **options)
        old_pickles.register_modules()
        self.queues: dict[str, DeclaredQueue] = {}
        self.inboxes = ProcessLocal(Inbox)
        self.consuming_process = current_process()
        """A forked child that drains the connection takes over the consumers, unless it has started its own."""
        self._loop: Any = None
        # `inspect stats` shows all of a connection but its password. And the client fails over, so kombu need not.
        url = ";".join(client.alt) if client.alt else client.hostname or ""
        client.password = address_of(url).key or client.password
        client.hostname, client.alt, client.cycle = with_key(url, None), [], None

    @property
    def inbox(self) -> Inbox:
        return self.inboxes.get()

    @cached_property
    def address(self) -> Address:
        client = self.client
        address = address_of(client.hostname, key=client.password, tls=client.ssl)
        return address._replace(prefix=address.prefix + client.transport_options.get("global_keyprefix", ""))

    @cached_property
    def bindings(self) -> Bindings:
        return Bindings(self.simpul_client, self.address.prefix)

    @cached_property
    def queue_expiry(self) -> QueueExpiry:
        return QueueExpiry(self.simpul_client, self.bindings, self.address.prefix)

    def simpul_client(self) -> Simpul:
        """The client for the current call. Do not keep it: it depends on the caller."""
        return client_at(self.address, fail_fast=sending_without_retry.get())

    def as_uri(self, uri: str, include_password: bool = False, mask: str = "**") -> str:
        key = self.client.password
        return uri.replace("://", f"://:{key if include_password else mask}@", 1) if key else uri

    def establish_connection(self) -> Any:
        """Probes the cluster, so that an established connection can be used.

        Not for `retry=False`: kombu would retry the probe, and the publish that follows shows the same.
        """
        if not sending_without_retry.get():
            with as_lost_connection():
                self.simpul_client().entry(f"{self.address.prefix}connected")
        return super().establish_connection()

    def close_connection(self, connection: Any) -> None:
        if self._loop is not None:
            self.unregister_from_event_loop(connection, self._loop)
        super().close_connection(connection)
        self.inbox.close()

    def drain_events(self, connection: Any, timeout: float | None = None) -> None:
        if self.consuming_process is not current_process():
            self.consuming_process = current_process()
            for channel in self.channels:
                channel.start_inherited_consumers()
        action = self.inbox.take(timeout)
        if action is None:
            for channel in self.channels:
                channel.mark_starved()
            raise TimeoutError  # which is socket.timeout
        action()

    def register_with_event_loop(self, connection: Any, loop: Any) -> None:
        self._loop = loop
        loop.add_reader(self.inbox.wakeup_socket(), self._drain_inbox)

    def unregister_from_event_loop(self, connection: Any, loop: Any) -> None:
        self._loop = None
        loop.remove(self.inbox.wakeup_socket())

    def _drain_inbox(self) -> None:
        for _ in range(len(self.inbox)):
            if action := self.inbox.take(0):
                action()
