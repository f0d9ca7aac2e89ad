"""Escapes what a terminal would interpret, so that text from users stays text."""

from __future__ import annotations

import logging
import re
import textwrap
import traceback
from contextlib import suppress

from simpul.common.exceptions.error_chain import error_chain

CONTROL = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]")
"""Control characters other than tab and line feed, and the characters that reorder text."""
_LINE_BREAK = re.compile("[\n\u2028\u2029]")


def escaped(text: str) -> str:
    return CONTROL.sub(lambda found: ascii(found[0])[1:-1], text.replace("\r\n", "\n"))


def escaped_line(text: str) -> str:
    return _LINE_BREAK.sub(lambda found: ascii(found[0])[1:-1], escaped(text))


def escaped_json(text: str) -> str:
    return CONTROL.sub(lambda found: f"\\u{ord(found[0]):04x}", text)


def escape_log_records(*loggers: str) -> None:
    """Keeps names, keys and errors from forging lines in any handler of these loggers."""
    for name in loggers:
        logging.getLogger(name).addFilter(_escape_record)


def _escape_record(record: logging.LogRecord) -> bool:
    """Harmless records keep their arguments, by which error trackers group them."""
    with suppress(Exception):  # the handler reports a record that cannot be formatted
        message = record.getMessage()
        if (line := escaped_line(message)) != message:
            record.msg, record.args = line, ()
    with suppress(Exception):
        if record.exc_info and (error := record.exc_info[1]) is not None:
            record.exc_text = _escaped_traceback(error) or record.exc_text
    return True


def _escaped_traceback(error: BaseException) -> str | None:
    """None for a harmless one. It is indented if the text of an error has lines of its own."""
    texts = [line for linked in error_chain(error) for line in traceback.format_exception_only(linked)]
    has_lines = len(texts) > len(list(error_chain(error))) or any(_LINE_BREAK.search(text[:-1]) for text in texts)
    if not has_lines and not any(map(CONTROL.search, texts)):
        return None
    text = escaped("".join(traceback.format_exception(error)).removesuffix("\n"))
    return textwrap.indent(text, "    ") if has_lines else text


class EscapingFormatter(logging.Formatter):
    """For a worker's log, whose errors and tracebacks may quote any publisher's data."""

    def format(self, record: logging.LogRecord) -> str:
        return escaped(super().format(record))
