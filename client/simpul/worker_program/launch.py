"""Starts the child processes of a worker and their guardian: the command lines, and what differs between systems."""

from __future__ import annotations

import logging
import os
import socket
import subprocess
import sys
from collections.abc import Mapping

from simpul.common.host.frozen_program import is_frozen
from simpul.worker_program import guardian
from simpul.worker_program.child import main as run_child

_INTERPRETER_OPTIONS = (
    *["-O"] * sys.flags.optimize,
    *(f"-W{option}" for option in sys.warnoptions),
    *(f"-X{name}" if value is True else f"-X{name}={value}" for name, value in sys._xoptions.items()),
)
CHILD_COMMAND = (sys.executable, *_INTERPRETER_OPTIONS, "-P", "-m", "simpul.worker_program.child")
_RERUN = "SIMPUL_WORKER_CHILD"
"""Set for a child that reruns its parent's command. The value is the file descriptor of its socket."""
_log = logging.getLogger("simpul")


def child_commands(*, rerun: bool) -> list[tuple[str, ...]]:
    """The ways to start a child, with the preferred one first."""
    if not is_frozen():
        return [_own_command(), CHILD_COMMAND] if rerun else [CHILD_COMMAND]
    if rerun:
        return [_own_command()]
    raise ChildProcessError(
        "A frozen program, as from PyInstaller, has no Python with which to start the worker's processes. Use "
        "`concurrency` instead of `processes`, or start the program several times."
    )


def start_guardian() -> subprocess.Popen[bytes] | None:
    if is_frozen():
        _log.warning("a frozen program has no guardian of its processes: a busy one would outlive a killed worker")
        return None
    return _start([sys.executable, "-I", "-S", guardian.__file__], stdin=subprocess.PIPE)


def _start(
    command: list[str], *, stdin: int, pass_fds: tuple[int, ...] = (), env: Mapping[str, str] | None = None
) -> subprocess.Popen[bytes]:
    """Starts a process that Ctrl-C in the terminal does not reach."""
    if sys.platform == "win32":
        flags = subprocess.CREATE_NEW_PROCESS_GROUP
        # A virtual environment's python.exe is a launcher, which starts the interpreter under another process id.
        # Sockets are shared and children are killed by that id, so this skips the launcher as `multiprocessing` does.
        interpreter = getattr(sys, "_base_executable", sys.executable)
        if interpreter != sys.executable:
            command = [interpreter, *command[1:]]
            env = {**(env or os.environ), "__PYVENV_LAUNCHER__": sys.executable}
        return subprocess.Popen(command, bufsize=0, stdin=stdin, env=env, creationflags=flags)
    else:  # noqa: RET505 - for mypy
        return subprocess.Popen(command, bufsize=0, stdin=stdin, env=env, pass_fds=pass_fds, start_new_session=True)


def start_child(command: tuple[str, ...], connection: socket.socket) -> subprocess.Popen[bytes]:
    descriptor = str(connection.fileno())
    if command == CHILD_COMMAND:
        words, env = [*command, descriptor], None
    else:
        words, env = list(command), {**os.environ, _RERUN: descriptor}
    if sys.platform == "win32":
        process = _start(words, stdin=subprocess.PIPE, env=env)
        assert process.stdin is not None  # noqa: S101 - it is a pipe
        with process.stdin:
            process.stdin.write(connection.share(process.pid))
        return process
    else:  # noqa: RET505 - for mypy
        return _start(words, stdin=subprocess.DEVNULL, pass_fds=(connection.fileno(),), env=env)


def _own_command() -> tuple[str, ...]:
    """The command line of this process. The script has its absolute path, because it may have changed the folder."""
    script = getattr(sys.modules["__main__"], "__file__", None) or sys.argv[0]
    return sys.executable, *(script if word == sys.argv[0] else word for word in sys.orig_argv[1:])


def serve_if_rerun() -> None:
    """If this process is a child that has rerun its parent's command, runs jobs for the parent and then exits."""
    if (descriptor := os.environ.pop(_RERUN, None)) is not None:
        sys.argv.append(descriptor)
        run_child()
        sys.exit()
