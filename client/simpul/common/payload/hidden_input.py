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
            error_class, title, details = type(error), error.title, error.errors()
        # This is outside of the handler, so that the original error does not become the context of the new one.
        raise error_class.from_exception_data(title, list(map(_line_error, details)), "json", hide_input=True)

    return decode


def _pydantic_error_class() -> Any:
    """Pydantic's ValidationError, or an empty tuple if the program's models only imitate Pydantic's methods."""
    return getattr(sys.modules.get("pydantic_core"), "ValidationError", ())


def _line_error(details: Any) -> Any:
    """One entry of `errors()`, in the form from which Pydantic builds an error."""
    from pydantic_core import PydanticCustomError, ValidationError  # noqa: PLC0415 - the program has loaded it

    if "url" in details:  # a built-in type, whose message is generated again
        (rebuilt,) = ValidationError.from_exception_data("", [details], "json").errors()
        if rebuilt["msg"] == details["msg"]:  # it differs for a limit that is a Decimal
            return details
    return {**details, "type": PydanticCustomError(details["type"], details["msg"], details.get("ctx"))}
