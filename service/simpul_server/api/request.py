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
        """The request struct of one of the operation's forms. Raises a refusal that names the invalid field."""

    def peek(self, kind: type[Fields]) -> Fields | None:
        """Only the fields of this struct; None if they do not fit it."""
