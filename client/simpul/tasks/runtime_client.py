"""What tasks, steps and outboxes need of the program's client, which may be blocking or async."""

from __future__ import annotations

import inspect
from collections.abc import Callable
from typing import Any, Protocol, TypeVar

from simpul.api_types import Delivery
from simpul.queue.declarations import Declarations
from simpul.queue.message import Delivered, Source
from simpul.queue.publish_options import Hooks
from simpul.transport.call import Call, Flow


class RuntimeClient(Protocol):
    """The methods of an async client return coroutines."""

    _declared: Declarations

    @property
    def _hooks(self) -> Hooks: ...

    def _call(self, call: Call, *, timeout_s: float | None = None) -> Any: ...

    def _run(self, flow: Flow[Any], /) -> Any: ...

    def close(self) -> Any: ...


Client_co = TypeVar("Client_co", bound=RuntimeClient, covariant=True)


class BoundTopic(Source, Protocol[Client_co]):
    """A topic or a subscription, with the client that has made it."""

    @property
    def _client(self) -> Client_co: ...

    def _message(self, delivery: Delivery) -> Delivered: ...

    @property
    def consume(self) -> Callable[..., Any]: ...


def is_async_client(client: RuntimeClient) -> bool:
    return inspect.iscoroutinefunction(client._run)
