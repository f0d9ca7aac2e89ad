# Made from aio/atomic.py by `make generate`; do not edit.
"""Groups of operations, for blocking code."""

from __future__ import annotations

from types import TracebackType

from simpul.atomic_group import Group
from simpul.blocking.base_client import BaseClient
from simpul.queue.settling import send, settle_explicitly


class Atomic(Group):
    """Operations that are applied atomically, at the end of the `with` block. Made by `Simpul.atomic`.

    All names share a part in braces, as {shop}:orders and {shop}:state. Raises OperationRefused at the end of the block
    when one of the operations is rejected: then none was applied.
    """

    def __init__(self, client: BaseClient) -> None:
        super().__init__(client._hooks)
        self._client = client

    def __enter__(self) -> Atomic:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        call = self._call()
        if kind is None and call is not None:
            for topic in self._topics.values():
                self._client._send_settings(topic)
            with self._client._local_cache.writing(self._written_keys()):
                reply = self._client._run(settle_explicitly(self._acked, send(call), is_ack=True))
                self._done(reply.body)
