"""Finds statements and branches by their nesting, in the form of Lua that `lua_source.read_lua` returns."""

import re
import string
from collections.abc import Iterator
from functools import cache
from itertools import pairwise, takewhile
from typing import NamedTuple

from simpul_server.store.lua_build.lua_text import TEXT_OR_COMMENT, lines_of, without_texts

_TOKEN = re.compile(rf"{TEXT_OR_COMMENT.pattern}|\d[\w.]*|\w+|\.+|\S")
_OPENS = frozenset(("function", "then", "else", "do", "repeat", "(", "[", "{"))
_CLOSES = frozenset(("end", "elseif", "else", "until", ")", "]", "}"))
_NESTING_TOKEN = re.compile(r"(?=[][(){}ftedru])(?:[][(){}]|\b(?:function|then|else|elseif|do|repeat|end|until)\b)")
_BEGINS_STATEMENT = re.compile(r"(?!(?:and|or|in|then|do)\b)[A-Za-z_]")
"""Matches code that begins a statement if a complete one precedes it. A `do` or a `(` may also continue that one."""
_UNFINISHED_WORDS = frozenset(("and", "or", "not", "in", "if", "elseif", "for", "while", "until", "local", "return"))
_WORD_CHARACTERS = string.ascii_letters + string.digits + "_"
_OPERATOR_ENDS = tuple("+-*/%^#=<>,:.")
_BRANCH_HEAD = re.compile(r"(?:else)?if\b.*\bthen|else")


class _Line(NamedTuple):
    text: str
    bare: str
    """The line without its indentation and its comment, and with empty strings."""
    opened: int
    """How many more blocks and brackets are open at its end than at its start."""
    lowest: int
    """The lowest value that `opened` has anywhere in the line. It is -1 for `else`."""


class Branch(NamedTuple):
    head: str
    """The line with `if`, `elseif` or `else`."""
    body: str


def statements(code: str) -> list[str]:
    """The outermost statements, each with the comments above it.

    Statements that share a line stay together. Comments after the last statement come as one more item.
    """
    lines = _read_lines(code)
    starts = _starts_by_nesting(lines) if _is_balanced(lines) else _starts_by_indentation(lines)
    last_comments = "".join(reversed([line.text for line in takewhile(lambda line: not line.bare, reversed(lines))]))
    end_of_code = len(code) - len(last_comments.lstrip("\n"))
    cuts = [0, *list(starts)[1:], end_of_code, len(code)]
    return [code[start:end] for start, end in pairwise(cuts) if start < end]


def split_within_lines(statement: str) -> list[str]:
    """Separates what `statements` has left together. It is for modules, where no `do` belongs to a loop."""
    lines = _read_lines(statement)
    if sum(line.opened for line in lines) != 0:
        return [statement]  # a syntax error, which Redis will report
    cuts = [0]
    depth = position = 0
    previous = ""
    for line in lines:
        if depth + line.lowest > 0:
            depth += line.opened
        elif line.bare:
            for found in _TOKEN.finditer(line.text):
                word = found[0]
                if word.startswith("--"):
                    break
                may_begin = word == "do" or _BEGINS_STATEMENT.match(word)
                if depth == 0 and may_begin and previous and _is_complete(previous):
                    cuts.append(position + found.start())
                depth += (word in _OPENS) - (word in _CLOSES)
                previous = word
        position += len(line.text)
    return [statement[start:end] for start, end in pairwise([*cuts, position])]


def branches(statement: str) -> list[Branch]:
    """The branches of an `if` statement. The first head includes the comments above it, and the last is the `end`.

    The list is empty for other statements, and if a condition, an `else` or the `end` does not have its own line.
    """
    if " then\n" not in statement:
        return []
    lines = _read_lines(statement)
    heads: list[int] = []
    depth = 0
    for number, line in enumerate(lines):
        if line.bare and depth + line.lowest <= 0:
            is_head = depth + line.opened == 1 and _BRANCH_HEAD.fullmatch(line.bare)
            if depth > 1 or not (is_head or line.bare == "end"):
                return []
            heads.append(number)
        depth += line.opened
    if not heads or not lines[heads[0]].text.endswith(" then\n"):
        return []
    return [
        Branch(_joined(lines[0 if head == heads[0] else head : head + 1]), _joined(lines[head + 1 : end]))
        for head, end in pairwise([*heads, len(lines)])
    ]


