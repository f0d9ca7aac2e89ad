"""The commands of `simpul queue` that are about jobs, their workers and their schedules."""

from __future__ import annotations

import sys
from textwrap import indent
from typing import TYPE_CHECKING

import click
import msgspec

from simpul.cli.data_input import has_pending_input, single_value
from simpul.cli.options import Seconds, client, json_option, url_option
from simpul.cli.output import as_line, compact, echo, one_line
from simpul.cli.queue_commands.job_waits import describe_wait, explain_kick, ids_to_explain
from simpul.cli.queue_commands.queue_dead_letters import explain_unmatched_ids, key_option, print_count
from simpul.cli.queue_commands.queue_options import check_topic_name, subscription_option, topic_of
from simpul.common.arguments.spelling import is_typo_of
from simpul.common.output.wording import in_utc
from simpul.error import SimpulError
from simpul.queue.cron import step_warning

if TYPE_CHECKING:
    from collections.abc import Mapping

    from simpul.api_types import Step
    from simpul.blocking.topic import Topic
    from simpul.tasks.history import JobEvent

_ENDED = ("done", "cancelled", "expired", "dead")
_LABEL_WIDTH = 12
_OVERCOME = " (overcome)"
EXIT_PENDING = 3


@click.command()
@click.argument("topic")
@click.argument("message_id", metavar="ID")
@click.option("--wait", type=Seconds(may_be_endless=True), help="Seconds to wait for its end.")
@subscription_option
@url_option
@json_option
def find(
    topic: str, message_id: str, wait: float | None, subscription: str | None, url: str | None, as_json: bool
) -> None:
    """Show one message: its state, attempts, what it awaits, run times of steps, progress, result, error and history.

    The history has the failed attempts of the job and of its steps, and its signals.

    With --wait, the exit code is 0 if it is done, 1 if it has ended in another way, and 3 if it has not ended.

    \b
    Examples:
      simpul queue find mails order-7
      simpul queue find images job-3 --wait 60 --json | jq .result
    """
    from simpul.api_types import Found  # noqa: PLC0415
    from simpul.cli.queue_commands.queue_hints import PrintedHints  # noqa: PLC0415
    from simpul.queue.hints import elsewhere_in  # noqa: PLC0415
    from simpul.queue.topic_admin import found  # noqa: PLC0415
    from simpul.tasks.history import history_of  # noqa: PLC0415
    from simpul.tasks.jobs import finding  # noqa: PLC0415

    source = topic_of(topic, subscription, url)
    hints = PrintedHints([message_id])
    with hints.exit_if_unknown():
        response = source._client._run(finding(source, message_id, wait or 0))
    state, ahead, message = found(response, msgspec.Raw)
    signals = _awaited_signals(response) if state == "delayed" else []
    awaited = list(map(describe_wait, _open_steps(response))) if state == "delayed" else []
    run_ms = {step.name: step.run_ms for step in _steps(response) if step.run_ms}
    run_times = [f"{compact(name)}: {ms / 1000:.3f} s" for name, ms in run_ms.items()]
    history = history_of(msgspec.json.decode(response, type=Found))
    if as_json:
        of_steps = {"awaited_signals": signals, "run_ms": run_ms, "history": history}
        echo(compact({"state": state, "ahead": ahead, **message._asdict(), **of_steps}))
    else:
        limit = message.max_deliveries
        facts = {
            "state": f"{state}, cancelling" if message.is_cancelling else state,
            "awaits": ("\n" + " " * _LABEL_WIDTH).join(awaited) or None,
            "ahead": ahead,
            "parent": _parent_in(message.headers),
            "cleanup of": message.headers.get("cleanup-of"),
            "key": message.key,
            "priority": message.priority or None,
            "batch": message.batch,
            "attempts": f"{message.attempts} of {limit}" if limit else message.attempts,
            "worker": message.consumer,
            "started": message.delivered_at and in_utc(message.delivered_at),
            "ended": (ended_at := message.finished_at or message.died_at) and in_utc(ended_at),
            "run times": ("\n" + " " * _LABEL_WIDTH).join(run_times) or None,
            "data": compact(message.data),
            "progress": None if message.progress is None else compact(message.progress),
            "result": None if message.result is None else compact(message.result),
            "reason": message.reason,
            "error": message.error and one_line(message.error) + _overcome_mark(state, history),
            "history": ("\n" + " " * _LABEL_WIDTH).join(map(_describe_event, history)) or None,
        }
        for name, value in facts.items():
            if value is not None:
                echo(f"{name:<{_LABEL_WIDTH}}{value}")
        if message.traceback:
            echo(indent(message.traceback.rstrip(), "    "))
    hints.elsewhere(elsewhere_in(response))
    if wait is not None and state != "done":
        sys.exit(1 if state in _ENDED else EXIT_PENDING)


