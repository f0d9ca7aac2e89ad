"""The console shows which topics are paused, and which have lost messages."""

import pytest
from playwright.sync_api import Locator, Page, Route, expect

from tests.console.helpers import HOUR_MS, add_dead_letters, open_page, ready_count
from tests.console.locators import stuck
from tests.harness.support import NodeProcess, wait_until

pytestmark = pytest.mark.slow
BILLING = "<b>billing</b>"


@pytest.fixture(scope="module", autouse=True)
def pauses(node: NodeProcess) -> None:
    """An empty topic, a dead-letter topic with one letter, and a subscription are paused. `mail` is not."""
    node.ok("/queue/subscribe", topic="events", subscription="audit")
    for topic in (BILLING, "events", "mail"):
        node.ok("/queue/schedule", topic=topic, name="daily", every_ms=24 * HOUR_MS, data=1)
    node.ok("/queue/pause", topic=BILLING, publish=True, consume=True)
    node.ok("/queue/pause", topic="events", subscription="audit", publish=True)
    node.ok("/queue/pause", topic="graves", consume=True)
    node.ok("/queue/settings", topic="mail", dead_letter_topic="graves")
    add_dead_letters(node, "mail", "no such address")
    wait_until(lambda: ready_count(node, "graves") == 1, "the letter to move")


def row(page: Page, text: str) -> Locator:
    return page.get_by_role("row").filter(has_text=text)


def test_now_names_each_paused_topic_once_and_not_as_stuck(page: Page) -> None:
    expect(page.get_by_text("Paused:")).to_have_text(
        f"Paused: graves (deliveries; 1 message), {BILLING} (publishing and deliveries), events (audit) (publishing)"
    )
    assert stuck(page, "graves").count() == 0


def test_topics_page_marks_pauses_and_can_list_them_first(page: Page) -> None:
    open_page(page, "topics")
    page.get_by_label("First").select_option("paused")
    expect(page.locator('tr:nth-child(-n+4) [data-title="Topic"]')).to_have_text(
        [f"{BILLING} paused", "events (audit) publishing paused", "graves deliveries paused", "events"]
    )


def test_schedules_page_marks_pauses_of_topics_and_subscriptions(page: Page) -> None:
    open_page(page, "schedules")
    expect(row(page, BILLING)).to_contain_text("held by its topic's pause")
    expect(row(page, "events")).to_contain_text("Subscription audit: publishing paused")
    expect(row(page, "mail")).not_to_contain_text("pause")
    page.get_by_label("Topic", exact=True).fill(BILLING)
    page.keyboard.press("Enter")
    expect(row(page, "daily")).to_have_count(1)
    expect(row(page, "daily")).to_contain_text(f"{BILLING} paused")


@pytest.mark.parametrize("listing", ["fails", "hangs"])
def test_schedules_are_shown_if_the_topics_cannot_be_listed(page: Page, listing: str) -> None:
    """The list of topics needs every Redis server, but the schedules of one topic need only its own."""

    def break_listing(route: Route) -> None:
        if listing == "fails":
            route.fulfill(status=404, json={"title": "Redis is unreachable"})  # the fixture `page` tolerates no 503

    page.route("**/queues?sort=paused*", break_listing)
    try:
        open_page(page, "schedules", "mail")
        expect(row(page, "daily")).to_have_count(1)
        expect(page.get_by_text("Pauses are not marked")).to_have_count(1 if listing == "fails" else 0)
    finally:
        page.unroute_all(behavior="ignoreErrors")


def test_topic_page_counts_expired_and_dropped_messages(page: Page, node: NodeProcess) -> None:
    def has_expired() -> bool:
        node.ok("/queue/consume", topic="lossy", visibility_ms=50)  # a message that it takes returns, and expires
        return bool(node.get("/queue/lossy").json["expired"])

    node.ok("/queue/settings", topic="lossy", max_length=1, overflow="drop_oldest")  # also keeps the empty topic
    node.ok("/queue/publish", topic="lossy", data=1, ttl_ms=1)
    wait_until(has_expired, "the message to expire")
    for _ in range(3):
        node.ok("/queue/publish", topic="lossy", data=1)
    open_page(page, "topics", "lossy")
    expect(page.get_by_text("Workers:")).to_contain_text("Messages expired so far: 1. Dropped: 2.")
    node.ok("/queue/delete", topic="lossy", force=True)
