"""An action that names its target leaves a target alone that has been replaced since the page showed it."""

from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from playwright.sync_api import Page, expect

from tests.console.helpers import HOUR_MS, add_dead_letters, confirm, open_page, ready_count, start
from tests.harness.support import NodeProcess

STAYS_BEFORE_AND_AFTER_CLICK = """async (button) => {
  const { mustStay } = await import("/console/live.js");
  const before = mustStay();
  button.click();
  await Promise.resolve(); // Preact renders in a microtask
  return [before, mustStay()];
}"""


@contextmanager
def refused(page: Page, label: str) -> Iterator[None]:
    """Opens a dialog, confirms it after the block, and expects a refusal."""
    page.get_by_role("button", name=label, exact=True).first.click()
    dialog = page.get_by_role("dialog")
    expect(dialog).to_be_visible()
    expect(dialog).not_to_contain_text("Checking for")  # the block would make that read fail, with a second alert
    yield
    dialog.get_by_role("button", name=label, exact=True).click()
    expect(dialog.locator("[role=alert], [role=status]")).to_contain_text("since the page showed")
    dialog.get_by_role("button", name="Back").click()


@pytest.mark.parametrize("label", ["Run now", "Remove"])
def test_changed_schedule_is_neither_run_nor_removed(page: Page, node: NodeProcess, label: str) -> None:
    topic = f"changed {label}"
    node.ok("/queue/schedule", topic=topic, name="tick", every_ms=HOUR_MS, data="shown", paused=True)
    open_page(page, "schedules", topic)
    with refused(page, label):
        node.ok("/queue/schedule", topic=topic, name="tick", every_ms=HOUR_MS, data="another", paused=True)
    assert node.ok("/queue/peek", topic=topic)["messages"] == []
    expect(page.get_by_role("region", name="Schedules")).to_contain_text("another")
    confirm(page, label)


@pytest.mark.parametrize(
    ("label", "place"),
    [("Cancel job", "job/j"), ("Remove", "job/j"), ("Purge", "delayed"), ("Deliver all now", "delayed")],
)
def test_new_message_with_the_same_id_stays(page: Page, node: NodeProcess, label: str, place: str) -> None:
    topic = f"reused {label}"
    node.ok("/queue/publish", topic=topic, id="j", data="shown", delay_ms=HOUR_MS)
    open_page(page, "topics", topic, *place.split("/"))
    expect(page.get_by_role("main")).to_contain_text("shown")
    with refused(page, label):
        node.ok("/queue/cancel", topic=topic, id="j")
        node.ok("/queue/publish", topic=topic, id="j", data="another", delay_ms=HOUR_MS)
    assert node.ok("/queue/find", topic=topic, id="j")["state"] == "delayed"


def test_cancel_in_a_list_leaves_a_new_job_with_the_same_id(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/publish", topic="listed", id="j", data=1)
    receipt = node.ok("/queue/consume", topic="listed", visibility_ms=HOUR_MS)["receipt"]
    open_page(page, "topics", "listed", "inflight")
    with refused(page, "Cancel job"):
        node.ok("/queue/ack", topic="listed", receipt=receipt)
        start(node, "listed", "j")
    assert node.ok("/queue/find", topic="listed", id="j")["state"] == "inflight"


def test_new_dead_letter_with_the_same_id_is_not_redriven(page: Page, node: NodeProcess) -> None:
    add_dead_letters(node, "reborn", "no ink")
    open_page(page, "topics", "reborn", "job", "failed-0")
    with refused(page, "Redrive"):
        node.ok("/queue/purge", topic="reborn", state="dead")
        add_dead_letters(node, "reborn", "no paper")
    assert ready_count(node, "reborn") == 0


def test_overwritten_value_is_not_invalidated(page: Page, node: NodeProcess) -> None:
    node.ok("/cache/put", key="overwritten", value="shown")
    open_page(page, "caches")
    page.get_by_label("Cache key").fill("overwritten")
    page.get_by_role("button", name="Find").click()
    with refused(page, "Invalidate"):
        node.ok("/cache/put", key="overwritten", value="another")
    expect(page.locator(".found")).to_contain_text("another")


@pytest.mark.parametrize("label", ["Remove group", "Redrive group"])
def test_action_on_a_group_leaves_a_letter_that_died_again_of_another_error(
    page: Page, node: NodeProcess, label: str
) -> None:
    topic = f"regrouped {label}"
    add_dead_letters(node, topic, "no ink")
    open_page(page, "topics", topic, "dead")
    with refused(page, label):
        node.ok("/queue/redrive", topic=topic)
        receipt = node.ok("/queue/consume", topic=topic)["receipt"]
        node.ok("/queue/bury", topic=topic, receipt=receipt, error="no paper")
    letter = node.ok("/queue/find", topic=topic, id="failed-0")
    assert (letter["state"], letter["error"]) == ("dead", "no paper")


def test_page_stops_updating_before_a_dialog_is_painted(page: Page) -> None:
    open_page(page, "caches")
    assert page.get_by_role("button", name="Invalidate by tag").evaluate(STAYS_BEFORE_AND_AFTER_CLICK) == [False, True]
