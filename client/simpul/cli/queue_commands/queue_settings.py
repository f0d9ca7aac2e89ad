"""The commands of `simpul queue` about a topic as a whole: its settings, its status and its pauses."""

from __future__ import annotations

import math
from contextlib import suppress
from typing import TYPE_CHECKING, Any

import click

from simpul.cli.options import Seconds, json_option, url_option
from simpul.cli.output import as_line, compact, echo
from simpul.cli.queue_commands.queue_options import (
    check_topic_name,
    status_for_hint,
    subscription_option,
    topic_of,
    warn_if_wrong_topic,
)
from simpul.common.output.wording import counted
from simpul.error import SimpulError

if TYPE_CHECKING:
    from simpul.blocking.topic import Topic
    from simpul.queue.key_limits import KeyLimits

_WORDS_FOR_NOTHING = ("none", "null", "nil", "undefined", "false", "off", "''", '""')


@click.command()
@click.argument("topic")
@click.argument("changes", metavar="[NAME=VALUE]...", nargs=-1)
@subscription_option
@url_option
@json_option
def settings(topic: str, changes: tuple[str, ...], subscription: str | None, url: str | None, as_json: bool) -> None:
    """Change settings of TOPIC, and print all that are set. NAME= resets one to its default.

    The names are those of the Python client. Times are seconds, or have a unit.

    \b
    Examples:
      simpul queue settings api rate=20 per=1m key_rate=2
      simpul queue settings images keep=1h max_length=
    """
    requested = dict(map(_change, changes))
    source = topic_of(topic, subscription, url)
    if requested:
        source.configure(**requested)
    dead_letter_topic = requested.get("dead_letter_topic") or ""
    if dead_letter_topic.lower() in _WORDS_FOR_NOTHING:
        echo(
            f"simpul: dead letters now go to a topic named {dead_letter_topic!r}. "
            "To reset the setting, write dead_letter_topic= without a value",
            err=True,
        )
    found = source.status()
    warn_if_wrong_topic(topic, found)
    if as_json:
        echo(compact(found.settings))
        return
    for name, value in found.settings.items():
        echo(f"{name:<19}{_with_unit(value)}")


def _change(text: str) -> tuple[str, Any]:
    """The name and the value of a setting. The names of the HTTP API are accepted too, with milliseconds."""
    from simpul.common.arguments.argument_names import meant_by  # noqa: PLC0415
    from simpul.queue.topic_settings import FIELDS  # noqa: PLC0415

    given, has_value, value = (part.strip() for part in text.partition("="))
    given = given.lower().replace("-", "_")
    name = {field: name for name, field in FIELDS.items()}.get(given, given)
    if name not in FIELDS:
        raise click.UsageError(f"{given} is not a setting{meant_by(given, FIELDS)}. These are: {', '.join(FIELDS)}")
    if not has_value:
        raise click.UsageError(f"write {given}=VALUE, or {given}= for its default")
    if not value or name in ("overflow", "dead_letter_topic", "saga_wait"):
        return name, value or None
    if name == "key_hold":
        return name, value.lower().replace("-", "_")
    try:
        if FIELDS[name].endswith("_ms"):
            return name, Seconds().convert(f"{value}ms" if name != given and value.isdecimal() else value, None, None)
        return name, int(value)
    except click.BadParameter as error:
        raise click.UsageError(f"{given}: {error.message}") from None
    except ValueError:
        raise click.UsageError(f"{given}: {value!r} is not an integer") from None


