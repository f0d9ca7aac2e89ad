"""Every address gives a page, and every name can be opened."""

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.console.helpers import open_page
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.slow
CHANGE_ADDRESS_AFTER_FIRST_RENDER = """addEventListener("DOMContentLoaded", () => {
  history.replaceState(null, "", "#/audit");
  dispatchEvent(new HashChangeEvent("hashchange"));
})"""


@pytest.mark.parametrize("name", ["100%", "%E0%A4", "50%25%"])
def test_address_with_an_invalid_escape_means_its_own_text(page: Page, name: str) -> None:
    page.goto(f"/#/locks/{name}")
    page.reload()
    expect(page.get_by_role("heading", level=1)).to_have_text(name)
    expect(page.get_by_text("Nobody holds it.")).to_be_visible()


def test_manual_opens_at_an_anchor_with_an_invalid_escape(page: Page) -> None:
    page.goto("/docs/index.md#100%")
    expect(page.get_by_role("heading", name="Start here")).to_be_visible()


@pytest.mark.parametrize("name", [".", "..", "a/../b"])
def test_names_that_look_like_relative_paths_can_be_opened(page: Page, node: NodeProcess, name: str) -> None:
    node.ok("/lock/acquire", resource=name, owner="dora", ttl_ms=600_000)
    node.ok("/queue/publish", topic=name, data=1)
    open_page(page, "locks", name)
    expect(page.get_by_role("region", name="Holders")).to_contain_text("dora")
    open_page(page, "topics", name)
    expect(page.get_by_role("link", name="Ready")).to_have_text("Ready 1")


def test_address_that_changes_before_the_first_paint_opens_its_page(browser: Browser, node: NodeProcess) -> None:
    with browser.new_page(base_url=node.url) as page:
        page.add_init_script(CHANGE_ADDRESS_AFTER_FIRST_RENDER)
        page.goto("/")
        expect(page.get_by_role("heading", level=1)).to_have_text("Audit")


def test_typed_address_with_slashes_means_the_whole_name(page: Page, node: NodeProcess) -> None:
    node.ok("/lock/acquire", resource="billing/invoice:7", owner="erin", ttl_ms=600_000)
    node.ok("/queue/publish", topic="eu/mails", id="2027/17", data=1)
    page.goto("/#/locks/billing/invoice:7")
    expect(page.get_by_role("region", name="Holders")).to_contain_text("erin")
    page.goto("/#/topics/eu/mails")
    expect(page.get_by_role("link", name="Ready")).to_have_text("Ready 1")
    page.goto("/#/topics/eu/mails/job/2027/17")
    expect(page.get_by_role("status")).to_contain_text("It is ready")
    page.goto("/#/schedules/eu/mails")
    expect(page.get_by_label("Topic", exact=True)).to_have_value("eu/mails")
