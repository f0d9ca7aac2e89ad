"""A page shows the response to the latest choice, and a removal is counted when it is confirmed."""

import pytest
from playwright.sync_api import Locator, Page, Route, expect

from tests.console.helpers import add_dead_letters, open_page, ready_count
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.slow
STALE_CURSOR = {"code": "field_invalid", "field": "cursor", "title": "Invalid field value", "detail": "cursor: stale"}


def press(scope: Page | Locator, label: str) -> None:
    scope.get_by_role("button", name=label, exact=True).first.click()


def test_removal_of_a_group_that_has_grown_asks_again(page: Page, node: NodeProcess) -> None:
    add_dead_letters(node, "growing", *["no ink"] * 6)
    open_page(page, "topics", "growing", "dead")
    press(page, "Remove group")
    dialog = page.get_by_role("dialog")
    expect(dialog).to_contain_text("Remove 6 dead letters")
    add_dead_letters(node, "growing", *["no ink"] * 9, prefix="later")
    press(dialog, "Remove group")
    expect(dialog).to_contain_text("Remove 15 dead letters")
    assert node.get("/queue/growing").json["dead"] == 15
    press(dialog, "Remove group")
    expect(dialog.get_by_role("status")).to_contain_text("15 messages removed")


def test_purge_of_a_list_that_has_grown_asks_again(page: Page, node: NodeProcess) -> None:
    def publish(count: int) -> None:
        for _ in range(count):
            node.ok("/queue/publish", topic="filling", data=1)

    publish(21)
    open_page(page, "topics", "filling")
    expect(page.get_by_role("link", name="Ready")).to_have_text("Ready 21")
    press(page, "Purge")
    dialog = page.get_by_role("dialog")
    publish(9)
    press(dialog, "Purge")
    expect(dialog).to_contain_text("The page counted 30")
    assert ready_count(node, "filling") == 30
    publish(1)  # a queue that keeps growing can still be purged
    press(dialog, "Purge")
    expect(dialog.get_by_role("status")).to_contain_text("31 messages removed")


def test_slow_response_for_an_earlier_cache_key_is_not_shown(page: Page, node: NodeProcess) -> None:
    for name in "ab":
        node.ok("/cache/put", key=f"r:{name}", value=f"value of {name}")
    open_page(page, "caches")
    held: list[Route] = []
    page.route("**/cache/get", lambda route: held.append(route), times=1)  # noqa: PLW0108 - it needs a function
    keys = page.get_by_role("list", name="Listed keys")
    with page.expect_request("**/cache/get"):
        press(keys, "r:a")
    press(keys, "r:b")
    card = page.locator(".found")
    expect(card).to_contain_text("value of b")
    with page.expect_event("requestfinished", lambda request: request == held[0].request):
        held[0].continue_()
    page.evaluate("() => fetch('/livez').then(() => new Promise(requestAnimationFrame))")
    assert "value of b" in card.inner_text()


def test_second_page_of_locks_returns_to_the_first_when_its_cursor_is_stale(page: Page, node: NodeProcess) -> None:
    for number in range(130):
        node.ok("/lock/acquire", resource=f"seat:{number}", owner="dora", ttl_ms=600_000)
    open_page(page, "locks")
    press(page, "Next")
    expect(page.get_by_role("button", name="Previous")).to_be_enabled()
    page.route("**/locks?cursor=*", lambda route: route.fulfill(status=422, json=STALE_CURSOR))
    try:
        expect(page.get_by_role("button", name="Previous")).to_be_disabled()
        expect(page.get_by_role("region", name="Locks")).to_contain_text("seat:")
    finally:
        page.unroute_all(behavior="ignoreErrors")


def test_scan_of_cache_keys_begins_again_when_its_cursor_is_stale(page: Page, node: NodeProcess) -> None:
    for batch in range(15):
        node.ok("/cache/mput", items=[{"key": f"row:{batch}-{number}", "value": 1} for number in range(100)])
    node.ok("/cache/put", key="rare", value=1)
    open_page(page, "caches")
    stale = "**/cache-keys?prefix=rare&cursor=*"
    page.route(stale, lambda route: route.fulfill(status=422, json=STALE_CURSOR), times=1)
    with page.expect_response(lambda response: response.status == 422):
        page.get_by_label("Begins with").fill("rare")
    expect(page.get_by_text("Found 1 key.")).to_be_visible()


@pytest.mark.parametrize("name", ["topics", "locks", "workers"])
def test_filter_stays_above_the_list_and_its_pager(page: Page, node: NodeProcess, name: str) -> None:
    node.ok("/queue/heartbeat", consumer="printer", topics=["mails"])
    open_page(page, name)
    table, field = page.get_by_role("region", name=name.title()), page.locator(".filters input").first
    for text, tables in (("", 1), ("no such name", 0), ("", 1)):
        field.fill(text)
        expect(table).to_have_count(tables)
        expect(page.get_by_text("Loading…")).to_have_count(0)
        order = (
            page.locator("main").locator(".filters, .scroll, .pager").evaluate_all("all => all.map(e => e.className)")
        )
        assert order == ["filters", *["scroll"] * tables, "pager"]
