"""A suggested command reaches its program with the names that were put into it."""

import subprocess
import sys

import pytest
from simpul.common.output.shell_command import quoted, shell_command
from simpul.common.output.terminal_text import escaped

from simpul_server.error_registry import ScopeMissing

NAMES = ["a b", "it's", '"$HOME" `id`', "a;b|c&", "*", "~", "#", "!!", "=ls", "\\", "größe", "a\u202eb\x1b", "a\nb", ""]


@pytest.mark.skipif(sys.platform == "win32", reason="it needs a POSIX shell")
def test_printed_command_passes_each_name_through_a_shell() -> None:
    command = escaped(shell_command(r"printf '%s\0'", *NAMES, "-x", options=["--id", "-y"]))
    output = subprocess.run(["sh", "-c", command], capture_output=True, check=True).stdout
    assert output.decode().split("\0")[:-1] == ["--id", "-y", "--", *NAMES, "-x"]


@pytest.mark.skipif(sys.platform == "win32", reason="it needs a POSIX shell")
def test_path_that_is_not_utf_8_keeps_its_bytes() -> None:
    path = b"gr\xf6\xdfe"
    command = shell_command("printf %s", path.decode(errors="surrogateescape"))
    assert subprocess.run(["sh", "-c", command], capture_output=True, check=True).stdout == path


def test_words_with_operators_of_cmd_are_quoted_on_windows(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "platform", "win32")
    words = ["shop/a~1", "a&b", 'say "x"', "a b\\", ""]
    assert list(map(quoted, words)) == ["shop/a~1", '"a&b"', '"say ""x"""', '"a b\\\\"', '""']


def test_command_in_the_advice_of_an_error_is_quoted() -> None:
    error = ScopeMissing(key_id="k", scope="queue:read", name="a b", allow="queue:read:a b")
    assert f"--allow {quoted('queue:read:a b')}`" in error.advice
    assert error.detail.endswith("covers a b.")
