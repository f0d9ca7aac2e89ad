"""Lets commands take negative numbers as arguments, which click would refuse as unknown options."""

import re
from itertools import islice

import click

_NEGATIVE_NUMBER = re.compile(r"-(\d+\.?\d*|\.\d+)([eE][+-]?\d+)?")


def escape_negative_numbers(command: click.Command, words: list[str]) -> list[str]:
    """Moves the arguments behind a `--` if one of them is a negative number.

    click's own `ignore_unknown_options` would also turn a mistyped option into an argument.
    """
    value_counts, program_position = value_counts_of(command), program_position_of(command)
    options: list[str] = []
    arguments: list[str] = []
    remaining = iter(words)
    has_negative_number = False
    for word in remaining:
        is_negative_number = _NEGATIVE_NUMBER.fullmatch(word) is not None
        if word == "--":
            break
        if word.startswith("-") and word != "-" and not is_negative_number:
            count = value_counts.get(word, 0)
            values = list(islice(remaining, count))
            options += [word, *values]
            if len(values) < count and has_negative_number:
                return options  # click reports the missing value. It would accept `--` as one
            continue
        arguments.append(word)
        if len(arguments) == program_position:
            break
        has_negative_number |= is_negative_number
    return [*options, "--", *arguments, *remaining] if has_negative_number else words


def value_counts_of(command: click.Command) -> dict[str, int]:
    """The number of values that follow each option."""
    options = (param for param in command.params if isinstance(param, click.Option) and not param.is_flag)
    return {name: option.nargs for option in options for name in option.opts}


def program_position_of(command: click.Command) -> int | None:
    """Which argument, counted from 1, begins the command line of another program, as in `simpul lock`."""
    types = [param.type for param in command.params if isinstance(param, click.Argument)]
    return types.index(click.UNPROCESSED) + 1 if click.UNPROCESSED in types else None
