"""Links that earlier releases have given out still lead to the manual."""

import subprocess

import pytest

from simpul_server.console import documents, moved
from tests.harness.manual_pages import Page, page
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


def test_every_heading_of_the_last_release_keeps_its_anchor() -> None:
    """GitHub does not read moved.json, so a heading that has moved leaves an `<a id>` beside a link."""
    require_commit(LATEST)
    lost = []
    for name in _pages_of(LATEST):
        before = Page(ROOT / "docs" / name, _git("show", f"{LATEST}:docs/{name}"))
        if name in documents():
            removed = before.anchors - page(f"docs/{name}").anchors
            lost += [f"{name}#{heading}" for heading in removed]
    assert lost == []


def test_the_split_page_forwards_each_old_heading_on_github_and_in_the_viewer() -> None:
    require_commit(COMMITS["0.6.0"])
    now = page("docs/operate/change.md")
    for heading in Page(now.path, _git("show", f"{COMMITS['0.6.0']}:{now.name}")).anchors - {
        "change-a-running-cluster"
    }:
        assert moved()[f"operate/change.md#{heading}"].removeprefix("operate/") in now.links


def _pages_of(commit: str) -> set[str]:
    return {name for name in _git("ls-tree", "-r", "--name-only", f"{commit}:docs").split() if name.endswith(".md")}


def _git(*arguments: str) -> str:
    return subprocess.run(["git", *arguments], cwd=ROOT, capture_output=True, encoding="utf-8", check=True).stdout
