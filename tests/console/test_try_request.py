"""Requests from the manual, and the console, behind the nginx that serves a node under /simpul/."""

import re
from collections.abc import Iterator
from urllib.parse import urljoin

import pytest
from playwright.sync_api import Browser, Dialog, Locator, Page, expect

from simpul_server.access.credential import Credential
from simpul_server.api.read import EventStream
from simpul_server.api.response_guarantees import READ, SHOWN
from simpul_server.catalog import OPERATIONS, READS
from tests.console.helpers import BIG, WINDOW
from tests.console.prefixed_proxy import SECRET, prefixed_proxy

pytestmark = pytest.mark.slow
API_PAGE = "docs/reference/api.md"


@pytest.fixture(scope="module")
def base_url(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with prefixed_proxy(tmp_path_factory.mktemp("prefix")) as (url, _):
        yield url


@pytest.fixture
def page(browser: Browser, base_url: str) -> Iterator[Page]:
    """The console, with a key. A script error, a violation of the CSP or a request outside /simpul/ fails the test."""
    urls: list[str] = []
    errors: list[str] = []
    with browser.new_page(base_url=base_url, ignore_https_errors=True, viewport=WINDOW) as page:
        page.on("request", lambda request: urls.append(request.url))
        page.on("pageerror", lambda error: errors.append(str(error)))
        page.on("console", lambda message: errors.append(message.text))
        page.goto(base_url.rstrip("/"))
        page.get_by_label("API key").fill(str(Credential.root(SECRET)))
        with page.expect_navigation():
            page.get_by_role("button", name="Use", exact=True).click()
        yield page
    assert [url for url in urls[1:] if not url.startswith(base_url)] == []
    assert [error for error in errors if not re.search(r"Failed to load resource|\[DOM\]", error)] == []


def open_panel(page: Page, endpoint: str) -> Locator:
    summary = page.locator(f'summary:text-is("Try {endpoint}")')
    summary.click()
    return summary.locator("..")


def send(panel: Locator, status: str) -> None:
    panel.get_by_text("Send", exact=True).click()
    expect(panel.get_by_role("status")).to_contain_text(status)


@pytest.mark.release
def test_console_manual_and_openapi_stay_under_the_prefix(page: Page, base_url: str) -> None:
    page.get_by_role("link", name="Cluster", exact=True).click()
    expect(page.get_by_text("leader", exact=True)).to_be_visible()
    page.get_by_role("link", name="Manual").click()
    page.locator(".pages").get_by_role("link", name="HTTP", exact=True).click()
    expect(page.get_by_role("heading", name="Cache a value")).to_be_visible()
    expect(page.locator(".open-search")).to_have_attribute("aria-keyshortcuts", "/ Control+K Meta+K")
    page.locator("header").get_by_role("link", name="Console").click()
    expect(page).to_have_url(base_url)
    for address in ("docs", "docs/"):
        assert page.request.get(address).url == f"{base_url}docs/index.md"
    document = page.request.get("openapi.json")
    assert urljoin(document.url, document.json()["servers"][0]["url"]) == base_url


def test_edited_example_is_sent_after_confirmation_and_response_stays_text(page: Page) -> None:
    page.goto(f"{API_PAGE}?key=planted&body=planted#post-cacheput")
    put, get = open_panel(page, "POST /cache/put"), open_panel(page, "GET /cache/{key}")
    expect(put.locator("textarea")).to_have_value(re.compile('"key": "k"'))
    expect(get.locator('[name="key"]')).to_have_value("k")
    value = f'["<img src=x>", {BIG}]'
    put.locator("textarea").fill('{"key":"a')
    page.keyboard.type("//")  # not the shortcut of the search
    page.keyboard.insert_text(f'b?","value":{value}}}')
    get.locator('[name="key"]').fill("a//b?")
    put.get_by_text("Send").click()  # Playwright dismisses the question
    send(get, "404")
    page.once("dialog", lambda dialog: dialog.accept())
    send(put, "200")
    get.locator('[name="consistency"]').fill("strong")
    send(get, "200")
    assert get.locator("pre").text_content() == f'[\n  "<img src=x>",\n  {BIG}\n]'
    page.evaluate("sessionStorage.clear()")
    send(get, "Enter an API key")


@pytest.mark.parametrize(
    ("group", "operations"),
    [
        ("lock", "acquire renew downgrade upgrade renew release"),
        (
            "queue",
            "publish find consume extend nack kick consume undeliver consume publish ack cancel batch find-batch",
        ),
    ],
)
@pytest.mark.first_cases(1)
def test_examples_work_in_sequence_without_copying_a_value(page: Page, group: str, operations: str) -> None:
    page.goto(API_PAGE)
    page.on("dialog", lambda dialog: dialog.accept())
    panels: dict[str, Locator] = {}
    for name in operations.split():
        if name not in panels:
            panels[name] = open_panel(page, f"POST /{group}/{name}")
        send(panels[name], "200")
        expect(panels[name].locator("pre")).not_to_contain_text("false")


@pytest.mark.release
def test_response_changes_neither_edited_bodies_nor_unrelated_examples(page: Page) -> None:
    page.goto(API_PAGE)
    page.on("dialog", lambda dialog: dialog.accept())
    publish, find, cancel, purge = (
        open_panel(page, f"POST /queue/{name}") for name in ("publish", "find", "cancel", "purge")
    )
    cancel.locator("textarea").fill('{"id":"mine"}')
    publish.locator("textarea").fill('{"topic":"orders","data":1}')
    send(publish, "200")
    send(find, "200")
    expect(cancel.locator("textarea")).to_have_value('{"id":"mine"}')
    expect(purge.locator("textarea")).to_have_value(re.compile('"topic": "t"'))


@pytest.mark.release
def test_confirmation_opens_only_after_enter_is_released(page: Page) -> None:
    questions: list[str] = []

    def dismiss(dialog: Dialog) -> None:
        questions.append(dialog.message)
        dialog.dismiss()

    page.goto(API_PAGE)
    page.on("dialog", dismiss)
    open_panel(page, "POST /queue/purge").get_by_text("Send", exact=True).focus()
    page.keyboard.down("Enter")
    page.keyboard.down("Enter")
    assert questions == []
    page.keyboard.up("Enter")
    assert len(questions) == 1
    page.keyboard.up("Enter")  # of a key press that closed the browser's dialog
    assert len(questions) == 1


@pytest.mark.release
def test_waiting_request_can_be_stopped(page: Page) -> None:
    page.goto(API_PAGE)
    panel = open_panel(page, "POST /lock/acquire")
    page.on("dialog", lambda dialog: dialog.accept())
    for owner, status in (("alice", "200"), ("bob", "Waiting")):
        panel.locator("textarea").fill(f'{{"resource":"r","owner":"{owner}","ttl_ms":600000,"timeout":299}}')
        send(panel, status)
    panel.get_by_text("Stop waiting").click()
    expect(panel.get_by_role("status")).to_contain_text("may have taken effect")


def test_every_endpoint_but_streams_has_a_panel_that_asks_unless_it_reads(page: Page) -> None:
    endpoints = {f"POST {operation.path}" for operation in OPERATIONS}
    endpoints |= {f"GET {read.path}" for read in READS if read.reply is not EventStream}
    page.goto(API_PAGE)
    expect(page.locator(".try")).to_have_count(len(endpoints))
    assert {text.removeprefix("Try ") for text in page.locator(".try summary").all_text_contents()} == endpoints
    page.locator(".try").evaluate_all("all => all.forEach((panel) => (panel.open = true))")
    buttons = page.locator(".try button:first-child")
    expect(buttons).to_have_count(len(endpoints))
    page.locator("#post-cacheget + .try textarea").fill('{"key":"k","fill_ms":1000}')
    questions = buttons.evaluate_all("""all => {
      const questions = [];
      window.confirm = (question) => void questions.push(question);
      all.forEach((button) => button.click());
      return questions;
    }""")
    writes = {operation.path for operation in OPERATIONS if operation.guarantee not in (READ, SHOWN)}
    assert {question.split()[2] for question in questions} == writes | {"/queue/heartbeat", "/cache/get"}
