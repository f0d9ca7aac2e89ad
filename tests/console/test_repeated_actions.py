"""An action that is repeated after a lost response takes effect once."""

import pytest
from playwright.sync_api import Locator, Page, Route, expect

from tests.console.helpers import HOUR_MS, add_dead_letters, confirm, open_page, ready_count
from tests.harness.support import NodeProcess


def lose_response(page: Page, label: str, path: str, *, after: int = 0) -> Locator:
    """Confirms an action. The node performs it, but a proxy's page replaces a response, after `after` others."""
    responses = []

    def replace(route: Route) -> None:
        responses.append(route.fetch())
        if len(responses) == after + 1:
            route.fulfill(status=404, body="no upstream")
        else:
            route.fulfill(response=responses[-1])

    page.route(f"**{path}", replace, times=after + 1)
    page.get_by_role("button", name=label, exact=True).first.click()
    dialog = page.get_by_role("dialog")
    dialog.get_by_role("button", name=label, exact=True).click()
    expect(dialog.get_by_role("alert")).to_be_visible()
    return dialog


def repeat(dialog: Locator, label: str, outcome: str) -> None:
    dialog.get_by_role("button", name=label, exact=True).click()
    expect(dialog.get_by_role("status")).to_contain_text(outcome)
    dialog.get_by_role("button", name="Close").click()


@pytest.mark.parametrize("where", ["same-dialog", "new-dialog", "reloaded-page"])
def test_run_now_publishes_once_and_a_later_run_publishes_again(page: Page, node: NodeProcess, where: str) -> None:
    node.ok("/queue/schedule", topic=where, name="tick", every_ms=HOUR_MS, data=1, paused=True)
    open_page(page, "schedules", where)
    dialog = lose_response(page, "Run now", "/queue/run-schedule")
    if where != "same-dialog":
        dialog.get_by_role("button", name="Back").click()
        if where == "reloaded-page":
            page.reload()
        page.get_by_role("button", name="Run now").click()
    repeat(dialog, "Run now", "Published as")
    assert ready_count(node, where) == 1
    confirm(page, "Run now")
    assert ready_count(node, where) == 2


def test_copy_is_published_once(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/publish", topic="copies", id="j", data=1)
    open_page(page, "topics", "copies", "job", "j")
    repeat(lose_response(page, "Publish a copy", "/queue/publish"), "Publish a copy", "Published as")
    assert ready_count(node, "copies") == 2


def test_letter_that_died_again_is_not_redriven_twice(page: Page, node: NodeProcess) -> None:
    add_dead_letters(node, "twice", "no ink")
    open_page(page, "topics", "twice", "dead")
    dialog = lose_response(page, "Redrive group", "/queue/redrive")
    node.ok("/queue/bury", topic="twice", receipt=node.ok("/queue/consume", topic="twice")["receipt"], error="no ink")
    repeat(dialog, "Redrive group", "1 message will be delivered again")
    assert ready_count(node, "twice") == 0


def test_purge_of_several_requests_continues_at_the_lost_one(page: Page, node: NodeProcess) -> None:
    for count in (1000, 200):
        node.ok("/queue/publish", topic="large", messages=[{"data": 1}] * count)
    open_page(page, "topics", "large", "ready")
    expect(page.get_by_role("link", name="Ready 1\u202f200")).to_be_visible()
    dialog = lose_response(page, "Purge", "/queue/purge", after=1)
    node.ok("/queue/publish", topic="large", data="later")
    repeat(dialog, "Purge", "1\u202f200 messages removed")
    assert ready_count(node, "large") == 1


def test_pause_in_a_new_dialog_is_a_new_request(page: Page, node: NodeProcess) -> None:
    open_page(page, "topics", "resumed")
    dialog = lose_response(page, "Pause", "/queue/pause")
    node.ok("/queue/pause", topic="resumed", consume=False)
    dialog.get_by_role("button", name="Back").click()
    confirm(page, "Pause")
    assert node.get("/queue/resumed").json["settings"]["paused_out"]


def test_refused_action_is_a_new_request_when_it_is_confirmed_again(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/schedule", topic="refusing", name="tick", every_ms=HOUR_MS, data=1, paused=True)
    open_page(page, "schedules", "refusing")
    page.get_by_role("button", name="Run now").click()
    dialog = page.get_by_role("dialog")
    node.ok("/queue/unschedule", topic="refusing", name="tick")
    with page.expect_request("**/queue/run-schedule") as refused:
        dialog.get_by_role("button", name="Run now").click()
    expect(dialog.get_by_role("alert")).to_contain_text("has no schedule")
    node.ok("/queue/schedule", topic="refusing", name="tick", every_ms=HOUR_MS, data=1, paused=True)
    with page.expect_request("**/queue/run-schedule") as accepted:
        repeat(dialog, "Run now", "Published as")
    assert refused.value.post_data != accepted.value.post_data


@pytest.mark.slow
def test_invalidation_by_tag_goes_on_until_no_value_is_left(page: Page, node: NodeProcess) -> None:
    for number in range(1001):
        node.ok("/cache/put", key=f"{{many}}:{number}", value=1, tags=["many"])
    open_page(page, "caches")
    confirm(page, "Invalidate by tag", Tag="many")
    assert node.ok("/cache/invalidate", tag="many")["invalidated"] == 0
