"""The page of a lock."""

import pytest
from playwright.sync_api import Browser, Page, Route, expect

from tests.console.helpers import lock_waiter, open_page
from tests.harness.clients.browser import TIMEOUT_MS
from tests.harness.support import NodeProcess, wait_until

pytestmark = pytest.mark.slow

HOLDER = "billing-worker-7d9f8c6b5-x2k4q.eu-west-1.compute.internal:48213:ThreadPoolExecutor-0_3:9f3c2a1b"
WAITER = "f" * 200
FITS_ITS_TABLE = """cell => {
    const text = document.createRange();
    text.selectNodeContents(cell);
    const isCut = [...cell.querySelectorAll("*")].some((part) => part.scrollWidth > part.clientWidth);
    return !isCut && text.getBoundingClientRect().right <= cell.closest(".scroll").getBoundingClientRect().right;
}"""


def test_long_owners_are_shown_whole_in_wide_and_narrow_windows(page: Page, node: NodeProcess) -> None:
    def is_history_recorded() -> bool:
        node.ok("/lock/acquire", resource="ledger", owner=HOLDER, ttl_ms=600_000)
        node.ok("/lock/release", resource="ledger", owner=HOLDER)
        return bool(node.get("/lock/ledger?history=1").json["history"]["events"])

    node.ok("/cluster/settings", name="lock_history", value=1)
    wait_until(is_history_recorded, "the setting to take effect")
    node.ok("/lock/acquire", resource="ledger", owner=HOLDER, ttl_ms=600_000)
    with lock_waiter(node, "ledger", WAITER, 299):
        open_page(page, "locks", "ledger")
        for width in (1200, 700, 360):
            page.set_viewport_size({"width": width, "height": 800})
            for table, owner in (("Holders", HOLDER), ("Wait queue", WAITER), ("History", HOLDER)):
                cell = page.get_by_role("region", name=table).locator('[data-title="Owner"]').last
                expect(cell).to_have_text(owner)
                assert cell.evaluate(FITS_ITS_TABLE), (width, table)


def test_history_has_each_event_once_that_happens_while_the_page_connects(page: Page, node: NodeProcess) -> None:
    stream, history = "**/events?lock=*", "**/lock/gate?history=*"

    def hold_briefly(owner: str) -> None:
        node.ok("/lock/acquire", resource="gate", owner=owner, ttl_ms=600_000)
        node.ok("/lock/release", resource="gate", owner=owner)

    def before_history(route: Route) -> None:
        hold_briefly("in stream and history")
        route.continue_()

    def before_stream(route: Route) -> None:
        hold_briefly("before stream")
        page.route(history, before_history, times=1)
        route.continue_()

    with page.expect_response(stream):  # from now on, events are recorded
        open_page(page, "locks", "gate")
    open_page(page, "audit")
    expect(page.get_by_role("heading", level=1)).to_have_text("Audit")
    page.route(stream, before_stream, times=1)
    try:
        open_page(page, "locks", "gate")
        owners = page.get_by_role("region", name="History").locator('[data-title="Owner"]')
        expect(owners.first).to_have_text("in stream and history")
        hold_briefly("last")
        expect(owners).to_have_text(["last"] * 2 + ["in stream and history"] * 2 + ["before stream"] * 2)
    finally:
        page.unroute_all(behavior="ignoreErrors")


def test_semaphore_page_shows_its_limit_and_free_permits(page: Page, node: NodeProcess) -> None:
    for owner in ("ada", "bob"):
        node.ok("/lock/acquire", resource="printers", owner=owner, limit=5, ttl_ms=600_000)
    open_page(page, "locks", "printers")
    expect(page.get_by_text("2 of its 5 permits are held, and 3 are free.")).to_be_visible()


def test_eight_open_lock_pages_all_load_and_show_their_events(browser: Browser, node: NodeProcess) -> None:
    """A browser has six connections to a node."""
    with browser.new_context(base_url=node.url) as context:
        context.set_default_timeout(TIMEOUT_MS)
        pages = [context.new_page() for _ in range(8)]
        for number, page in enumerate(pages):
            with page.expect_response("**/events?lock=*"):
                page.goto(f"/#/locks/tab-{number}")
        for number, page in enumerate(pages):
            node.ok("/lock/acquire", resource=f"tab-{number}", owner="erin", ttl_ms=600_000)
            expect(page.get_by_role("region", name="History")).to_contain_text("erin")


def test_lock_page_gives_up_its_stream_while_its_history_is_loading(browser: Browser, node: NodeProcess) -> None:
    """Otherwise six tabs that the browser restores together have all connections, and each waits for another one."""
    with browser.new_context(base_url=node.url) as context:
        context.set_default_timeout(TIMEOUT_MS)
        first, held = context.new_page(), list[Route]()
        first.route("**/events?lock=*", lambda route: held.append(route))  # noqa: PLW0108 - it needs a function
        with first.expect_request("**/events?lock=*"):
            first.goto("/#/locks/restored-1")
        first.route("**/lock/*?history=*", lambda route: held.append(route))  # noqa: PLW0108 - it needs a function
        with first.expect_request("**/lock/*?history=*"):
            held[0].continue_()
        with first.expect_event("requestfailed") as closed:
            context.new_page().goto("/#/locks/restored-2")
        assert closed.value.url.endswith("/events?lock=restored-1")
        first.unroute_all(behavior="ignoreErrors")
