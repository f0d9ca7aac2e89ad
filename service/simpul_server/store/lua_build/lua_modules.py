"""Links modules of Lua functions into scripts.

A script names the modules that it uses. Each function that it needs is inserted before the first statement that uses
it. So an unused function costs nothing, and the fast path of a script runs before the functions for its rarer cases are
created. Within a function of a module, a branch that is marked `-- rare` creates what it needs each time it runs.
"""

import itertools
import re
import textwrap
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

from simpul_server import limits
from simpul_server.store.lua_build.lua_header import BundleError, Reply, read_vocabulary, replies_of
from simpul_server.store.lua_build.lua_replies import check_replies

LIMITS = "limits"
"""The module with the numbers of simpul_server/limits.py. Their names are in lower case."""
_USE = re.compile(r"^--- @use (.+)\n?", re.MULTILINE)
TEXT_OR_COMMENT = re.compile(r"""--[^\n]*|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'""")
_WORD = re.compile(r"(?<![\w.:])[A-Za-z_]\w*")
_DEFINED = re.compile(r"local (?:function (\w+)|([\w, ]+?)(?: =|$))", re.MULTILINE)
_MADE = re.compile(r"\blocal (?!function)[\w, ]+|\bfunction \w*\([\w, ]*|\bfor [\w, ]+? (?:=|in) ")
_RARE = re.compile(r"^( +)(?:else)?if .* then -- rare\n((?:\1 .*\n)+)", re.MULTILINE)
_CLOSES = re.compile(r"(?:end|else|elseif|until)\b|[})\]]")


class Definition(NamedTuple):
    """A function of a module with the comment above it, or a constant."""

    module: str
    text: str
    value: str = ""
    """The value of a constant, which replaces its name. A variable would cost time in each function that uses it."""


class Module(NamedTuple):
    uses: tuple[str, ...]
    """The modules that it uses."""
    replies: dict[str, Reply]
    """The replies of its functions, by code."""
    definitions: dict[str, Definition]
    code: str = ""


def _limits() -> dict[str, Definition]:
    numbers = {name.lower(): value for name, value in vars(limits).items() if isinstance(value, int)}
    return {name: Definition(LIMITS, "", str(value)) for name, value in numbers.items()}


class Linked(NamedTuple):
    text: str
    replies: dict[str, Reply]
    """The replies declared by the modules that the script uses, by code."""


