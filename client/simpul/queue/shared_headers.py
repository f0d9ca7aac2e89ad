"""The headers of a bulk call: those that all its messages share."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Any

from simpul.common.warn_once import warn_once
from simpul.transport.tracing import MESSAGE_HEADER

_READ_BY_CLIENT = {MESSAGE_HEADER, "parent-id", "cleanup-of", "cleanup-cause", "dead-topic"}
"""The client reads these in every job, so a read is no mistake of the program."""


class _SharedHeaders(dict[str, str]):
    """Warns when the program asks for a header that was left out, such as the tenant."""

    def __init__(self, shared: dict[str, str], unshared: Collection[str], topic: str) -> None:
        super().__init__(shared)
        self._unshared = unshared
        self._topic = topic

    def _warn_if_unshared(self, name: object) -> None:
        if name in self._unshared and not super().__contains__(name):
            warn_once(
                (self._topic, name),
                "%s: the messages of a bulk call do not share the header %r, so hooks and current_job() do not get it. "
                "Read `message.headers` of each message in the function.",
                *(self._topic, name),
            )

    def __missing__(self, name: str) -> str:
        self._warn_if_unshared(name)
        raise KeyError(name)

    def __contains__(self, name: object) -> bool:
        self._warn_if_unshared(name)
        return super().__contains__(name)

    def get(self, name: str, default: Any = None, /) -> Any:
        self._warn_if_unshared(name)
        return super().get(name, default)

    def pop(self, name: str, /, *default: Any) -> Any:
        self._warn_if_unshared(name)
        return super().pop(name, *default)

    def __reduce__(self) -> tuple[Any, ...]:
        """A copy or a pickle is a plain dict."""
        return dict, (dict(self),)


def shared_headers(topic: str, headers_of_members: Sequence[dict[str, str]]) -> dict[str, str]:
    shared = headers_of_members[0]
    for headers in headers_of_members:
        shared = {name: value for name, value in shared.items() if headers.get(name) == value}
    unshared = set[str]().union(*headers_of_members).difference(shared, _READ_BY_CLIENT)
    return _SharedHeaders(shared, unshared, topic) if unshared else shared
