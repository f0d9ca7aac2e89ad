"""Every page reports an outage in one banner, and recovers from it without a reload."""

import re
import signal
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from tests.console.helpers import WINDOW, open_page
from tests.harness.clients.browser import TIMEOUT_MS
from tests.harness.support import NodeProcess, cluster, redis_server, wait_until_serving

pytestmark = pytest.mark.slow
GREEN_LINE = "The nodes and Redis work."
PAGES = [
    ("now",),
    ("topics",),
    ("topics", "mails"),
    ("topics", "mails", "tasks"),
    ("topics", "mails", "job", "first"),
    ("topics", "mails", "search", "first"),
    ("workers",),
    ("locks",),
    ("locks", "report"),
    ("waits",),
    ("caches",),
    ("schedules",),
    ("cluster",),
    ("audit",),
]


@pytest.fixture(scope="module")
def nodes(tmp_path_factory: pytest.TempPathFactory) -> Iterator[list[NodeProcess]]:
    folder = tmp_path_factory.mktemp("outages")
    with redis_server(folder / "redis") as server, cluster(folder, server.url) as started:
        wait_until_serving(*started)
        started[0].ok("/queue/publish", topic="mails", id="first", data=1)
        started[0].ok("/cache/put", key="price", value=1)
        started[0].ok("/lock/acquire", resource="report", owner="alice", ttl_ms=600_000)
        yield started


@pytest.fixture
def page(browser: Browser, nodes: list[NodeProcess]) -> Iterator[Page]:
    """The first page of the first node, while all is well."""
    wait_until_serving(*nodes)
    errors: list[Exception] = []
    with browser.new_page(base_url=nodes[0].url, viewport=WINDOW) as page:
        page.set_default_timeout(TIMEOUT_MS)
        page.on("pageerror", lambda error: errors.append(error))  # noqa: PLW0108 - Playwright needs a function
        page.goto("/")
        expect(page.get_by_text(GREEN_LINE)).to_be_visible()
        yield page
    assert errors == []


def banner(page: Page) -> Locator:
    return page.get_by_role("region", name="Health")


@contextmanager
def frozen(*nodes: NodeProcess) -> Iterator[None]:
    for node in nodes:
        node.signal(signal.SIGSTOP)
    try:
        yield
    finally:
        for node in nodes:
            node.signal(signal.SIGCONT)


@contextmanager
def stopped(*nodes: NodeProcess) -> Iterator[None]:
    for node in nodes:
        assert node.process
        node.process.kill()
        node.process.wait()
    try:
        yield
    finally:
        for node in nodes:
            node.spawn()
        for node in nodes:
            node.wait_for("/readyz")


def test_frozen_nodes_replace_the_green_line_with_the_age_of_the_data(page: Page, nodes: list[NodeProcess]) -> None:
    with frozen(*nodes):
        expect(banner(page)).to_contain_text("This node does not respond")
        expect(banner(page)).to_contain_text(re.compile(r"data on this page is [\d.]+\ss old"))
        expect(page.get_by_text(GREEN_LINE)).to_have_count(0)
        open_page(page, "audit")
        expect(page.get_by_role("main")).to_contain_text("could not be loaded")
    expect(page.get_by_role("main")).not_to_contain_text("could not be loaded")
    expect(banner(page)).to_have_count(0)


def test_every_page_reports_a_stopped_node_once_without_loading(page: Page, nodes: list[NodeProcess]) -> None:
    with stopped(nodes[0]):
        for names in reversed(PAGES):  # the first one is open, and keeps its data
            open_page(page, *names)
            expect(page.get_by_role("heading", level=1)).to_have_text(re.compile(names[:2][-1], re.IGNORECASE))
            expect(page.get_by_role("main")).to_contain_text("could not be loaded")
            expect(page.get_by_role("alert")).to_have_text([re.compile("This node does not respond")])
            expect(page.get_by_text("Loading…")).to_have_count(0)


