"""Says what a job waits for, and why a kicked job does not run now."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

import msgspec

from simpul.cli.output import compact, echo
from simpul.cli.queue_commands.queue_options import status_for_hint
from simpul.common.output.wording import in_utc
from simpul.error import SimpulError

if TYPE_CHECKING:
    from simpul.api_types import Found, Step
    from simpul.blocking.topic import Topic
    from simpul.queue.key_limits import KeyLimits
    from simpul.queue.topic_status import TopicStatus

_EXPLAINED_MAX = 100
"""The most ids of one kick that are explained. Each may take a request."""


def describe_wait(step: Step) -> str:
    until = f", until {in_utc(step.until_ms / 1000)}" if step.until_ms else ""
    if step.children:
        return f"children {compact(step.name)}: {step.children.count} in {step.children.topic}"
    if step.state == "sleeping":
        return f"{'backoff of step' if step.failure else 'sleep'} {compact(step.name)}{until}"
    return f"signal {' or '.join(map(compact, step.signals or [step.name]))}{until}"


def explain_kick(source: Topic, ids: list[str], kicked: int) -> int:
    """Prints what still holds these jobs. Returns how many are delayed by their key, which a kick does not count."""
    status = status_for_hint(source)
    if status is None:
        return 0
    jobs = _find_all(source, ids)
    pending = [job for job in jobs if job.state in ("ready", "delayed", "waiting", "inflight")]
    rate_held = 0
    for job in pending:
        waits = ", ".join(map(describe_wait, _lasting_waits(job)))
        if waits:
            echo(f"simpul: {job.id} goes on waiting, because a kick does not end its wait: {waits}", err=True)
        elif job.state == "waiting":
            echo(f"simpul: {job.id} does not run now: it waits for {_blocker_of(job)}", err=True)
        elif job.state != "inflight" and (why := _hold_of_key(source, status, job.message.key)):
            rate_held += job.state == "delayed"
            echo(f"simpul: {job.id} {why}", err=True)
    if (kicked or pending) and status.consume_paused:
        echo(f"simpul: deliveries of {source.name} are paused, so no job starts until you resume them", err=True)
    return rate_held


def _hold_of_key(source: Topic, status: TopicStatus, key: str | None) -> str | None:
    """Says how an ordering key holds back its messages, if it does."""
    if not key:
        return None
    limits: KeyLimits = {}
    with suppress(SimpulError):  # the kick has succeeded, and this is only for a hint
        limits = source.key_limits(key).get(key, {})
    if "paused_for" in limits:
        return f"does not run now: its ordering key {compact(key)} is paused. `simpul queue resume --key` ends that"
    if "key_rate" in limits or status.settings.get("key_rate"):
        return "runs only when key_rate allows it. A kick does not lift that limit"
    return None


def ids_to_explain(source: Topic, given_ids: tuple[str, ...]) -> list[str]:
    """Leaves out the messages that have neither an ordering key nor a wait, which saves a request for each.

    Call it before the kick, because a peek shows the waits only of delayed jobs.
    """
    from simpul.api_types import PeekedPage, PeekRequest  # noqa: PLC0415
    from simpul.transport.call import call  # noqa: PLC0415

    ids = list(dict.fromkeys(given_ids))[:_EXPLAINED_MAX]
    if len(ids) == 1:
        return ids
    request = PeekRequest(topic=source.name, subscription=source.subscription, ids=ids, max=len(ids), describe=True)
    try:
        page = msgspec.json.decode(source._client._call(call(request, is_optional=True)).body, type=PeekedPage)
    except (SimpulError, msgspec.DecodeError):  # a hint must not prevent the kick
        return []
    plain = {peeked.id for peeked in page.messages if not (peeked.message.key or peeked.waits)}
    return [job_id for job_id in ids if job_id not in plain]


def _find_all(source: Topic, ids: list[str]) -> list[Found]:
    from simpul.api_types import FindRequest, Found  # noqa: PLC0415
    from simpul.errors import MessageUnknown  # noqa: PLC0415
    from simpul.transport.call import call  # noqa: PLC0415

    jobs = []
    for job_id in ids:
        request = FindRequest(id=job_id, topic=source.name, subscription=source.subscription, step_results=False)
        try:
            jobs.append(msgspec.json.decode(source._client._call(call(request, is_optional=True)).body, type=Found))
        except MessageUnknown:
            continue
        except (SimpulError, msgspec.DecodeError):  # the kick has succeeded, and a hint must not change the exit code
            break
    return jobs


def _lasting_waits(job: Found) -> list[Step]:
    steps = job.journal.steps if job.journal else []
    open_steps = [step for step in steps if step.state in ("sleeping", "waiting")]
    return [step for step in open_steps if not step.until_ms or step.until_ms > job.now_ms]


def _blocker_of(job: Found) -> str:
    if job.awaits:
        return f"the job {job.awaits.id} in {job.awaits.topic}"
    if job.message.key:
        return f"earlier jobs, such as those of its ordering key {compact(job.message.key)}"
    return "its batch or for cleanups"
