"""How commands read negative numbers and times."""

from collections.abc import Iterator
from datetime import datetime
from typing import Any

import click
import pytest
from simpul.cli.main import cli
from simpul.cli.queue_commands.queue_options import moment_of


def resolve(line: str) -> tuple[click.Command, click.Context, list[str]]:
    """The command of a line, its parent's context, and the words that it gets."""
    command, context, words = cli, None, line.split()
    while isinstance(command, click.Group):
        context = click.Context(command, context, **command.context_settings)
        _, command, words = command.resolve_command(context, words)
    return command, context, words


def parameters_of(line: str) -> dict[str, Any]:
    command, parent, words = resolve(line)
    return command.make_context(command.name, words, parent).params


def commands_in(group: click.Group, path: str = "") -> Iterator[tuple[str, click.Command]]:
    for name in group.list_commands(None):
        command = group.get_command(None, name)
        if isinstance(command, click.Group):
            yield from commands_in(command, f"{path} {name}")
        else:
            yield f"{path} {name}", command


def test_every_argument_of_every_command_takes_a_negative_number() -> None:
    for path, command in commands_in(cli):
        names = [parameter.name for parameter in command.params if isinstance(parameter, click.Argument)]
        _, parent, words = resolve(path + " -1" * len(names))
        context = click.Context(command, parent, **command.context_settings)
        values, _, _ = command.make_parser(context).parse_args(words)
        assert {values[name] for name in names} <= {"-1", ("-1",)}, path


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("cache put v -1 --ttl 5", {"value": "-1", "ttl": 5}),
        ("cache put --tag -2 -3 --tag=-4 -1.5e-3", {"key": "-3", "value": "-1.5e-3", "tags": ("-2", "-4")}),
        ("cache put --tag -- v -.5", {"value": "-.5", "tags": ("--",)}),
        ("cache get --json -1", {"key": "-1", "as_json": True}),
        ("queue publish t -1 - 2 -- --key -3", {"data": ("-1", "-", "2", "--key", "-3"), "key": None}),
        ("lock r head -1 --wait 5", {"command": ("head", "-1", "--wait", "5"), "wait": 0}),
        ("lock -7 --wait 5 head -1 --shared", {"name": "-7", "command": ("head", "-1", "--shared"), "wait": 5}),
        ("queue work t -c 2 head -1 --json", {"command": ("head", "-1", "--json"), "concurrency": 2, "as_json": False}),
        ("lock -7 -- git log -1 -- a", {"name": "-7", "command": ("git", "log", "-1", "--", "a")}),
    ],
)
def test_negative_numbers_mix_with_options(line: str, expected: dict[str, Any]) -> None:
    assert parameters_of(line).items() >= expected.items()


@pytest.mark.parametrize(
    ("line", "error"),
    [
        ("cache put v -x", "No such option.*-x"),
        ("cache put v -1x", "No such option"),
        ("cache put v -1 --tll 5", "No such option.*--tll"),
        ("cache put v -1 --tag", "--tag.* requires an argument"),
        ("cache put v 1 -2", "unexpected extra argument"),
        ("lock r -5 true", "No such option"),
    ],
)
def test_mistyped_options_remain_errors(line: str, error: str) -> None:
    with pytest.raises(click.UsageError, match=error):
        parameters_of(line)


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("2027-01-31 09.30", "2027-01-31 09:30"),
        ("2027-01-31t09.30.15 utc", "2027-01-31 09:30:15Z"),
        ("2027-01-31 09.30.15.25", "2027-01-31 09:30:15.250"),
        ("2027-01-31 09:30.15", "2027-01-31 09:30:15"),
        ("20270131T09.30-03.30", "2027-01-31 09:30-03:30"),
        ("2027-01-31 09:30+05.30", "2027-01-31 09:30+05:30"),
        ("2027-01-31 09:30:15.25", "2027-01-31 09:30:15.250"),
        ("20270131T093015.25", "2027-01-31 09:30:15.250"),
        ("2027-01-31.09:30:15", "2027-01-31 09:30:15"),
        ("2027-01-31-09.30", "2027-01-31 09:30"),
        ("2027-01-31 9:30", "2027-01-31 09:30"),
        ("2027-01-31T9.30.15Z", "2027-01-31 09:30:15Z"),
        ("2027-01-31 9:30+5:30", "2027-01-31 09:30+05:30"),
        ("@10.30", "1970-01-01 00:00:10.300Z"),
    ],
)
def test_dots_separate_a_time_and_fractions_of_seconds_stay(
    typed: str, meant: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert moment_of(typed) == datetime.fromisoformat(meant).astimezone()
    assert capsys.readouterr().err == ""


@pytest.mark.parametrize("time", ["09.5", "09.75", "09,30", "09:30.5", "0930.15", "09:30+05.5"])
def test_fraction_of_an_hour_or_minute_is_never_misread_silently(time: str, capsys: pytest.CaptureFixture[str]) -> None:
    try:
        moment_of(f"2027-01-31 {time}")
        report = capsys.readouterr().err
    except click.BadParameter as refusal:  # since Python 3.14
        report = refusal.message
    assert "such as 2030-01-31T09:00" in report
