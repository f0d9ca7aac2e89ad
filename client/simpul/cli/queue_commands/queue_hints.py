"""Prints where the messages are that a command has not reached, with the command that reaches them."""

from __future__ import annotations

import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

import click
from click.core import ParameterSource

from simpul.api_types import Elsewhere
from simpul.cli.output import echo
from simpul.cli.queue_commands.queue_options import status_for_hint, topic_of
from simpul.cli.queue_commands.shared_dead_letters import plan_redrive
from simpul.common.output.shell_command import shell_command
from simpul.errors import MessageUnknown
from simpul.queue.hints import Hints, elsewhere_of

_COMMANDS_MAX = 10
_NO_SELECTORS = {"text": None, "key": None, "state": None}


class PrintedHints(Hints):
    """Writes to standard error, and each line once. It needs no scope."""

    def __init__(self, ids: Sequence[str] = ()) -> None:
        """`ids`: the messages that the command names."""
        self._context = click.get_current_context()
        super().__init__(self._context.command.name or "")
        self._ids = ids
        self._printed = set[str]()
        self.has_named_other_queue = False

    def warning(self, text: str | None) -> None:
        if text and text not in self._printed:
            self._printed.add(text)
            echo(f"simpul: {text}", err=True)

    def warning_once(self, text: str | None) -> None:
        self.warning(text)

    def elsewhere(self, found: Elsewhere | None) -> None:
        if found and found.detail not in self._printed:
            self.has_named_other_queue = True
            self.warning(found.detail)
            self._print_commands(found)

    def unknown(self, error: MessageUnknown) -> None:
        echo(f"simpul: {error}", err=True)
        if found := elsewhere_of(error):
            self._print_commands(found)

    @contextmanager
    def exit_if_unknown(self) -> Iterator[None]:
        try:
            yield
        except MessageUnknown as error:
            self.unknown(error)
            sys.exit(1)

    def command(self, name: str, /, **values: Any) -> str:
        """A command of `simpul queue` for the same nodes. `values` are by the names of its parameters."""
        group: Any = self._context.parent and self._context.parent.command
        url = self._given().get("url")
        has_password = url is not None and "@" in url
        return _command_line(group.commands[name], {**values, "url": "URL" if has_password else url})

    def _repeated(self, **changes: Any) -> str:
        """The present command with other values. A purge asks for confirmation again, and `ids` has all ids."""
        return self.command(self.operation, **{**self._given(), "yes": False, "option_ids": (), **changes})

    def _given(self) -> dict[str, Any]:
        source_of = self._context.get_parameter_source
        return {
            name: value
            for name, value in self._context.params.items()
            if source_of(name) == ParameterSource.COMMANDLINE
        }

    def _print_commands(self, found: Elsewhere) -> None:
        commands = [
            self._repeated(subscription=name, ids=tuple(self._ids))
            for name in (found.subscriptions or [])[:_COMMANDS_MAX]
        ]
        if found.dead_letter_topic and found.moved_ids:
            commands += self._for_moved_jobs(found.dead_letter_topic, found.moved_ids)
        elif found.dead_letter_topic:
            commands += self._for_dead_letter_topic(found.dead_letter_topic)
        if found.source_topics:
            commands.append(self.command("peek", **self._own_queue()))
        for command in commands:
            echo(f"  {command}", err=True)

    def _own_queue(self) -> dict[str, Any]:
        return {name: self._context.params[name] for name in ("topic", "subscription")}

    def _for_moved_jobs(self, topic: str, moved_ids: dict[str, str]) -> list[str]:
        ids = tuple(moved_ids.values())
        if self.operation == "kick":
            return [self.command("redrive", topic=topic, ids=ids)]
        if self.operation != "rerun":
            named = {"ids": ids, "message_id": ids[0], "job_id": ids[0]}  # each command has one of these
            return [self._repeated(topic=topic, subscription=None, wait=None, **named, **_NO_SELECTORS)]
        return self._rerun_of_moved_jobs(topic, moved_ids)

    def _rerun_of_moved_jobs(self, topic: str, moved_ids: dict[str, str]) -> list[str]:
        """The commands that redrive and rerun these jobs, and leave the pauses as they are now.

        Publishing must be open during the redrive. Deliveries must be paused until the rerun, or a worker would
        continue a job with its old steps.
        """
        own = self._own_queue()
        statuses = {
            subscription: status_for_hint(topic_of(own["topic"], subscription, self._context.params["url"]))
            for subscription in dict.fromkeys((None, own["subscription"]))
        }
        commands = [self.command("redrive", topic=topic, ids=tuple(moved_ids.values()))]
        for subscription, status in statuses.items():
            if status and status.publish_paused:
                self.warning("publishing is paused. These commands allow it for the redrive, for other publishers too")
                publishing = {**own, "subscription": subscription, "only": "publish"}
                commands = [self.command("resume", **publishing), *commands, self.command("pause", **publishing)]
        commands.append(self._repeated(ids=tuple(moved_ids), dry_run=False, **_NO_SELECTORS))
        own_status = statuses[own["subscription"]]
        if own_status is None:
            self.warning("the topic's pauses could not be read. If deliveries must stay paused, omit the last command")
        elif own_status.consume_paused:
            return commands
        return [self.command("pause", **own, only="consume"), *commands, self.command("resume", **own, only="consume")]

    def _for_dead_letter_topic(self, topic: str) -> list[str]:
        """Other topics may send their letters there too, so no suggested command removes, diverts or restarts any."""
        given = self._given()
        if self._ids:
            return [self.command("search", topic=topic, text=f"{name}~") for name in self._ids[:_COMMANDS_MAX]]
        if self.operation == "cancel":
            return [self._repeated(topic=topic, subscription=None, dry_run=True)]
        if "text" in given or "key" in given:
            return [self.command("search", topic=topic, text=given.get("text"), key=given.get("key"))]
        if self.operation == "redrive" and given.keys().isdisjoint(("group", "to", "restart")):
            return self._redrive_of(topic)
        return [self.command("peek", topic=topic)]

    def _redrive_of(self, topic: str) -> list[str]:
        """Reaches only the letters of the command's own queue, or says whose it also reaches."""
        params = self._context.params
        dead_letter_topic = topic_of(topic, None, params["url"])
        plan = plan_redrive(dead_letter_topic, params["topic"], params["subscription"], params["reason"])
        self.warning(plan.warning)
        if plan.ids is None:
            return [self._repeated(topic=topic, subscription=None)]
        return [self.command("redrive", topic=topic, ids=plan.ids[: params["most"]])] if plan.ids else []


def _command_line(command: click.Command, values: dict[str, Any]) -> str:
    """Leaves out the values for which the command has no parameter."""
    arguments, options = list[str](), list[str]()
    for parameter in command.params:
        value = values.get(parameter.name or "")
        for item in value if isinstance(value, tuple) else (value,):
            if item is None or item is False:
                continue
            if isinstance(parameter, click.Argument):
                arguments.append(str(item))
            else:
                options += [parameter.opts[0]] if item is True else [parameter.opts[0], str(item)]
    return shell_command(f"simpul queue {command.name}", *arguments, options=options)
