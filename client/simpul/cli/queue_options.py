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

if TYPE_CHECKING:
    from simpul.blocking.topic import Topic
    from simpul.queue.topic_status import TopicStatus

_UNKNOWN = "simpul: {} has no messages and no settings: check its name."
_ELSEWHERE = (
    "simpul: this applies to the topic {} itself. It has subscriptions, which you select with --subscription: {}"
)
subscription_option = click.option("--subscription", help="Use this subscription of the topic.")


def moment_of(value: str) -> datetime:
    """A time of ISO 8601, or seconds since 1970. Without a zone it is the local time."""
    text = value.strip().upper()
    with suppress(ValueError, OverflowError, OSError):
        # Eight digits are a date.
        if re.fullmatch(r"@\d+(\.\d+)?|\d{9,}(\.\d+)?", text):
            return datetime.fromtimestamp(float(text.removeprefix("@")), UTC)
        return datetime.fromisoformat(re.sub(r" ?(UTC|Z)$", "+00:00", text)).astimezone(UTC)
    raise click.BadParameter(f"{value!r} is not a time such as 2030-01-31T09:00+01:00, or seconds since 1970")


def topic_of(name: str, subscription: str | None, url: str | None) -> Topic:
    """The data of its messages is not decoded, which would round numbers."""
    return client(url).topic(name, msgspec.Raw, subscription=subscription)


def check_topic_name(source: Topic) -> None:
    """Warn if the topic may not be the one that the user means."""
    from simpul.errors import ScopeMissing  # noqa: PLC0415

    with suppress(ScopeMissing):  # the key of the user may do what was asked, and no more
        warn_if_wrong_topic(source.name, source.status())


def warn_if_wrong_topic(name: str, status: TopicStatus) -> None:
    """Warn about a topic that does not exist, because the name may be wrong, and about one whose messages are in its
    subscriptions.
    """
    if not status.exists:
        echo(_UNKNOWN.format(name), err=True)
    if status.subscriptions:
        echo(_ELSEWHERE.format(name, ", ".join(status.subscriptions)), err=True)


def in_utc(at_s: float) -> str:
    return f"{datetime.fromtimestamp(at_s, UTC):%Y-%m-%d %H:%M:%S} UTC"


def counted(count: int, noun: str) -> str:
    return f"{count} {noun}{'' if count == 1 else 's'}"