def rare_branches(function: str) -> list[Branch]:
    """Splits a function at the branches that are marked `-- rare`.

    Each head is all code since the previous body, up to and including a marked line. The last body is empty.
    """
    if "-- rare" not in function:
        return [Branch(function, "")]
    lines = _read_lines(function)
    found: list[Branch] = []
    head_start = number = 0
    while number < len(lines):
        is_marked = lines[number].text.rstrip().endswith("-- rare") and re.search(r"\bthen$", lines[number].bare)
        number += 1
        if is_marked:
            end = _end_of_block(lines, number)
            found.append(Branch(_joined(lines[head_start:number]), _joined(lines[number:end])))
            head_start = number = end
    return [*found, Branch(_joined(lines[head_start:]), "")]


def is_in_table(code: str, position: int) -> bool:
    """Whether the innermost block or bracket around a position is a table constructor."""
    unclosed: list[str] = []
    for token in _NESTING_TOKEN.findall(without_texts(code[:position])):
        if token in _CLOSES:
            del unclosed[-1:]
        if token in _OPENS:
            unclosed.append(token)
    return unclosed[-1:] == ["{"]


def clear_line_cache() -> None:
    """Free the memory that a build has used."""
    _read_line.cache_clear()


def _read_lines(code: str) -> list[_Line]:
    return list(map(_read_line, lines_of(code)))


def _joined(lines: list[_Line]) -> str:
    return "".join([line.text for line in lines])


@cache
def _read_line(text: str) -> _Line:
    if text.lstrip().startswith("--"):
        return _Line(text, "", 0, 0)
    bare = without_texts(text).strip()
    opened = lowest = 0
    for token in _NESTING_TOKEN.findall(bare):
        if token in _CLOSES:
            opened -= 1
            lowest = min(lowest, opened)
        if token in _OPENS:
            opened += 1
    return _Line(text, bare, opened, lowest)


def _end_of_block(lines: list[_Line], start: int) -> int:
    """The number of the first line that leaves the block in which the line `start` begins."""
    depth = 0
    for number in range(start, len(lines)):
        line = lines[number]
        if depth + line.lowest < 0:
            return number
        depth += line.opened
    return len(lines)


def _is_balanced(lines: list[_Line]) -> bool:
    return _end_of_block(lines, 0) == len(lines) and sum(line.opened for line in lines) == 0


def _starts_by_nesting(lines: list[_Line]) -> Iterator[int]:
    """The position of each outermost statement that begins a line, or of the comments above it."""
    depth = 0
    previous = ""
    for line, position in _code_lines(lines):
        if not previous or (depth == 0 and _BEGINS_STATEMENT.match(line.bare) and _is_complete(previous)):
            yield position
        depth += line.opened
        previous = line.bare


def _starts_by_indentation(lines: list[_Line]) -> Iterator[int]:
    """The statements that the author probably meant, in code that lacks an `end` or a bracket, or has one too many.

    The build goes on with them, so that Redis reports the syntax error and the cluster keeps its earlier scripts.
    """
    for line, position in _code_lines(lines):
        word = re.match(r"\w+", line.text)
        if word and word[0] not in _CLOSES:
            yield position


def _code_lines(lines: list[_Line]) -> Iterator[tuple[_Line, int]]:
    """Each line of code, and the position of the comments above it, or its own if it has none."""
    position = 0
    comments_position: int | None = None
    for line in lines:
        if comments_position is None and not line.text.isspace():
            comments_position = position
        if comments_position is not None and line.bare:
            yield line, comments_position
            comments_position = None
        position += len(line.text)


def _is_complete(code: str) -> bool:
    """Whether a statement can end with the last token of this code."""
    if code.endswith(_OPERATOR_ENDS):
        return re.search(r"\.\.\.$|\b\d+\.$", code) is not None
    before_last_word = code.rstrip(_WORD_CHARACTERS)
    return code.removeprefix(before_last_word) not in _UNFINISHED_WORDS
