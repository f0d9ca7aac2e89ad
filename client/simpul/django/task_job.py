"""An enqueued task in the form in which it is published."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from simpul import Simpul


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

    def publish(self, client: Simpul, topic: str, keep: float | None) -> None:
        client.enqueue(
            topic,
            self.task,
            self.args,
            self.kwargs,
            id=self.id,
            at=self.at,
            priority=self.priority,
            keep=keep,
            headers=self.headers,
        )