def _overcome_mark(state: str, history: list[JobEvent]) -> str:
    """Follows the job's last error."""
    attempts = [event for event in history if event.kind == "attempt"]
    return _OVERCOME if state == "done" or (attempts and attempts[-1].is_overcome) else ""


def _describe_event(event: JobEvent) -> str:
    if event.kind == "signal":
        text = f"signal {compact(event.name)}: {one_line(compact(event.data))}"
    elif event.kind == "misfit":
        text = f"postponed for code that fits: {one_line(event.error or '')}"
    elif event.kind == "rerun":
        text = f"rerun from {f'step {compact(event.name)}' if event.name else 'the beginning'}"
    else:
        step = f" of step {compact(event.name)}" if event.kind == "step" else ""
        text = f"attempt {event.attempt}{step} failed: {one_line(event.error or '')}"
    return f"{in_utc(event.at)}  {text}{_OVERCOME if event.is_overcome else ''}"


def _parent_in(headers: Mapping[str, str]) -> str | None:
    if "parent-id" not in headers or "parent-topic" not in headers:
        return None
    parent = f"{headers['parent-id']} in {headers['parent-topic']}"
    subscription = headers.get("parent-subscription")
    return f"{parent}, subscription {subscription}" if subscription else parent


@click.command()
@click.argument("topic")
@click.argument("job_id", metavar="ID")
@click.option("--after", metavar="ITEM", help="Continue after the item with this id, which --json shows.")
@subscription_option
@url_option
@json_option
def stream(
    topic: str, job_id: str, after: str | None, subscription: str | None, url: str | None, as_json: bool
) -> None:
    """Follow what a job emits, until it ends.

    Strings are printed as they are, and other values as lines of JSON. Gaps and void output are reported on the
    standard error. The exit code is 1 if the job has not ended as done.

    \b
    Example:
      simpul queue stream chats chat-7
    """
    from simpul.cli.queue_commands.stream_output import StreamPrinter  # noqa: PLC0415
    from simpul.tasks.stream import StreamReader  # noqa: PLC0415

    source = topic_of(topic, subscription, url)
    reader, printer = StreamReader(source, job_id, after), StreamPrinter(as_json=as_json)
    try:
        while items := source._client._run(reader.next_items()):
            for item in items:
                printer.show(item)
    finally:
        printer.end_line()


def _steps(response: bytes) -> list[Step]:
    from simpul.api_types import Found  # noqa: PLC0415

    journal = msgspec.json.decode(response, type=Found).journal
    return journal.steps if journal else []


def _open_steps(response: bytes) -> list[Step]:
    return [step for step in _steps(response) if step.state in ("sleeping", "waiting")]


def _awaited_signals(response: bytes) -> list[str]:
    waits = [step for step in _open_steps(response) if step.state == "waiting" and not step.children]
    return list(dict.fromkeys(name for step in waits for name in step.signals or [step.name]))


@click.command()
@click.argument("topic")
@click.argument("job_id", metavar="ID")
@click.argument("name")
@click.argument("data", required=False)
@click.option(
    "--numbered", is_flag=True, help="Add it to the job's queue of NAME, for job.receive(), as Job.send() does."
)
@subscription_option
@url_option
def signal(
    topic: str, job_id: str, name: str, data: str | None, numbered: bool, subscription: str | None, url: str | None
) -> None:
    """Send the signal NAME to a job, before or while the job waits for it.

    DATA is null by default, and - reads the standard input. Text that is not JSON is sent as a string. The exit code is
    1 if the job will not get the signal.

    \b
    Example:
      simpul queue signal orders order-7 approved '{"by": "ops"}'
    """
    from simpul.cli.queue_commands.queue_hints import PrintedHints  # noqa: PLC0415
    from simpul.tasks import jobs  # noqa: PLC0415

    source = topic_of(topic, subscription, url)
    value = None if data is None else single_value(data)
    hints = PrintedHints([job_id])
    with hints.exit_if_unknown():
        request = jobs.signal_request(source, job_id, name, value, numbered=numbered)
        is_stored = source._client._run(jobs.send_signal(source, request, hints))
    if not is_stored:
        raise SimpulError(
            f"{job_id} will not get the signal {compact(name)}: it has an earlier signal of this name, its wait has "
            "timed out, or it has ended.",
            "`simpul queue find` shows its state.",
        )
    echo(f"{job_id}: signal {compact(name)} sent")
    if data is None and has_pending_input():
        echo(
            "simpul: the signal's data is null, and the standard input was not read. Give - as DATA to send the input, "
            "or null to avoid this warning",
            err=True,
        )
    if not numbered and (meant := _similar_awaited_signal(source, job_id, name)):
        advice = "send it with --numbered" if meant.startswith(f"{name} #") else "send it too"
        echo(f"simpul: {job_id} still awaits {compact(meant)}. If you meant that signal, {advice}", err=True)


