"""Which server can read the files in the folder of a local Redis. A server that cannot must never start on them."""

import re
import subprocess
from pathlib import Path

_PARTS = "appendonlydir"
"""Since Redis 7, the AOF has several parts in this folder. Redis 6.2 does not look there, and would start empty."""
_WRITER = re.compile(rb"\xfa.(valkey|redis)-ver.(\d+\.\d+)", re.DOTALL)
"""The field at the beginning of an RDB file that names the server which wrote it."""
_UNREADABLE = re.compile("Can't handle RDB format version|Wrong signature trying to load|Bad file format reading")


def would_ignore(program: Path, folder: Path) -> bool:
    """Whether this server would not find the data in the folder. Raises OSError."""
    if not (folder / _PARTS).is_dir():
        return False
    output = subprocess.run([program, "--version"], capture_output=True, text=True, check=False).stdout
    return re.search(r" v=[1-6]\.", output) is not None


def was_unreadable(last_lines: str) -> bool:
    """Whether a server ended because it does not know the format of the files."""
    return _UNREADABLE.search(last_lines) is not None


def reader_of(folder: Path) -> str:
    """The servers that can read the files, in words."""
    for base in (folder / _PARTS).glob("*.base.rdb"):
        with base.open("rb") as file:
            if found := _WRITER.search(file.read(64)):
                return f"{found[1].decode().capitalize()} {found[2].decode()} or later"
    return "the server that wrote them"
