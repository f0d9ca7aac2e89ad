"""Lets a listing include a value that does not fit its type. Only reading that value raises the error."""

from __future__ import annotations

from typing import Any

import msgspec

from simpul.common.payload import decode


def value_or_error(raw: msgspec.Raw, kind: Any) -> Any:
    try:
        return decode(raw, kind)
    except Exception as error:  # a validator of the program may raise anything
        return error


def raising_item(index: int) -> Any:
    """An attribute for the subclass of a named tuple, whose item at this index is an error."""

    def read(record: tuple[Any, ...]) -> Any:
        item = record[index]
        if isinstance(item, Exception):
            raise item.with_traceback(None)
        return item

    return property(read)
