"""The console shows a job's attempts against the limit of its task."""

import pytest
from playwright.sync_api import Page, expect

from tests.console.helpers import open_page
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.slow


def test_job_page_shows_attempts_against_the_limit_of_the_task(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/publish", topic="hooks", id="order-7", data={"task": "notify", "args": []})
    for _ in range(3):
        delivery = node.ok("/queue/consume", topic="hooks", max_deliveries_by_task={"notify": 20})
        node.ok("/queue/nack", topic="hooks", receipt=delivery["receipt"], delay_ms=0)
    open_page(page, "topics", "hooks", "job", "order-7")
    expect(page.get_by_text("3 of 20", exact=True)).to_be_visible()
    open_page(page, "topics", "hooks")
    expect(page.get_by_role("cell", name="3 of 20")).to_be_visible()
