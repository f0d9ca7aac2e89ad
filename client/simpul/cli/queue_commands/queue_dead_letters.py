"""The commands of `simpul queue` that group, redrive and remove dead letters; purge takes other messages, too."""

from __future__ import annotations

import re
import sys
from contextlib import suppress
from typing import TYPE_CHECKING

import click
from click.core import ParameterSource

from simpul.cli.options import json_option, require_input, url_option
from simpul.cli.output import compact, echo, one_line
from simpul.cli.queue_commands.queue_options import check_topic_name, subscription_option, topic_of
from simpul.common.output.terminal_text import escaped
from simpul.common.output.wording import counted, in_utc
from simpul.error import SimpulError

if TYPE_CHECKING:
    from simpul.blocking.topic import Topic
    from simpul.cli.queue_commands.queue_hints import PrintedHints
    from simpul.queue.redrive import Skipped
    from simpul.queue.topic_admin import RestingState
    from simpul.queue.topic_status import TopicStatus

_REDRIVEN_MAX = 1000
_REASONS_SHOWN = 5
id_option = click.option("--id", "ids", multiple=True, help="Id of a message. Can be given several times.")
key_option = click.option("--key", help="Only the messages with exactly this ordering key.")
group_option = click.option(
    "--group", type=str.lower, metavar="TEXT", help="Only the dead letters of this group of `simpul queue dead`."
)


@click.command()
@click.argument("topic")
@subscription_option
@url_option
@json_option
def dead(topic: str, subscription: str | None, url: str | None, as_json: bool) -> None:
    """Group the dead letters of TOPIC by their error, the largest group first.

    Each line begins with the name of a group, for --group of `redrive` and `purge`.
    """
    from simpul.cli.queue_commands.queue_hints import PrintedHints  # noqa: PLC0415
    from simpul.queue.topic_admin import dead_groups  # noqa: PLC0415

    source, hints = topic_of(topic, subscription, url), PrintedHints()
    groups, others = source._client._run(dead_groups(source, hints))
    if not groups and not hints.has_named_other_queue:
        check_topic_name(source)
    for group in groups:
        if as_json:
            echo(compact(group._asdict()))
        else:
            why = one_line(f"{group.reason}: {group.error}" if group.error else group.reason)
            letters = str(group.letters).rjust(len(str(groups[0].letters)))
            echo(f"{group.group}  {letters}  {why} (last: {group.ids[0]}, {in_utc(group.last_at)})")
    if others:
        echo(f"simpul: {counted(others, 'more dead letter')} in no group above", err=True)


