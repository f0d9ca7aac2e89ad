"""What the two distributions say of themselves."""

import tomllib

from packaging.requirements import Requirement

from tests.harness.support import ROOT

WHOLE = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
CLIENT = tomllib.loads((ROOT / "client/pyproject.toml").read_text())["project"]


def lowest(project) -> list[str]:
    """Its dependencies, with those for tracing, each at its lower bound."""
    pins = []
    for needed in map(Requirement, project["dependencies"] + project["optional-dependencies"]["tracing"]):
        (bound,) = (one.version for one in needed.specifier if one.operator == ">=")
        needed.specifier &= f"=={bound}"
        pins.append(str(needed))
    return pins