@click.command("key-limits")
@click.argument("topic")
@click.argument("key", required=False)
@click.argument("changes", metavar="[NAME=VALUE]...", nargs=-1)
@subscription_option
@url_option
@json_option
def key_limits(
    topic: str, key: str | None, changes: tuple[str, ...], subscription: str | None, url: str | None, as_json: bool
) -> None:
    """Change the limits of the ordering key KEY, and print them. Without KEY, print those of all keys that have any.

    The names are key_concurrency and key_rate. NAME= resets one, so that the setting of TOPIC applies. Keys that
    `simpul queue pause --key` or a job has paused are printed too.

    \b
    Examples:
      simpul queue key-limits exports acme key_concurrency=8 key_rate=
      simpul queue key-limits exports
    """
    from simpul.queue.key_limits import NAMES  # noqa: PLC0415

    requested = dict(map(_change, changes))
    if others := requested.keys() - NAMES:
        raise click.UsageError(f"{min(others)} is a setting of the whole topic. A key has: {', '.join(NAMES)}")
    if key is not None and key.replace("-", "_").startswith(tuple(f"{name}=" for name in NAMES)):
        raise click.UsageError(f"name the key before its limits: simpul queue key-limits TOPIC KEY {key}")
    source = topic_of(topic, subscription, url)
    if key is not None and requested:
        source.configure_key(key, **requested)
    found = source.key_limits(key)
    if as_json:
        echo(compact({name: _as_json(limits) for name, limits in found.items()}))
        return
    if not found:
        warn_if_wrong_topic(topic, source.status())
    for name, limits in found.items():
        echo(f"{as_line(name)}  {' '.join(_in_words(limit, value) for limit, value in limits.items())}")


def _as_json(limits: KeyLimits) -> dict[str, object]:
    """JSON has no infinity, so `paused_for` is left out if a pause has no end."""
    finite = {name: value for name, value in limits.items() if value != math.inf}
    return finite | {"paused": True} if "paused_for" in limits else finite


def _in_words(limit: str, value: Any) -> str:
    if limit != "paused_for":
        return f"{limit}={value}"
    return "paused until it is resumed" if value == math.inf else f"paused for {math.ceil(value)} s"


@click.command()
@click.argument("topic")
@subscription_option
@url_option
@json_option
def status(topic: str, subscription: str | None, url: str | None, as_json: bool) -> None:
    """Show how many messages TOPIC has in each state, how many consumers wait, and the settings.

    \b
    Example:
      simpul queue status mails
    """
    found = topic_of(topic, subscription, url).status()
    if as_json:
        echo(compact(found._asdict()))
        return
    warn_if_wrong_topic(topic, found)
    for name, count in found._asdict().items():
        if name == "expired" and not count:
            continue
        if isinstance(count, int) and not isinstance(count, bool):
            echo(f"{name:<12}{count}")
    if found.oldest_age is not None:
        echo(f"{'oldest':<12}{found.oldest_age:.0f} s")
    if found.ready_age is not None:
        echo(f"{'ready age':<12}{found.ready_age:.0f} s")
    paused = [
        what for what, is_paused in (("publish", found.publish_paused), ("consume", found.consume_paused)) if is_paused
    ]
    if paused:
        echo(f"{'paused':<12}{', '.join(paused)}")
    settings = [f"{name} {_with_unit(value)}" for name, value in found.settings.items() if value not in (None, False)]
    echo(f"{'settings':<12}{', '.join(settings)}")


def _with_unit(value: object) -> str:
    """The value of a setting, with its unit if it is a time."""
    if not isinstance(value, float):
        return as_line(value)
    for seconds, unit in ((86_400, "days"), (3_600, "hours")):
        if value > seconds and value % seconds == 0:
            return f"{value / seconds:g} {unit}"
    return f"{value:g} s"


