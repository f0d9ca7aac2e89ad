"""Reads the commands that a node sends to Redis. Nodes write whole commands, and the network does not split them."""

import re
from functools import cached_property
from typing import Any

import hiredis

_HEAD = re.compile(rb"\*\d+\r\n\$\d+\r\n(?:EVALSHA\r\n\$40\r\n(\w{40})|(\w+))\r\n")
"""The start of a command. Searching for it costs a fraction of parsing all arguments."""


class Commands:
    """An overview of the commands in one piece of data."""

    def __init__(self, data: bytes) -> None:
        self.data = data
        heads = _HEAD.findall(data)
        self.hashes = tuple([sha for sha, _ in heads if sha])
        """The hashes of the scripts that are called."""
        self.others = {name for _, name in heads if name} if len(heads) > len(self.hashes) else set()
        """The names of all commands other than EVALSHA."""

    @cached_property
    def parsed(self) -> list[Any]:
        """Each command as a tuple of its words. Commands have the format of replies, so that parser fits."""
        reader = hiredis.Reader()
        reader.feed(self.data)
        return [tuple(command) for command in iter(reader.gets, False)]


_LONG_BYTES = 100_000
_last_read = dict.fromkeys((False, True), Commands(b""))
"""The last result for short data, and that for long data."""


def read_commands(data: bytes) -> Commands:
    """Return the overview of `data`.

    Several callers ask for the same data in a row, and every new connection sends the same megabyte of scripts. So the
    last results are kept. `lru_cache` would hash that megabyte each time.
    """
    is_long = len(data) > _LONG_BYTES
    if data != _last_read[is_long].data:
        _last_read[is_long] = Commands(data)
    return _last_read[is_long]
