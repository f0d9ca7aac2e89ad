"""A request as a transport hands it to `invoke`: complete, but not decoded yet."""

from collections.abc import Awaitable
from typing import Any, Protocol, TypeVar

Fields = TypeVar("Fields")


class Request(Protocol):
    body: bytes

    @property
    def is_in_step(self) -> bool:
        """Whether a step of a durable job sent it."""

    def decode(self) -> Awaitable[Any]:
        """Decode the body into a request struct of the operation. Raises a SimpulError that names the invalid field."""

    def peek(self, kind: type[Fields]) -> Fields | None:
        """Decode only the fields that the struct `kind` declares. Returns None if the body does not fit it."""
