"""Text as editors, shells and other systems save it: with a byte order mark, in UTF-16 or UTF-32, with CRLF."""

from __future__ import annotations

import codecs
import json
import re
from collections.abc import Iterable, Iterator
from itertools import chain
from pathlib import Path

from simpul.common.exceptions.copyable_error import reduce_without_init

MARK = "\ufeff"
"""The byte order mark."""
_DETECTION_BYTES = 4
"""How many bytes are needed to detect the Unicode encoding."""
_NAMES_FROM_FIND = re.compile(rb"([^\0])\0\1/")
"""The beginning of the output of `find . -print0`, whose second byte is NUL, as in UTF-16."""


class NotUnicode(ValueError):
    """Bytes in an encoding such as Windows-1252, which cannot be distinguished from similar ones, or binary data."""

    def __init__(self, error: UnicodeDecodeError, lines_before: int = 0) -> None:
        line = lines_before + error.object[: error.start].decode(error.encoding, "ignore").count("\n") + 1
        super().__init__(f"line {line} is not {error.encoding.upper()} (byte 0x{error.object[error.start]:02X})")

    __reduce__ = reduce_without_init


def text_of(data: bytes) -> str:
    """The text without a byte order mark. Raises NotUnicode."""
    try:
        return data.decode(_encoding_of(data))
    except UnicodeDecodeError as error:
        raise NotUnicode(error) from None


def value_in(path: Path) -> str:
    """The key, secret or address in a file, without blanks and line ends around it. Raises OSError or NotUnicode."""
    return text_of(path.read_bytes()).strip()


def trimmed(text: str) -> str:
    """The value of an environment variable, which may have been filled from such a file."""
    return text.removeprefix(MARK).strip()


def unquoted(text: str) -> str:
    """The text without quotes around it. `docker --env-file` and `set` of Windows make them part of the value."""
    return text[1:-1].strip() if len(text) > 1 and text[0] == text[-1] and text[0] in "'\"" else text


def arriving_lines(chunks: Iterable[bytes], *, keeps_blank: bool = False) -> Iterator[list[str]]:
    """The lines, by default only those that are not blank, in groups of as many as have arrived. Raises NotUnicode.

    A lone CR ends lines only in input without any LF. Elsewhere it is part of a line, as in `10%\\r100%\\n`.
    """
    chunks, first = iter(chunks), b""
    while len(first) < _DETECTION_BYTES and b"\n" not in first and (chunk := next(chunks, b"")):
        first += chunk
    decoder = codecs.getincrementaldecoder(_encoding_of(first))()
    rest, count = "", 0
    for chunk in chain([first], chunks, [b""]):
        try:
            text = decoder.decode(chunk, final=not chunk)
        except UnicodeDecodeError as error:
            raise NotUnicode(error, count) from None
        rest += text
        if not chunk:
            lines = [rest] if count else rest.split("\r")
        elif "\n" in text:
            *lines, rest = rest.split("\n")
        else:
            continue
        count += len(lines)
        # Each of several joined files may begin with a mark.
        if filled := [line.removeprefix(MARK).rstrip("\r") for line in lines if keeps_blank or trimmed(line)]:
            yield filled


def _encoding_of(beginning: bytes) -> str:
    return "utf-8" if _NAMES_FROM_FIND.match(beginning) else json.detect_encoding(beginning)
