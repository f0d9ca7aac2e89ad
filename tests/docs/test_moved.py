"""Links that earlier releases have given out still lead to the manual."""

import subprocess

import pytest

from simpul_server.console import documents, moved
from tests.harness.manual_pages import Page, page
from tests.harness.nodes.released_links import destination
from tests.harness.nodes.releases import COMMITS, LATEST, commits_since, require_commit
from tests.harness.support import ROOT


@pytest.mark.parametrize("release", [COMMITS["0.2.0"], *commits_since("0.6.0")])
def test_every_page_of_a_release_exists_or_has_moved(release: str) -> None:
    require_commit(release)
    assert _pages_of(release) - set(documents()) - set(moved()) == set()
    assert set(documents()) & set(moved()) == set()


def test_every_new_place_exists() -> None:
    for old, new in moved().items():
        name, _, heading = new.partition("#")
        assert heading in {"", *page(f"docs/{name}").anchors}, old


def test_every_anchor_of_the_last_release_exists_or_has_moved() -> None:
    require_commit(LATEST)
    lost = []
    for name in _pages_of(LATEST):
        before = Page(ROOT / "docs" / name, _git("show", f"{LATEST}:docs/{name}"))
        removed = before.anchors - page(f"docs/{destination(name)[0]}").anchors
        lost += [f"{name}#{heading}" for heading in removed]
    assert set(lost) - set(moved()) == set()


def _pages_of(commit: str) -> set[str]:
    return {name for name in _git("ls-tree", "-r", "--name-only", f"{commit}:docs").split() if name.endswith(".md")}


def _git(*arguments: str) -> str:
    return subprocess.run(["git", *arguments], cwd=ROOT, capture_output=True, encoding="utf-8", check=True).stdout
