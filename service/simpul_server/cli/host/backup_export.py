"""Chooses the export for a backup: that of the cluster that owns the data in Redis.

Voters that have lost their disks found a new cluster, which responds with another id and without API keys.
"""

import json
import os
import shutil
import time
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple

from simpul_server.cli.cluster import fetch_export
from simpul_server.cli.common import Failure, note
from simpul_server.cli.host.backup_folder import EXPORT_FILE, Backup
from simpul_server.cli.node_requests import Node, NodeAway, Refusal
from simpul_server.decisions.replicated.cause_flags import CauseFlags, parse_flags


class WrittenExport(NamedTuple):
    shortfall: str
    """Why the backup is incomplete; empty if it is complete."""
    cluster_id: str = ""
    """The owner of the data; empty if no node responded."""
    emptied_at_s: Sequence[float] = ()
    """When that cluster found a partition empty."""


@dataclass(frozen=True, slots=True)
class NodeView:
    """What one node reports about its cluster and Redis."""

    export: dict[str, Any]
    exported_at_s: float
    generations: Sequence[tuple[float, CauseFlags]]
    """When and why each began. A cluster that has never used Redis has none."""
    is_ready: bool
    has_leader: bool
    foreign_owner: str
    """The other cluster whose data the node finds in Redis, if any."""

    @property
    def cluster_id(self) -> str:
        return str(self.export["cluster_id"])


def write_export(urls: Sequence[str], target: Path, earlier: Sequence[Backup], *, has_redis: bool) -> WrittenExport:
    """Raises Failure if the backup would have no contents."""
    views, failures = [], []
    for url in dict.fromkeys(urls):
        try:
            view = _fetch_view(Node(url))
        except Failure as failure:
            failures.append(failure)
            continue
        views.append(view)
        if view.is_ready and view.has_leader:
            break  # its cluster has both the data and a majority
    exported = [backup for backup in earlier if backup.export]
    if views:
        return _write_export_of_owner(views, target, exported)
    if not has_redis:
        raise failures[0]
    return WrittenExport(_carry_over(earlier, target, failures[0]))


def _fetch_view(node: Node) -> NodeView:
    began_at_s = time.time()
    export = fetch_export(node)
    is_ready, foreign_owner = True, ""
    try:
        node.get("/readyz")
    except Refusal as refusal:
        is_ready = False
        if refusal.code == "cluster_foreign":
            foreign_owner = refusal.problem["cluster_id"]
    cluster = node.get("/cluster")
    generations = [(begun["at_ms"] / 1000, parse_flags(begun["why"])) for begun in cluster["generations"]]
    return NodeView(export, began_at_s, generations, is_ready, bool(cluster["leader"]), foreign_owner)


def _find_owner(views: Sequence[NodeView], earlier: Sequence[Backup]) -> tuple[str, bool]:
    """Returns the id of the cluster that owns the data, and whether nodes of another cluster refuse that data."""
    serving = [view.cluster_id for view in views if view.is_ready]
    for view in views:
        if view.foreign_owner and view.cluster_id not in serving:
            return view.foreign_owner, True
    if serving:
        return serving[0], False
    if earlier:
        return earlier[-1].cluster_id, False
    return views[0].cluster_id, False


def _write_export_of_owner(views: Sequence[NodeView], target: Path, earlier: Sequence[Backup]) -> WrittenExport:
    owner, is_refused = _find_owner(views, earlier)
    reason = f"voters have not taken over the data of cluster {owner}. See docs/operate/nodes.md#a-lost-majority"
    members = [view for view in views if view.cluster_id == owner and view.generations]
    if not members:
        saved = [backup for backup in earlier if backup.cluster_id == owner]
        _write(target, saved[-1] if saved else views[0], owner)
        contents = "has the cluster.json of an earlier backup" if saved else "lacks the API keys"
        return WrittenExport(f"it {contents}, because {reason}", owner)

    member = max(members, key=lambda view: view.is_ready)
    unimported = _awaiting_import(member, earlier)
    _write(target, unimported or member, owner)
    if unimported:
        shortfall = (
            "it has the keys, tenants and settings of an earlier backup, because the cluster has adopted its data "
            "without them. Run `simpul cluster import` with this backup's cluster.json"
        )
    else:
        shortfall = reason if is_refused else ""
    emptied_at_s = [at_s for at_s, flags in member.generations if flags.has_empty_partition]
    return WrittenExport(shortfall, owner, emptied_at_s)


def _awaiting_import(member: NodeView, earlier: Sequence[Backup]) -> Backup | None:
    """The backup whose export the cluster has lacked ever since it adopted its data."""
    adopted_at_s = max((at_s for at_s, flags in member.generations if flags.is_adoption), default=0.0)
    if not earlier or earlier[-1].exported_at_s > adopted_at_s:
        return None
    for backup in reversed(earlier):
        section = _main_section(backup.export)
        if section is None:
            continue
        if not member.export[section]:
            return backup
        if section == "keys":
            _warn_if_keys_replaced(member, backup)
        return None
    return None


def _warn_if_keys_replaced(member: NodeView, backup: Backup) -> None:
    """New keys may be meant to replace the old ones, so this only warns."""
    if _digests(member.export).isdisjoint(_digests(backup.export)):
        note(
            "the cluster has none of the API keys from before `simpul adopt`. If clients still use them, "
            f"run `simpul cluster import` with {backup.path / EXPORT_FILE}"
        )


def _digests(export: dict[str, Any]) -> set[str]:
    return {key["digest"] for key in export["keys"]}


def _main_section(export: dict[str, Any]) -> str | None:
    """The most important section that an import would fill. An import skips expired keys."""
    now_ms = time.time() * 1000
    if any(not _is_expired(key, now_ms) for key in export.get("keys", ())):
        return "keys"
    return next((section for section in ("tenants", "settings") if export.get(section)), None)


def _is_expired(key: dict[str, Any], now_ms: float) -> bool:
    expires_at_ms: int = key["expires_at_ms"]  # 0 = never
    return 0 < expires_at_ms <= now_ms


def _write(target: Path, source: NodeView | Backup, owner: str) -> None:
    """The file names the owner of the snapshot, because a restore passes that id to `simpul adopt`."""
    target.write_text(json.dumps(source.export | {"cluster_id": owner}, indent=2) + "\n", encoding="utf-8")
    try:
        os.utime(target, (source.exported_at_s, source.exported_at_s))
    except OSError as error:
        note(f"the time of {target.name} cannot be set, so a later backup may not notice a loss: {error.strerror}")


def _carry_over(earlier: Sequence[Backup], target: Path, failure: Failure) -> str:
    """Copies the previous export, so that `--keep` never deletes the last one. Returns the shortfall."""
    files = [backup.path / EXPORT_FILE for backup in reversed(earlier)]
    if previous := next(filter(Path.exists, files), None):
        shutil.copy2(previous, target)
    export = "the cluster.json of an earlier backup" if previous else "no cluster.json"
    reason = failure.what if isinstance(failure, NodeAway) else failure.message
    return f"it has Redis, but {export}, because {reason}"
