"""Shows the sources of one script set."""

import msgspec

from simpul_server.api.read import read
from simpul_server.api.scope import Need
from simpul_server.cluster.fields import Short
from simpul_server.decisions.authority import Authority
from simpul_server.error_registry import ScriptSetUnknown
from simpul_server.store.lua_build.lua_header import Argument


class ShowSetRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which set to show."""

    version: Short
    """Version of the script set."""


class ScriptArgument(msgspec.Struct):
    """One of KEYS or ARGV, as declared in the header of the script."""

    name: str
    """Name of the argument."""
    about: str
    """What it means."""
    repeats: bool
    """Whether it is sent once for each item of a batch."""
    default: str | None = None
    """The value that is sent if none is given; null: a value is required."""


class ScriptSource(msgspec.Struct):
    """One script."""

    sha: str
    source: str
    """The source text."""
    keys: list[ScriptArgument]
    """KEYS, in the order in which `EVALSHA` sends them."""
    args: list[ScriptArgument]
    """ARGV, in the order in which `EVALSHA` sends them."""


class ScriptSetPage(msgspec.Struct):
    """The sources of one script set."""

    version: str
    """Version of the set."""
    layout: int
    """The layout of the data that it writes to Redis."""
    reads: tuple[int, ...]
    scripts: dict[str, ScriptSource]
    """The scripts by name."""


@read(
    "/scripts/{version}",
    name="getScriptSet",
    needs=(Need("cluster:read"),),
    errors=(ScriptSetUnknown,),
    example=ScriptSetPage(
        "3f0c9a1b2d4e",
        2,
        (1, 2),
        {
            "lock.acquire": ScriptSource(
                "2a1f5d0c6b7e8f9a0b1c2d3e4f5a6b7c8d9e0f1a",
                "...",
                [ScriptArgument("fence", "the fence of the partition", False)],
                [],
            )
        },
    ),
    asks_redis=False,
)
async def show_set(authority: Authority, request: ShowSetRequest) -> ScriptSetPage:
    """The sources of one script set."""
    sets = authority.fence.known_sets()
    found = sets.get(request.version)
    if found is None:
        raise ScriptSetUnknown(version=request.version, known=", ".join(sets) or "none")
    sources = {
        name: ScriptSource(script.sha, script.source, _shown(script.keys), _shown(script.args))
        for name, script in found.scripts.items()
    }
    return ScriptSetPage(found.version, found.layout, found.reads, sources)


def _shown(arguments: tuple[Argument, ...]) -> list[ScriptArgument]:
    return [ScriptArgument(*argument) for argument in arguments]
