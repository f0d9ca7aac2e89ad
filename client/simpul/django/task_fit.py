"""Tells a deploy check whether a stored call fits a task of Django, without running the task."""

from __future__ import annotations

from simpul import TaskCall, UnknownTask
from simpul.common.arguments.function_checks import signature_of
from simpul.django.forwarded_calls import Arguments, forwarded
from simpul.django.tasks import _import_task
from simpul.tasks.decorators import with_decorator_advice


def require_fit(call: TaskCall) -> None:
    """Raises UnknownTask or TypeError."""
    try:
        task, _ = _import_task(call.task)
    except ImportError as error:
        raise UnknownTask(f"unknown task {call.task}: {error}") from error
    context = [None] if task.takes_context else []
    given = Arguments([*context, *call.args], call.kwargs)
    signature = signature_of(task.func)
    try:
        try:
            signature.bind(*given.args, **given.kwargs)
        except TypeError:
            args, kwargs = forwarded(task.func, given)
            signature.bind(*args, **kwargs)
    except TypeError as error:
        raise TypeError(f"arguments of {call.task} do not fit: {with_decorator_advice(task.func, error)}") from None
