"""What `simpul lock` says about a file that exists but cannot be started. `simpul queue work` shares that code."""

import os
import re
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest

from tests.client.cli.processes import PROGRAM
from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _environment(urls: list[str], monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("SIMPUL_URL", ",".join(urls))
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    monkeypatch.chdir(tmp_path)


def save_program(name: str, content: bytes) -> None:
    Path(name).write_bytes(content)
    Path(name).chmod(0o755)


def start_error(lock: str, program: str) -> str:
    command = [PROGRAM, "lock", lock, "--", program]
    done = subprocess.run(command, capture_output=True, text=True, timeout=DEADLINE_S, check=False)
    assert done.returncode == 127
    return done.stderr


@pytest.mark.parametrize(
    ("program", "content", "cause"),
    [
        ("./script", b"#!/bin/sh\r\ntrue\r\n", "its first line ends with CRLF"),
        ("on-the-path", b"#! /bin/sh\r\n", "its first line ends with CRLF"),
        ("./with blank", b"#!/missing/python3\n", "its interpreter /missing/python3 does not"),
        ("./script", b"#!/missing/perl -w\r\n", "its interpreter /missing/perl does not"),
        ("./script", b"#!bash\n", "its interpreter bash does not"),
        ("./script", b"#!./broken\n", "its interpreter ./broken cannot be started"),
    ],
)
def test_script_that_is_reported_as_missing_gets_its_cause(
    name: Callable[[], str], program: str, content: bytes, cause: str
) -> None:
    save_program("broken", b"#!/missing\n")
    save_program(program, content)
    assert f"{program}: No such file or directory. The file exists, but {cause}" in start_error(name(), program)


def test_binary_without_its_loader_gets_its_cause(name: Callable[[], str]) -> None:
    binary, count = re.subn(rb"/ld-(?=linux|musl)", b"/no-", Path("/usr/bin/env").read_bytes(), count=1)
    if not count:
        pytest.skip("/usr/bin/env names no loader of Linux")
    save_program("binary", binary)
    assert "The file exists, but its loader does not" in start_error(name(), "./binary")
