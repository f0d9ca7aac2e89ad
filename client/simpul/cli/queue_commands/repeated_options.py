"""Refuses an option that selects jobs and is given several times, because click keeps only its last value."""

from __future__ import annotations

import click

from simpul.cli.negative_numbers import program_position_of, value_counts_of

_SELECTORS = frozenset(
    ("--group", "--key", "--only", "--reason", "--search", "--state", "--step", "--stored-before", "--subscription")
)


def check_repeated_selectors(context: click.Context, words: list[str]) -> None:
    """`words` are those behind the name of the context's command. Raises UsageError."""
    if context.command.name == "publish":  # its --key selects nothing
        return
    for option, values in _values_by_option(context.command, words).items():
        if option in _SELECTORS and len(set(values)) > 1:
            problem = f"{option} is given {len(values)} times, and takes one value"
            raise click.UsageError(f"{problem}. Run the command once for each value", context)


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