@click.command()
@click.argument("topic")
@click.option(
    "--max",
    "most",
    type=click.IntRange(1, _REDRIVEN_MAX),
    default=_REDRIVEN_MAX,
    show_default=True,
    help="Maximum number of messages. A --group or --key is redriven whole unless you give it.",
)
@click.option(
    "--to", help="Topic to which the messages are sent. By default, each goes back to the topic where it died."
)
@id_option
@click.option("--reason", help="Only dead letters with this reason, such as max_deliveries.")
@group_option
@key_option
@click.option("--force", is_flag=True, help="Include overtaken letters, and letters of unread signals.")
@click.option("--restart", is_flag=True, help="Run durable jobs from their beginning, without their stored steps.")
@subscription_option
@url_option
def redrive(
    topic: str,
    most: int,
    to: str | None,
    ids: tuple[str, ...],
    reason: str | None,
    group: str | None,
    key: str | None,
    force: bool,
    restart: bool,
    subscription: str | None,
    url: str | None,
) -> None:
    """Make dead letters ready again, and print how many.

    This includes messages that a worker rejected. To leave them out, use --reason max_deliveries. A letter is
    skipped if a later message of its ordering key has overtaken it.

    \b
    Examples:
      simpul queue redrive mails
      simpul queue redrive mails --id order-7
      simpul queue redrive mails --group 3f1c0a9be274
      simpul queue redrive webhooks --key customer-7
    """
    from simpul.cli.queue_commands.queue_hints import PrintedHints  # noqa: PLC0415
    from simpul.queue.redrive import Redrive  # noqa: PLC0415

    if sum(map(bool, (ids, reason, group is not None, key is not None))) > 1:
        raise click.UsageError("give only one of --id, --reason and --group, or --key")
    source = topic_of(topic, subscription, url)
    has_max = click.get_current_context().get_parameter_source("most") != ParameterSource.DEFAULT
    if has_max and most < len(set(ids)):
        raise click.UsageError("--max is below the number of ids: give only the ids to redrive")
    if (ids or group is not None or key is not None) and not has_max:
        most = sys.maxsize
    reports: list[Skipped] = []
    hints = PrintedHints(ids)
    requests = Redrive(source, to, restart, hints, force=force)
    count = source._client._run(requests.run(most, ids or None, reason, group, reports.append, key=key))
    has_left_letters = bool(reports or requests.staying)  # then the group exists, and needs no hint
    print_count(source, count, None if has_left_letters else group, hints)
    for total, jobs in reports:
        for job in jobs:
            echo(f"simpul: skipped {job.id}: {job.detail}", err=True)
        needs_restart = any(job._needs_restart for job in jobs)
        advice = ". With --restart, jobs run from their beginning" if needs_restart else ""
        if any(job._needs_force for job in jobs):
            advice += ". With --force, letters run whatever has happened since"
        echo(f"simpul: {counted(total, 'job')} skipped{advice}", err=True)
    matched = count + requests.staying + sum(total for total, _jobs in reports)
    explain_unmatched_ids(ids, matched, "dead letter")
    if reason is not None and not matched:
        _explain_unmatched_reason(source, reason, hints)
    if count == most and not ids and requests.left:
        status = _status_if_allowed(source)
        left = counted(status.dead, "dead letter") if status and status.dead else f"up to {requests.left}"
        echo(f"simpul: stopped at --max {most}, with {left} left", err=True)


@click.command()
@click.argument("topic")
@click.option(
    "--state",
    type=click.Choice(("ready", "delayed", "waiting", "dead", "finished"), case_sensitive=False),
    help="State of the messages. It narrows --id or --key. Without --id, --key or --group, the default is ready.",
)
@id_option
@group_option
@key_option
@subscription_option
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@url_option
def purge(
    topic: str,
    state: RestingState | None,
    ids: tuple[str, ...],
    group: str | None,
    key: str | None,
    subscription: str | None,
    yes: bool,
    url: str | None,
) -> None:
    """Remove all messages in one state, those with an --id or a --key, or a --group of dead letters. Print how many.

    Messages in flight stay: `simpul queue cancel` ends them. Purging the ready messages also removes those that wait
    behind them for an ordering key. After a whole state is purged, standard error shows what is left in the others.
    With --key, finished jobs stay unless --state names them.

    \b
    Examples:
      simpul queue purge mails --state dead
      simpul queue purge mails --id order-7
    """
    from simpul.cli.queue_commands.queue_hints import PrintedHints  # noqa: PLC0415
    from simpul.queue.purge import Purge  # noqa: PLC0415

    if ids and group is not None:
        raise click.UsageError("give --id or --group, not both")
    if key is not None and (ids or group is not None):
        raise click.UsageError("--key cannot be combined with --id or --group")
    if group is not None and state not in (None, "dead"):
        raise click.UsageError(f"a --group has only dead letters: leave out --state {state}")
    source, hints = topic_of(topic, subscription, url), PrintedHints(ids)
    if not yes:
        require_input()
        later = "" if ids else " Any that arrive before you confirm are removed too."
        selection = _describe_purge(source, state, ids, group, key)
        click.confirm(escaped(f"Remove {selection}?{later}"), abort=True, err=True)
    requests = Purge(source, hints)
    count = source._client._run(requests.run(state, ids or None, group, key))
    print_count(source, count, group, hints)
    if not ids and group is None and key is None:
        _report_remaining(source)
    noun = "dead letter" if state == "dead" else f"{state} message" if state else "message"
    explain_unmatched_ids(ids, count + len(requests.inflight), noun)
    for message_id in requests.inflight:
        command = hints.command("cancel", topic=topic, subscription=subscription, ids=(message_id,))
        hints.warning(f"{message_id} is in flight, and stays. To end it: {command}")


