"""`simpul keys`: manages API keys. The secret of a key is created here, and only its digest is sent to the cluster."""

import json
import time
from typing import Any

import click
from simpul.common.seconds import duration_s

from simpul_server.api.scope import VERBS
from simpul_server.cli.common import ListingGroup, Misuse, json_option, note
from simpul_server.cli.node_requests import Node, from_each, node_option, urls_by_name
from simpul_server.cli.table import table, when

_QUERY_TIMEOUT_S = 2.0
_SCOPES = "\n".join(
    f"  {verb}{'' if verb.startswith('cluster') else ':PREFIX':8} {about}" for verb, about in VERBS.items()
)


class _Duration(click.ParamType[int]):
    """A duration such as 90d, in seconds."""

    name = "duration"

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> int:
        seconds = round(duration_s(str(value)) or 0)
        if not seconds:
            self.fail(f"{value!r} is not a time with its unit, such as 30m, 12h or 90d", param, ctx)
        return seconds


DURATION = _Duration()


@click.group(cls=ListingGroup, epilog=f"\b\nScopes:\n{_SCOPES}")
def keys() -> None:
    """Manage API keys. Without a command, list them.

    This uses the key in SIMPUL_KEY, else the root key, which is derived from the cluster secret.
    """


@keys.command("list")
@node_option
@json_option
def list_keys(node: Node, as_json: bool) -> None:
    """List the keys."""
    page = node.get("/access/keys")
    if as_json:
        click.echo(json.dumps(page, indent=2))
        return
    rows = [("id", "name", "allows", "made", "ends")]
    for key in page["keys"]:
        ends = when(key["expires_at_ms"]) if key["expires_at_ms"] else "never"
        rows.append((key["key_id"], key["name"], " ".join(key["allow"]), when(key["created_at_ms"]), ends))
    click.echo("\n".join(table(rows)) if page["keys"] else "no keys yet: simpul keys create NAME --allow SCOPE")
    if not page["are_enforced"]:
        note("this node does not require a key: run simpul keys enforce to require one")


@keys.command()
@click.argument("name")
@click.option(
    "--allow",
    "scopes",
    multiple=True,
    required=True,
    metavar="SCOPE",
    help="Permission of the key, such as queue:publish:orders/. Can be given several times.",
)
@click.option(
    "--expires",
    type=DURATION,
    help="Lifetime of the key, such as 90d. Without it, the key is valid until it is revoked.",
)
@click.option("--tenant", help="Tenant whose quotas apply to the key.")
@node_option
@json_option
def create(
    *,
    name: str,
    scopes: tuple[str, ...],
    expires: int | None,
    tenant: str | None,
    node: Node,
    as_json: bool,
) -> None:
    """Make a key for the client NAME, and show it. It cannot be shown again.

    \b
    Example:
      simpul keys create billing --allow queue:publish:orders/ --allow lock:use:billing/
    """
    from simpul_server.access.credential import Credential  # noqa: PLC0415

    for scope in scopes:
        if scope.endswith("*"):
            note(f"{scope} is for names that begin with a *, which is no wildcard. Did you mean {scope.rstrip('*')}?")
        elif any(verb in scope.partition(":")[2] for verb in VERBS):
            note(f"{scope} is one scope with a long prefix. For several, give --allow several times")
    made, ends_at_ms = Credential.make(), _ends_at_ms(expires)
    node.post(
        "/access/create-key",
        name=name,
        digest=made.digest.hex(),
        allow=list(scopes),
        tenant=tenant,
        expires_at_ms=ends_at_ms,
    )
    _show(str(made), made.key_id, ends_at_ms, as_json)


