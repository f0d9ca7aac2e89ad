"""`simpul members`: shows the nodes of the cluster, and changes which of them vote."""

import json
import time
import uuid

import click
from simpul.cli.options import Seconds

from simpul_server.cli.common import Failure, ListingGroup, json_option, note
from simpul_server.cli.node_requests import Node, Refusal, in_container, node_option
from simpul_server.cli.table import table

_RETRY_DELAY_S = 0.5
_TRANSIENT_CODES = ("member_behind", "not_committed", "decision_unknown", "disk_in_use")
"""Error codes after which the command retries."""


@click.group(cls=ListingGroup)
def members() -> None:
    """Manage the nodes of the cluster. Without a command, list them.

    A node joins the cluster when it is started with SIMPUL_JOIN. It serves all requests, but has no vote at first.
    """


@members.command("list")
@node_option
@json_option
def list_members(node: Node, as_json: bool) -> None:
    """List the nodes, and show which of them vote."""
    nodes = node.get("/nodes")["nodes"]
    if as_json:
        click.echo(json.dumps(nodes, indent=2))
        return
    rows = [("node", "role", "reachable", "address")]
    for member in nodes:
        role = "leader" if member["leads"] else "voter" if member["votes"] else "learner"
        reachable = {True: "yes", False: "no", None: "not known"}[member["is_heard"]]
        rows.append((member["name"], role, reachable, member["url"]))
    click.echo("\n".join(table(rows)))
    voters = sum(member["votes"] for member in nodes)
    if voters % 2 == 0:
        note(f"{voters} voters survive no more failures than {voters - 1}: promote or demote one")


@members.command()
@click.argument("member", metavar="URL")
@click.option(
    "--in-place-of", metavar="URL", default="", help="Remove this voter, which will never return, and take its place."
)
@click.option(
    "--wait",
    type=Seconds(0),
    default=60,
    show_default=True,
    help="Seconds to wait until the node has caught up.",
)
@node_option
def promote(*, member: str, in_place_of: str, wait: float, node: Node) -> None:
    """Give the node at URL a vote, once it has caught up.

    \b
    Example, for a host that is permanently lost:
      simpul members promote http://n4:8001 --in-place-of http://n2:8001
    """
    _change(node, wait, "/cluster/promote-node", url=member, in_place_of=in_place_of)
    click.echo(f"{member} votes" + (f" in place of {in_place_of}" if in_place_of else ""))


@members.command()
@click.argument("member", metavar="URL")
@node_option
def demote(member: str, node: Node) -> None:
    """Take the vote away from the node at URL. It continues to serve requests."""
    _change(node, 0, "/cluster/demote-node", url=member)
    click.echo(f"{member} has no vote")


@members.command()
@click.argument("member", metavar="URL")
@node_option
def remove(member: str, node: Node) -> None:
    """Remove the node at URL from the cluster, even if it no longer exists. If it still runs, stop it first."""
    _change(node, 0, "/cluster/remove-node", url=member)
    click.echo(f"{member} is no longer a member")


@members.command()
@click.argument("member", metavar="URL")
@click.argument("to", metavar="NEW_URL")
@click.option("--wait", type=Seconds(0), default=60, show_default=True, help="Seconds to wait for a leader.")
@node_option
def move(*, member: str, to: str, wait: float, node: Node) -> None:
    """Change the address of the node at URL to NEW_URL.

    The node keeps its folder and its vote. Stop it, and start it at the new address with this folder and with the new
    SELF_URL. It does not matter whether you run this command before or after that.

    \b
    Example:
      simpul members move http://n2:8001 http://n7:8001
    """
    _change(node, wait, "/cluster/move-node", url=member, to=to)
    click.echo(f"{member} is now at {to}")


@members.command("replace-disk")
@click.argument("member", metavar="URL")
@click.argument("lost", metavar="LOST_DISK")
@click.option(
    "--wait",
    type=Seconds(0),
    default=60,
    show_default=True,
    help="Seconds to wait until the lost disk has been out of contact for 10 s.",
)
@node_option
def replace_disk(*, member: str, lost: str, wait: float, node: Node) -> None:
    """Let the voter at URL return with an empty data folder. The disk with the id LOST_DISK is rejected permanently.

    Start the node with the empty folder: its /readyz then shows this command with both arguments.
    """
    state = node.get("/raft/state")
    url = _member_url(node, member)
    if state["leader"] is None:  # this may be the refused node itself, which cannot forward the request
        others = [address for address in (*state["peers"], *node.urls[1:]) if address != url]
        node = Node(*others, node.url)
        state = node.get("/raft/state")
    is_refused_node = state["leader"] is None and state["peers"].get(url, {}).get("self", False)
    if is_refused_node:
        other_voter = 1 if state["node"] in ("n1", "simpul-0") else 0
        lines = in_container("members", "replace-disk", url, lost, voter=other_voter)
        note(f"{url} cannot decide this itself. Give --url another node, or run the command beside one:\n{lines}")
    try:
        _send(node, wait, "/cluster/replace-disk", url=url, lost=lost, request_id=uuid.uuid4().hex)
    except Refusal as refusal:
        if is_refused_node and refusal.code == "not_committed":  # whose advice is for a lost majority
            raise Failure("nothing was changed, because no other node was reached") from None
        raise
    click.echo(f"{member} is accepted with an empty folder, and gets the log from the leader")


def _member_url(node: Node, given: str) -> str:
    """An address as nodes have it in SELF_URL. Without a scheme, it gets that of the node that is asked."""
    url = given.strip().rstrip("/")
    return url if not url or "://" in url else f"{node.url.partition('://')[0]}://{url}"


def _change(node: Node, wait_s: float, path: str, **urls: str) -> None:
    _send(node, wait_s, path, **{name: _member_url(node, url) for name, url in urls.items()})


def _send(node: Node, wait_s: float, path: str, **fields: str) -> None:
    """Sends a change and retries it after a transient error. Changes are idempotent."""
    until = time.monotonic() + wait_s
    while True:
        try:
            node.change(path, **fields)
        except Refusal as refusal:
            if refusal.code not in _TRANSIENT_CODES or time.monotonic() > until:
                raise
            time.sleep(_RETRY_DELAY_S)
        else:
            return
