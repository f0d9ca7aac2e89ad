"""A *backup* is a replica with `replica-priority 0`, which no automatic failover promotes.

It stays out of the in-sync set unless the minimum needs it. Promoting it by hand counts as a possible loss.
"""

from collections.abc import Collection, Iterable, Mapping

from simpul_server.decisions.replicated.commands import InSync, Replica
from simpul_server.store.durability.replica_probe import Probe

BACKUPS_REMEMBERED = 16


def without_spare_backups(
    replicas: Collection[Replica], probes: Mapping[str, Probe], members: Collection[str], minimum: int
) -> list[Replica]:
    """Keeps only as many backups as the minimum needs, first those whose address is among the `members` already."""
    backups = [replica for replica in replicas if probes.get(replica.address, Probe()).is_backup]
    others = [replica for replica in replicas if replica not in backups]
    backups.sort(key=lambda backup: (backup.address not in members, backup.address))
    needed = max(0, minimum - sum(not replica.standing.is_excused for replica in others))
    return others + backups[:needed]


def backup_run_ids(before: InSync | None, probes: Iterable[Probe], members: Iterable[Replica]) -> tuple[str, ...]:
    """The latest backups outside the set. Behind one address, this tells a detached backup from a successor."""
    earlier = before.backup_run_ids if before else ()
    connected = [probe.run_id for probe in probes if probe.is_backup and probe.run_id]
    in_sync = {member.known_run_id for member in members}
    run_ids = [run_id for run_id in dict.fromkeys((*earlier, *connected)) if run_id not in in_sync]
    return tuple(run_ids[-(BACKUPS_REMEMBERED + len(connected)) :])
