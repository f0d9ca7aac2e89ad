"""Makes a script set known to the cluster."""

from base64 import b64decode
from typing import Annotated

import msgspec

from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import DECIDED
from simpul_server.api.scope import Need
from simpul_server.cluster.fields import DECISION_ERRORS, RequestId, Short
from simpul_server.decisions.authority import Authority
from simpul_server.error_registry import FieldInvalid, FieldMissing, ScriptSetNotInstalled, ScriptSetTooLarge
from simpul_server.scripts.fields import DECIDED_EXAMPLE, ScriptSetNamed
from simpul_server.store.lua_build import bundle

_PACKED_CHARS_MAX = 1 << 20


class StageRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which set to stage."""

    version: Short | None = None
    """The version of the scripts in the installation of some node of the cluster. Required without `packed`."""
    request_id: RequestId | None = None
    packed: Annotated[str, msgspec.Meta(max_length=_PACKED_CHARS_MAX)] | None = None
    """The packed set in base64, instead of `version`. Only its version is used: some node must have the set."""


@operation(
    DECIDED,
    name="stageScripts",
    memory=STORES_NOTHING,
    needs=(Need("cluster:operate"),),
    errors=(*DECISION_ERRORS, ScriptSetNotInstalled, ScriptSetTooLarge),
    examples=(Example({"version": "3f0c9a1b2d4e"}, DECIDED_EXAMPLE),),
)
async def stage(authority: Authority, request: StageRequest, caller: Caller) -> ScriptSetNamed:
    """Make a script set known to the cluster. Every node loads it into Redis, but no node uses it yet."""
    version = request.version or _version_of(request.packed)
    await authority.script_sources.stage(version, request.request_id, by=caller.access.key_id)
    return ScriptSetNamed(True, version)


def _version_of(packed: str | None) -> str:
    if packed is None:
        raise FieldMissing(field="version")
    try:
        return bundle.unpack(b64decode(packed, validate=True)).version
    except ValueError:
        raise FieldInvalid(field="packed", reason="is not a packed script set in base64") from None
