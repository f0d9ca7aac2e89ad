"""The upgrade notes have the steps, and the changelog has the differences. Each leads to the other."""

import re
from itertools import pairwise

from tests.harness.manual_pages import page


def test_upgrade_notes_and_the_changelog_of_the_next_release_link_to_each_other() -> None:
    changelog = page("CHANGELOG.md")
    notes = page("docs/operate/earlier-releases.md")
    releases = re.findall(r"^## (\S+)", changelog.text, re.MULTILINE)
    successors = {earlier: later for later, earlier in pairwise(releases)}
    headings = re.findall(r"^### (From (\d\S+).*)", notes.text, re.MULTILINE)
    assert headings
    for heading, release in headings:
        successor = successors[release]
        notes_anchor = heading.lower().replace(".", "").replace(" ", "-")
        changelog_anchor = successor.replace(".", "")
        assert f"CHANGELOG.md#{changelog_anchor})" in notes.section(heading), heading
        assert f"earlier-releases.md#{notes_anchor})" in changelog.section(successor), successor
