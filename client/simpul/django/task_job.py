"""An enqueued task in the form in which it is published."""

from __future__ import annotations

import json
from dataclasses import dataclass
from typing import Any

import msgspec

from simpul import Simpul

_BYTES_MAX = 1024 * 1024
_DEPTH_MAX = 128
_HEADERS_MAX = 32
_HEADERS_BYTES_MAX = 4 * 1024


@dataclass(frozen=True)
class TaskJob:
    """Its fields are JSON values, which the outbox stores under these names. So a new field needs a default."""

    id: str
    task: str
    args: list[Any]
    kwargs: dict[str, Any]
    at: float | None
    """The task's `run_after`, in seconds since 1970."""
    priority: int
    headers: dict[str, str]

    def publish(self, client: Simpul, topic: str, keep: float | None, *, run_hooks: bool = True) -> None:
        client.enqueue(
            topic,
            self.task,
            self.args,
            self.kwargs,
            run_hooks=run_hooks,
            id=self.id,
            at=self.at,
            priority=self.priority,
            keep=keep,
            headers=self.headers,
        )

    def require_publishable(self) -> None:
        """Raises ValueError if the cluster would never accept this job."""
        if (size := len(self.to_json().encode())) > _BYTES_MAX:
            raise ValueError(
                f"The task {self.task} has {size} bytes as JSON, and the limit is {_BYTES_MAX}. "
                "Store large arguments elsewhere, and pass their ids."
            )
        if _depth(vars(self)) > _DEPTH_MAX:
            raise ValueError(
                f"The call of {self.task} is nested deeper than {_DEPTH_MAX} levels. Flatten its arguments."
            )
        if (
            not all(isinstance(text, str) for header in self.headers.items() for text in header)
            or len(self.headers) > _HEADERS_MAX
            or len(msgspec.json.encode(self.headers)) > _HEADERS_BYTES_MAX
        ):
            raise ValueError(
                f"The task {self.task} may have {_HEADERS_MAX} headers, all strings, of {_HEADERS_BYTES_MAX} "
                "bytes together. Check what the before_publish hooks add."
            )

    def to_json(self) -> str:
        return json.dumps(vars(self), ensure_ascii=False, allow_nan=False, separators=(",", ":"))


def _depth(value: object) -> int:
    children = value.values() if isinstance(value, dict) else value if isinstance(value, (list, tuple)) else None
    return 0 if children is None else 1 + max(map(_depth, children), default=0)
