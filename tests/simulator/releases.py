"""The scripts of another release, for runs in which an operator rolls them out."""

from dataclasses import replace
from functools import cache

from simpul_server.store.lua_build import bundle
from simpul_server.store.lua_build.bundle import ScriptSet

CHANGED = ("lock.acquire", "lock.wait", "lock.renew", "queue.publish", "queue.consume", "cache.put")
"""The scripts that differ. They get another comment, and thus another hash."""


def newer_scripts() -> ScriptSet:
    """Return the shipped scripts, with those in CHANGED altered."""
    return _newer_than(bundle.shipped().version)


def scripts_without_combined_calls() -> ScriptSet:
    """Return the scripts of a release that cannot combine calls, and has the same layout."""
    newer = newer_scripts()
    kept = {name: script for name, script in newer.scripts.items() if not name.endswith("_combined")}
    return bundle._set_of(kept, newer.layout, newer.reads)


@cache
def _newer_than(_version: str) -> ScriptSet:
    """The version is the key of the cache, because a known bug may replace the shipped scripts."""
    shipped = bundle.shipped()
    sources = {name: f"-- another release\n{shipped.scripts[name].source}" for name in CHANGED}
    changed = {
        name: replace(shipped.scripts[name], source=source, sha=bundle._sha_of(source))
        for name, source in sources.items()
    }
    return bundle._set_of(shipped.scripts | changed, shipped.layout, shipped.reads)
