"""Writes the commands that hints and errors suggest, so that they can be pasted into a shell."""

from __future__ import annotations

import re
import shlex
import sys
from collections.abc import Sequence
from itertools import groupby

_PLAIN_ON_WINDOWS = re.compile(r"[\w./:=~-]+", re.ASCII)


def shell_command(command: str, *arguments: str, options: Sequence[str] = ()) -> str:
    """`command` is not quoted, and may have several words. `options` are their names and values, in order."""
    has_dash = any(argument.startswith("-") for argument in arguments)
    words = [*options, "--", *arguments] if has_dash else [*arguments, *options]
    return " ".join((command, *map(quoted, words)))


def quoted(word: str) -> str:
    """One word of a command, for the shell of this system."""
    return _quoted_on_windows(word) if sys.platform == "win32" else _quoted_on_unix(word)


def _quoted_on_unix(word: str) -> str:
    if word.startswith("="):  # zsh would look for a program of that name
        return f"'='{_quoted_on_unix(word[1:])}"
    runs = groupby(word, lambda character: character.isprintable() or character == "\n")
    return "".join((shlex.quote if is_shown else _as_printf)("".join(run)) for is_shown, run in runs) or "''"


def _as_printf(characters: str) -> str:
    """Terminals and logs would get these characters as escapes, which a shell does not read."""
    try:
        raw = characters.encode(errors="surrogateescape")  # the bytes of a path or an argument that is not UTF-8
    except UnicodeEncodeError:
        raw = characters.encode(errors="surrogatepass")
    escapes = "".join(f"\\{byte:03o}" for byte in raw)
    return f"\"$(printf '{escapes}')\""


def _quoted_on_windows(word: str) -> str:
    if _PLAIN_ON_WINDOWS.fullmatch(word):
        return word
    escaped = re.sub(r'(\\*)("|\Z)', lambda found: 2 * found[1] + found[2].replace('"', '""'), word)
    return f'"{escaped}"'
