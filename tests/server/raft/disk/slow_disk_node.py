"""A real node on a disk that hangs on demand: `python -m tests.server.raft.disk.slow_disk_node`, for tests only.

The fault is put in at the seam of the file, a connection to SQLite whose flush waits while the file named by
TEST_HANGS_WHILE exists; everything above it is the node as it is.
"""

import os
import sqlite3
import sys
import time
from pathlib import Path
from typing import Any

from simpul_server import cli
from simpul_server.raft.disk import writer
from simpul_server.raft.disk.storage import Storage

HANGS_WHILE = "TEST_HANGS_WHILE"
LOOK_AGAIN_S = 0.01


class HangingConnection(sqlite3.Connection):
    """Waits in COMMIT, as a process does in fsync."""

    def execute(self, sql: str, *parameters: Any) -> sqlite3.Cursor:
        if sql == "COMMIT":
            while Path(os.environ[HANGS_WHILE]).exists():
                time.sleep(LOOK_AGAIN_S)
        return super().execute(sql, *parameters)


class HangingStorage(Storage):
    """The same file, through such a connection."""

    def __init__(self, path: Path) -> None:
        super().__init__(path, HangingConnection)


if __name__ == "__main__":
    vars(writer)["Storage"] = HangingStorage
    sys.argv = ["simpul", "node"]
    cli.main()