class Library:
    """The modules in a folder. Each file is read only once, because most modules are used in many scripts."""

    def __init__(self, root: Path) -> None:
        self._root = root
        self.vocabulary = read_vocabulary(root / "keys.toml")
        self._modules = {LIMITS: Module((), {}, _limits())}
        self._replies: dict[str, dict[str, Reply]] = {LIMITS: {}}
        """The replies of a module and of all modules below it."""
        self._names: dict[str, dict[str, Definition]] = {}
        self._linked: dict[Definition, tuple[list[str], str]] = {}
        """The names in a definition, and its text with the values of constants."""

    def module(self, name: str, user: str) -> Module:
        """Read a module. Raises BundleError."""
        if name not in self._modules:
            path = self._root / f"{name}.lua"
            if not path.is_file():
                raise BundleError(f"{user}: uses {name}.lua, which does not exist", name)
            module = self._modules[name] = _read_module(name, path.read_text(encoding="utf-8"))
            self._replies[name] = self._replies_of(module.uses, name) | module.replies
            check_replies(name, without_texts(module.code), self._replies[name])
        return self._modules[name]

    def link(self, user: str, body: str) -> Linked:
        """The body of a script with everything that it needs. Raises BundleError."""
        uses, code = split_uses(body)
        names = self._visible(uses, user, code)
        return Linked(self._link_block(code, names, set()), self._replies_of(uses, user))

    def _replies_of(self, uses: Iterable[str], user: str) -> dict[str, Reply]:
        found: dict[str, Reply] = {}
        for name in uses:
            self.module(name, user)
            if name not in self._replies:
                raise BundleError(f"{user}: uses {name}, and these modules use each other in a cycle", name)
            found |= self._replies[name]
        return found

    def _link_block(self, code: str, names: Mapping[str, Definition], emitted: set[Definition]) -> str:
        """Links one block. `emitted` are the definitions that are visible in it already."""
        text: list[str] = []
        for statement in statements(code):
            outer, branches = _branches(statement)
            text += self._needed(words_of(outer), names, emitted)
            if not branches:
                text.append(_with_values(statement, names))
            for head, branch in branches:
                # A function that only one branch needs is created in that branch, so it costs nothing elsewhere.
                inner = self._link_block(textwrap.dedent(branch), names, set(emitted))
                text += [_with_values(head, names), textwrap.indent(inner, "  ")]
        return "".join(text)

    def _visible(self, uses: Iterable[str], user: str, code: str) -> dict[str, Definition]:
        """The functions and constants of the modules that a file uses. Raises BundleError if it needs none of a module,
        or if a name has two meanings.
        """
        found: dict[str, Definition] = {}
        needed, own = set(words_of(code)), _names_made_in(code)
        for module in uses:
            definitions = self.module(module, user).definitions
            if not needed & set(definitions):
                raise BundleError(f"{user}: never uses {module}", module)
            for name in needed & set(definitions):
                if name in own or name in found:
                    other = found[name].module if name in found else "this file"
                    raise BundleError(f"{user}: {name} is defined in {module} and in {other}", name)
            found |= definitions
        return found

    def _needed(self, words: Iterable[str], names: Mapping[str, Definition], emitted: set[Definition]) -> Iterator[str]:
        """The definitions for these names that are not there yet. Each follows those that it needs itself."""
        for word in words:
            definition = names.get(word)
            if definition is None or definition.value or definition in emitted:
                continue
            emitted.add(definition)
            inner = self._names_in(definition.module)
            if definition not in self._linked:
                self._linked[definition] = (
                    [name for name in words_of(_without_rare(definition.text)) if name in inner],
                    _with_values(_COMMENT_LINE.sub("", definition.text), inner),
                )
            inner_words, text = self._linked[definition]
            yield from self._needed(inner_words, inner, emitted)
            yield self.inserted(definition.module, word, self._with_rare(text, inner, emitted))

    def inserted(self, module: str, name: str, text: str) -> str:
        """The text that a script gets for a function of a module. The source map overrides this."""
        return text

    def _with_rare(self, function: str, names: Mapping[str, Definition], emitted: set[Definition]) -> str:
        """A function with the definitions that only its rare branches need, at the start of each."""

        def linked(branch: re.Match[str]) -> str:
            needed = "".join(self._needed(words_of(branch[2]), names, set(emitted)))
            # Their variables may have the names of those of the function around them.
            needed = needed and f"-- luacheck: push ignore 43.\n{needed}-- luacheck: pop\n"
            return branch[0].removesuffix(branch[2]) + textwrap.indent(needed, branch[1] + "  ") + branch[2]

        return _RARE.sub(linked, function) if "-- rare" in function else function

    def _names_in(self, name: str) -> dict[str, Definition]:
        """The names that the functions of a module can use."""
        if name not in self._names:
            module = self._modules[name]
            self._names[name] = {**self._visible(module.uses, name, module.code), **module.definitions}
        return self._names[name]


def _without_rare(function: str) -> str:
    return _RARE.sub(lambda branch: branch[0].removesuffix(branch[2]), function)


def split_uses(text: str) -> tuple[tuple[str, ...], str]:
    """The modules in the `@use` lines of a file, and the file without them."""
    return tuple(", ".join(_USE.findall(text)).split(", ") if "--- @use" in text else ()), _USE.sub("", text)


def without_texts(code: str) -> str:
    """The code without comments, and with empty strings."""
    return TEXT_OR_COMMENT.sub(lambda found: "" if found[0].startswith("--") else '""', code)


def words_of(code: str) -> list[str]:
    """All names in the code that are not fields of a table."""
    return _WORD.findall(without_texts(code))


def statements(code: str) -> Iterator[str]:
    """The statements without indentation, each with the comments above it."""
    lines: list[str] = []
    has_code = False
    for line in code.splitlines(keepends=True):
        if has_code and not line[0].isspace() and not _CLOSES.match(line):
            yield "".join(lines)
            lines, has_code = [], False
        lines.append(line)
        has_code = has_code or not (line.isspace() or line.startswith("--"))
    if lines:
        yield "".join(lines)


