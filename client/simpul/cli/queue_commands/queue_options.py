"""Options and messages that the commands of `simpul queue` share."""

from __future__ import annotations

import re
from contextlib import suppress
from datetime import UTC, datetime
from typing import TYPE_CHECKING

import click
import msgspec

from simpul.cli.options import client
from simpul.cli.output import echo
from simpul.error import SimpulError

if TYPE_CHECKING:
    from simpul.blocking.topic import Topic
    from simpul.queue.topic_status import TopicStatus

UNKNOWN_TOPIC_HINT = "{} has no messages and no settings: check its name."
_ELSEWHERE = (
    "simpul: this applies to the topic {} itself. It has subscriptions, which you select with --subscription: {}"
)
_TIME_EXAMPLE = "2030-01-31T09:00+01:00"
_DATE_AND_SEPARATOR = re.compile(r"\d{4}-?(\d\d-?\d\d|W\d\d-?\d).")
_SHORT_HOUR = re.compile(r"(?<![\d.,:])(?=\d[.:][0-5]\d(?!\d))")
"""The place before an hour with one digit."""
_CLOCK_TIME = re.compile(r"(?<![\d.:])\d\d([.:][0-5]\d){1,2}(?!\d)")
"""HH:MM or HH:MM:SS, with colons or dots. The offset of a zone has the same form."""
_FRACTION_WITHOUT_SECONDS = re.compile(r"(?<![\d.:])\d\d(:?\d\d)?[.,]\d*[1-9]")
"""Python before 3.14 reads a fraction of an hour or a minute as a fraction of a second."""
subscription_option = click.option("--subscription", help="Use this subscription of the topic.")


def moment_of(value: str) -> datetime:
    """A time of ISO 8601, also with dots for colons, or seconds since 1970. Without a zone it is the local time."""
    text = value.strip().upper()
    with suppress(ValueError, OverflowError, OSError):
        # Eight digits are a date.
        if re.fullmatch(r"@\d+(\.\d+)?|\d{9,}(\.\d+)?", text):
            return datetime.fromtimestamp(float(text.removeprefix("@")), UTC)
        date = found[0] if (found := _DATE_AND_SEPARATOR.match(text)) else text
        time = _SHORT_HOUR.sub("0", text.removeprefix(date))
        time = _CLOCK_TIME.sub(lambda clock: clock[0].replace(".", ":"), time)
        moment = datetime.fromisoformat(re.sub(r" ?(UTC|Z)$", "+00:00", date + time))
        if _FRACTION_WITHOUT_SECONDS.search(time):
            echo(f"simpul: {value!r} is read as {moment}. Write a time such as {_TIME_EXAMPLE}", err=True)
        return moment.astimezone(UTC)
    raise click.BadParameter(f"{value!r} is not a time such as {_TIME_EXAMPLE}, or seconds since 1970")


def topic_of(name: str, subscription: str | None, url: str | None) -> Topic:
    """The data of its messages is not decoded, which would round numbers."""
    return client(url).topic(name, msgspec.Raw, subscription=subscription)


def check_topic_name(source: Topic) -> None:
    """Warn if the topic may not be the one that the user means."""
    from simpul.errors import ScopeMissing  # noqa: PLC0415

    with suppress(ScopeMissing):  # the key of the user may do what was asked, and no more
        warn_if_wrong_topic(source.name, source.status())


def status_for_hint(source: Topic) -> TopicStatus | None:
    """The topic's status, or None if it cannot be read at once, for example because the API key may not read it.

    A hint must neither change a command's exit code nor make it wait for retries.
    """
    try:
        return status_without_retries(source)
    except SimpulError:
        return None


def status_without_retries(source: Topic) -> TopicStatus:
    """The topic's status. Raises SimpulError if it cannot be read at once."""
    from simpul.queue.topic_settings import read_topic  # noqa: PLC0415
    from simpul.queue.topic_status import status_of  # noqa: PLC0415

    request = read_topic(source.name, source.subscription).as_optional()
    return status_of(source._client._call(request).body)


def warn_if_wrong_topic(name: str, status: TopicStatus) -> None:
    """Warn about a topic that does not exist, because the name may be wrong, and about one whose messages are in its
    subscriptions.
    """
    if not status.exists:
        echo(f"simpul: {UNKNOWN_TOPIC_HINT.format(name)}", err=True)
    if status.subscriptions:
        echo(_ELSEWHERE.format(name, ", ".join(status.subscriptions)), err=True)


def no_match(topic: str, text: str | None, key: str | None, state: str | None) -> str:
    """Says that a search has found nothing."""
    conditions = (key and f"has the key {key!r}", text and f"contains {text!r}")
    return f"no {f'{state} ' if state else ''}message of {topic} {' and '.join(filter(None, conditions))}"
