"""Remote tasks, whose functions are in another program and perhaps in another language."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any, NoReturn

from simpul.tasks.functions import TaskCall, TaskFunction, require_task_name


class RemoteFunction(TaskFunction):
    """Stands for a function whose parameters are unknown. It takes any arguments that are plain JSON."""

    def __init__(self, name: str, result_type: Any) -> None:
        def refuse_call(*args, **kwargs) -> NoReturn:  # type: ignore[no-untyped-def] # without types, values are JSON
            raise TypeError(f"{name} is a remote task, which cannot run here. Use {name}.enqueue(...) or a child job")

        if isinstance(result_type, (int, float, str, timedelta)):
            raise TypeError(f"type: {result_type!r} is not a type. To keep the result, pass keep=...")
        refuse_call.__name__ = refuse_call.__qualname__ = require_task_name(name)
        super().__init__(refuse_call, name, time_limit=None)
        self.result_type = result_type

    def call(
        self, args: Sequence[Any], kwargs: Mapping[str, Any], *, is_in_job: bool = False, is_editable: bool = True
    ) -> TaskCall:
        """Refuses a changed argument in a job too, because other languages ignore the notes that make a receiver wait.
        The error is a misfit, so it starts no cleanup.
        """
        return super().call(args, kwargs, is_in_job=False, is_editable=is_editable)

    def _advice_for_unknown_type(self, name: str) -> str:
        return ". A remote task takes only plain JSON, such as str(value) or msgspec.to_builtins(value)"
