"""The console of a node with TLS, and of one behind the manual's nginx."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from simpul_server.access.credential import Credential
from tests.console.helpers import WINDOW, confirm, open_page
from tests.console.prefixed_proxy import SECRET, prefixed_proxy
from tests.harness.clients.browser import TIMEOUT_MS
from tests.harness.nodes.encrypted_cluster import OLD, encrypted_cluster
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.slow


@pytest.fixture(params=["tls", "proxy"])
def served(request: pytest.FixtureRequest, tmp_path) -> Iterator[tuple[str, NodeProcess, str]]:
    """The console's address, its node, and the root key."""
    if request.param == "tls":
        with encrypted_cluster(tmp_path) as encrypted:
            yield encrypted.urls[0], encrypted.nodes[0], str(Credential.root(OLD))
    else:
        with prefixed_proxy(tmp_path) as (base_url, node):
            yield base_url, node, str(Credential.root(SECRET))


def sign_in(page: Page, base_url: str, key: str) -> None:
    page.set_default_timeout(TIMEOUT_MS)
    page.goto(base_url)
    page.get_by_label("API key").fill(key)
    with page.expect_navigation():
        page.get_by_role("button", name="Use", exact=True).click()


def test_lock_page_streams_events_and_forces_a_release(browser: Browser, served: tuple[str, NodeProcess, str]) -> None:
    base_url, node, key = served
    hold = {"resource": "billing/7", "owner": "alice", "ttl_ms": 600_000}
    with browser.new_page(ignore_https_errors=True, viewport=WINDOW) as page:
        sign_in(page, base_url, key)
        with page.expect_response("**/events?lock=*"):
            open_page(page, "locks", "billing/7")
        assert node.post("/lock/acquire", hold, Authorization=f"Bearer {key}").status == 200
        history = page.get_by_role("region", name="History")
        expect(history).to_contain_text("granted")
        confirm(page, "Force release", Reason="its host is gone")
        expect(history).to_contain_text("its host is gone")
        expect(page.get_by_text("Nobody holds it.")).to_be_visible()
