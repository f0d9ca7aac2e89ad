"""Reads of the API: the GET endpoints. Each is declared in the file that handles it, like an operation."""

from collections.abc import AsyncGenerator, Callable
from dataclasses import KW_ONLY, dataclass
from typing import Any, NamedTuple

from simpul_server.api.operation import Declared, declared_in
from simpul_server.api.response_guarantees import SHOWN, Guarantee
from simpul_server.errors import SimpulError


@dataclass(eq=False)
class Read(Declared):
    """One GET endpoint of the API. Its request has the name in the path and the parameters of the query. Its reply is a
    struct, raw JSON (msgspec.Raw), or one of the types below."""

    path: str
    """The path. It may end with the name of a field in braces: the rest of the path is then the field's value."""
    _: KW_ONLY
    name: str
    """The name of the method in generated clients."""
    example: Any
    """An example response; None for a stream of events."""
    errors: tuple[type[SimpulError], ...] = ()
    """Its own errors, not counting those for an invalid URL."""
    guarantee: Guarantee = SHOWN
    """What the caller may rely on after a successful response."""
    asks_redis: bool = True
    is_brief: bool = False
    """Whether it takes the node no longer than an operation. Only a few longer reads begin at once."""

    @property
    def reply(self) -> type[Any]:
        return self.replies[0]

    @property
    def before_name(self) -> str:
        """The path without the name at its end."""
        return self.path.partition("{")[0]

    @property
    def name_field(self) -> str:
        """The field whose value is in the path; empty if there is none."""
        return self.path.partition("{")[2].rstrip("}")


class Versioned(NamedTuple):
    """JSON with a version. It is not sent again to a client that already has this version."""

    value: bytes
    version: int


class Text(NamedTuple):
    """Text that is not JSON."""

    text: bytes
    content_type: str


class EventStream(NamedTuple):
    """Server-sent events for one client."""

    events: Callable[[str], AsyncGenerator[bytes, None]]
    """Returns the events, given the id of the last event that the client got before it reconnected. A refusal is raised
    before the first event. Empty bytes mean that nothing has happened for a while."""


read = Read
"""The decorator."""


def reads_in(package: str) -> tuple[Read, ...]:
    """All reads in the files of a package."""
    return tuple(sorted(declared_in(package, Read), key=lambda declared: declared.path))
