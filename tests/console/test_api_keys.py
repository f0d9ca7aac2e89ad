"""The console says why an API key does not work, and has a field for another."""

from collections.abc import Iterator
from functools import partial
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Browser, Page, expect

from simpul_server.access.credential import Credential
from tests.console.helpers import open_page
from tests.harness.support import NodeProcess, cluster, redis_server

pytestmark = pytest.mark.slow
SECRET = "5" * 48
ROOT_KEY = str(Credential.root(SECRET))


@pytest.fixture(scope="module")
def protected_node(tmp_path_factory: pytest.TempPathFactory) -> Iterator[NodeProcess]:
    folder = tmp_path_factory.mktemp("keys")
    closed = {"SIMPUL_ACCESS": "keys", "SIMPUL_CLUSTER_SECRET": SECRET}
    with (
        redis_server(folder / "redis") as server,
        cluster(folder, server.url, nodes=1, **closed) as (node,),
        pytest.MonkeyPatch.context() as patch,
    ):
        patch.setattr(node, "post", partial(node.post, authorization=f"Bearer {ROOT_KEY}"))
        yield node


@pytest.fixture
def page(browser: Browser, protected_node: NodeProcess) -> Iterator[Page]:
    with browser.new_page(base_url=protected_node.url) as page:
        page.goto("/#/topics/shop")
        expect(page.get_by_role("alert")).to_contain_text("needs an API key")
        yield page


def enter_key(page: Page, key: str) -> None:
    page.get_by_label("API key").fill(key)
    with page.expect_event("load"):
        page.get_by_role("button", name="Use", exact=True).click()


@pytest.mark.parametrize(
    ("key", "reason"),
    [
        (ROOT_KEY[:-1], "is incomplete"),
        ("wrong", "begins with simpul_"),
        (f"“{ROOT_KEY}”", "a character that no key has"),
        (f"{ROOT_KEY[:20]}\u200b{ROOT_KEY[20:]}", "a character that no key has"),
    ],
    ids=["cut", "any word", "typographic quotes", "invisible character"],
)
def test_invalid_key_is_reported_and_can_be_replaced(page: Page, key: str, reason: str) -> None:
    enter_key(page, key)
    expect(page.get_by_role("alert")).to_contain_text("Invalid API key")
    expect(page.get_by_role("alert")).to_contain_text(reason)
    enter_key(page, ROOT_KEY)
    expect(page.get_by_role("link", name="Ready")).to_have_text("Ready 0")
    expect(page.get_by_role("region", name="Health")).to_have_count(0)


def test_key_that_is_revoked_while_a_page_is_open_is_reported(page: Page, protected_node: NodeProcess) -> None:
    key = Credential.make()
    protected_node.ok("/access/create-key", name="shop", digest=key.digest.hex(), allow=["queue:read:shop"])
    enter_key(page, str(key))
    expect(page.get_by_role("link", name="Ready")).to_have_text("Ready 0")
    expect(page.get_by_role("region", name="Health")).to_have_count(0)
    protected_node.ok("/access/revoke-key", key_id=key.key_id)
    expect(page.get_by_role("alert")).to_contain_text("was revoked")
    expect(page.get_by_label("API key")).to_be_visible()


def test_tab_without_a_key_does_not_repeat_its_refused_reads(page: Page) -> None:
    paths: list[str] = []
    page.on("request", lambda request: paths.append(urlsplit(request.url).path))
    for name in ("now", "locks", "audit"):
        open_page(page, name)
        with page.expect_response("**/readyz"):  # it is polled as often as the other reads
            expect(page).to_have_title(f"{name.title()} · Simpul")
    assert not {"/locks", "/audit", "/history"} & set(paths)