@pytest.mark.parametrize(
    ("names", "text"),
    [
        (("caches",), "Found 1 key."),
        (("topics", "mails", "search", "first"), "found 1."),
        (("now",), "The last 24 hours"),
    ],
)
def test_parts_that_are_seldom_loaded_recover(page: Page, names: tuple[str, ...], text: str) -> None:
    open_page(page, "audit")
    expect(page.get_by_text("Loading…").or_(page.get_by_text(GREEN_LINE))).to_have_count(0)
    page.context.set_offline(True)
    open_page(page, *names)
    expect(page.get_by_role("main")).to_contain_text("could not be loaded")
    page.context.set_offline(False)
    expect(page.get_by_role("main")).to_contain_text(text)
    expect(page.get_by_role("main")).not_to_contain_text("could not be loaded")
    expect(banner(page)).to_have_count(0)


def test_lock_page_keeps_its_data_and_resumes_its_history_after_a_restart(page: Page, nodes: list[NodeProcess]) -> None:
    with page.expect_response("**/events?lock=*"):
        open_page(page, "locks", "report")
    holders = page.get_by_role("region", name="Holders")
    expect(holders).to_contain_text("alice")
    with stopped(nodes[0]):
        expect(banner(page)).to_contain_text("This node does not respond")
        expect(holders).to_contain_text("alice")
    wait_until_serving(*nodes)
    expect(banner(page)).to_have_count(0)
    expect(holders.locator('[data-title="Held for"]')).to_contain_text("at least")
    nodes[0].ok("/lock/force-release", resource="report", reason="after the restart")
    expect(page.get_by_role("region", name="History").get_by_text("after the restart")).to_have_count(1)


def test_every_page_reports_a_lost_majority(page: Page, nodes: list[NodeProcess]) -> None:
    with stopped(*nodes[1:]):
        for names in PAGES:
            open_page(page, *names)
            expect(banner(page)).to_contain_text("a majority of the voters must run")
        open_page(page, "cluster")
        expect(page.locator('[data-title="Reaches Redis"]')).to_have_text(["unknown"] * 3)
        expect(banner(page)).to_contain_text(f"Unreachable from this node: {nodes[1].name}, {nodes[2].name}.")
        contacts = page.locator('[data-title="Last contact"]')
        expect(contacts.filter(has_text="unreachable from this node")).to_have_count(2)
    expect(banner(page)).to_have_count(0)


def test_cluster_page_does_not_say_no_leader_for_a_dead_leader(page: Page, nodes: list[NodeProcess]) -> None:
    leader_url = nodes[0].get("/cluster").json["leader"]
    leader, survivor, _ = sorted(nodes, key=lambda node: node.url != leader_url)
    page.goto(f"{survivor.url}/#/cluster")
    with stopped(leader):
        row = page.get_by_role("region", name="Nodes").get_by_role("row", name=leader.name)
        expect(row.locator('[data-title="Last contact"]')).to_have_text("none with this leader")
        expect(row.locator('[data-title="Reaches Redis"]')).to_have_text("unknown")
        expect(banner(page)).to_contain_text(f"Unreachable from the leader: {leader.name}")


def test_paused_updates_replace_the_green_line(page: Page) -> None:
    page.get_by_role("button", name="Pause updates").click()
    expect(banner(page)).to_contain_text("Updates are paused")
    expect(page.get_by_text(GREEN_LINE)).to_have_count(0)


def test_frozen_redis_is_reported_on_the_page_of_a_topic(
    browser: Browser, tmp_path_factory: pytest.TempPathFactory
) -> None:
    folder = tmp_path_factory.mktemp("frozen-redis")
    with (
        redis_server(folder / "redis") as server,
        cluster(folder, server.url, nodes=1) as (node,),
        browser.new_page(base_url=node.url) as page,
    ):
        page.goto("/#/topics/mails")
        expect(page.get_by_role("link", name="Ready")).to_have_text("Ready 0")
        server.pause()
        try:
            expect(banner(page)).to_contain_text("Redis")
            expect(banner(page)).to_contain_text("data on this page is")
        finally:
            server.resume()
        expect(banner(page)).to_have_count(0)
