"""The page of the cache: its keys, and this node's statistics."""

import pytest
from playwright.sync_api import Page, expect

from tests.console.helpers import confirm, open_page
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.slow


def test_hit_rate_and_evictions_are_those_of_the_metrics(page: Page, node: NodeProcess) -> None:
    node.ok("/cache/put", key="price", value=17)
    for key in ("price", "price", "price", "absent"):
        node.ok("/cache/get", key=key)
    metrics = node.get("/metrics").body.replace(b"cache_evictions_total 0.0", b"cache_evictions_total 1.2e+06")
    page.route("**/metrics", lambda route: route.fulfill(body=metrics))
    open_page(page, "caches")
    statistics = page.get_by_role("region", name="This node")
    expect(statistics).to_contain_text("Hit rate75 %3 of 4 reads")
    expect(statistics).to_contain_text("Evicted from Redis1 200 000")
    expect(statistics).to_contain_text("Evicted from the near cache1 200 000")
    page.unroute_all()


def test_keys_are_listed_by_prefix_across_pages_and_a_value_is_removed(page: Page, node: NodeProcess) -> None:
    for batch in range(25):
        node.ok("/cache/mput", items=[{"key": f"page:{batch}-{number}", "value": 1} for number in range(100)])
    for key in ("user:7:<b>name", "user:7:cart", "user:8:cart"):
        node.ok("/cache/put", key=key, value={"eur": 17})
    open_page(page, "caches")
    keys = page.get_by_role("list", name="Listed keys").get_by_role("button")
    expect(keys).to_have_count(100)
    page.get_by_role("button", name="Show more").click()
    expect(keys).to_have_count(200)
    page.get_by_label("Begins with").fill("user:")
    expect(keys).to_have_count(3)
    page.get_by_role("button", name="user:7: (2)").click()
    expect(keys).to_have_text(["user:7:<b>name", "user:7:cart"])
    keys.last.click()
    expect(page.get_by_text('"eur": 17')).to_be_visible()
    confirm(page, "Invalidate")
    expect(keys).to_have_text(["user:7:<b>name"])
    expect(page.get_by_text("There is no value")).to_be_visible()
    expect(page.get_by_role("heading", level=2)).to_contain_text(["This node", "Find a value", "Keys", "Remove many"])
    page.get_by_label("Begins with").clear()
    expect(keys).to_have_count(100)


def test_short_prefix_is_refused_until_the_dialog_allows_it(page: Page, node: NodeProcess) -> None:
    node.ok("/cache/put", key="u:1", value=1)
    open_page(page, "caches")
    page.get_by_role("button", name="Invalidate by prefix").click()
    dialog = page.get_by_role("dialog")
    dialog.get_by_label("Prefix", exact=True).fill("u:")
    dialog.get_by_role("button", name="Invalidate by prefix").click()
    expect(dialog.get_by_role("alert")).to_contain_text("all: true")
    dialog.get_by_label("all: true").check()
    dialog.get_by_role("button", name="Invalidate by prefix").click()
    expect(dialog.get_by_role("status")).to_have_text("1 value removed.")
