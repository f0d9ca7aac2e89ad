"""A browser, and a node whose console it shows."""

import re
from collections.abc import Iterator
from typing import Any

import pytest
from playwright.sync_api import Browser, Page

from tests.console.helpers import WINDOW, add_dead_letters, lock_waiter
from tests.harness.clients.browser import TIMEOUT_MS, chromium
from tests.harness.support import ROOT, NodeProcess, redis_server, shared_cluster


@pytest.fixture(scope="module")
def browser() -> Iterator[Browser]:
    with chromium() as running:
        yield running


@pytest.fixture(scope="module")
def node(tmp_path_factory: pytest.TempPathFactory) -> Iterator[NodeProcess]:
    """A node with a dead letter, and a lock that alice holds and bob waits for."""
    folder = tmp_path_factory.mktemp("console")
    with redis_server(folder / "redis") as server, shared_cluster(folder, server.url, nodes=1) as (node,):
        node.ok("/lock/acquire", resource="nightly report", owner="alice", ttl_ms=600_000)
        add_dead_letters(node, "invoices/2026", "no such customer")
        with lock_waiter(node, "nightly report", "bob", 299):
            yield node


@pytest.fixture(scope="module")
def tab(browser: Browser, node: NodeProcess) -> Iterator[Page]:
    """A shared tab, because a new one costs more than most tests. In it, all that lasts a millisecond is stuck."""
    source = (ROOT / "service/simpul_server/console/static/stuck.js").read_text()
    source, count = re.subn(r"(OLD_MS|LONG_WAIT_MS|LONG_DELIVERY_MS|BLOCKING_MS) = [\d_]+", r"\1 = 1", source)
    assert count == 4
    with browser.new_context(viewport=WINDOW, base_url=node.url) as context:
        context.set_default_timeout(TIMEOUT_MS)
        context.route("**/stuck.js", lambda route: route.fulfill(body=source, content_type="text/javascript"))
        yield context.new_page()


@pytest.fixture
def page(tab: Page) -> Iterator[Page]:
    """The tab on the first page. An error in the browser fails the test."""
    errors: list[str] = []

    def record(event: Any) -> None:
        # Tests request messages and holds that are gone or replaced, and send settings that are refused.
        if getattr(event, "type", "error") == "error" and not re.search("status of (404|409|412|422)", str(event)):
            errors.append(str(event))

    tab.set_viewport_size(WINDOW)
    tab.goto("/")
    tab.on("pageerror", record)
    tab.on("console", record)
    yield tab
    tab.remove_listener("pageerror", record)
    tab.remove_listener("console", record)
    assert errors == []
