"""A small process that kills the children of a worker when the worker has gone, even by SIGKILL.

A child cannot do that itself, because a function that holds the GIL stops all its threads. The worker writes a line
with the id of each child that begins, and with the negative id of each that has ended. This file runs as a script, so
it imports nothing of Simpul.
"""

import os
import signal
import sys
from contextlib import suppress


def kill(process: int) -> None:
    """Kills a child and, where there are process groups, the programs that it has started."""
    # macOS refuses the signal for a group whose processes have all ended.
    with suppress(OSError):
        if sys.platform != "win32" and hasattr(os, "killpg"):
            os.killpg(process, signal.SIGKILL)
        else:
            os.kill(process, signal.SIGTERM)


def main() -> None:
    # A supervisor may send these to all processes of a service.
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, signal.SIG_IGN)
    children: set[int] = set()
    for process in map(int, sys.stdin.buffer):
        if process > 0:
            children.add(process)
        else:
            children.discard(-process)
    for process in children:
        kill(process)


if __name__ == "__main__":
    main()
