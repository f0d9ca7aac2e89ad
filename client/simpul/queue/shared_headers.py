"""The headers of a bulk call: those that all its messages share.

A hook that reads a tenant from a header must not take a list of two tenants for nobody's. So if it asks for a header in
which the messages differ, the call ends before its function starts, and they are grouped by that header.
"""

from __future__ import annotations

import re
from collections.abc import AsyncIterator, Callable, Iterator, Sequence
from contextlib import AbstractAsyncContextManager, AsyncExitStack, ExitStack, asynccontextmanager, contextmanager
from functools import partial
from typing import Any

from simpul.common.exceptions.frozen_errors import PassingFrozenErrors
from simpul.queue.failure import MixedHeader

Hook = Callable[..., Any]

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


def with_header_guard(hooks: list[Hook], headers: dict[str, str], *, is_async: bool) -> list[Hook]:
    """The hooks of a call, between two more that begin and end the guard of its headers."""
    if not isinstance(headers, _GuardedHeaders):
        return hooks
    start = _start_hook_async if is_async else _start_hook
    guarded = (partial(start, hook, headers) for hook in hooks)
    return [headers.begin_guard, *guarded, headers.end_guard]


@contextmanager
def _start_hook(hook: Hook, headers: _GuardedHeaders, job: Any) -> Iterator[None]:
    """YAML and marshal refuse a subclass of dict. So a hook that fails starts once more, with plain headers."""
    with ExitStack() as stack:
        try:
            stack.enter_context(PassingFrozenErrors(hook(job)))
        except Exception:
            with headers.replaced_in(job):
                stack.enter_context(PassingFrozenErrors(hook(job)))
        yield


@asynccontextmanager
async def _start_hook_async(hook: Hook, headers: _GuardedHeaders, job: Any) -> AsyncIterator[None]:
    async with AsyncExitStack() as stack:
        try:
            await enter_hook(stack, hook(job))
        except Exception:
            with headers.replaced_in(job):
                await enter_hook(stack, hook(job))
        yield


async def enter_hook(stack: AsyncExitStack, manager: Any) -> None:
    """An async job's hook may return either kind of context manager."""
    if isinstance(manager, AbstractAsyncContextManager):
        await stack.enter_async_context(PassingFrozenErrors(manager))
    else:
        stack.enter_context(PassingFrozenErrors(manager))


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
    def replaced_in(self, job: Any) -> Iterator[None]:
        """Gives the job a plain copy in this block. Raises MixedHeader if a hook has asked for such a header."""
        if self._asked_name is not None:
            raise MixedHeader(self._asked_name)
        job.headers = dict(self)
        try:
            yield
        finally:
            job.headers = self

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
