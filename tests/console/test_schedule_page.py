"""The list of schedules, and its filter."""

from typing import Any

import pytest
from playwright.sync_api import Page, expect

from tests.console.helpers import open_page
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("times", "text"),
    [
        ({"every_ms": 5_400_000}, "every 1 h 30 min"),
        ({"every_ms": 90_500}, "every 1 min 30.5 s"),
        ({"every_ms": 86_401_000}, "every 1 d 1 s"),
        ({"cron": "0 9 * * *", "time_zone": "Asia/Tokyo"}, "0 9 * * * (Asia/Tokyo)"),
        ({"cron": "0 9 * * *"}, "0 9 * * * (UTC)"),
    ],
)
def test_schedule_shows_its_exact_times(page: Page, node: NodeProcess, times: dict[str, Any], text: str) -> None:
    node.ok("/queue/schedule", topic="reports", name="daily", data=1, **times)
    open_page(page, "schedules", "reports")
    expect(page.locator('[data-title="When"] summary')).to_have_text(text)


def test_filter_keeps_what_is_typed_during_updates(page: Page) -> None:
    open_page(page, "schedules")
    field = page.get_by_role("combobox", name="Topic")
    field.press_sequentially("invo")
    expect(page.get_by_text("The topic invo has no schedules.")).to_be_visible()
    expect(field).to_have_value("invo")


def test_run_now_on_a_topic_with_subscriptions_links_to_each_copy(page: Page, node: NodeProcess) -> None:
    for subscription in ("mail", "search"):
        node.ok("/queue/subscribe", topic="digests", subscription=subscription)
    node.ok("/queue/schedule", topic="digests", name="daily", every_ms=86_400_000, data=1)
    open_page(page, "schedules", "digests")
    page.get_by_role("button", name="Run now").click()
    dialog = page.get_by_role("dialog")
    dialog.get_by_role("button", name="Run now").click()
    expect(dialog.get_by_role("link")).to_have_text(["mail", "search"])
    dialog.get_by_role("link", name="search").click()
    expect(page.get_by_role("status")).to_contain_text("It is ready")
