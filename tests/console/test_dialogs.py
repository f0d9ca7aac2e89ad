"""The console's confirmation dialogs, used with the keyboard."""

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.console.helpers import open_page, ready_count, start
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.release


def open_with_held_enter(page: Page, label: str) -> Locator:
    """Opens a button's dialog, and lets the key repeat in it."""
    page.get_by_role("button", name=label, exact=True).focus()
    page.keyboard.down("Enter")
    dialog = page.get_by_role("dialog")
    expect(dialog).to_be_visible()
    page.keyboard.down("Enter")
    page.keyboard.up("Enter")
    return dialog


@pytest.mark.parametrize(
    ("label", "focused"),
    [("Purge", "button:text('Back')"), ("Deliver all now", "button.first"), ("Change settings", "input")],
)
def test_held_enter_neither_confirms_nor_closes_a_dialog(
    page: Page, node: NodeProcess, label: str, focused: str
) -> None:
    node.ok("/queue/publish", topic="held", data=1, delay_ms=600_000)
    open_page(page, "topics", "held", "delayed")
    dialog = open_with_held_enter(page, label)
    assert dialog.get_by_role("button").all_inner_texts() == [label, "Back"]
    expect(dialog.locator(focused).first).to_be_focused()


def test_destructive_dialog_opens_on_its_first_field(page: Page) -> None:
    open_page(page, "caches")
    expect(open_with_held_enter(page, "Invalidate by tag").get_by_label("Tag")).to_be_focused()


def test_restart_dialog_opens_on_back_because_it_deletes_stored_steps(page: Page, node: NodeProcess) -> None:
    delivery = start(node, "restarted", "order")
    node.ok("/queue/step", **delivery, name="charge", result=1)
    node.ok("/queue/bury", **delivery)
    open_page(page, "topics", "restarted", "job", "order")
    expect(open_with_held_enter(page, "Restart").get_by_role("button", name="Back")).to_be_focused()


def test_purge_can_be_confirmed_with_the_keyboard(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/publish", topic="purged", data=1)
    open_page(page, "topics", "purged", "ready")
    dialog = open_with_held_enter(page, "Purge")
    assert ready_count(node, "purged") == 1
    page.keyboard.press("Shift+Tab")
    page.keyboard.press("Enter")
    expect(dialog.get_by_role("status")).to_be_visible()
    assert ready_count(node, "purged") == 0