def _similar_awaited_signal(source: Topic, job_id: str, name: str) -> str | None:
    """The awaited signal of which `name` may be a misspelling. None also if the job cannot be looked up."""
    from simpul.api_types import FindRequest  # noqa: PLC0415
    from simpul.transport.call import call  # noqa: PLC0415

    request = FindRequest(id=job_id, topic=source.name, subscription=source.subscription)
    try:
        awaited = _awaited_signals(source._client._call(call(request, is_optional=True)).body)
    except (SimpulError, msgspec.DecodeError):  # the signal is stored, and the API key may allow no more than that
        return None
    if name in awaited:
        return None
    similar = (candidate for candidate in awaited if candidate.startswith(f"{name} #") or is_typo_of(name, candidate))
    return next(similar, None)


@click.command()
@click.argument("topic")
@click.argument("ids", metavar="[ID]...", nargs=-1)
@click.option(
    "--key", help="All unfinished and dead jobs with this ordering key, except cleanups and their descendants."
)
@click.option("--dry-run", is_flag=True, help="Show what --key would cancel, and change nothing.")
@subscription_option
@url_option
def cancel(
    topic: str, ids: tuple[str, ...], key: str | None, dry_run: bool, subscription: str | None, url: str | None
) -> None:
    """Cancel messages in any state, so that they are never delivered again. A worker that runs one is asked to stop.

    The exit code is 1 if an ID is unknown or had ended before, or if --key cannot read a job's ancestors.

    \b
    Examples:
      simpul queue cancel images job-3
      simpul queue cancel orders --key customer-7 --dry-run
    """
    from simpul.cli.queue_commands.cancel_by_key import cancel_by_key  # noqa: PLC0415
    from simpul.cli.queue_commands.queue_hints import PrintedHints  # noqa: PLC0415
    from simpul.cli.queue_commands.redriven_copies import report_copies  # noqa: PLC0415
    from simpul.errors import MessageUnknown  # noqa: PLC0415
    from simpul.queue.topic_admin import cancel_state  # noqa: PLC0415

    if bool(ids) == (key is not None):
        raise click.UsageError("give either IDs or --key")
    if ids and dry_run:
        raise click.UsageError("--dry-run applies only to --key")
    source, has_failed = topic_of(topic, subscription, url), False
    if key is not None:
        has_failed = not cancel_by_key(source, key, dry_run=dry_run)
    shared_hints = PrintedHints()
    for message_id in ids:
        hints = PrintedHints([message_id])
        try:
            state = source._client._run(cancel_state(source, message_id, hints))
        except MessageUnknown as error:
            hints.unknown(error)
            shared_hints.warning("if a job died and was redriven with --to, a copy may still run there under a new id")
            has_failed = True
            continue
        if state in ("cancelled", "cancelling"):
            echo(f"{message_id}: {'cancelled' if state == 'cancelled' else 'its worker is asked to stop'}")
        else:
            echo(f"simpul: {message_id} is not cancelled: it was {state} before.", err=True)
            has_failed = True
    if ids:
        report_copies(source, ids)
    sys.exit(int(has_failed))


