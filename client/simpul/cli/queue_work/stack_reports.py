"""Reads the last error in the standard error of JavaScript or Java, whose reports are a message and its stack frames.

The frames show where an error's message ends, whatever the error is called. Node.js indents the causes of an error
below its frames, so the last text that is not indented belongs to the last error.
"""

from __future__ import annotations

import re

from simpul.cli.queue_work.cut_errors import characters_of

_CAUSED_BY = "; caused by "
_CAUSES_MAX = 3

_RUNTIME_VERSION = r"(?:Node\.js|Bun) v\d.*"
_LAST_FRAME = (
    r"(?: {4,}|\t)at .*(?::\d+\)?|\((?:<anonymous>|index \d+|Native Method|Unknown Source)\))|\t\.\.\. \d+ more"
)
_FIELDS_AFTER_FRAME = r" {4}at .*\n(?:(?! {4}at ) .*\n|\n)*\}"
"""The last line must close this very error, because JSON may follow an error that the program has survived."""
_REPORT_END = re.compile(rf"^(?:{_RUNTIME_VERSION}|{_LAST_FRAME}|{_FIELDS_AFTER_FRAME})\Z", re.MULTILINE)
_FOOTER = re.compile(rf"^(?:\(Use `node --trace-uncaught .*\s+)?{_RUNTIME_VERSION}\Z", re.MULTILINE)
_FRAMES = re.compile(r"(?:^(?: {4,}|\t)(?:at |\.\.\. \d+ ).*\n?)+", re.MULTILINE)
_UNINDENTED_TEXT = re.compile(r"^[^\s}\]]", re.MULTILINE)

_SOURCE_ABOVE = re.compile(r"^ *\^+\n+(?=\S)", re.MULTILINE)
"""Node.js and Bun quote the source, mark the position with `^`, and then print whatever was thrown."""
_SOURCE_BELOW = re.compile(r"\n.*\n *[~^]+\s*\Z")
"""Deno quotes the source after the message."""
_TITLES = (
    r"^(?:\S.*? )??[\w.$]*(?:Error|Exception)(?: \[\w+\])?(?::|$)|^error: |^(?:[A-Z][a-z\d]+){2,}(?: \[\w+\])?(?::|$)",
    r"^[A-Z]\w*: ",
    r"^[^\s}\]]",
)
"""Lines that may begin an error after the program's own output, the most certain kind first."""
_RUNTIME_PREFIX = re.compile(
    r'error: Uncaught (?:\(in promise\) )?|Exception in thread ".*?" |Caused by: '
    r"|UnhandledPromiseRejection: .*?\. (?=The promise)"
)
_PRINTED_TWICE = re.compile(r"(error: (.+))\n\2\s*", re.DOTALL)
"""Bun repeats a thrown string or number below its title."""
_CAUSE = re.compile(r"^( +)\[cause\]: (.*(?:\n\1.*)*)", re.MULTILINE)


def last_error_in(errors: str, chars_max: int) -> str | None:
    """The message of the last error and those of its causes, in one line. None unless `errors` ends with a report."""
    if not _REPORT_END.search(errors):
        return None
    causes: list[str] = []
    for text in reversed(_FRAMES.split(_FOOTER.sub("", errors))):
        if _UNINDENTED_TEXT.search(text):
            return _joined([_message_in(text), *causes[-_CAUSES_MAX:]], chars_max)
        causes[:0] = [cause for _, cause in _CAUSE.findall(text)]
    return None


def _message_in(text: str) -> str:
    """The message at the end of `text`, without the output that precedes it."""
    marks = list(_SOURCE_ABOVE.finditer(text))
    if marks:
        message = text[marks[-1].end() :]
    else:
        text = _SOURCE_BELOW.sub("", text)
        titles = (list(re.finditer(title, text, re.MULTILINE)) for title in _TITLES)
        message = next((text[found[-1].start() :] for found in titles if found), text)
    if repeated := _PRINTED_TWICE.fullmatch(message):
        return repeated[1]
    prefix = _RUNTIME_PREFIX.match(message)
    return message[prefix.end() :] if prefix else message


def _joined(messages: list[str], chars_max: int) -> str:
    """Shortens the longest messages, so that the start of each fits."""
    lines = [characters_of(" ".join(message.split())) for message in messages]
    room = chars_max - len(_CAUSED_BY) * (len(lines) - 1)
    width = room
    while sum(min(len(line), width) for line in lines) > room:
        width -= 1
    return _CAUSED_BY.join("".join(line[:width]) for line in lines)
