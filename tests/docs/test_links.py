"""Whoever follows a link arrives."""

import re
from urllib.parse import unquote

import pytest

from simpul_server.cluster.guidance import page_about
from simpul_server.error_registry import BY_CODE
from tests.harness.manual_pages import Page, all_pages
from tests.harness.manual_pages import page as read_page
from tests.harness.support import ROOT

PAGES = all_pages()
NAMED_PAGE = re.compile(r"\b(docs/[\w/-]+\.md)(?:#([\w-]+))?")
SOURCES = ("service", "client/simpul", "lua", "docker")


@pytest.mark.slow
@pytest.mark.parametrize(
    "page",
    [*PAGES, *map(read_page, ("client/README.md", "client/js/README.md", "CHANGELOG.md"))],
    ids=lambda one: one.name,
)
def test_every_relative_link_leads_somewhere(page: Page) -> None:
    for link in page.links:
        if "://" in link:
            continue
        path, _, fragment = unquote(link).partition("#")
        target = (page.path.parent / path).resolve() if path else page.path
        assert target.exists(), f"{page.name}: {link} does not exist"
        assert target.is_relative_to(ROOT), f"{page.name}: {link} leads out of the repository"
        if fragment:
            anchors = read_page(str(target.relative_to(ROOT))).anchors
            assert fragment in anchors, f"{page.name}: {link}: no such heading"


def test_the_page_that_a_node_names_for_a_refusal_exists() -> None:
    for about in map(page_about, BY_CODE):
        path, _, heading = about.partition("#")
        assert heading in read_page(path).anchors, about


def test_every_page_that_the_sources_name_exists() -> None:
    files = (path for folder in SOURCES for path in (ROOT / folder).rglob("*"))
    for path in (one for one in files if one.suffix in (".py", ".js", ".lua", ".toml", ".yml", ".yaml")):
        for name, heading in NAMED_PAGE.findall(path.read_text(encoding="utf-8")):
            assert (ROOT / name).exists(), f"{path}: {name}"
            assert not heading or heading in read_page(name).anchors, f"{path}: {name}#{heading}"


def test_the_indexes_list_every_page_once() -> None:
    listed = [
        index.path.parent / link
        for index in map(read_page, ("docs/index.md", "docs/reference/index.md"))
        for link in re.findall(r"^\| \[.+?\]\((.+?)\)", index.text, re.MULTILINE)
    ]
    unlisted = {page.name for page in PAGES if page.name.startswith("docs/") and listed.count(page.path) != 1}
    assert unlisted == {"docs/index.md"}
