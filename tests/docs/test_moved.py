"""Links that earlier releases have given out still lead to the manual."""

import subprocess

from simpul_server.console import documents, moved
from tests.docs.pages import page
from tests.harness.support import ROOT
from tests.install.with_pip import require_commit

RELEASE = "9a45cce3"
"""0.2.0."""


def test_every_page_of_the_last_release_is_there_or_has_moved() -> None:
    require_commit(RELEASE)
    command = ["git", "ls-tree", "-r", "--name-only", f"{RELEASE}:docs"]
    names = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout.split()
    assert {name for name in names if name.endswith(".md")} - set(documents()) - set(moved()) == set()
    assert set(documents()) & set(moved()) == set()


def test_every_new_place_exists() -> None:
    for old, new in moved().items():
        name, _, heading = new.partition("#")
        assert heading in {"", *page(f"docs/{name}").anchors}, old
