"""The servers of a replication group on the page Cluster."""

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.console.helpers import WINDOW, open_page
from tests.harness.clients.browser import TIMEOUT_MS
from tests.harness.redis.replication_group import PATIENT, replication_group
from tests.harness.support import cluster

pytestmark = pytest.mark.slow


def test_cluster_page_has_a_row_for_each_server_of_a_group(browser: Browser, tmp_path) -> None:
    with (
        replication_group(tmp_path) as group,
        cluster(tmp_path, group.url, 1, **PATIENT) as (node,),
        browser.new_context(viewport=WINDOW, base_url=node.url) as context,
    ):
        primary, stopped, replica = group.wait_until_in_sync(node)
        stopped.kill()
        context.set_default_timeout(TIMEOUT_MS)
        page = context.new_page()
        page.goto("/")
        expect(page.get_by_text(f"{stopped.address} is unreachable from this node")).to_be_visible()
        open_page(page, "cluster")
        rows = page.get_by_role("region", name="Replication group").get_by_role("row")
        for server, state in ((primary, "primary"), (replica, "in sync"), (stopped, "unreachable")):
            expect(rows.filter(has_text=server.address).get_by_role("cell").nth(1)).to_have_text(state)


def test_cluster_page_has_no_group_table_without_a_group(page: Page) -> None:
    open_page(page, "cluster")
    expect(page.get_by_role("heading", name="Generations")).to_be_visible()
    expect(page.get_by_role("heading", name="Replication group")).to_have_count(0)
