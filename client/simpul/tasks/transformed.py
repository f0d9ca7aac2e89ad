"""Recognizes jobs that a TypeScript client has enqueued with a transformer. Python cannot read their values."""

from __future__ import annotations

import msgspec

from simpul.error import SimpulError


class _Wrapped(msgspec.Struct, forbid_unknown_fields=True):
    value: msgspec.Raw = msgspec.field(name="$transformed")


class _TransformedCall(msgspec.Struct):
    task: str
    args: _Wrapped


_decode_call = msgspec.json.Decoder(_TransformedCall).decode
_decode_wrapped = msgspec.json.Decoder(_Wrapped).decode


def transformed_task(data: msgspec.Raw) -> str | None:
    """The task of a job whose arguments are transformed. None for any other message."""
    try:
        return _decode_call(data).task
    except (ValueError, RecursionError):
        return None


def require_plain_result(job: str, data: msgspec.Raw, result: msgspec.Raw) -> None:
    """Raises `transformer_mismatch`, which names the `job`. The result of a plain job may have any form."""
    if _is_wrapped(result) and transformed_task(data) is not None:
        error = SimpulError(
            f"{job} is done, but its result was stored with a transformer, which Python cannot read.",
            "Read it with a TypeScript client that has the transformer, or enqueue such jobs without one.",
        )
        error.code = "transformer_mismatch"
        raise error


def _is_wrapped(value: msgspec.Raw) -> bool:
    try:
        _decode_wrapped(value)
    except (ValueError, RecursionError):
        return False
    return True
