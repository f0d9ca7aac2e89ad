"""The page of a child job."""

import pytest
from playwright.sync_api import Page, expect

from tests.console.helpers import HOUR_MS, open_page, start
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("end", ["none", "ack", "bury"])
def test_page_of_a_child_links_to_its_parent(page: Page, node: NodeProcess, end: str) -> None:
    parent = start(node, f"parents-{end}", "order-7")
    topic = f"children-{end}"
    messages = [{"data": 1, "keep_finished_ms": HOUR_MS}]
    node.ok("/queue/children", name="pack", children_topic=topic, count=1, messages=messages, **parent)
    child = node.ok("/queue/consume", topic=topic, visibility_ms=HOUR_MS)
    if end != "none":
        node.ok(f"/queue/{end}", topic=topic, receipt=child["receipt"])
    open_page(page, "topics", topic, "job", child["id"])
    page.get_by_role("link", name="order-7").click()
    expect(page.get_by_role("heading", name="Job order-7")).to_be_visible()
