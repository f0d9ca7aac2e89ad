"""The commands in docs/reference/command-line.md, from their `--help` texts. Common options are described once."""

from collections import Counter
from collections.abc import Iterator
from copy import copy

import click
from simpul.cli.main import cli

from tools.generate.page_parts import table, with_parts, with_urls_as_code

_HELP_WIDTH = 100
_COMMON_FROM_COMMANDS = 10
"""An option is common if this many commands of one audience describe it in the same words."""

HelpRecord = tuple[str, str]
"""An option's spelling and its description."""


def commands_page() -> str:
    commands = dict(_commands(cli, "simpul"))
    common = {
        audience: _common_options([command for command in commands.values() if _audience(command) == audience])
        for audience in ("client", "operator")
    }
    parts = {
        f"{audience} options": table(("option", "meaning"), map(_row, records)) for audience, records in common.items()
    }
    sections = (_section(name, command, common[_audience(command)]) for name, command in commands.items())
    return with_parts("docs/reference/command-line.md", {**parts, "commands": "\n".join(sections)})


def _commands(group: click.Group, name: str) -> Iterator[tuple[str, click.Command]]:
    context = click.Context(group)
    for word in group.list_commands(context):
        command = group.get_command(context, word)
        if isinstance(command, click.Group) and command.list_commands(context):
            yield from _commands(command, f"{name} {word}")
        elif command is not None:
            yield f"{name} {word}", command


def _audience(command: click.Command) -> str:
    return "operator" if command.callback.__module__.startswith("simpul_server.") else "client"


def _options(command: click.Command) -> dict[click.Parameter, HelpRecord]:
    records = {param: param.get_help_record(click.Context(command)) for param in command.params}
    return {param: record for param, record in records.items() if record and isinstance(param, click.Option)}


def _common_options(commands: list[click.Command]) -> list[HelpRecord]:
    counts = Counter(record for command in commands for record in _options(command).values())
    return [record for record, count in counts.items() if count >= _COMMON_FROM_COMMANDS]


def _row(record: HelpRecord) -> tuple[str, str]:
    spelling, description = record
    return f"`{spelling}`", with_urls_as_code(description)


def _section(name: str, command: click.Command, common: list[HelpRecord]) -> str:
    shared = [option for option, record in _options(command).items() if record in common]
    shown = copy(command)
    shown.params = [param for param in command.params if param not in shared]
    shown.add_help_option = False
    section = f"### {name}\n\n```text\n{_help(shown, name)}\n```\n"
    if not shared:
        return section
    names = ", ".join(f"`{option.opts[0]}`" for option in shared)
    return f"{section}\n[Common options](#options-of-{_audience(command)}-commands): {names}.\n"


def _help(command: click.Command, name: str) -> str:
    context = click.Context(command, info_name=name, terminal_width=_HELP_WIDTH, max_content_width=_HELP_WIDTH)
    return "\n".join(line.rstrip() for line in command.get_help(context).splitlines())
