"""Lists with several pages."""

import pytest
from playwright.sync_api import Page, expect

from tests.console.helpers import add_dead_letters, confirm, open_page
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.slow


def test_list_returns_to_the_previous_page_when_its_last_page_is_removed(page: Page, node: NodeProcess) -> None:
    add_dead_letters(node, "paged", *["no paper"] * 21)
    open_page(page, "topics", "paged", "dead")
    page.get_by_role("button", name="Next").click()
    expect(page.get_by_role("button", name="Next")).to_be_disabled()
    page.get_by_label("Select all of this page").check()
    confirm(page, "Remove selected")
    expect(page.get_by_label("Select failed-0", exact=True)).to_be_visible()
    expect(page.get_by_role("button", name="Previous")).to_be_disabled()
