"""The table of releases agrees with the changelog, and is the only place where tests name a released commit."""

import re

from tests.harness.nodes.releases import COMMITS, LAYOUT_2_BUILD
from tests.harness.support import ROOT


def test_table_lists_the_releases_of_the_changelog_oldest_first() -> None:
    changelog = (ROOT / "CHANGELOG.md").read_text()
    released = re.findall(r"^## (\S+)\n\nCommit (\w+)", changelog, re.MULTILINE)
    assert list(COMMITS.items()) == released[::-1]


def test_each_release_has_a_fixture_of_its_stored_data() -> None:
    fixtures = ROOT / "tests/upgrade/fixtures"
    assert [version for version, commit in COMMITS.items() if not (fixtures / f"{commit}.tar.xz").exists()] == []


def test_only_the_table_names_released_commits() -> None:
    any_commit = re.compile("|".join([*COMMITS.values(), LAYOUT_2_BUILD]))
    files = [path for folder in ("tests", "loadtest") for path in (ROOT / folder).rglob("*.py")]
    naming = [path.relative_to(ROOT).as_posix() for path in files if any_commit.search(path.read_text())]
    assert naming == ["tests/harness/nodes/releases.py"], (
        "take the commit from COMMITS in tests/harness/nodes/releases.py"
    )
