"""Script sets of one script, which are quick to pack."""

from dataclasses import replace
from hashlib import sha1

from simpul_server.store.lua_build.bundle import ScriptSet, pack, shipped, unpack


def small_set(number: int, **of_set: object) -> ScriptSet:
    """Sets of different numbers differ by a comment. `of_set`: its `layout`, and which it `reads`."""
    script = shipped().scripts["cache.get"]
    source = f"{script.source}-- {number}\n"
    changed = replace(script, source=source, sha=sha1(source.encode(), usedforsecurity=False).hexdigest())
    return unpack(pack(replace(shipped(), scripts={script.name: changed}, **of_set)))  # type: ignore[arg-type]