def _status_if_allowed(source: Topic) -> TopicStatus | None:
    from simpul.errors import ScopeMissing  # noqa: PLC0415

    try:
        return source.status()
    except ScopeMissing:  # the key of the user may do what was asked, and no more
        return None


def _describe_purge(
    source: Topic, state: RestingState | None, ids: tuple[str, ...], group: str | None, key: str | None
) -> str:
    if key is not None:
        return f"the {state or 'unfinished and dead'} messages of {source.name} with the key {key!r}"
    if group is not None:
        return f"the dead letters of {source.name} in group {group}"
    if ids:
        return f"{', '.join(ids)} from {source.name}{f', if {state}' if state else ''}"
    state = state or "ready"
    selection = f"all messages of {source.name} that are {state}"
    status = _status_if_allowed(source)
    if status is None:
        return f"{selection}, and those that wait behind them" if state == "ready" else selection
    if state != "ready" or not status.ready or not status.waiting:
        return f"{selection} ({getattr(status, state)})"
    # Messages that wait behind a delayed one, or behind one in flight, stay.
    bound = "up to " if status.delayed or status.inflight else ""
    return (
        f"{bound}{status.ready + status.waiting} messages of {source.name}: {status.ready} ready, "
        f"and {bound}{status.waiting} waiting behind them"
    )


def _report_remaining(source: Topic) -> None:
    with suppress(SimpulError):  # the purge has succeeded, and the key of the user may not allow more
        status = source.status()
        counts = {
            "ready": status.ready,
            "delayed": status.delayed,
            "waiting": status.waiting,
            "in flight": status.inflight,
            "dead": status.dead,
            "finished": status.finished,
        }
        if remaining := [f"{count} {state}" for state, count in counts.items() if count]:
            echo(f"simpul: left after the purge: {', '.join(remaining)}", err=True)


def print_count(source: Topic, count: int, group: str | None, hints: PrintedHints) -> None:
    echo(count)
    if not count and not hints.has_named_other_queue:
        check_topic_name(source)
        if group is not None:
            command = hints.command("dead", topic=source.name, subscription=source.subscription)
            hints.warning(f"no dead letter of group {group} was found. To list the groups: {command}")


def explain_unmatched_ids(ids: tuple[str, ...], matched: int, noun: str) -> None:
    distinct = dict.fromkeys(ids)
    if matched >= len(distinct):
        return
    unmatched = counted(len(distinct) - matched, "id")
    echo(f"simpul: {unmatched} matched no {noun}. `simpul queue find` shows the state of a message", err=True)
    for given in distinct:
        if given != given.strip():
            echo(f"simpul: --id {given!r} begins or ends with white space, which counts as part of the id", err=True)
        elif re.search(r"[,;\s]", given):
            echo(f"simpul: --id {given!r} counts as one id. For several ids, repeat --id", err=True)


def _explain_unmatched_reason(source: Topic, reason: str, hints: PrintedHints) -> None:
    from simpul.queue.topic_admin import dead_groups  # noqa: PLC0415

    hint = f"simpul: no dead letter has exactly the reason {reason!r}"
    with suppress(SimpulError):  # a hint must not change the exit code
        groups, _ = source._client._run(dead_groups(source, hints))
        if reasons := list(dict.fromkeys(group.reason for group in groups)):
            hint += f". Reasons in this topic include {', '.join(map(repr, reasons[:_REASONS_SHOWN]))}"
    echo(hint, err=True)


COMMANDS = (dead, redrive, purge)
