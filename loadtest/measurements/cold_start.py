"""The CPU time in which a new Node process loads the TypeScript client or ioredis, without the start of Node itself."""

import subprocess
from collections.abc import Iterator
from functools import partial
from pathlib import Path

from loadtest.peers import node_program
from loadtest.rounds import figure, ratio, table
from loadtest.stage import Stage
from tests.harness.support import ROOT

ROUNDS = 31
PACKAGES = {"Simpul": ROOT / "client" / "js", "ioredis": node_program.MODULES / "ioredis"}
LOADERS = {"require": ("cjs", "require"), "import": ("mjs", "await import")}
"""The extension of the program's file, and the call that loads a package there."""
PROGRAM = """
const before = process.cpuUsage();
{call}(process.argv[2]);
const {{ user, system }} = process.cpuUsage(before);
console.log((user + system) / 1000);
"""


def measure(stage: Stage) -> Iterator[str]:
    folder = stage.folder()
    (folder / "node_modules").mkdir(parents=True)
    for library, package in PACKAGES.items():
        node_program.require(library)
        (folder / "node_modules" / library.lower()).symlink_to(package)
    rows = []
    for loader, (extension, call) in LOADERS.items():
        program = folder / f"load.{extension}"
        program.write_text(PROGRAM.format(call=call))
        found = stage.turns({library: partial(_load_ms, program, library) for library in PACKAGES}, ROUNDS)
        ours, theirs = found["Simpul"], found["ioredis"]
        rows.append([f"`{loader}`", figure(ours), figure(theirs), ratio(ours, theirs)])
    yield table(["CPU time to load, ms", "Simpul", "ioredis", "ratio"], rows)


def _load_ms(program: Path, library: str) -> float:
    return float(subprocess.check_output(["node", program, library.lower()], text=True))
