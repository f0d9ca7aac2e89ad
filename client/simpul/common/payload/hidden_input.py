"""Removes the input from the text of validation errors. It may have secrets, and the text is logged and stored.

Pydantic quotes the raw input, in which the value of a `SecretStr` is still a plain string.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Callable
from typing import Any

import msgspec

_QUOTED_ENUM_VALUE = re.compile(r"""^(Invalid enum value) (['"]).*\2""")


def hide_enum_value(error: msgspec.ValidationError) -> None:
    """Removes the string that msgspec quotes if it is not a member of an enumeration or a Literal."""
    error.args = (_QUOTED_ENUM_VALUE.sub(r"\1", str(error)),)


def hiding_input(validate: Callable[[bytes], Any]) -> Callable[[bytes], Any]:
    """`validate`, as if its models had Pydantic's setting `hide_input_in_errors`.

    It still raises Pydantic's ValidationError, which programs catch, and whose `errors()` include the input.
    """

    def decode(raw: bytes) -> Any:
        try:
            return validate(raw)
        except _pydantic_error_class() as error:
            line_errors = [_line_error(details) for details in error.errors()]
            hidden = type(error).from_exception_data(error.title, line_errors, "json", hide_input=True)
            cause = error.__cause__  # set for a model with `validation_error_cause`
        # This is outside of the handler, so that the original error does not become the context of the new one.
        try:
            raise hidden from cause
        finally:
            del hidden  # its traceback refers to this frame

    return decode


def _pydantic_error_class() -> Any:
    """Pydantic's ValidationError, or an empty tuple if the program's models only imitate Pydantic's methods."""
    return getattr(sys.modules.get("pydantic_core"), "ValidationError", ())


def _line_error(details: Any) -> Any:
    """One entry of `errors()`, in the form from which Pydantic builds an error."""
    from pydantic_core import PydanticCustomError  # noqa: PLC0415 - the program has loaded it

    if "url" in details:  # a built-in type, whose message is generated again
        return details
    return {**details, "type": PydanticCustomError(details["type"], details["msg"], details.get("ctx"))}
