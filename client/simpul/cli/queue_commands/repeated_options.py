"""Reports an option that selects jobs and is given several times, because click keeps only its last value."""

from __future__ import annotations

import click

from simpul.cli.negative_numbers import program_position_of, value_counts_of
from simpul.cli.output import echo

_SELECTORS = frozenset(
    ("--group", "--key", "--only", "--reason", "--search", "--state", "--step", "--stored-before", "--subscription")
)
_REFUSED = {("cancel", "--key"), ("rerun", "--key")}
"""The others only warn, because a script may override the option of an alias."""


def check_repeated_selectors(context: click.Context, words: list[str]) -> None:
    """`words` are those behind the name of the context's command. Raises UsageError."""
    if context.command.name == "publish":  # its --key selects nothing
        return
    for option, values in _values_by_option(context.command, words).items():
        if option not in _SELECTORS or len(set(values)) == 1:
            continue
        advice = "Run the command once for each value"
        if (context.command.name, option) in _REFUSED:
            raise click.UsageError(f"{option} is given {len(values)} times, and takes one value. {advice}", context)
        echo(f"simpul: {option} is given {len(values)} times, and only {values[-1]!r} counts. {advice}", err=True)


def _values_by_option(command: click.Command, words: list[str]) -> dict[str, list[str]]:
    value_options, remaining = value_counts_of(command), iter(words)
    values: dict[str, list[str]] = {}
    argument_count, program_position = 0, program_position_of(command)
    for word in remaining:
        argument_count += not word.startswith("-")
        if word == "--" or argument_count == program_position:
            break
        option, has_value, attached = word.partition("=")
        if option in value_options:
            value = attached if has_value else next(remaining, None)
            if value is not None:
                values.setdefault(option, []).append(value)
    return values
