"""Reads a Lua 5.1 source file.

Only this module knows all forms of Lua's strings and comments. In the text that it returns, each of them ends on the
line where it begins. So the rest of the build can indent, drop and search whole lines.
"""

import re
from pathlib import Path

from simpul.common.saved_text import NotUnicode, text_of

from simpul_server.store.lua_build.lua_header import BundleError
from simpul_server.store.lua_build.lua_text import GAP, KEYWORDS, TEXT_OR_COMMENT

_LINE_BREAK = re.compile(r"\r\n?|\n\r?")
_ANY_TEXT_OR_COMMENT = re.compile(
    r"""(?=[-["'\f\v])(?:
        (?P<quoted> "(?:[^"\\\n]++|\\.)*+" | '(?:[^'\\\n]++|\\.)*+' )
      | (?P<dashes>--)? \[(?P<level>=*)\[ \n? (?P<long>.*?) \](?P=level)\] (?P<line_end>[ \t]*(?=\n))?
      | (?P<line_comment>--[^\n]*)
      | [\f\v]
    )""",
    re.VERBOSE | re.DOTALL,
)
"""Also matches a form feed or a vertical tab in code."""
_MARKS_OF_OTHER_FORMS = ("[[", "[=", "\\\n", "\f", "\v")
"""In text without these, all strings and comments are plain already."""
_REFERENCE = re.compile(
    rf"""(?=[-"'.:0-9A-Z])(?:
        (?P<skipped> {TEXT_OR_COMMENT.pattern} | \.\.+ | (?<!\w)\d+\.(?!\.) )
      | (?: (?<!\w) (?P<table>KEYS|ARGV|FIRST) {GAP} \[ {GAP} ["'](?!(?:{KEYWORDS})\b)
            (?P<index>[a-z_]\w*)["'] {GAP} \]
          | (?P<name>[A-Z]\w*+) (?: {GAP} \. {GAP} (?P<field>[A-Za-z_]\w*+) )? )
        (?P<before_operator> {GAP} (?=[.:=[]) )?
      | (?P<dot>[.:]) (?=[-\s]) {GAP} (?=[A-Za-z_])
    )""",
    re.VERBOSE | re.ASCII,
)
"""A name that the build may replace, or the dot before a field. It skips what can contain or resemble one."""
_ESCAPES = str.maketrans({"\\": r"\\", '"': r"\"", "\n": r"\n"})
_JOINED = "\r"
"""Marks a line break that was taken out of a line. All real line breaks are line feeds by then."""


def read_lua(path: Path) -> str:
    """A source in the form that the build works with. Lines keep their numbers, and each ends with a line feed.

    Block comments are removed, each string is quoted and on one line, and a field follows its table directly, as in
    `KEYS.hold`. Syntax errors stay, so that Redis reports them. Raises BundleError.
    """
    text = _text_with_line_feeds(path)
    if any(mark in text for mark in _MARKS_OF_OTHER_FORMS):
        text = _ANY_TEXT_OR_COMMENT.sub(_plain_text_or_comment, text)
    text = _REFERENCE.sub(_without_gaps, text)
    if _JOINED in text:
        text = "\n".join(line.replace(_JOINED, "") + "\n" * line.count(_JOINED) for line in text.split("\n"))
    return text


def _text_with_line_feeds(path: Path) -> str:
    try:
        text = text_of(path.read_bytes())
    except NotUnicode as error:
        raise BundleError(f"{path}: {error}. Save the file as UTF-8") from None
    if "\r" in text:
        text = _LINE_BREAK.sub("\n", text)
    return text if text.endswith("\n") else f"{text}\n"


def _plain_text_or_comment(found: re.Match[str]) -> str:
    if found["line_comment"]:
        return found[0]
    line_breaks = found[0].count("\n")
    if found["dashes"]:
        # Empty comments take the place of whole lines, because a blank line would end a script's header.
        return "--\n" * line_breaks + ("--" if found["line_end"] is not None else " ")
    if found["quoted"]:
        quoted = found[0].replace("\\\n", r"\n")
    elif found["long"] is not None:
        quoted = f'"{found["long"].translate(_ESCAPES)}"'
    else:
        return " "
    return quoted + _JOINED * line_breaks


def _without_gaps(found: re.Match[str]) -> str:
    if found["skipped"]:
        return found[0]
    if found["dot"]:
        plain = found["dot"]
    elif found["index"]:
        plain = f"{found['table']}.{found['index']} "
    else:
        plain = f"{found['name']}.{found['field']}" if found["field"] else found["name"]
        plain += " " if found["before_operator"] else ""
    return plain + _JOINED * (found[0].count("\n") + found[0].count(_JOINED))