@keys.command()
@click.argument("key_id", metavar="ID")
@click.option(
    "--keep-old", type=DURATION, default="1h", show_default=True, help="Time for which the old key stays valid."
)
@click.option("--expires", type=DURATION, help="Lifetime of the new key, such as 90d. Default: that of the old key.")
@node_option
@json_option
def rotate(*, key_id: str, keep_old: int, expires: int | None, node: Node, as_json: bool) -> None:
    """Make a new key with the same permissions as the key ID, and show it. Both are valid for a while."""
    from simpul_server.access.credential import Credential  # noqa: PLC0415

    made, ends_at_ms = Credential.make(), _ends_at_ms(expires or _lifetime_s(node, key_id))
    node.post(
        "/access/rotate-key",
        key_id=key_id,
        digest=made.digest.hex(),
        expires_at_ms=ends_at_ms,
        old_expires_at_ms=_ends_at_ms(keep_old),
    )
    _show(str(made), made.key_id, ends_at_ms, as_json)


@keys.command()
@click.argument("key_id", metavar="ID")
@node_option
def revoke(key_id: str, node: Node) -> None:
    """Revoke a key. Every connected node refuses it within a second."""
    node.post("/access/revoke-key", key_id=key_id)
    click.echo(f"{key_id} is revoked")


@keys.command()
@click.option("--off", is_flag=True, help="Stop requiring a key from callers on this machine.")
@click.option("--yes", is_flag=True, help="Do not ask for confirmation, even if callers without a key will be refused.")
@node_option
def enforce(*, off: bool, yes: bool, node: Node) -> None:
    """Require a key from all clients, even those on the same machine as a node. First lists the clients that still use
    none.
    """
    if not off:
        _confirm_enforcement(node, is_agreed=yes)
    node.post("/access/enforce-keys", enforce=not off)
    click.echo("nodes no longer require a key from local clients" if off else "every request needs a key now")


def _confirm_enforcement(node: Node, *, is_agreed: bool) -> None:
    """Lists the callers without a key, and asks for confirmation. Raises Misuse if no key exists yet."""
    listing = node.get("/access/keys")
    if not listing["keys"]:
        raise Misuse("there are no keys yet, so every client would be cut off: simpul keys create NAME --allow SCOPE")
    nodes = urls_by_name(node, _QUERY_TIMEOUT_S)
    pages = from_each(node, nodes.values(), "/access/keys", _QUERY_TIMEOUT_S)
    rows = [("node", "address", "requests", "latest", "ago")]
    for name, url in nodes.items():
        clients = pages[url]["without_key"] if pages[url] else listing["without_key_by_node"].get(url)
        if clients is None:
            note(f"{name} does not respond: its clients are unknown")
        for client in clients or ():
            ago = f"{client['ago_ms'] / 1000:.0f} s"
            rows.append((name, client["address"], str(client["requests"]), client["latest"], ago))
    if len(rows) == 1:
        return
    click.echo("These clients send no key and will be refused:")
    click.echo("\n".join(table(rows)))
    if is_agreed:
        return
    # It asks only about the clients of nodes that this shell reaches at their own URLs.
    if any(page and page["without_key"] for page in pages.values()):
        click.confirm("Refuse them?", abort=True)
    else:
        note("to admit them again, run `simpul keys enforce --off` beside a node")


def _lifetime_s(node: Node, key_id: str) -> int | None:
    """The original lifetime of a key; None if it had no expiry."""
    for key in node.get("/access/keys")["keys"]:
        ends_at_ms = key["first_expires_at_ms"]
        if key["key_id"] == key_id and ends_at_ms:
            return int(ends_at_ms - key["created_at_ms"]) // 1000
    return None


def _ends_at_ms(after_s: int | None) -> int:
    return round((time.time() + after_s) * 1000) if after_s else 0


def _show(key: str, key_id: str, ends_at_ms: int, as_json: bool) -> None:
    if as_json:
        click.echo(json.dumps({"key_id": key_id, "key": key}))
        return
    click.echo(key)
    end = f", or it expires {when(ends_at_ms)}" if ends_at_ms else ""
    note(f"this is shown once. Clients send it in SIMPUL_KEY; `simpul keys revoke {key_id}` revokes it{end}")
