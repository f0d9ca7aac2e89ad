"""A child process of the development cluster. It cannot outlive this process, and its output is read line by line."""

import asyncio
import ctypes
import logging
import os
import signal
from asyncio.subprocess import DEVNULL, PIPE, STDOUT, Process
from collections import deque
from collections.abc import Callable, Mapping, Sequence

from simpul_server.runtime.shielding import shielded

log = logging.getLogger("simpul.up")

TAIL_LINES = 15
LINE_BYTES_MAX = 64 * 1024
_PR_SET_PDEATHSIG = 1
_prctl = getattr(ctypes.CDLL(None), "prctl", None)
"""Only Linux has it."""
_GUARD = 'read -r ended || kill -9 "$0"'
"""Without prctl, a shell waits for a line. If its input ends instead, this process is gone."""


class Child:
    """A started process. `tail` has its last lines of output, and `ended` gets its exit code."""

    def __init__(self, name: str, process: Process, on_line: Callable[[str], None], guard: Process | None) -> None:
        self._guard = guard
        self.name = name
        self.tail: deque[str] = deque(maxlen=TAIL_LINES)
        self._process = process
        self._on_line = on_line
        self._task = asyncio.create_task(self._follow(), name=f"follow {name}")

    @property
    def pid(self) -> int:
        return self._process.pid

    @property
    def exit_code(self) -> int | None:
        return self._process.returncode

    async def ended(self) -> int:
        """Wait for the end of the process and of its output."""
        await shielded(self._task)
        return await self._process.wait()

    def send_input(self, data: bytes) -> None:
        """Write all of its standard input, without waiting until the process reads it."""
        assert self._process.stdin is not None, "started with has_input"  # noqa: S101
        if not self._process.stdin.is_closing():
            self._process.stdin.write(data)
            self._process.stdin.close()

    def kill(self) -> None:
        if self._process.returncode is None:
            self._process.kill()

    async def stop(self, grace_s: float) -> None:
        """Ask the process to end, and kill it if it has not ended after `grace_s`."""
        if self._process.returncode is None:
            self._process.terminate()
        try:
            async with asyncio.timeout(grace_s):
                await self.ended()
        except TimeoutError:
            log.warning("%s did not stop within %g s: killed", self.name, grace_s)
            self.kill()
            await self.ended()

    async def _follow(self) -> None:
        output = self._process.stdout
        assert output is not None, "started with a pipe"  # noqa: S101
        pending = b""
        while chunk := await output.read(LINE_BYTES_MAX):
            *lines, pending = (pending + chunk).split(b"\n")
            if len(pending) > LINE_BYTES_MAX:
                lines, pending = [*lines, pending], b""
            for line in lines:
                self._handle_line(line)
        if pending:
            self._handle_line(pending)
        await self._process.wait()
        if self._guard is not None:
            await self._guard.communicate(b"\n")

    def _handle_line(self, raw: bytes) -> None:
        line = raw.decode("utf-8", "replace").rstrip()
        self.tail.append(line)
        self._on_line(line)


async def start(
    name: str,
    command: Sequence[str],
    *,
    env: Mapping[str, str] | None = None,
    on_line: Callable[[str], None],
    has_input: bool = False,
) -> Child:
    """Start a process and pass its output to `on_line`. Raises OSError if it cannot be executed."""
    process = await asyncio.create_subprocess_exec(
        *command,
        env=env,
        stdin=PIPE if has_input else DEVNULL,
        stdout=PIPE,
        stderr=STDOUT,
        # The child gets its own session. The terminal sends Ctrl-C to the whole foreground group, and Redis would end
        # before the nodes. So only this process gets the signal, and stops the children in order.
        start_new_session=True,
        preexec_fn=_die_with_parent(os.getpid()),
    )
    guard = None
    if _prctl is None:
        guard = await asyncio.create_subprocess_exec(
            "/bin/sh",
            "-c",
            _GUARD,
            str(process.pid),
            stdin=PIPE,
            stdout=DEVNULL,
            stderr=DEVNULL,
            start_new_session=True,
        )
    return Child(name, process, on_line, guard)


def how_it_ended(exit_code: int) -> str:
    if exit_code >= 0:
        return f"ended with exit code {exit_code}"
    try:
        return f"was killed by {signal.Signals(-exit_code).name} (exit code {exit_code})"
    except ValueError:
        return f"was killed by signal {-exit_code} (exit code {exit_code})"


def _die_with_parent(parent: int) -> Callable[[], None] | None:
    """Runs in a child before exec. It makes sure that `kill -9` of the parent leaves no process that keeps ports and
    data.

    The kernel sends the signal when the thread that forked ends, which is our main thread. The signal is SIGKILL,
    because a child that hangs must end, too. This costs as much as any crash of Redis (docs/guarantees.md#durability).
    A process group would not help, because nobody is left to signal it.
    """
    if (prctl := _prctl) is None:
        return None

    def in_child() -> None:
        prctl(_PR_SET_PDEATHSIG, signal.SIGKILL, 0, 0, 0)
        if os.getppid() != parent:
            # The parent ended before the line above, so there will be no signal.
            os._exit(1)

    return in_child
