"""The base of all groups of commands: it lists them in the help, and passes them their arguments."""

import sys
from collections.abc import Mapping, Sequence
from typing import Any

import click

from simpul.cli.negative_numbers import escape_negative_numbers


class SectionedGroup(click.Group):
    """A group whose help shows the whole first sentence of each command. `sections` puts commands under headings."""

    def __init__(
        self, name: str | None = None, sections: Mapping[str, Sequence[str]] | None = None, **options: Any
    ) -> None:
        super().__init__(name, **options)
        self._sections = sections or {}

    def resolve_command(
        self, ctx: click.Context, args: list[str]
    ) -> tuple[str | None, click.Command | None, list[str]]:
        name, command, words = super().resolve_command(ctx, args)
        if command is not None and not isinstance(command, click.Group):
            words = escape_negative_numbers(command, words)
        return name, command, words

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        commands = {name: self.get_command(ctx, name) for name in self.list_commands(ctx)}
        unlisted = {name: command for name, command in commands.items() if command and not command.hidden}
        width = max(map(len, unlisted), default=0)
        last_heading = "Other commands" if self._sections else "Commands"
        for heading, names in {**self._sections, last_heading: list(unlisted)}.items():
            present = [name for name in names if name in unlisted]
            rows = [(name.ljust(width), unlisted.pop(name).get_short_help_str(sys.maxsize)) for name in present]
            if rows:
                with formatter.section(heading):
                    formatter.write_dl(rows)
