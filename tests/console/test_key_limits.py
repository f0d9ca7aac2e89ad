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


def test_topic_page_pauses_and_resumes_a_key(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/configure-keys", topic="hooks", limits=[{"key": "open", "paused": True}])
    open_page(page, "topics")
    page.get_by_role("link", name="hooks").click()
    page.get_by_role("button", name="Pause a key").click()
    page.get_by_label("Ordering key").fill("acme")
    page.get_by_label("For how long").fill("1 h")
    page.keyboard.press("Enter")
    expect(page.get_by_text("acme is paused for")).to_be_visible()
    page.get_by_role("button", name="Close").click()
    rows = page.get_by_role("region", name="Limits of keys").locator("tbody tr")
    rows.filter(has_text="until it is resumed").get_by_role("button", name="Resume").click()
    page.get_by_role("dialog").get_by_role("button", name="Resume").click()
    expect(page.get_by_text("open is resumed.")).to_be_visible()
    page.get_by_role("button", name="Close").click()
    expect(rows).to_have_count(1)
    (paused,) = node.ok("/queue/key-limits", topic="hooks")["limits"]
    assert (paused["key"], "paused_until_ms" in paused) == ("acme", True)


def test_list_of_topics_searches_all_of_them(page: Page, node: NodeProcess) -> None:
    for topic in ("invoices", "parcels"):
        node.ok("/queue/publish", topic=topic, id=f"{topic}-1", data="order 4711")
    open_page(page, "topics")
    page.get_by_label("Search all topics").fill("order 4711")
    page.keyboard.press("Enter")
    expect(page.get_by_role("status").filter(has_text="Searched")).to_contain_text("found 2")
    expect(page.get_by_role("region", name="Matches in parcels")).to_contain_text("parcels-1")