_COMMENT_LINE = re.compile(r"^ *--(?! luacheck).*\n", re.MULTILINE)
"""Left out of linked functions. Each is in many scripts, and the whole set must fit into one entry of the Raft log."""
_VALUE = re.compile(r"""-?\d+(?:\.\d+)?|"(?:[^"\\]|\\.)*\"""")
_NAME_OR_TEXT = re.compile(rf"{TEXT_OR_COMMENT.pattern}|{_WORD.pattern}")


def _with_values(code: str, names: Mapping[str, Definition]) -> str:
    """The code with values in place of constants from modules."""

    def value_of(found: re.Match[str]) -> str:
        definition = names.get(found[0])
        return definition.value if definition and definition.value else found[0]

    return _NAME_OR_TEXT.sub(value_of, code)


def _branches(statement: str) -> tuple[str, list[tuple[str, str]]]:
    """Splits a statement that begins with `if`. The first value has all its conditions. The branches follow, each
    without its first line; the last one is the `end` alone. Any other statement is returned whole as the first
    value."""
    lines = statement.splitlines(keepends=True)
    starts = [number for number, line in enumerate(lines) if re.match(r"(?:if|elseif|else|end)\b", line)]
    if not starts or not lines[starts[0]].startswith("if ") or not lines[starts[0]].endswith(" then\n"):
        return statement, []
    heads = ["".join(lines[: starts[0] + 1]), *(lines[start] for start in starts[1:])]
    bodies = ["".join(lines[start + 1 : end]) for start, end in itertools.pairwise([*starts, len(lines)])]
    return "".join(heads), list(zip(heads, bodies, strict=True))


def _defined_by(statement: str) -> list[str]:
    """The names that a statement without indentation defines."""
    found = _DEFINED.match(without_texts(statement).lstrip())
    if not found:
        return []
    return [found[1]] if found[1] else [name.strip() for name in found[2].split(",")]


def _names_made_in(code: str) -> set[str]:
    """The names of all variables, parameters and functions that the code defines, with a few words of Lua."""
    return {name for found in _MADE.findall(without_texts(code)) for name in re.findall(r"\w+", found)}


def _read_module(name: str, text: str) -> Module:
    uses, code = split_uses(text)
    definitions = {}
    for statement in statements(code):
        defined = _defined_by(statement)
        first_line = without_texts(statement).strip().partition("\n")[0]
        if not defined and first_line:
            raise BundleError(
                f"{name}: a module has functions and constants only, not '{statement.strip()[:60]}'", first_line
            )
        if table := re.search(r"\b(?:KEYS|ARGV)\b", without_texts(statement)):
            raise BundleError(f"{name}: {defined[0]} uses KEYS or ARGV instead of a parameter", table[0])
        if function := re.match(r"local function (\w+)", without_texts(statement).lstrip()):
            definitions[function[1]] = Definition(name, _own_comment(statement))
            continue
        values = _VALUE.findall(_own_comment(statement).partition(" = ")[2])
        if len(values) != len(defined):
            raise BundleError(f"{name}: {defined[0]} is neither a function nor a number or a text", first_line)
        definitions.update({word: Definition(name, "", value) for word, value in zip(defined, values, strict=True)})
    return Module(uses, {reply.code: reply for reply in replies_of(name, _replies_in(code))}, definitions, code)


def _replies_in(code: str) -> str:
    """The list of replies in the comment at the top of a module."""
    found = re.search(r"^-- Replies:\n((?:--   .+\n)+)", code, re.MULTILINE)
    return re.sub(r"^--   ", "", re.sub(r"\n--     +", " ", found[1]), flags=re.MULTILINE) if found else ""


_OTHER_COMMENT = re.compile(r"\n*(?:(?:--[^\n]*\n)+\n+)*")
"""A comment that is separated from the next statement by an empty line. It is about the module."""


def _own_comment(statement: str) -> str:
    return _OTHER_COMMENT.sub("", statement, count=1).rstrip("\n") + "\n"
