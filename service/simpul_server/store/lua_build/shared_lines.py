"""A compact form of many sources, which stores each distinct line once.

The build copies a module's functions into every script that uses them. zlib finds few of these copies, because it
only compares text that is less than 32 KiB apart.
"""

from collections.abc import Iterable
from itertools import accumulate, pairwise

import msgspec

from simpul_server.store.lua_build.lua_header import BundleError

SOURCE_CHARS_MAX = 32 << 20
"""The most text that is restored. Without a limit, a few bytes could repeat a long line until the memory is full."""


class SharedLines(msgspec.Struct):
    lines: list[str]
    jumps: list[list[int]]
    """For each source, the positions of its lines in `lines`. Each is stored as the distance from the position before.
    Most distances are 1, so they compress well."""


def share_lines(sources: Iterable[str]) -> SharedLines:
    position_of: dict[str, int] = {}
    jumps = []
    for source in sources:
        positions = [position_of.setdefault(line, len(position_of)) for line in source.split("\n")]
        jumps.append([after - before for before, after in pairwise([0, *positions])])
    return SharedLines(list(position_of), jumps)


def restore_sources(shared: SharedLines) -> list[str]:
    """Returns the sources that `share_lines` was given. Raises BundleError."""
    chars = 0
    for jumps in shared.jumps:
        for position in accumulate(jumps):
            if not 0 <= position < len(shared.lines):
                raise BundleError("not a packed script set: a line is missing")
            chars += len(shared.lines[position]) + 1
    if chars > SOURCE_CHARS_MAX:
        raise BundleError("not a packed script set: too large")
    return ["\n".join(shared.lines[position] for position in accumulate(jumps)) for jumps in shared.jumps]
