"""The effect of each command on the state: pure functions `(state, command, place) -> Outcome`, with one file for each
topic.

The same commands in the same order must give the same state on every node. So this code may not read a clock, a random
source, a setting of this node, or anything else that differs between nodes. `place` is the command's place in the log.
"""

from collections.abc import Callable
from typing import Any

from simpul_server.decisions.replicated.commands import (
    ActivateScripts,
    AdoptData,
    AnnounceLongestLease,
    AssignPartitions,
    BeginGeneration,
    ChangeSetting,
    ChoosePrimary,
    CreateKey,
    EnforceKeys,
    ExpireLeases,
    ForceRelease,
    ForgetNode,
    FoundCluster,
    KeepInSync,
    Outcome,
    Place,
    RaiseGeneration,
    RegisterNode,
    ReleaseGroup,
    RemoveTenant,
    ReplaceDisk,
    ResumeNode,
    RevokeKey,
    RotateKey,
    SetTenant,
    StageScripts,
    SuspendNode,
)
from simpul_server.decisions.replicated.rules import (
    access,
    forced_releases,
    generations,
    group,
    in_sync,
    membership,
    owners,
    script_sets,
    settings,
    suspensions,
)
from simpul_server.decisions.replicated.state import State

Rule = Callable[[State, Any, Place], Outcome]

RULES: dict[type[Any], Rule] = {
    FoundCluster: membership.found,
    RegisterNode: membership.register,
    ReplaceDisk: membership.replace_disk,
    ForgetNode: membership.forget,
    SuspendNode: suspensions.suspend,
    ExpireLeases: suspensions.expire_leases,
    ResumeNode: suspensions.resume,
    ChangeSetting: settings.change,
    RaiseGeneration: generations.raise_generation,
    BeginGeneration: in_sync.begin_generation,
    KeepInSync: in_sync.keep,
    ChoosePrimary: group.choose_primary,
    ReleaseGroup: group.release_group,
    AdoptData: generations.adopt,
    AnnounceLongestLease: generations.announce_longest_lease,
    StageScripts: script_sets.stage,
    ActivateScripts: script_sets.activate,
    AssignPartitions: owners.assign,
    ForceRelease: forced_releases.force_release,
    CreateKey: access.create_key,
    RotateKey: access.rotate_key,
    RevokeKey: access.revoke_key,
    EnforceKeys: access.enforce_keys,
    SetTenant: access.set_tenant,
    RemoveTenant: access.remove_tenant,
}