@click.command()
@click.argument("topic")
@click.argument("ids", metavar="[ID]...", nargs=-1)
@click.option("--id", "option_ids", multiple=True, help="Another way to give an ID. Can be given several times.")
@key_option
@subscription_option
@url_option
def kick(
    topic: str,
    ids: tuple[str, ...],
    option_ids: tuple[str, ...],
    key: str | None,
    subscription: str | None,
    url: str | None,
) -> None:
    """Make delayed messages ready now, and print how many. It needs at least one ID, or --key.

    This does not end a sleep or a wait of a durable job: that job is counted, runs, and is delayed again. Ordering
    keys, rates and pauses apply, too. For the first 100 IDs, standard error says what still holds a job.

    \b
    Example:
      simpul queue kick mails reminder-7
    """
    from simpul.cli.queue_commands.queue_hints import PrintedHints  # noqa: PLC0415
    from simpul.queue.kick import delayed_ids, kicking  # noqa: PLC0415

    ids += option_ids
    if ids and key is not None:
        raise click.UsageError("give either IDs or --key")
    if not ids and key is None:
        raise click.UsageError("give the IDs of the messages, or --key. `simpul queue peek --state delayed` lists them")
    source, hints = topic_of(topic, subscription, url), PrintedHints(ids)
    if key is not None:
        ids = tuple(source._client._run(delayed_ids(source, key, hints)))
    explained = ids_to_explain(source, ids) if ids else []
    count = source._client._run(kicking(source, ids, hints))
    print_count(source, count, None, hints)
    rate_held = explain_kick(source, explained, count)
    explain_unmatched_ids(ids, count + rate_held, "delayed message")


@click.command()
@click.argument("topic")
@click.argument("name", metavar="BATCH")
@url_option
@json_option
def batch(topic: str, name: str, url: str | None, as_json: bool) -> None:
    """Show how many jobs of a batch have ended. `simpul queue find` names the batch of a job."""
    from simpul.queue.topic_admin import batch_state  # noqa: PLC0415

    found = client(url)._run(batch_state(topic, name))
    if as_json:
        echo(compact(found))
        return
    then = f", then {found['then_id']}" if found["then_id"] else ""
    ended = found["total"] - found["pending"]
    echo(f"{found['state']}: {ended} of {found['total']} ended, {found['failed']} failed{then}")


@click.command()
@click.argument("topic", required=False)
@url_option
@json_option
def workers(topic: str | None, url: str | None, as_json: bool) -> None:
    """List the workers of all topics or of TOPIC, and the jobs that each is running."""
    found = client(url).workers(topic)
    if not found:
        echo("simpul: no worker has reported. Programs that only consume are not listed", err=True)
    for worker in found:
        if as_json:
            echo(compact({**worker._asdict(), "running": [job._asdict() for job in worker.running]}))
            continue
        host = f" on {worker.host}" if worker.host else ""
        subscription = f" (subscription {worker.subscription})" if worker.subscription else ""
        busy = f"{len(worker.running)}{f' of {worker.concurrency}' if worker.concurrency else ''} busy"
        echo(f"{worker.name}{host}: {', '.join(worker.topics)}{subscription}, {busy}")
        for job in worker.running:
            echo(f"  {job.topic} {job.id}: attempt {job.attempt}, for {job.duration:.0f} s")


@click.command()
@click.argument("topic")
@url_option
@json_option
def schedules(topic: str, url: str | None, as_json: bool) -> None:
    """List the schedules of TOPIC."""
    source = topic_of(topic, None, url)
    found = source.schedules()
    if not found:
        check_topic_name(source)
    for schedule in found:
        if as_json:
            echo(compact({**schedule._asdict(), "next_at": schedule.next_at and schedule.next_at.timestamp()}))
        else:
            when = f"{schedule.cron} {schedule.time_zone}" if schedule.cron else f"every {schedule.every:g} s"
            next_at = f"next {in_utc(schedule.next_at.timestamp())}" if schedule.next_at else "paused"
            echo(f"{schedule.name}, {when}, {next_at}: {as_line(schedule.data)}")
        if warning := step_warning(schedule.cron or ""):
            echo(f"simpul: the schedule {schedule.name}: {warning}", err=True)


@click.command("run-schedule")
@click.argument("topic")
@click.argument("name")
@url_option
def run_schedule(topic: str, name: str, url: str | None) -> None:
    """Publish the message of the schedule NAME now, and print its id. The next time of the schedule stays as it is."""
    echo(topic_of(topic, None, url).run_schedule(name))


@click.command()
@click.argument("topic")
@click.argument("name")
@url_option
def unschedule(topic: str, name: str, url: str | None) -> None:
    """Remove the schedule NAME of TOPIC. The messages that it has published stay."""
    if not topic_of(topic, None, url).unschedule(name):
        raise click.ClickException(f"{topic!r} has no schedule {name!r}. `simpul queue schedules` lists them.")


COMMANDS = (find, stream, signal, cancel, kick, batch, workers, schedules, run_schedule, unschedule)
