"""The page Audit."""

import pytest
from playwright.sync_api import Page, expect

from tests.console.helpers import open_page
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.slow


def test_audit_is_filtered_by_text_and_shows_a_repeated_request_once(page: Page, node: NodeProcess) -> None:
    for topic in ("mails", "mails", "reports"):
        node.ok("/queue/purge", topic=topic, state="ready", request_id=f"purge {topic}")
    open_page(page, "audit")
    rows = page.get_by_role("region", name="Audit").locator("tbody tr")
    page.get_by_label("Contains").fill("purge")
    expect(rows).to_have_count(2)
    page.get_by_label("Contains").fill("MAILS")
    expect(rows).to_have_count(1)
    expect(rows).to_contain_text("sent 2 times")
    page.get_by_label("Outcome").select_option("refused")
    expect(page.get_by_text("No entry matches.")).to_be_visible()
