"""Starts a command as a shell does, and reports why it could not be started."""

from __future__ import annotations

import errno
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Sequence
from typing import Any

from simpul.cli.output import echo
from simpul.common.output.shell_command import quoted

CANNOT_BE_RUN, NOT_FOUND = 126, 127
"""With the meaning that they have in shells."""
_SHEBANG_BYTES_MAX = 512
_INTERPRETER = re.compile(rb"#![ \t]*([^ \t\n]+)")
"""For the system, a CR is part of the interpreter's name."""


def start_like_shell(command: Sequence[str], **options: Any) -> subprocess.Popen[bytes]:
    """Starts a command on Unix: with the caller's open files, and a script without #! by /bin/sh. `options` are those
    of Popen. Raises OSError.
    """
    try:
        return subprocess.Popen(command, close_fds=False, **options)
    except OSError as error:
        script = shutil.which(command[0])
        if error.errno != errno.ENOEXEC or script is None:
            raise
        with open(script, "rb") as file:
            if b"\0" in file.readline(80):
                raise
    return start_like_shell(["/bin/sh", script, *command[1:]], **options)


def with_program_path(command: Sequence[str]) -> list[str]:
    """The command for Popen on Windows, which by itself finds only programs whose names end in .exe."""
    return [shutil.which(command[0]) or command[0], *command[1:]]


def require_program(program: str) -> None:
    """Raises the OSError that a start would raise, if the program does not exist or is not executable."""
    if shutil.which(program) is not None:
        return
    # On Windows, `which` of Python 3.11 adds no extension to a path with a folder, but a start adds .exe.
    if sys.platform == "win32" and os.path.isfile(f"{program}.exe"):
        return
    exists = os.path.exists(program) if os.path.dirname(program) else shutil.which(program, os.F_OK)
    number = errno.EACCES if exists else errno.ENOENT
    raise OSError(number, os.strerror(number))


def exit_code_for_start(error: OSError, subcommand: str, name: str, command: Sequence[str]) -> int:
    """Prints why `simpul SUBCOMMAND NAME` could not start the command, and returns the exit code."""
    advice = _cause_for_existing_file(error, command[0]) or _advice_for_shell_line(subcommand, name, command)
    sentences = filter(None, [error.strerror, advice])
    echo(f"simpul: {command[0]}: {'. '.join(sentences)}", err=True)
    return NOT_FOUND if isinstance(error, FileNotFoundError) else CANNOT_BE_RUN


def _cause_for_existing_file(error: OSError, program: str) -> str | None:
    """Explains "No such file or directory" for a program that exists. The system does not say which file it misses.

    This cannot be checked before the start: `#!/usr/bin/perl -w`, for example, works with CRLF.
    """
    if not isinstance(error, FileNotFoundError) or error.filename != program:  # Windows names no file
        return None
    path = shutil.which(program)
    if path is None:
        return None
    try:
        with open(path, "rb") as file:
            shebang = _INTERPRETER.match(file.readline(_SHEBANG_BYTES_MAX))
    except OSError:  # a program may be executable and not readable
        return "The file exists, but its interpreter or loader does not"
    if shebang is None:
        return "The file exists, but its loader does not. It may be built for another system"
    interpreter = os.fsdecode(shebang[1])
    if interpreter.endswith("\r"):
        return "The file exists, but its first line ends with CRLF. Save it with LF line ends"
    fault = "cannot be started" if os.path.exists(interpreter) else "does not"
    return f"The file exists, but its interpreter {interpreter} {fault}. Check the path after #! in its first line"


def _advice_for_shell_line(subcommand: str, name: str, command: Sequence[str]) -> str | None:
    is_line = len(command) == 1 and len(command[0].split()) > 1
    if not is_line:
        return None
    words = ["--", name] if name.startswith("-") else [name, "--"]
    shell = ["cmd", "/c"] if sys.platform == "win32" else ["sh", "-c"]
    in_shell = " ".join(map(quoted, ["simpul", *subcommand.split(), *words, *shell, command[0]]))
    return f"To run a line in a shell: {in_shell}"
