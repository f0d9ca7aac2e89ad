"""An operator's shell, into which blocks of the manual are pasted. It has neither `set -e` nor `pipefail`."""

import itertools
import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from tests.harness.manual_pages import page
from tests.harness.support import ROOT, require

NAME = "shop-simpul"
FLAVOUR = "redis-7"


class Pasted(NamedTuple):
    exit_code: int
    output: str
    calls: list[str]
    """The commands that reached remote.sh."""


def block(page_name: str, containing: str) -> str:
    """The block that contains the text. Several procedures of the page may repeat it."""
    (text,) = {found.text for found in page(f"docs/operate/{page_name}").blocks if containing in found.text}
    return text


def contents(folder: Path) -> dict[str, bytes]:
    return {str(path.relative_to(folder)): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


class Terminal:
    def __init__(self, site: Path) -> None:
        self.site, self.folder = site, site / "checkout"
        for name in ("checkout", "bin", "volumes"):
            (site / name).mkdir()
        for name in ("docker", "tools"):
            (self.folder / name).symlink_to(ROOT / name)
        folders = (site / "bin", Path(sys.executable).parent, Path(require(FLAVOUR)).parent, os.environ["PATH"])
        self.env = {**os.environ, "PATH": os.pathsep.join(map(str, folders)), "SITE": str(site), "NAME": NAME}
        self.stand_in_for("kubectl", "helm", "ssh", "scp", "systemctl", "docker")

    def stand_in_for(self, *programs: str) -> None:
        for program in programs:
            (self.site / "bin" / program).symlink_to(Path(__file__).with_name("remote.sh"))

    def use_server(self, flavour: str) -> None:
        """Pods and hosts get the server and the tools of this flavour."""
        for program in Path(require(flavour)).parent.glob("redis-*"):
            (self.site / "bin" / program.name).symlink_to(program)

    def paste(self, text: str, **variables: str) -> Pasted:
        (calls := self.site / "calls").write_text("")
        output = subprocess.run(
            ["bash", "-c", f'{text}\necho "the shell goes on: $?"'],
            cwd=self.folder,
            env=self.env | variables,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            errors="replace",
            check=False,
        ).stdout
        printed, marker, exit_code = output.partition("the shell goes on: ")
        assert marker, f"the block has ended the shell: {output}"
        return Pasted(int(exit_code), printed, calls.read_text().splitlines())

    def succeed(self, text: str, **variables: str) -> Pasted:
        pasted = self.paste(text, **variables)
        assert pasted.exit_code == 0, pasted.output
        return pasted

    def fail(self, text: str, **variables: str) -> Pasted:
        pasted = self.paste(text, **variables)
        assert pasted.exit_code != 0, pasted.output
        return pasted

    def fail_each_step(self, text: str) -> Iterator[Pasted]:
        """Repeats a block with a failure of its first call, then of its second, and so on. The last run succeeds."""
        for number in itertools.count(1):
            pasted = self.paste(text, FAIL_AT=str(number))
            if len(pasted.calls) < number:
                assert (pasted.exit_code, number > 1) == (0, True), pasted.output
                return
            assert pasted.exit_code != 0, f"the block ignores a failure of {pasted.calls[number - 1]}"
            yield pasted
