"""A copy of the checkout, in which the commands of the manual run."""

import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO

from tests.harness.manual_pages import Page, page
from tests.harness.support import ROOT

HANG_S = 900


def example(page_name: str, containing: str) -> str:
    """The block that contains the text. Several procedures of the page may repeat it."""
    (text,) = {block.text for block in page(page_name).blocks if containing in block.text}
    return text


def procedure(page_name: str, *headings: str) -> list[str]:
    """All blocks of these sections, in order."""
    whole = page(page_name)
    return [block.text for heading in headings for block in Page(whole.path, whole.section(heading)).blocks]


def failing_program(folder: Path, name: str, pattern: str) -> str:
    """Assigns a PATH whose program `name` loses its connection after each call whose arguments match."""
    wrapper = folder / name
    wrapper.write_text(f'#!/bin/sh\n{shutil.which(name)} "$@" || exit\ncase "$*" in {pattern}) exit 1 ;; esac\n')
    wrapper.chmod(0o755)
    return f"PATH={folder}:$PATH"


class Checkout:
    def __init__(self, folder: Path, **env: str) -> None:
        self.folder = folder
        self.env = {**os.environ, "PATH": f"{sys.prefix}/bin:{os.environ['PATH']}", **env}
        listing = ["git", "ls-files", "--cached", "--others", "--exclude-standard", ":!tests"]
        for name in subprocess.check_output(listing, cwd=ROOT, text=True).splitlines():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy2(ROOT / name, folder / name)

    @contextmanager
    def start(self, script: str, output: int | IO[str] = subprocess.PIPE) -> Iterator[subprocess.Popen[str]]:
        """Runs a script in the background, and kills its process group at the end of the block."""
        with subprocess.Popen(
            ["bash", "-e", "-o", "pipefail", "-c", script],
            cwd=self.folder,
            env=self.env,
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
            text=True,
            start_new_session=True,
        ) as process:
            try:
                yield process
            finally:
                with suppress(ProcessLookupError):
                    os.killpg(process.pid, signal.SIGKILL)

    def run(self, script: str) -> str:
        """The standard output of a script, which must succeed."""
        with self.start(script) as process:
            output, errors = process.communicate(timeout=HANG_S)
        assert process.returncode == 0, f"{script}\n{output}{errors}"
        return output.strip()
