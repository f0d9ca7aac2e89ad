"""axe-core, with all its default rules, finds nothing in the console and the manual."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Page, expect

from tests.console.helpers import HOUR_MS, WINDOW, changed_response, open_page, start
from tests.harness.support import ROOT, NodeProcess

pytestmark = pytest.mark.slow

DEVICES = {"light desktop": ("light", WINDOW), "dark phone": ("dark", {"width": 390, "height": 800})}
CONSOLE_PAGES = {
    ("now",): "See why",
    ("topics",): "invoices/2026",
    ("topics", "invoices/2026", "dead"): "no such customer",
    ("topics", "invoices/2026", "job", "failed-0"): "shop.py",
    ("topics", "orders", "inflight"): "order-1",
    ("workers",): "web-3",
    ("locks",): "nightly report",
    ("locks", "nightly report"): "bob",
    ("caches",): "Near cache hit rate",
    ("waits",): "bob",
    ("schedules",): "Run now",
    ("cluster",): "Loaded here",
    ("audit",): "Admin actions",
}
"""Each with a text that appears when the page has loaded."""
MANUAL_PAGES = ("index.md", "guide/locks.md")
WIDE_PAGE = f"""# API

## Wide content

| | figure |
|---|---|
| row | 1 |
| {"x" * 200} | 2 |

```python
print("{"x" * 200}", 1)  # a comment
```

### GET /health
"""
"""It stands in for the API reference, which has the request panels, but is too long to check quickly."""
VIOLATIONS = """async () => {
  const { violations } = await axe.run({ resultTypes: ["violations"], preload: false });
  return violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html.slice(0, 120)}`));
}"""


@pytest.fixture(scope="module")
def axe() -> str:
    script = ROOT / "build/axe/node_modules/axe-core/axe.min.js"
    if not script.exists():
        pytest.skip("axe-core is not installed; make axe installs it")
    return script.read_text()


@pytest.fixture(params=DEVICES)
def device(request: pytest.FixtureRequest, page: Page) -> Iterator[Page]:
    colours, size = DEVICES[request.param]
    page.emulate_media(color_scheme=colours)
    page.set_viewport_size(size)
    yield page
    page.emulate_media(color_scheme="light")


def violations(page: Page, axe: str) -> list[str]:
    if not page.evaluate("'axe' in window"):
        page.evaluate(axe)
    return [f"{page.url} {violation}" for violation in page.evaluate(VIOLATIONS)]


@pytest.fixture(scope="module", autouse=True)
def _job_schedules_and_pause(node: NodeProcess) -> None:
    start(node, "orders", "order-1")
    node.ok("/queue/schedule", topic="orders", name="hourly", every_ms=HOUR_MS, data=1)
    node.ok("/queue/schedule", topic="billing", name="hourly", every_ms=HOUR_MS, data=1)
    node.ok("/queue/pause", topic="billing", publish=True)


@pytest.mark.first_cases(1)
def test_now_page_with_a_warning_has_no_axe_violations(device: Page, axe: str) -> None:
    warning = {"detail": "Redis is filling up.", "action": "Add memory.", "page": "/docs/operate/runbook.md"}
    with changed_response(device, "**/cluster", early_warnings=[warning]):
        open_page(device, "now")
        expect(device.get_by_role("alert")).to_contain_text("Redis is filling up.")
        assert violations(device, axe) == []


@pytest.mark.first_cases(1)
def test_banner_has_no_axe_violations(device: Page, axe: str) -> None:
    fault = {"concerns": ["locks"], "detail": "There is no leader.", "action": "Start n2.", "page": "docs/index.md"}
    with changed_response(device, "**/cluster", wrong=[fault]):
        expect(device.get_by_role("region", name="Health").get_by_role("alert")).to_contain_text("There is no leader.")
        assert violations(device, axe) == []


@pytest.mark.first_cases(1)
def test_console_pages_have_no_axe_violations(device: Page, node: NodeProcess, axe: str) -> None:
    found = []
    for names, text in CONSOLE_PAGES.items():
        node.ok("/queue/heartbeat", consumer="worker-7", topics=["orders"], host="web-3", wait_ms=0)
        open_page(device, *names)
        expect(device.get_by_text(text).first).to_be_visible()
        expect(device.get_by_text("Loading…")).to_have_count(0)
        found += violations(device, axe)
    assert not found, "\n".join(found)


@pytest.mark.first_cases(1)
def test_console_dialog_has_no_axe_violations(device: Page, axe: str) -> None:
    open_page(device, "topics", "orders")
    device.get_by_role("button", name="Change settings").click()
    expect(device.get_by_role("dialog")).to_be_visible()
    assert violations(device, axe) == []


@pytest.mark.first_cases(1)
def test_manual_pages_have_no_axe_violations(device: Page, axe: str) -> None:
    found = []
    for name in MANUAL_PAGES:
        device.goto(f"/docs/{name}")
        expect(device.get_by_role("heading", level=1)).to_be_visible()
        found += violations(device, axe)
    assert not found, "\n".join(found)


@pytest.mark.first_cases(1)
def test_wide_content_and_request_panel_have_no_axe_violations(device: Page, axe: str) -> None:
    device.goto("/docs/reference/index.md")
    device.route("**/reference/api.md", lambda route: route.fulfill(body=WIDE_PAGE), times=1)
    device.locator("main a[href$='reference/api.md']").first.click()
    device.get_by_text("Try GET /health").click()
    device.get_by_role("button", name="Send").click()
    expect(device.get_by_text("200 OK")).to_be_visible()
    assert violations(device, axe) == []


def test_manual_search_has_no_axe_violations(device: Page, axe: str) -> None:
    device.goto("/docs/index.md")
    device.get_by_role("button", name="Search").click()
    device.get_by_role("combobox").fill("lock")
    expect(device.get_by_role("option").first).to_be_visible()
    assert violations(device, axe) == []
