"""`simpul cluster`: copies API keys, tenants and cluster settings to a file, and from it into another cluster."""

import json
import os
import tempfile
import time
from pathlib import Path
from typing import IO, TYPE_CHECKING, Any

import click
import msgspec
from simpul.cli.options import InputFile
from simpul.common.output.wording import counted
from simpul.common.saved_text import text_of

from simpul_server.cli.common import Failure, OperatorGroup, note
from simpul_server.cli.node_requests import Node, node_option

if TYPE_CHECKING:
    from simpul_server.access.export import ClusterExport


@click.group(cls=OperatorGroup)
def cluster() -> None:
    """Export and import what the Raft log holds for you: API keys, tenants and cluster settings."""


@cluster.command()
@click.argument("file", type=click.Path(dir_okay=False, allow_dash=True, path_type=Path))
@node_option
def export(file: Path, node: Node) -> None:
    """Write the keys, tenants and cluster settings to FILE, or with - to standard output.

    The file has the SHA-256 of each key, and no secret. One node is enough, even if the majority is lost.
    """
    document = fetch_export(node)
    text = json.dumps(document, indent=2) + "\n"
    if file == Path("-"):
        click.echo(text, nl=False)
    else:
        try:
            _replace(file, text)
        except OSError as error:
            raise Failure(f"{file} cannot be written: {error.strerror}") from error
    note(f"exported {_summary(len(document['keys']), len(document['tenants']), len(document['settings']))}")


def fetch_export(node: Node) -> Any:
    """Raises Failure."""
    document = node.get("/access/export")
    if not document["cluster_id"]:
        raise Failure(f"the node at {node.url} has not joined a cluster yet: choose another one with --url")
    return document


def _replace(file: Path, text: str) -> None:
    """Writes a private file. An earlier export stays whole if this fails."""
    if file.exists() and not file.is_file():  # such as /dev/stdout
        file.write_text(text, encoding="utf-8")
        return
    file = file.resolve()
    with tempfile.TemporaryDirectory(dir=file.parent) as folder:
        scratch = Path(folder, file.name)
        scratch.touch(mode=0o600)
        scratch.write_text(text, encoding="utf-8")
        os.replace(scratch, file)


@cluster.command("import")
@click.argument("file", type=InputFile())
@node_option
def import_file(file: IO[bytes], node: Node) -> None:
    """Add the keys, tenants and cluster settings in FILE to the cluster. Programs can then use their old keys.

    Nothing is removed, and keys that exist or have expired are skipped, so an interrupted import can be repeated. A key
    that was revoked after the export becomes valid again.
    """
    document = _parse(file)
    known = {key["digest"] for key in fetch_export(node)["keys"]}
    now_ms = time.time() * 1000
    keys = [key for key in document.keys if key.digest not in known and not 0 < key.expires_at_ms <= now_ms]
    for tenant in document.tenants:
        _send(node, f"the tenant {tenant.tenant!r}", "/access/set-tenant", msgspec.structs.asdict(tenant))
    for key in keys:
        _send(node, f"the key {key.name!r}", "/access/create-key", msgspec.structs.asdict(key))
    for name, value in document.settings.items():
        _send(node, f"the setting {name!r}", "/cluster/settings", {"name": name, "value": value})
    if document.are_keys_enforced:  # last, because this command itself may have no key
        _send(node, "the enforcement of keys", "/access/enforce-keys", {"enforce": True})
    skipped = len(document.keys) - len(keys)
    rest = f"; skipped {counted(skipped, 'key')} that existed or had expired" if skipped else ""
    note(f"imported {_summary(len(keys), len(document.tenants), len(document.settings))}{rest}")
    if not document.keys:
        note(
            "this export has no API keys. If the cluster had keys, an earlier export may have them: "
            "import the cluster.json of an earlier backup, such as one in a folder backup.N"
        )


def _parse(file: IO[bytes]) -> "ClusterExport":
    from simpul_server.access.export import FORMAT, ClusterExport  # noqa: PLC0415

    try:
        found = json.loads(text_of(file.read()))
        if isinstance(found, dict) and isinstance(version := found.get("format"), int) and version > FORMAT:
            raise Failure(f"the file has format {version}, and this release reads {FORMAT}: use the one that wrote it")
        return msgspec.convert(found, ClusterExport)
    except (ValueError, msgspec.ValidationError) as error:
        raise Failure(f"the file is not one of `simpul cluster export` ({error}). Nothing was imported") from None


def _send(node: Node, what: str, path: str, fields: dict[str, Any]) -> None:
    try:
        node.post(path, **fields)
    except Failure as failure:
        raise Failure(f"the import stopped at {what}, and can be repeated: {failure.message}") from None


def _summary(keys: int, tenants: int, settings: int) -> str:
    return f"{counted(keys, 'key')}, {counted(tenants, 'tenant')}, {counted(settings, 'setting')}"
