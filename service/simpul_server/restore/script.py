"""The command line of the scripts `restore-redis` in docker/."""

from __future__ import annotations

import argparse
import signal
import sys
from collections.abc import Callable
from contextlib import AbstractContextManager
from pathlib import Path

from simpul_server.restore.driver import Restore
from simpul_server.restore.platform import Platform, RestoreError

UNDO_HELP = "Restore the data that an earlier restore has moved aside."
LIST_HELP = "List the data that restores have moved aside, the oldest first."
CANCEL_HELP = "End an interrupted restore that has not replaced any data yet."


def perform(platform: Platform, file: Path | None, undo: str | None, *, cancel: bool) -> None:
    """Restores, undoes or cancels. Without any of these, it lists the previous data. Raises RestoreError."""
    for number in (signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(number) != signal.SIG_IGN:  # as under nohup
            signal.signal(number, signal.default_int_handler)  # so that the advice is printed, and temporary pods go
    restore = Restore(platform)
    if file is not None:
        restore.from_snapshot(file)
    elif undo is not None:
        restore.undo(undo)
    elif cancel:
        restore.cancel()
    else:
        restore.list_previous()


def main(
    parser: argparse.ArgumentParser, open_platform: Callable[[argparse.Namespace], AbstractContextManager[Platform]]
) -> None:
    """Parses the command line, and performs its action. `parser` already has the platform's own arguments."""
    action = parser.add_mutually_exclusive_group(required=True)
    action.add_argument("file", metavar="FILE", nargs="?", type=Path, help="The redis.rdb of a backup.")
    action.add_argument("--undo", metavar="SERVER/FOLDER", help=UNDO_HELP)
    action.add_argument("--list", action="store_true", help=LIST_HELP)
    action.add_argument("--cancel", action="store_true", help=CANCEL_HELP)
    options = parser.parse_args()
    try:
        with open_platform(options) as platform:
            perform(platform, options.file, options.undo, cancel=options.cancel)
    except RestoreError as error:
        sys.exit(f"The restore failed: {error}")
