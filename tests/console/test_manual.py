"""The manual in the node's viewer."""

import re

import pytest
from playwright.sync_api import Page, expect

from simpul_server.console import documents
from tests.console.helpers import fail_once
from tests.harness.manual_pages import page as read_page
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.slow

PHONE = {"width": 390, "height": 800}
IS_BELOW_HEADER = """id => {
  const gap = document.getElementById(id)?.getBoundingClientRect().top - document.querySelector("header").offsetHeight;
  return gap >= 0 && gap < 40;
}"""
CONSOLE_EXAMPLE = """# Example

```console
$ echo '<b>one
>   two'
<b>one
> output
$ true
```
"""


@pytest.mark.parametrize(("link", "text"), [("worker.go", "package main"), ("OpenAPI 3.1", "operationId")])
@pytest.mark.first_cases(1)
def test_a_linked_file_opens_as_plain_text(page: Page, link: str, text: str) -> None:
    page.goto("/docs/guide/http.md")
    page.get_by_role("link", name=link).click()
    expect(page.locator("body > pre")).to_contain_text(text)


@pytest.mark.release
def test_sidebar_opens_every_page_with_its_anchors_and_colours_on_a_phone(page: Page) -> None:
    page.set_viewport_size(PHONE)
    page.goto("/docs/index.md")
    for name in sorted(name for name in documents() if name.endswith(".md")):
        link = page.locator(f'nav a[href="/docs/{name}"]')
        link.dispatch_event("click")
        expect(link).to_have_attribute("aria-current", "page")
        source = read_page(name if name == "CHANGELOG.md" else f"docs/{name}")
        assert source.anchors <= set(page.locator("main [id]").evaluate_all("all => all.map(({ id }) => id)")), name
        assert page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"], name
        for address in page.locator("main a").filter(has_text=re.compile("^https?://")).all_inner_texts():
            assert f"<{address}>" in source.prose, f"{name}: put an example address in backticks"
        languages = {block.language for block in source.blocks} - {"console", "output", "text"}
        unknown = """async names => {
          const { default: hljs } = await import("/console/vendor/highlight.js");
          return names.filter((name) => !hljs.getLanguage(name));
        }"""
        assert page.evaluate(unknown, list(languages)) == [], "add the language to tools/vendor-manual"


@pytest.mark.release
def test_panels_on_a_phone_lead_to_an_endpoint_below_the_header(page: Page) -> None:
    page.set_viewport_size(PHONE)
    page.goto("/docs/index.md")
    page.get_by_role("button", name="Pages").press("Enter")
    page.get_by_role("navigation").get_by_role("link", name="HTTP API").press("Enter")
    expect(page.locator(".pages")).to_be_hidden()
    page.locator("header").get_by_role("button", name="On this page").press("Enter")
    page.keyboard.press("Tab")
    page.keyboard.type("queue nack\n")
    page.wait_for_function(IS_BELOW_HEADER, arg="post-queuenack")
    expect(page.locator(".outline")).to_be_hidden()
    expect(page.locator(".outline [aria-current]")).to_have_text("POST /queue/nack")
    expect(page.locator('[id="post-queuenack:receipt"] td').last).to_be_in_viewport(ratio=0.99)


def test_back_button_restores_the_scroll_position(page: Page) -> None:
    page.goto("/docs/operate/runbook.md#simpultopicstuck")
    page.wait_for_function(IS_BELOW_HEADER, arg="simpultopicstuck")
    page.evaluate("document.getElementById('simpuldatalost').scrollIntoView()")
    page.locator(".pages").get_by_role("link", name="Flask").dispatch_event("click")
    expect(page.locator("#flask")).to_be_in_viewport()
    page.go_back()
    page.wait_for_function(IS_BELOW_HEADER, arg="simpuldatalost")


def test_links_lead_to_the_changelog_and_back_into_the_manual(page: Page) -> None:
    page.goto("/docs/operate/upgrade.md")
    page.locator('main a[href*="CHANGELOG.md"]').first.click()
    expect(page).to_have_title("Changelog · Simpul")
    page.locator('main a[href*="operate/upgrade.md"]').first.click()
    expect(page).to_have_title("Upgrade · Simpul")


def test_unknown_page_with_a_malformed_anchor_keeps_the_sidebar(page: Page) -> None:
    page.goto("/docs/nothing.md#100%")
    expect(page.get_by_role("heading")).to_contain_text("There is no such page")
    expect(page.get_by_role("link", name="Runbook")).to_be_visible()


def test_copy_button_copies_only_the_commands_on_plain_http(page: Page, node: NodeProcess) -> None:
    origin = "http://manual.test"  # never resolved: the routes below serve it
    page.route(
        f"{origin}/**",
        lambda route: route.fulfill(
            response=route.fetch(
                url=route.request.url.replace(origin, node.url), headers={"accept": route.request.headers["accept"]}
            )
        ),
    )
    page.route(f"{origin}/docs/tutorial.md", lambda route: route.fulfill(body=CONSOLE_EXAMPLE))
    page.goto(f"{origin}/docs/index.md")
    assert page.evaluate("isSecureContext") is False
    page.get_by_role("link", name="First steps").first.click()
    expect(page.locator(".hljs-string")).to_contain_text("<b>one")
    page.get_by_role("button", name="Copy").press("Enter")
    expect(page.locator(".code button")).to_be_focused()
    page.evaluate("document.body.append(document.createElement('textarea'))")
    page.locator("textarea").press("ControlOrMeta+v")
    expect(page.locator("textarea")).to_have_value("echo '<b>one\n  two'\ntrue")
    page.unroute_all(behavior="wait")


@pytest.mark.release
def test_anchor_in_another_case_finds_its_heading(page: Page) -> None:
    page.goto("/docs/operate/runbook.md#SimpulNoLeader")
    expect(page.locator("#simpulnoleader")).to_be_focused()


def test_page_opens_when_the_index_fails_to_load_and_the_next_click_loads_it(page: Page) -> None:
    fail_once(page, "index.md")
    page.goto("/docs/guide/flask.md")
    expect(page.locator("#flask")).to_be_visible()
    page.locator(".brand").evaluate("link => link.href = '/docs/operate/backup.md'")
    page.locator(".brand").click()
    expect(page.locator(".pages [aria-current]")).to_have_text("Back up and restore")


@pytest.mark.parametrize(("path", "script"), [("/docs/index.md", "highlight.js"), ("/", "topics.js")])
@pytest.mark.first_cases(1)
def test_page_advises_a_reload_when_a_script_fails_to_load(page: Page, path: str, script: str) -> None:
    fail_once(page, script)
    page.goto(path)
    advice = page.get_by_text("If this message stays, reload")
    expect(advice).to_be_visible()
    page.reload()
    expect(advice).to_have_count(0)


@pytest.mark.parametrize(("status", "notice"), [(422, "could not be loaded"), (404, "no such page")])
def test_page_that_failed_to_load_is_fetched_again_on_a_click(page: Page, status: int, notice: str) -> None:
    page.goto("/docs/index.md")
    fail_once(page, "flask.md", status)
    for title in (notice, "Flask"):
        page.locator(".pages").get_by_role("link", name="Flask").click()
        expect(page.get_by_role("heading", level=1)).to_contain_text(title)
