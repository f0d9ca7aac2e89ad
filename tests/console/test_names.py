"""Names show what distinguishes them, and one that is probably mistyped is questioned."""

import pytest
from playwright.sync_api import Page, expect

from tests.console.helpers import add_dead_letters, open_page
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.slow
IS_UNCUT = "e => [e, ...e.querySelectorAll('*')].every((p) => p.scrollHeight <= p.clientHeight + 1 || !p.clientHeight)"


@pytest.mark.parametrize("length", [100, 700])
def test_groups_with_a_long_common_path_show_their_causes_on_a_phone(
    page: Page, node: NodeProcess, length: int
) -> None:
    path = "/srv/" + "uploads/" * (length // 8)
    causes = ["permission denied", "no such file", "is a directory"]
    add_dead_letters(node, f"paths-{length}", *(f"OSError: cannot read {path}: {cause}" for cause in causes))
    page.set_viewport_size({"width": 360, "height": 800})
    open_page(page, "topics", f"paths-{length}", "dead")
    cells = page.get_by_role("region", name="By error").locator('[data-title="Error"]')
    expect(cells).to_contain_text(causes)
    assert all(cell.evaluate(IS_UNCUT) for cell in cells.all())


def test_groups_that_differ_inside_a_long_word_show_that_place(page: Page, node: NodeProcess) -> None:
    tenants = ["acme", "globex"]
    side = "uploads/" * 40
    add_dead_letters(node, "tenant-paths", *(f"cannot read /{side}{tenant}/{side}" for tenant in tenants))
    open_page(page, "topics", "tenant-paths", "dead")
    names = page.get_by_role("region", name="By error").locator('[data-title="Error"]')
    expect(names).to_contain_text(tenants)
    assert all(len(name) < 200 for name in names.all_inner_texts())


@pytest.mark.parametrize(
    ("name", "shown"),
    [("acme ", "acme␣"), ("\u00a0acme", "\\xa0acme"), ("ac\u200bme", "ac\\u200bme"), ("\u200eacme", "\\u200eacme")],
)
def test_invisible_characters_of_a_name_are_shown(page: Page, node: NodeProcess, name: str, shown: str) -> None:
    node.ok("/lock/acquire", resource=name, owner="dora", ttl_ms=600_000)
    open_page(page, "locks")
    page.get_by_label("Begins with").fill(name)
    expect(page.get_by_role("note")).to_contain_text(f"“{shown}” is not “acme”")
    page.get_by_role("link", name=shown, exact=True).click()
    expect(page.get_by_role("heading", level=1)).to_have_text(shown)


def test_limit_for_a_key_with_a_trailing_space_is_questioned_first(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/publish", topic="hooks", key="acme", data=1)
    open_page(page, "topics", "hooks")
    page.get_by_role("button", name="Limit a key").click()
    dialog = page.get_by_role("dialog")
    dialog.get_by_label("Ordering key").fill("acme ")
    dialog.get_by_label("key_concurrency").fill("2")
    dialog.get_by_role("button", name="Limit a key").click()
    expect(dialog.get_by_role("alert")).to_contain_text("“acme␣” is not “acme”")
    assert node.ok("/queue/key-limits", topic="hooks")["limits"] == []
    dialog.get_by_role("button", name="Limit a key").click()
    dialog.get_by_role("button", name="Close").click()
    expect(page.get_by_role("region", name="Limits of keys")).to_contain_text("acme␣")


def test_job_page_shows_the_trailing_space_of_its_id(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/publish", topic="pasted", id="order-7 ", data=1)
    open_page(page, "topics", "pasted", "job", "order-7%20")
    expect(page.get_by_role("heading", name="Job order-7")).to_have_text("Job order-7␣")
