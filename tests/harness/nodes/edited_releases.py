"""Other releases of the program: copies of this source tree with a few lines changed."""

import os
import shutil
import subprocess
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any

from simpul_server.store.lua_build import bundle
from simpul_server.store.lua_build.bundle import ScriptSet
from tests.harness.nodes import forked_nodes
from tests.harness.support import DEADLINE_S, ROOT, Answer, HttpNode, NodeProcess, python_path, wait_until

Edits = Mapping[str, tuple[tuple[str, str], ...]]
"""By path in the tree: pairs of the current text and its replacement in the other release."""

STEP_OF_TWO: Edits = {
    "lua/cache/put.lua": (
        (
            "empty = any\n-- Replies",
            "empty = any\n--   stride?: between two versions, empty = 2\n-- Replies",
        ),
        (
            "local version, numeral = redis.call(",
            'redis.call("INCRBY", KEYS.versions, ARGV.stride == "" and 1 or ARGV.stride - 1)\n'
            "local version, numeral = redis.call(",
        ),
    ),
}
"""Its cache.put takes one argument more, and counts in twos."""


def release(folder: Path, edits: Edits) -> Path:
    """A source tree to start nodes and commands from. Its compiled modules come along, but for those that differ."""
    # A module that Python compiles at this moment has such a name, and soon another one.
    shutil.copytree(ROOT / "service", folder / "service", ignore=shutil.ignore_patterns("*.pyc.*"))
    return edited_scripts(folder, edits)


def edited_scripts(folder: Path, edits: Edits, *, without: tuple[str, ...] = ()) -> Path:
    """A source tree that has only the scripts. That is all that a simulated node needs of a release."""
    shutil.copytree(ROOT / "lua", folder / "lua")
    for path in without:
        (folder / path).unlink()
    for path, changes in edits.items():
        text = (folder / path).read_text()
        for before, after in changes:
            assert before in text, f"{path} has no {before!r}"
            text = text.replace(before, after)
        (folder / path).write_text(text)
    return folder


@cache
def scripts_of(sources: Path) -> ScriptSet:
    return bundle.build(sources / "lua")


def stage(node: HttpNode, script_set: ScriptSet) -> Answer:
    """As /scripts/stage answers: some node has to be installed with the set."""
    return node.post("/scripts/stage", {"version": script_set.version})


def upgrade(node: NodeProcess, sources: Path) -> None:
    """Stop the node and start it again as another release."""
    node.stop()
    node.install(sources)
    node.start()


def activate(node: HttpNode, script_set: ScriptSet) -> Answer:
    return node.post("/scripts/activate", {"version": script_set.version})


def active(node: HttpNode) -> str:
    return str(node.get("/scripts").json["version"])


def switch_scripts(nodes: list[NodeProcess], path: str, version: str) -> None:
    body = {"version": version} if path == "/scripts/activate" else {}
    wait_until(lambda: nodes[-1].post(path, body).status == 200, path)
    wait_until(lambda: all(active(node) == version for node in nodes), "all nodes to use these scripts")


def sets(node: HttpNode) -> dict[str, dict[str, Any]]:
    return dict(node.get("/scripts").json["sets"])


def simpul(sources: Path, *words: str) -> subprocess.CompletedProcess[str]:
    """The command line of a release."""
    env = {**os.environ, "PYTHONPATH": python_path(sources)}
    if sources == ROOT:
        return forked_nodes.run(env, *words, timeout_s=2 * DEADLINE_S)
    command = [*forked_nodes.PROGRAM, *words]
    return subprocess.run(command, env=env, capture_output=True, text=True, timeout=2 * DEADLINE_S, check=False)
