"""Describes an upgrade that is not finished, for the status, the console and `simpul scripts activate`."""

from collections.abc import Sequence
from typing import NamedTuple

import msgspec
from simpul.common.output.shell_command import shell_command

from simpul_server.store.lua_build.lua_header import SYNTAX_ERROR

FIX_SCRIPT = "Fix the script, and restart the nodes."
_SCRIPT_PAGE = "docs/operate/change-script.md#read-an-error"
_PAGE = "docs/operate/upgrade.md#an-unfinished-upgrade"
_ACTIVATE = "`simpul scripts activate`"


class Installation(NamedTuple):
    name: str
    url: str
    votes: bool
    script_set: str | None
    """None if the node is unreachable."""
    load_error: str = ""
    """Why Redis has not loaded that set, if the node has reported a reason."""


class UnfinishedUpgrade(msgspec.Struct):
    """A node is installed with other scripts than the active ones."""

    detail: str
    """How far the upgrade is."""
    action: str
    """What finishes it."""
    page: str = _PAGE
    """Path of a page with more information. Each node serves it."""


def unfinished_upgrade(nodes: Sequence[Installation], activations: Sequence[str]) -> UnfinishedUpgrade | None:
    """`activations` are the sets that have been active. The last one still is."""
    installed = {node.script_set for node in nodes if node.script_set}
    if not activations or installed <= {activations[-1]}:
        return None
    for node in nodes:
        if node.script_set and node.load_error.startswith(SYNTAX_ERROR):
            detail = f"The script set {node.script_set} on {node.name} has a {node.load_error}."
            return UnfinishedUpgrade(f"{detail} {activations[-1]} stays active.", FIX_SCRIPT, _SCRIPT_PAGE)
    if obstacle := activation_obstacle(nodes):
        return UnfinishedUpgrade(f"The script set {activations[-1]} is active. {obstacle.detail}", obstacle.action)
    (version,) = installed
    detail = f"All nodes have the script set {version} installed, but {activations[-1]} is active."
    if version in activations:
        action = f"Run {_ACTIVATE}, unless you rolled the scripts back: then install the release of the active set."
        return UnfinishedUpgrade(detail, action)
    return UnfinishedUpgrade(detail, f"Run {_ACTIVATE}. Until then, features and fixes in the new scripts are missing.")


def activation_obstacle(nodes: Sequence[Installation]) -> UnfinishedUpgrade | None:
    """None if all nodes are known to have the same script set installed."""
    names_by_set: dict[str, list[str]] = {}
    details, actions = [], []
    for node in sorted(nodes):
        if node.script_set:
            names_by_set.setdefault(node.script_set, []).append(node.name)
        elif node.votes:
            details.append(f"The voter {node.name} is unreachable from the leader, so its release is unknown.")
            actions.append(f"Start {node.name}, or replace it.")
        else:
            details.append(f"The learner {node.name} is unreachable from the leader, so its release is unknown.")
            command = shell_command("simpul members remove", node.url)
            actions.append(f"Start {node.name}, or if it is gone, run `{command}`.")
    if len(names_by_set) > 1:
        sets = "; ".join(f"{version} on {', '.join(names)}" for version, names in names_by_set.items())
        details.append(f"The nodes have different script sets installed: {sets}.")
        actions.append("Install the same release on all nodes.")
    if not details:
        return None
    return UnfinishedUpgrade(" ".join(details), " ".join([*actions, f"Then run {_ACTIVATE}."]))
