"""The two distributions agree with each other, and with the versions that are tested."""

import re

from packaging.requirements import Requirement
from packaging.version import Version

from simpul_server import __version__
from tests.harness.support import ROOT
from tests.install.metadata import CLIENT, WHOLE

PINS = [Requirement(line) for line in (ROOT / "constraints.txt").read_text().splitlines()]
TESTED = {pin.name: str(pin.specifier).removeprefix("==") for pin in PINS if not pin.marker or pin.marker.evaluate()}
NEEDED = [
    Requirement(one) for group in (WHOLE["dependencies"], *WHOLE["optional-dependencies"].values()) for one in group
]


def test_the_server_the_client_and_the_changelog_have_one_version() -> None:
    assert CLIENT["version"] == __version__
    assert re.findall(r"^## (\S+)", (ROOT / "CHANGELOG.md").read_text(), re.MULTILINE)[0] == __version__


def test_the_whole_brings_all_that_the_client_brings() -> None:
    assert set(CLIENT["dependencies"]) <= set(WHOLE["dependencies"])
    for extra, needed in CLIENT["optional-dependencies"].items():
        assert WHOLE["optional-dependencies"][extra] == needed
    assert WHOLE["scripts"] == CLIENT["scripts"]
    assert WHOLE["entry-points"].items() >= CLIENT["entry-points"].items()
    assert WHOLE["requires-python"] == CLIENT["requires-python"]


def test_every_dependency_is_tested_at_a_version_that_it_allows() -> None:
    assert [str(one) for one in NEEDED if one.name not in TESTED or TESTED[one.name] not in one.specifier] == []


def test_no_uvicorn_is_allowed_that_is_newer_than_the_tested_one() -> None:
    (uvicorn,) = (one for one in NEEDED if one.name == "uvicorn")
    tested = Version(TESTED["uvicorn"])
    assert f"{tested.major}.{tested.minor + 1}" not in uvicorn.specifier


def test_no_index_is_asked_for_a_name_of_ours() -> None:
    """Whoever registered it there would be installed."""
    assert [one.name for one in NEEDED if one.name.startswith("simpul")] == []
    pages = [*ROOT.glob("*.md"), *ROOT.glob("*/README.md"), *(ROOT / "docs").rglob("*.md")]
    by_name = re.compile(r"""pip install (?:[^\n`#]* )?["']?simpul[\w-]*(?![\w/.-])""")
    assert [page.name for page in pages if by_name.search(page.read_text())] == []
