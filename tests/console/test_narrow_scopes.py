"""Pages show what an API key may read, also if they refer to names outside its scopes."""

from collections.abc import Iterator
from functools import partial
from hashlib import sha256

import pytest
from playwright.sync_api import Browser, Page, expect

from simpul_server.access.credential import Credential
from tests.console.helpers import HOUR_MS, open_page, start
from tests.harness.support import NodeProcess, call, cluster, redis_server

pytestmark = pytest.mark.slow
SECRET = "5" * 48
ROOT_AUTHORIZATION = f"Bearer {Credential.root(SECRET)}"


@pytest.fixture(scope="module")
def protected_node(tmp_path_factory: pytest.TempPathFactory) -> Iterator[NodeProcess]:
    folder = tmp_path_factory.mktemp("scopes")
    closed = {"SIMPUL_ACCESS": "keys", "SIMPUL_CLUSTER_SECRET": SECRET}
    with (
        redis_server(folder / "redis") as server,
        cluster(folder, server.url, nodes=1, **closed) as (node,),
        pytest.MonkeyPatch.context() as patch,
    ):
        patch.setattr(node, "post", partial(node.post, authorization=ROOT_AUTHORIZATION))
        yield node


@pytest.fixture(scope="module")
def page(browser: Browser, protected_node: NodeProcess) -> Iterator[Page]:
    allow = ["queue:read:shop", "cache:read:shop"]
    key = protected_node.ok("/access/create-key", name="shop", digest=sha256(SECRET.encode()).hexdigest(), allow=allow)
    with browser.new_page(base_url=protected_node.url) as page:
        page.goto("/")
        page.get_by_label("API key").fill(f"simpul_{key['key_id']}_{SECRET}")
        with page.expect_event("load"):
            page.get_by_role("button", name="Use", exact=True).click()
        yield page


def test_history_shows_readable_relatives_when_others_are_forbidden(page: Page, protected_node: NodeProcess) -> None:
    protected_node.ok("/queue/settings", topic="shop", dead_letter_topic="graves")
    delivery = start(protected_node, "shop", "order")
    for name, keep_ms in {"refund": HOUR_MS, "notify": None}.items():
        protected_node.ok("/queue/on-failure", **delivery, name=name, message={"data": 1, "keep_finished_ms": keep_ms})
    protected_node.ok("/queue/suspend", **delivery, name="pause", kind="sleep", duration_ms=HOUR_MS)
    protected_node.ok("/queue/cancel", topic="shop", id="order")
    for _ in range(2):
        protected_node.ok(
            "/queue/ack", topic="shop", receipt=protected_node.ok("/queue/consume", topic="shop")["receipt"]
        )
    open_page(page, "topics", "shop", "job", "order")
    cleanups = page.get_by_role("listitem").filter(has_text="Cleanup job")
    expect(cleanups.locator(".state")).to_have_text(["ended", "succeeded"])

    delivery = start(protected_node, "shop", "parent")
    for topic in ("shop-parcels", "billing"):
        protected_node.ok(
            "/queue/children", **delivery, name=topic, children_topic=topic, count=1, messages=[{"data": 1}]
        )
    open_page(page, "topics", "shop", "job", "parent")
    expect(page.locator(".child .state")).to_have_text(["ready"])
    expect(page.get_by_role("region", name="History").get_by_role("alert")).to_have_count(0)


def test_cache_page_asks_for_a_prefix_within_the_scopes(page: Page, protected_node: NodeProcess) -> None:
    protected_node.ok("/cache/put", key="shop:price", value=17)
    open_page(page, "caches")
    expect(page.get_by_text("Enter a prefix that your API key may read")).to_be_visible()
    expect(page.get_by_role("region", name="This node")).to_contain_text("cluster:read")
    expect(page.get_by_role("main").get_by_role("alert")).to_have_count(0)
    page.get_by_label("Begins with").fill("shop")
    expect(page.get_by_role("list", name="Listed keys")).to_have_text("shop:price")


def test_refused_reads_are_not_repeated_by_other_pages_or_a_reload(page: Page, protected_node: NodeProcess) -> None:
    def refusals_after_a_tour() -> list[str]:
        page.reload()
        for name in ("now", "cluster", "audit", "caches"):
            open_page(page, name)
            expect(page).to_have_title(f"{name.title()} · Simpul")
            expect(page.get_by_role("main")).to_contain_text("cluster:read")
            expect(page.get_by_text("Loading…")).to_have_count(0)
        entries = call(f"{protected_node.url}/audit", headers={"authorization": ROOT_AUTHORIZATION}).json["entries"]
        return [entry["action"] for entry in entries if entry["about"].get("scope") == "cluster:read"]

    refusals = refusals_after_a_tour()  # a read that was in flight at its reload may be there twice
    assert refusals
    assert refusals_after_a_tour() == refusals
