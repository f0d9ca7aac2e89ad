"""What an entry of the journal means: its kind, and the result or the error that it gives to the job."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Coroutine
from types import FunctionType
from typing import Any, Self, get_args, get_origin
from weakref import WeakKeyDictionary

import msgspec

from simpul.api_types import Step, StepFailure
from simpul.common.payload import decode, encode
from simpul.common.payload.sdk_models import has_sdk_model
from simpul.common.payload.value_changed import ValueChanged
from simpul.common.payload.values import Packed, pack_result, unpack_result
from simpul.error import StepFailed
from simpul.queue.failure import Reject
from simpul.steps.lifecycle.activities import CHILDREN, WAIT_FOR_ANY
from simpul.steps.storage import sdk_results, untyped_results
from simpul.tasks.functions import TaskFunction

_KIND_OF_STATE = {
    "done": "step",
    **dict.fromkeys(("sleeping", "slept"), "sleep"),
    **dict.fromkeys(("waiting", "received", "timed_out"), "wait"),
}
_PLAIN_TYPES = (bool, int)
"""JSON keeps their values as they are."""
_result_types: WeakKeyDictionary[FunctionType, Any] = WeakKeyDictionary()


def kind_of(step: Step) -> str:
    """A journal stores failures and children with the states of sleeps and waits."""
    if step.children is not None:
        return CHILDREN
    if step.failure is not None:
        return "step"
    return WAIT_FOR_ANY if step.signals else _KIND_OF_STATE[step.state]


def is_open(step: Step) -> bool:
    """Whether it waits for its next attempt or its children. It gets its position in the journal only at its end."""
    return step.state in ("sleeping", "waiting") and (step.failure is not None or step.children is not None)


def is_open_pause(step: Step) -> bool:
    """Whether it is a sleep or a wait that has not ended."""
    return step.state in ("sleeping", "waiting") and not is_open(step)


def failure_of_step(step: Step, failure: StepFailure, given_name: str) -> StepFailed:
    fields = {"step": given_name, "error_type": failure.type, "error": failure.error, "attempts": step.failed_attempts}
    detail = f"Step {step.name!r} has failed after {step.failed_attempts} attempt(s): {failure.type}: {failure.error}"
    return StepFailed(detail, "", fields)


def packed_result(function: Callable[..., Any], result: Any, *, is_scoped: bool) -> Packed:
    """The JSON and the notes that are stored for a function's result. Raises what `encode` raises."""
    if result is None or type(result) in _PLAIN_TYPES:
        return Packed(encode(result))
    try:
        kind = _return_type(function)
    except Exception:  # an invalid annotation raises its error where the result is read
        return Packed(encode(result))
    if kind is None and is_scoped:
        return untyped_results.packed(result)
    return sdk_results.packed(result, kind) if has_sdk_model(kind) else pack_result(result, kind)


def result_of(step: Step, function: Callable[..., Any], *, is_scoped: bool, was_invalid: bool = False) -> Any:
    """The stored result as a value of the function's return type. So every run of a job gets the same form.

    Raises ValueChanged if that type reads another value than was stored, and Reject if it reads none.
    `was_invalid`: the run that stored the result has refused it, so this one must, too.
    """
    raw = b"null" if step.result is msgspec.UNSET else step.result
    kind = None
    try:
        kind = _return_type(function)
        read = decode if was_invalid else sdk_results.read
        if not step.notes:
            return read(raw, kind)
        name = f"the result of step {step.name}"
        if kind is None and is_scoped:
            return untyped_results.read(raw, step.notes, name)
        return unpack_result(raw, kind, step.notes, name, read=read)
    except ValueChanged:
        raise
    except (TypeError, ValueError) as error:
        # The advice comes first, because a dead letter keeps only the beginning of a long reason.
        advice = f" ({sdk_results.MISMATCH_ADVICE})" if has_sdk_model(kind) else ""
        problem = f"stored result of step {step.name} does not fit its function's return type{advice}"
        raise Reject(f"{problem}: {error}") from None


def _return_type(function: Callable[..., Any]) -> Any:
    if isinstance(function, type):
        return function
    try:
        kind = _annotated_result(function)
    except ValueError:  # a built-in function without a signature
        return None
    if type(kind) is type:
        return kind
    if (get_origin(kind) or kind) in (Awaitable, Coroutine):
        kind = (get_args(kind) or (None,))[-1]
    if kind is Self:
        owner = getattr(function, "__self__", None)
        return owner if owner is None or isinstance(owner, type) else type(owner)
    return kind


def _annotated_result(function: Callable[..., Any]) -> Any:
    """Reading the annotation costs more than the rest of a step. One that names no class yet is read again."""
    plain = getattr(function, "__func__", function)
    if not isinstance(plain, FunctionType):
        return TaskFunction(function, "", None).result_type
    if (kind := _result_types.get(plain)) is None:
        kind = _result_types[plain] = TaskFunction(function, "", None).result_type
    return kind
