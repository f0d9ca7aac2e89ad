"""The console runs an overtaken letter or a finished job again, and says what a delayed job waits for."""

import pytest
from playwright.sync_api import Page, expect

from tests.console.helpers import HOUR_MS, confirm, open_page, ready_count, start
from tests.console.locators import stuck
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.slow


def deliver(node: NodeProcess, topic: str) -> dict[str, str]:
    return {"topic": topic, "receipt": node.ok("/queue/consume", topic=topic, visibility_ms=HOUR_MS)["receipt"]}


@pytest.mark.parametrize("label", ["Redrive", "Restart"])
def test_overtaken_job_is_skipped_until_force_is_chosen(page: Page, node: NodeProcess, label: str) -> None:
    topic = f"addresses-{label}"
    for name in ("old", "new"):
        node.ok("/queue/publish", topic=topic, id=name, key="ada", data=name)
    delivery = deliver(node, topic)
    node.ok("/queue/step", **delivery, name="check", result=1)
    node.ok("/queue/bury", **delivery, error="no such street")
    node.ok("/queue/ack", **deliver(node, topic))
    open_page(page, "topics", topic, "job", "old")
    dialog = page.get_by_role("dialog")
    for is_forced, outcome in ((False, "1 job skipped"), (True, "1 message will be delivered again")):
        page.get_by_role("button", name=label, exact=True).click()
        dialog.get_by_role("checkbox", name="Force").set_checked(is_forced)
        dialog.get_by_role("button", name=label, exact=True).click()
        expect(dialog.get_by_role("status")).to_contain_text(outcome)
        dialog.get_by_role("button", name="Close").click()
    assert ready_count(node, topic) == 1


def test_done_job_is_run_again_under_its_id(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/ack", **start(node, "events", "event-17"))
    open_page(page, "topics", "events", "job", "event-17")
    confirm(page, "Run again")
    assert node.ok("/queue/find", topic="events", id="event-17")["state"] == "ready"


def test_list_says_that_a_woken_job_waits_for_code_and_not_for_its_signal(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/suspend", **start(node, "woken", "order"), name="paid", kind="wait")
    node.ok("/queue/kick", topic="woken")
    node.ok(
        "/queue/nack", **deliver(node, "woken"), delay_ms=HOUR_MS, count_attempt=False, misfit=True, error="no task"
    )
    open_page(page, "topics", "woken", "delayed")
    expect(page.get_by_role("region", name="Delayed")).to_contain_text("It waits for code that fits")


def test_backlog_of_a_paused_key_names_the_key(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/configure-keys", topic="webhooks", limits=[{"key": "acme ", "paused": True}])
    for number in range(3):
        node.ok("/queue/publish", topic="webhooks", key="acme ", data=number)
    node.post("/queue/consume", {"topic": "webhooks"})
    expect(stuck(page, "webhooks")).to_contain_text("Its ordering key acme␣ is paused.")


def test_topic_with_subscriptions_says_where_to_pause_a_key(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/subscribe", topic="news", subscription="mail")
    open_page(page, "topics", "news")
    page.get_by_role("button", name="Pause a key").click()
    page.get_by_role("dialog").get_by_role("link", name="news (mail)").click()
    expect(page.get_by_role("dialog")).to_have_count(0)
    assert page.url.endswith("/news/%40mail")
