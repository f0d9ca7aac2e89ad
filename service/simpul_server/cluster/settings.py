"""Change a setting of the whole cluster."""

from typing import Annotated, Literal

import msgspec

from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import STORES_NOTHING
from simpul_server.api.operation import Example, operation
from simpul_server.api.response_guarantees import DECIDED
from simpul_server.api.scope import Need
from simpul_server.cluster.fields import DECISION_ERRORS, RequestId
from simpul_server.decisions.authority import Authority
from simpul_server.decisions.replicated.commands import ChangeSetting
from simpul_server.limits import INTEGER_MAX

ClusterSettingName = Literal[
    "snapshot_entries", "outcomes_kept", "quarantine", "delegation_ms", "owner_silent_ms", "lock_history"
]
"""Settings that apply to all nodes at once."""


class SettingRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which setting to change."""

    name: ClusterSettingName
    """Name of the setting."""
    value: Annotated[int, msgspec.Meta(ge=0, le=INTEGER_MAX)]
    """New value of the setting."""
    request_id: RequestId | None = None


class SettingChanged(msgspec.Struct):
    """The setting is changed."""

    ok: Literal[True]
    """Always true."""
    name: str
    """Name of the setting."""
    value: int
    """New value of the setting."""


@operation(
    DECIDED,
    name="changeClusterSetting",
    memory=STORES_NOTHING,
    needs=(Need("cluster:operate"),),
    errors=DECISION_ERRORS,
    examples=(Example({"name": "snapshot_entries", "value": 4096}, SettingChanged(True, "snapshot_entries", 4096)),),
)
async def settings(authority: Authority, request: SettingRequest, caller: Caller) -> SettingChanged:
    """Change a setting of the whole cluster, on all nodes at once, without a restart."""
    command = ChangeSetting(request.name, request.value)
    result = await authority.member.decisions.propose(command, request.request_id, by=caller.access.key_id)
    return SettingChanged(True, result["name"], result["value"])
