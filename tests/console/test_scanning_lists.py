"""Lists that scan Redis find their few rows among many other keys, at a bounded rate."""

import pytest
import redis
from playwright.sync_api import Browser, Page, Route, expect

from tests.console.helpers import add_dead_letters, changed_response, open_page
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.release


@pytest.fixture(scope="module", autouse=True)
def other_keys(node: NodeProcess) -> None:
    with redis.Redis.from_url(node.env["REDIS_URL"], socket_timeout=None) as client:
        for batch in range(60):
            client.mset({f"other:{batch}:{number}": 1 for number in range(1000)})


def test_locks_page_searches_until_it_has_all_locks_and_then_refreshes_them(page: Page, node: NodeProcess) -> None:
    for number in range(10):
        node.ok("/lock/acquire", resource=f"rare-{number}", owner="alice", ttl_ms=600_000)
    open_page(page, "locks")
    locks = page.get_by_role("link", name="rare-")
    expect(locks).to_have_count(10)
    expect(page.get_by_text("The last search ended")).to_be_visible()
    expect(page.get_by_role("button", name="Next")).to_be_disabled()
    node.ok("/lock/release", resource="rare-0", owner="alice")
    expect(locks).to_have_count(9)


def test_locks_page_says_that_it_is_searching_until_the_scan_ends(page: Page) -> None:
    def never_end(route: Route) -> None:
        route.fulfill(json={"locks": [], "cursor": "more"})

    page.route("**/locks?prefix=absent*", never_end)
    open_page(page, "locks")
    page.get_by_label("Begins with").fill("absent")
    expect(page.get_by_text("None so far.")).to_be_visible()
    expect(page.get_by_text("Searching Redis")).to_be_visible()
    page.get_by_label("Begins with").fill("missing")
    expect(page.get_by_text("No lock on this page is held or waited for.")).to_be_visible()
    page.unroute_all()


def test_cache_page_searches_until_it_has_all_keys(page: Page, node: NodeProcess) -> None:
    node.ok("/cache/mput", items=[{"key": f"rare:{number}", "value": 1} for number in range(10)])
    open_page(page, "caches")
    expect(page.get_by_text("Found 10 keys.")).to_be_visible()


def test_many_dead_letters_are_grouped_less_often(browser: Browser, node: NodeProcess) -> None:
    count_groupings = """() => {
        const real = fetch;
        window.groupings = 0;
        fetch = (url, options) => {
            if (String(url).includes("dead-groups")) groupings++;
            return real(url, options);
        };
    }"""
    add_dead_letters(node, "failed", "KeyError")
    with browser.new_page(base_url=node.url) as page, changed_response(page, "**/queue/failed*", dead=1_000_000):
        page.clock.install()
        page.goto("/#/topics/failed/dead")
        expect(page.get_by_role("link", name="See one")).to_be_visible()
        page.evaluate(count_groupings)
        for _ in range(10):
            page.clock.fast_forward(30_000)
        assert page.evaluate("groupings") == 1
