"""The search in the manual's viewer."""

import re
import tomllib
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.console.helpers import fail_once
from tests.harness.manual_pages import Page as Source
from tests.harness.manual_pages import page as read_page

pytestmark = pytest.mark.slow

QUERIES = tomllib.loads(Path(__file__).with_name("manual_queries.toml").read_text(encoding="utf-8"))


def open_manual(page: Page) -> None:
    page.goto("/docs/index.md")
    expect(page.get_by_role("heading", level=1)).to_be_visible()


def first_sections(page: Page, query: str) -> list[str]:
    page.get_by_role("combobox").fill(query)
    expect(page.get_by_role("status")).to_contain_text(f"“{query}”")
    links = page.get_by_role("option").evaluate_all("all => all.map((link) => link.getAttribute('href'))")
    return [link.removeprefix("/docs/").partition(":")[0] for link in links[:3]]


def with_subsections(place: str) -> set[str]:
    """All sections of a page, or a `##` section with the sections below it."""
    name, _, anchor = place.partition("#")
    source = read_page(f"docs/{name}")
    anchors = {anchor} if anchor else source.anchors
    for chapter in re.split(r"^(?=## )", source.prose, flags=re.MULTILINE):
        if anchor in Source(source.path, chapter.partition("\n")[0]).anchors:
            anchors = Source(source.path, chapter).anchors
    return {f"{name}#{heading}" for heading in anchors}


@pytest.mark.release
def test_common_queries_have_the_right_section_among_the_first_three(page: Page) -> None:
    open_manual(page)
    page.get_by_role("button", name="Search").click()
    missed = {}
    for query, right in QUERIES.items():
        found = first_sections(page, query)
        if not any(with_subsections(place).intersection(found) for place in right):
            missed[query] = found
    assert missed == {}


def test_keyboard_search_opens_the_row_of_a_setting(page: Page) -> None:
    open_manual(page)
    page.keyboard.type("/SIMPUL_HOSTS\n")  # without waiting for the index
    row = page.locator('[id="settings:simpul_hosts"]')
    expect(row).to_be_focused()
    expect(row).to_be_in_viewport()
    page.keyboard.press("Control+k")
    expect(page.get_by_role("option", selected=True)).to_contain_text("host names")
    page.keyboard.press("ArrowDown")
    expect(page.get_by_role("option").nth(1)).to_have_attribute("aria-selected", "true")
    page.keyboard.press("Escape")
    expect(row).to_be_focused()


def test_markup_and_patterns_in_a_query_stay_text(page: Page) -> None:
    open_manual(page)
    page.keyboard.press("/")
    for query in ("<b>lock</b>", "<receipt>", "constructor __proto__"):
        first_sections(page, query)
        expect(page.locator("dialog :is(b, receipt)")).to_have_count(0)
    assert first_sections(page, "(*[\\") == first_sections(page, "锁") == []


@pytest.mark.release
@pytest.mark.parametrize("status", [404, 422])
def test_search_works_without_a_page_that_fails_to_load_and_adds_it_when_reopened(page: Page, status: int) -> None:
    open_manual(page)
    fail_once(page, "flask.md", status)
    page.keyboard.press("/")
    assert "operate/secure.md#tls" in first_sections(page, "tls")
    expect(page.get_by_role("status")).to_contain_text("could not be loaded: Flask")
    page.keyboard.press("Escape")
    page.keyboard.press("Control+k")
    assert "guide/flask.md#flask" in first_sections(page, "flask")


def test_back_button_closes_the_search(page: Page) -> None:
    open_manual(page)
    page.locator(".pages").get_by_role("link", name="Flask").click()
    page.keyboard.press("/")
    page.go_back()
    expect(page.get_by_role("dialog")).to_be_hidden()
