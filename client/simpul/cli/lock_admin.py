"""`simpul locks` and `simpul unlock`: show who holds locks, and end a hold as an operator."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING

import click

from simpul.cli.options import client, json_option, url_option
from simpul.cli.output import compact, echo

if TYPE_CHECKING:
    from simpul.lock.lock_admin import ListedLock

_MINUTES_FROM_MS = 120_000


@click.command()
@click.argument("prefix", default="")
@url_option
@json_option
def locks(prefix: str, url: str | None, as_json: bool) -> None:
    """List the locks that are held or waited for, and their holders. Only names that begin with PREFIX are shown.

    \b
    Example:
      simpul locks report
    """
    import msgspec  # noqa: PLC0415

    from simpul.lock.lock_admin import list_locks, locks_page  # noqa: PLC0415

    sp, cursor = client(url), None
    while True:
        page = locks_page(sp._call(list_locks(prefix, cursor)).body)
        if cursor is None and page.forgotten_ms:
            echo(_data_loss_warning(page.forgotten_ms), err=as_json)
        for entry in page.locks:
            echo(compact(msgspec.structs.asdict(entry)) if as_json else _describe(entry))
        cursor = page.cursor
        if cursor is None:
            return


def _data_loss_warning(left_ms: int) -> str:
    ends_at = datetime.now(UTC) + timedelta(milliseconds=left_ms)
    return (
        "Redis lost data. Locks that it forgot are missing here, and their holders may still be working until "
        f"{ends_at:%H:%M:%S} UTC."
    )


def _format_duration(ms: int) -> str:
    return f"{ms // 1000} s" if ms < _MINUTES_FROM_MS else f"{ms // 60_000} min"


def _describe(entry: ListedLock) -> str:
    parts = []
    if entry.owner is not None and entry.expires_in_ms is not None:
        others = f" and {entry.holder_count - 1} more" if entry.holder_count > 1 else ""
        since = "" if entry.held_ms is None else f" for at least {_format_duration(entry.held_ms)}"
        parts.append(
            f"{entry.mode}, held by {entry.owner}{others}{since}, lease ends in {entry.expires_in_ms / 1000:.0f} s"
        )
    if entry.waiter_count:
        since = "" if entry.longest_wait_ms is None else f", the first for {_format_duration(entry.longest_wait_ms)}"
        parts.append(f"waited for by {entry.waiter_count}{since}")
    return f"{entry.resource}: {', '.join(parts)}"


@click.command()
@click.argument("name")
@click.option(
    "--reason", required=True, help="Reason for this. The holder gets it, and it is stored in the log of the cluster."
)
@click.option("--owner", help="End only the hold of this owner, as `simpul locks` shows it.")
@url_option
def unlock(name: str, reason: str, owner: str | None, url: str | None) -> None:
    """Take the lock NAME away from its holders, and print who they were.

    The holder may notice this only when it next renews the lock, and may write until then. Make sure that it has
    stopped.

    \b
    Example:
      simpul unlock report --reason "host-7 is gone"
    """
    from simpul.lock.lock_admin import ended_holds, force_release  # noqa: PLC0415

    for hold in ended_holds(client(url)._call(force_release(name, reason, owner)).body):
        echo(hold.owner)
