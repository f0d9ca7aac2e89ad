"""The manual in the node's viewer."""

import pytest
from playwright.sync_api import Page, expect

pytestmark = pytest.mark.slow


def test_a_heading_of_a_split_page_opens_on_its_new_page(page: Page) -> None:
    page.goto("/docs/operate/change.md#restore-redis")
    expect(page).to_have_url("/docs/operate/backup.md#restore-redis")
    expect(page.get_by_role("heading", name="Restore Redis")).to_be_in_viewport()


@pytest.mark.parametrize(("link", "text"), [("worker.go", "package main"), ("OpenAPI 3.1", "operationId")])
def test_a_linked_file_opens_as_plain_text(page: Page, link: str, text: str) -> None:
    page.goto("/docs/guide/http.md")
    page.get_by_role("link", name=link).click()
    expect(page.locator("body > pre")).to_contain_text(text)
