"""`simpul cache audit`: compares the near caches of all nodes with Redis."""

import json
from collections.abc import Mapping
from typing import Any

import click
from simpul.common.output.wording import counted

from simpul_server.cli.common import Failure, OperatorCommand, json_option, note
from simpul_server.cli.node_requests import TIMEOUT_S, Node, from_each, in_container, node_option, urls_by_name
from simpul_server.cli.table import lasting, titled_table
from simpul_server.limits import AUDIT_DEFAULT, AUDIT_MAX

_AUDIT_TIMEOUT_S = 75.0
"""Timeout per node, in seconds. A node watches a stale copy for up to SIMPUL_NEAR_STALE_MS, at most a minute."""


@click.command(cls=OperatorCommand)
@click.option(
    "--sample",
    type=click.IntRange(1, AUDIT_MAX),
    default=AUDIT_DEFAULT,
    show_default=True,
    help="Largest number of copies to check on each node.",
)
@node_option
@json_option
def audit(*, sample: int, node: Node, as_json: bool) -> None:
    """Compare the cached copies of each node with Redis, and watch outdated copies until they are gone.

    The exit code is 1 if an outdated copy could be served for longer than its node's limit, or if a node did not
    respond.
    """
    audits = _audit_all(node, f"/caches/audit?sample={sample}")
    click.echo(json.dumps(audits, indent=2) if as_json else "\n".join(_lines(audits)))
    silent = [name for name, report in audits.items() if report is None]
    broken = [name for name, report in audits.items() if report and report["broken"]]
    if broken and silent:
        note(_no_response(silent, sample))
    if broken:
        raise Failure(f"staleness bound exceeded: {', '.join(broken)} could serve a value for too long after a write")
    if silent:
        raise Failure(_no_response(silent, sample))


def _audit_all(node: Node, path: str) -> dict[str, Any]:
    """The reports by node name. A node that is unreachable at its own URL may be at one that the operator gave."""
    urls = urls_by_name(node)
    found = from_each(node, urls.values(), path, _AUDIT_TIMEOUT_S)
    audits = {name: found[url] for name, url in sorted(urls.items())}
    missing = {name for name, report in audits.items() if report is None}
    if missing and len(node.urls) >= len(urls):  # fewer addresses may be load balancers, which identify no node
        identities = from_each(node, set(node.urls) - set(found), "/health", TIMEOUT_S)
        names = {url: health["node"] for url, health in identities.items() if health and health["node"] in missing}
        audits |= {names[url]: report for url, report in from_each(node, names, path, _AUDIT_TIMEOUT_S).items()}
    return audits


def _no_response(names: list[str], sample: int) -> str:
    return (
        f"{counted(len(names), 'node')} did not respond: {', '.join(names)}. See `simpul status`. If this shell cannot "
        "reach the nodes' own URLs, give --url an address of each node, with commas, or run the audit beside a node:\n"
        + in_container("cache", "audit", "--sample", str(sample))
    )


def _lines(audits: Mapping[str, Any]) -> list[str]:
    rows = [("node", "entries", "sampled", "stale", "oldest", "bound", "over bound")]
    for name, report in audits.items():
        if report is None:
            rows.append((name, *("-",) * 6))
            continue
        oldest = lasting(report["oldest_stale_ms"]) if report["stale"] else "-"
        counts = (str(report["entries"]), str(report["sampled"]), str(report["stale"]))
        rows.append((name, *counts, oldest, lasting(report["bound_ms"]), str(report["broken"])))
    return titled_table(rows)