@click.command()
@click.argument("topic")
@click.option(
    "--only", type=click.Choice(["publish", "consume"], case_sensitive=False), help="What to pause. Default: both."
)
@click.option("--key", help="Pause only the deliveries of this ordering key.")
@click.option("--for", "seconds", type=Seconds(least=0.001), help="With --key: end the pause after this time.")
@subscription_option
@url_option
def pause(
    topic: str, only: str | None, key: str | None, seconds: float | None, subscription: str | None, url: str | None
) -> None:
    """Pause publishing to TOPIC and deliveries from it, until `simpul queue resume`.

    \b
    Examples:
      simpul queue pause mails --only consume
      simpul queue pause webhooks --key acme --for 1h
    """
    from simpul.cli.queue_commands.queue_hints import PrintedHints  # noqa: PLC0415
    from simpul.queue import topic_status  # noqa: PLC0415
    from simpul.queue.hints import elsewhere_in  # noqa: PLC0415

    _check_key_options(key, only)
    if key is None and seconds is not None:
        raise click.UsageError("--for needs --key, because the pause of a whole topic lasts until it is resumed")
    source = topic_of(topic, subscription, url)
    check_topic_name(source)
    if key is not None:
        source.configure_key(key, paused_for=seconds or math.inf)
        return
    response = source._client._call(topic_status.pause(source, only != "consume" or None, only != "publish" or None))
    PrintedHints().elsewhere(elsewhere_in(response.body))


@click.command()
@click.argument("topic")
@click.option(
    "--only", type=click.Choice(["publish", "consume"], case_sensitive=False), help="What to resume. Default: both."
)
@click.option("--key", help="Resume only this ordering key.")
@subscription_option
@url_option
def resume(topic: str, only: str | None, key: str | None, subscription: str | None, url: str | None) -> None:
    """End a pause of TOPIC, or of one ordering key. Its subscriptions and its keys have pauses of their own."""
    from simpul.cli.queue_commands.queue_hints import PrintedHints  # noqa: PLC0415
    from simpul.queue import topic_status  # noqa: PLC0415
    from simpul.queue.hints import elsewhere_in  # noqa: PLC0415

    source, hints = topic_of(topic, subscription, url), PrintedHints()
    _check_key_options(key, only)
    paused_keys = _paused_keys(source, key)
    if key is not None:
        source.configure_key(key, paused_for=None)
        if paused_keys == []:
            hints.warning(f"nothing was resumed, because the key {compact(key)} is not paused")
        return
    before = status_for_hint(source)
    publish = None if only == "consume" else False
    consume = None if only == "publish" else False
    response = source._client._call(topic_status.pause(source, publish, consume))
    hints.elsewhere(elsewhere_in(response.body))
    if before and not (before.publish_paused or before.consume_paused or hints.has_named_other_queue):
        unknown = "" if before.exists else ", which has no messages and no settings: check its name"
        where = topic if subscription is None else f"the subscription {subscription} of {topic}"
        hints.warning(f"nothing was paused in {where}{unknown}")
    elif before and only == "publish" and before.consume_paused and not before.publish_paused:
        hints.warning("nothing was resumed, because only deliveries are paused")
    elif before and only == "consume" and before.publish_paused and not before.consume_paused:
        hints.warning("nothing was resumed, because only publishing is paused")
    if paused_keys and only != "publish":
        still = "is still paused" if len(paused_keys) == 1 else "are still paused"
        command = hints.command("key-limits", topic=topic, subscription=subscription)
        hints.warning(f"{counted(len(paused_keys), 'ordering key')} {still}. To see which: {command}")
    if subscription is None:
        return
    whole_topic = status_for_hint(topic_of(topic, None, url))
    if whole_topic and whole_topic.publish_paused:
        command = hints.command("resume", topic=topic, only="publish")
        hints.warning(f"publishing to {topic} is still paused. To resume it: {command}")


def _check_key_options(key: str | None, only: str | None) -> None:
    if key is not None and only == "publish":
        raise click.UsageError("--only publish does not go with --key, because a paused key still takes messages")


def _paused_keys(source: Topic, key: str | None) -> list[str] | None:
    """For a hint: the paused ordering keys, or only `key`. None if they cannot be read at once."""
    if status_for_hint(source) is not None:
        with suppress(SimpulError):
            return [name for name, limits in source.key_limits(key).items() if "paused_for" in limits]
    return None


COMMANDS = (settings, key_limits, status, pause, resume)
