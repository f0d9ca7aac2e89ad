"""The headers of a bulk call: those that all its messages share.

A hook that reads a tenant from a header must not take a list of two tenants for nobody's. So if it asks for a header in
which the messages differ, the call ends before its function starts, and they are grouped by that header.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from typing import Any

from simpul.queue.failure import MixedHeader

_TRACING_HEADER = re.compile(
    r"trace|baggage|b3\b|datadog|newrelic|(request|correlation|causation|span)[-_.]?id", re.IGNORECASE
)


def is_tracing_header(name: str) -> bool:
    """Such a header may differ for every message, and only serves logs and traces."""
    return _TRACING_HEADER.search(name) is not None


def shared_headers(headers_of_members: Sequence[dict[str, str]]) -> dict[str, str]:
    shared = headers_of_members[0]
    for headers in headers_of_members:
        shared = {name: value for name, value in shared.items() if headers.get(name) == value}
    unshared_names = set[str]().union(*headers_of_members) - shared.keys()
    mixed_names = {name for name in unshared_names if not is_tracing_header(name)}
    return _GuardedHeaders(shared, mixed_names) if mixed_names else shared


def with_header_guard(hooks: list[Callable[..., Any]], headers: dict[str, str]) -> list[Callable[..., Any]]:
    """The hooks of a call, between two more that begin and end the guard of its headers."""
    if isinstance(headers, _GuardedHeaders):
        return [headers.begin_guard, *hooks, headers.end_guard]
    return hooks


class _GuardedHeaders(dict[str, str]):
    """The shared headers of messages that also have others. While hooks start, asking for one raises MixedHeader."""

    def __init__(self, shared: dict[str, str], mixed_names: set[str]) -> None:
        super().__init__(shared)
        self._mixed_names = mixed_names
        self._is_guarded = False
        self._asked_name: str | None = None

    @contextmanager
    def begin_guard(self, _job: object) -> Iterator[None]:
        self._is_guarded = True
        try:
            yield
        finally:
            self._is_guarded = False

    @contextmanager
    def end_guard(self, job: Any) -> Iterator[None]:
        self._is_guarded = False
        job.headers = dict(self)  # YAML and marshal refuse a subclass
        if self._asked_name is not None:  # a hook has caught the error
            raise MixedHeader(self._asked_name)
        yield

    def get(self, name: str, default: Any = None, /) -> Any:
        self._check(name)
        return super().get(name, default)

    def __contains__(self, name: object) -> bool:
        self._check(name)
        return super().__contains__(name)

    def __missing__(self, name: str) -> str:
        self._check(name)
        raise KeyError(name)

    def __reduce__(self) -> tuple[Any, ...]:
        """A copy is a plain dictionary."""
        return dict, (dict(self),)

    def _check(self, name: object) -> None:
        if self._is_guarded and isinstance(name, str) and name in self._mixed_names:
            self._asked_name = name
            raise MixedHeader(name)
