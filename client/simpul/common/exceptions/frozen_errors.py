"""Lets an exception that is a frozen dataclass pass a context manager of `contextlib`.

After its generator has ended, such a context manager assigns to the exception's `__traceback__`. That would replace the
exception with a FrozenInstanceError.
"""

from __future__ import annotations

from types import TracebackType
from typing import Any


class PassingFrozenErrors:
    """Wraps a blocking or an async context manager."""

    def __init__(self, manager: Any) -> None:
        self._manager = manager

    def __enter__(self) -> None:
        self._manager.__enter__()

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> Any:
        try:
            return self._manager.__exit__(kind, error, trace)
        except AttributeError as raised:
            if not _is_refused_traceback(raised, error):
                raise
            return False

    async def __aenter__(self) -> None:
        await self._manager.__aenter__()

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> Any:
        try:
            return await self._manager.__aexit__(kind, error, trace)
        except AttributeError as raised:
            if not _is_refused_traceback(raised, error):
                raise
            return False


def _is_refused_traceback(raised: AttributeError, error: BaseException | None) -> bool:
    return error is not None and raised.__context__ is error and "__traceback__" in str(raised)
