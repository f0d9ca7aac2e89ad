"""`simpul queue rerun`: runs jobs again, from one of their steps or from the beginning."""

from __future__ import annotations

import sys
from collections import Counter
from datetime import UTC, datetime
from itertools import count
from typing import TYPE_CHECKING

import click

from simpul.cli.options import json_option, url_option
from simpul.cli.output import compact, echo
from simpul.cli.queue_commands.queue_dead_letters import id_option
from simpul.cli.queue_commands.queue_options import (
    check_topic_name,
    moment_of,
    no_match,
    subscription_option,
    topic_of,
)
from simpul.common.output.wording import counted, in_utc

if TYPE_CHECKING:
    from simpul.blocking.topic import Topic
    from simpul.queue.hints import Hints
    from simpul.queue.rerun import RerunJob
    from simpul.queue.topic_admin import FoundState, State

_STEPS_SHOWN = 10
_STATES = ("ready", "delayed", "waiting", "inflight", "dead", "finished", "done", "cancelled", "expired")


@click.command()
@click.argument("topic")
@click.option("--step", metavar="NAME", help="This step and all that were stored after it run again.")
@id_option
@click.option("--search", "text", help="All jobs that `simpul queue search` finds with this text.")
@click.option("--key", help="All jobs with exactly this ordering key. It narrows --search.")
@click.option("--state", type=click.Choice(_STATES, case_sensitive=False), help="Search only in this state.")
@click.option(
    "--stored-before",
    metavar="TIME",
    help="Only jobs that stored the step before this time, such as that of the fix. A repeat is then harmless.",
)
@click.option(
    "--keep-signal", "keep", multiple=True, metavar="NAME", help="A signal that the new run gets. Can be repeated."
)
@click.option(
    "--drop-signal", "drop", multiple=True, metavar="NAME", help="A signal that must be sent again. Can be repeated."
)
@click.option("--dry-run", is_flag=True, help="Show what would run again, and change nothing.")
@subscription_option
@url_option
@json_option
def rerun(
    topic: str,
    step: str | None,
    ids: tuple[str, ...],
    text: str | None,
    key: str | None,
    state: State | FoundState | None,
    stored_before: str | None,
    keep: tuple[str, ...],
    drop: tuple[str, ...],
    dry_run: bool,
    subscription: str | None,
    url: str | None,
    as_json: bool,
) -> None:
    """Run durable jobs again from a step. They keep the results of their earlier steps.

    A rerun repeats all later steps, and undoes none of their effects. Without --step, jobs that are done and still
    kept run again from their beginning.

    The exit code is 1 if no job has the step, or if a skipped job may still have its old result.

    \b
    Examples:
      simpul queue rerun orders --step price --id order-7 --drop-signal approved
      simpul queue rerun orders --step price --search fulfil --stored-before 2026-01-31T09:00Z
      simpul queue rerun webhooks --id event-17
    """
    from simpul.cli.queue_commands.queue_hints import PrintedHints  # noqa: PLC0415
    from simpul.queue.rerun import needing_attention, rerunning  # noqa: PLC0415

    if bool(ids) == (text is not None or key is not None):
        raise click.UsageError("select the jobs with either --id or --search, or with --key")
    if ids and state:
        raise click.UsageError("--state applies only to --search and --key")
    before = None if stored_before is None else moment_of(stored_before)
    if before and before > datetime.now(UTC):
        echo(f"simpul: {in_utc(before.timestamp())} is in the future, so a repeat would rerun the jobs again", err=True)
    source = topic_of(topic, subscription, url)
    hints = PrintedHints(ids)
    selected = list(dict.fromkeys(ids)) or _search(source, text, key, state, hints)
    numbers = count(1)

    def show(job: RerunJob) -> None:
        if as_json:
            echo(compact(job._asdict()))
        else:
            echo(f"[{next(numbers)}/{len(selected)}] {job.id}: {_describe(job, {*keep, *drop}, dry_run)}")

    requests = rerunning(
        source,
        selected,
        step=step,
        keep_signals=keep,
        drop_signals=drop,
        stored_before=before,
        dry_run=dry_run,
        on_job=show,
        hints=hints,
    )
    jobs, dead = source._client._run(requests)
    ending = f"; {counted(dead, 'job')} {'stays' if dead == 1 else 'stay'} dead" if dead else ""
    echo(f"simpul: {_summary(jobs, dry_run)}{ending}", err=True)
    sys.exit(1 if needing_attention(jobs) else 0)


def _search(
    source: Topic, text: str | None, key: str | None, state: State | FoundState | None, hints: Hints
) -> list[str]:
    """The ids of the matches, oldest first, because jobs that have ended rejoin their ordering key in this order."""
    from simpul.queue.search import searching  # noqa: PLC0415

    echo(f"simpul: searching {source.name}", err=True)
    requests = searching(source, text, source._kind, key=key, state=state, limit=sys.maxsize, hints=hints)
    messages = [found.message for found in source._client._run(requests)]
    if not messages:
        check_topic_name(source)
        raise click.ClickException(no_match(source.name, text, key, state))
    messages.sort(key=lambda message: (message.published_at or 0, message.delivered_at or 0, message.id))
    return [message.id for message in messages]


def _describe(job: RerunJob, chosen_signals: set[str], dry_run: bool) -> str:
    if job.reason == "has_signals":
        names = ", ".join(compact(name) for name in job.signals if name not in chosen_signals)
        return f"skipped ({job.reason}). Give --keep-signal or --drop-signal for {names}."
    if job.reason:
        return f"skipped ({job.reason}). {job.detail}"
    names = ", ".join(map(compact, job.steps[:_STEPS_SHOWN])) or "from its beginning"
    more = f" and {job.step_count - _STEPS_SHOWN} more" if job.step_count > _STEPS_SHOWN else ""
    return f"{'would rerun' if dry_run else 'reruns'} {names}{more}"


def _summary(jobs: list[RerunJob], dry_run: bool) -> str:
    reasons = Counter(job.reason for job in jobs)
    summary = f"{counted(reasons.pop(None, 0), 'job')} {'would' if dry_run else 'will'} run again"
    skipped = ", ".join(f"{number} {reason}" for reason, number in reasons.most_common())
    return f"{summary}; skipped: {skipped}" if skipped else summary
