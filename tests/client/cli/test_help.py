"""`simpul --help` and `simpul --version`."""

import re
from importlib import import_module

import click
import pytest
from click.testing import CliRunner

from simpul_server import __version__

main = import_module("simpul.cli.main")


def output_of(*words: str) -> str:
    result = CliRunner().invoke(main.cli, words, catch_exceptions=False)
    assert result.exit_code == 0, result.output
    return result.output


def listed_in(text: str) -> list[str]:
    return re.findall(r"^  (\w+)  ", text, re.MULTILINE)


def test_help_lists_each_command_once_by_purpose_with_up_first() -> None:
    text = output_of("--help")
    assert listed_in(text)[0] == "up"
    assert sorted(listed_in(text)) == main.cli.list_commands(None)
    assert listed_in(text.partition("Other commands:")[2]) == ["completion", "version"]


def test_help_of_no_group_cuts_off_a_description() -> None:
    groups = [
        name for name in main.cli.list_commands(None) if isinstance(main.cli.get_command(None, name), click.Group)
    ]
    for text in [output_of("--help"), *(output_of(group, "--help") for group in groups)]:
        assert "...\n" not in text.partition("Options:")[2]


def test_version_option_prints_the_version_of_the_service() -> None:
    assert output_of("--version").startswith(f"simpul {__version__}, script set ")


def test_client_alone_has_a_version_and_no_empty_section(monkeypatch: pytest.MonkeyPatch) -> None:
    own = [entry for entry in main._installed() if entry.value.startswith("simpul.")]
    monkeypatch.setattr(main, "_installed", lambda: own)
    monkeypatch.setattr(main, "version", {"simpul-client": "1.2.3"}.get)
    assert output_of("--version").startswith("simpul 1.2.3, client only")
    assert "a cluster:" not in output_of("--help")
