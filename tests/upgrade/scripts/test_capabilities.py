"""Compares the releases that store/scripts/capabilities.py names with the scripts of those releases."""

import json
from pathlib import Path

import pytest

from simpul_server.store.lua_build.bundle import shipped
from simpul_server.store.scripts import capabilities
from tests.harness.nodes.releases import COMMITS, LATEST, Release
from tests.harness.suite.release_tier import cases

CAPABILITIES = {name: value for name, value in vars(capabilities).items() if isinstance(value, capabilities.Capability)}
CAPABILITIES |= {f"{listed.script} {listed.argument}": listed for listed in capabilities.DISPENSABLE_ARGUMENTS}
_PRINT_ARGUMENTS = """
import json
from PACKAGE import __version__
from PACKAGE.{module} import shipped
arguments = {{name: [arg.name for arg in script.args] for name, script in shipped().scripts.items()}}
print(json.dumps([__version__, arguments]))
"""


def supported_by(arguments: dict[str, list[str]]) -> set[str]:
    """The names of the capabilities of a script set, given the arguments of each of its scripts."""
    return {
        name
        for name, (_, script, argument) in CAPABILITIES.items()
        if script in arguments and (not argument or argument in arguments[script])
    }


def numbers(version: str) -> list[int]:
    return [int(part) for part in version.split(".")]


def test_shipped_scripts_have_every_capability() -> None:
    arguments = {name: [arg.name for arg in script.args] for name, script in shipped().scripts.items()}
    assert supported_by(arguments) == set(CAPABILITIES)


@pytest.mark.slow
@pytest.mark.parametrize("commit", cases(COMMITS.values(), in_ci=[LATEST]))
def test_release_has_exactly_the_capabilities_listed_up_to_it(commit: str, tmp_path: Path) -> None:
    release = Release(commit, tmp_path)
    (bundle,) = (release.tree / "service").rglob("bundle.py")
    module = "store.bundle" if bundle.parent.name == "store" else f"store.{bundle.parent.name}.bundle"
    version, arguments = json.loads(release.run(_PRINT_ARGUMENTS.format(module=module)))
    listed = {name for name, capability in CAPABILITIES.items() if numbers(capability.since) <= numbers(version)}
    assert supported_by(arguments) == listed
