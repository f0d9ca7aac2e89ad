"""Notices when a script no longer has the same rules as another one, which it repeats for speed.

Such a script has a line `--- @repeats FILE HASH`, with the other file's name and a hash of its code. After an edit of
that file, the build marks the script as outdated. Nodes then do without it, so that the edit applies to all calls.
"""

import hashlib
import re
from pathlib import Path

from simpul_server.store.lua_build.lua_source import read_lua
from simpul_server.store.lua_build.lua_text import without_comments

OUTDATED = "-- outdated: the script that it repeats has changed\n"
"""The last line of a built script that nodes should not choose."""
_REPEATS = re.compile(r"--- @repeats +(\S+) +(\w+)")


def hash_of(path: Path) -> str:
    """Comments, indentation and line ends do not count."""
    code = " ".join(without_comments(read_lua(path)).split())
    return hashlib.sha256(code.encode()).hexdigest()[:12]


def is_outdated(body: str, folder: Path) -> bool:
    """`body` is the source of a script in this folder."""
    originals = [(folder / name, expected) for name, expected in _REPEATS.findall(body)]
    return not all(path.is_file() and hash_of(path) == expected for path, expected in originals)
