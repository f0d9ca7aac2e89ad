"""The console lists and changes the limits of ordering keys."""

import pytest
from playwright.sync_api import Page, expect

from tests.console.helpers import open_page
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.slow


def test_topic_page_sets_lists_and_resets_the_limits_of_a_key(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/configure-keys", topic="plans", limits=[{"key": "free", "key_rate": 1}])
    open_page(page, "topics")
    page.get_by_role("link", name="plans").click()
    page.get_by_role("button", name="Limit a key").click()
    page.get_by_label("Ordering key").fill("<gold>")
    page.locator("input[name=key_concurrency]").fill("8")
    page.keyboard.press("Enter")
    expect(page.get_by_text("<gold>: key_concurrency is 8.")).to_be_visible()
    page.get_by_role("button", name="Close").click()
    rows = page.get_by_role("region", name="Limits of keys").locator("tbody tr")
    expect(rows).to_have_count(2)

    page.get_by_label("Only the key").fill("free")
    expect(rows).to_have_count(1)
    rows.get_by_role("button", name="Change limits").click()
    page.locator("input[name=key_rate]").fill("")
    page.keyboard.press("Enter")
    expect(page.get_by_text("free: key_rate is that of the topic.")).to_be_visible()
    limits = node.ok("/queue/key-limits", topic="plans")["limits"]
    assert limits == [{"key": "<gold>", "key_concurrency": 8, "key_rate": None}]
