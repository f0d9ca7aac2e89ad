"""Shows the script sets of the cluster, and which one is active."""

from typing import Literal

import msgspec

from simpul_server.api.read import read
from simpul_server.api.scope import Need
from simpul_server.decisions.authority import Authority
from simpul_server.decisions.replicated.state import State
from simpul_server.settings.config import Config

ScriptSetStage = Literal["active", "staged", "former"]
"""`active`: every node uses the set. `staged`: no node uses it yet. `former`: it was active before."""


class ScriptSummary(msgspec.Struct):
    """One script of the active set."""

    sha: str
    """The SHA-1 with which `EVALSHA` calls it."""
    summary: str
    """A short description."""


class ScriptSetState(msgspec.Struct):
    """The state of a script set."""

    state: ScriptSetStage
    """Whether every node uses it (`active`), no node uses it yet (`staged`), or it was active before (`former`)."""
    staged_at_ms: int
    """When it was staged, in milliseconds since 1970."""
    layout: int
    """The layout of the data that it writes to Redis."""
    reads: tuple[int, ...]
    """The layouts that it can read."""
    loaded: str
    """Empty if all Redis primaries of this node have the scripts, else why not."""


class ScriptsPage(msgspec.Struct):
    """The script sets of the cluster."""

    version: str
    """Version of the active set."""
    fence: str
    """The fence that this node uses."""
    shipped: str
    """The version of the set in this node's installation."""
    layout: int
    """The layout of the data in Redis."""
    sets: dict[str, ScriptSetState]
    """The script sets by version."""
    scripts: dict[str, ScriptSummary]
    """The scripts of the active set by name."""
    auto_activates: bool = False
    """Whether this node has `SIMPUL_SCRIPTS_AUTO=1`. As the leader, it then activates the set that all nodes have
    installed, also after a rollback."""


_VERSION = "3f0c9a1b2d4e"


@read(
    "/scripts",
    name="listScriptSets",
    needs=(Need("cluster:read"),),
    example=ScriptsPage(
        version=_VERSION,
        fence=f"1.{_VERSION}",
        shipped=_VERSION,
        layout=2,
        sets={_VERSION: ScriptSetState("active", 1_763_890_000_123, 2, (1, 2), "")},
        scripts={"lock.acquire": ScriptSummary("2a1f5d0c6b7e8f9a0b1c2d3e4f5a6b7c8d9e0f1a", "Acquires a lock.")},
    ),
    asks_redis=False,
)
async def list_sets(authority: Authority, config: Config) -> ScriptsPage:
    """The script sets of the cluster, and the fence it works with."""
    fence, state = authority.fence, authority.member.machine.state
    active = fence.known_sets().get(fence.script_set)
    loaded = fence.loaded()
    return ScriptsPage(
        version=fence.script_set,
        fence=fence.text,
        shipped=authority.shipped.version,
        layout=state.layout,
        sets={
            version: ScriptSetState(
                _stage_of(version, state), stored.staged_at_ms, stored.layout, stored.reads, loaded.get(version, "")
            )
            for version, stored in state.script_sets.items()
        },
        scripts={
            name: ScriptSummary(script.sha, script.summary)
            for name, script in (active.scripts if active else {}).items()
        },
        auto_activates=config.scripts_auto,
    )


def _stage_of(version: str, state: State) -> ScriptSetStage:
    if version == state.script_set:
        return "active"
    return "former" if version in state.activations else "staged"
