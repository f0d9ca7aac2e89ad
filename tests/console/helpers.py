"""Actions on the console and on its node that several tests share."""

import http.client
import json
from collections.abc import Iterator
from contextlib import closing, contextmanager
from typing import Any

from playwright.sync_api import Page, Route, expect

from tests.harness.support import NodeProcess

WINDOW: Any = {"width": 1200, "height": 800}
HOUR_MS = 3_600_000
BIG = 12345678901234567890
"""A number that JavaScript would round."""


def add_dead_letters(node: NodeProcess, topic: str, *errors: str, prefix: str = "failed", data: Any = None) -> None:
    for number, error in enumerate(errors):
        node.ok("/queue/publish", topic=topic, id=f"{prefix}-{number}", data=data or {"total": BIG, "rate": 1.50})
        receipt = node.ok("/queue/consume", topic=topic, consumer="worker")["receipt"]
        node.ok("/queue/bury", topic=topic, receipt=receipt, error=error, traceback=f'  File "shop.py"\n{error}')


@contextmanager
def lock_waiter(node: NodeProcess, resource: str, owner: str, timeout_s: float) -> Iterator[None]:
    with closing(http.client.HTTPConnection(node.url.removeprefix("http://"))) as connection:
        body = {"resource": resource, "owner": owner, "timeout": timeout_s}
        connection.request("POST", "/lock/acquire", json.dumps(body))
        yield


def start(node: NodeProcess, topic: str, name: str) -> dict[str, Any]:
    """The fields that name the delivery of a new job."""
    data = {"task": "fulfil", "args": [4711], "kwargs": {"express": True}}
    node.ok("/queue/publish", topic=topic, id=name, data=data, keep_finished_ms=HOUR_MS)
    return {"topic": topic, "receipt": node.ok("/queue/consume", topic=topic, visibility_ms=HOUR_MS)["receipt"]}


def ready_count(node: NodeProcess, topic: str) -> int:
    return int(node.get(f"/queue/{topic}").json["ready"])


def open_page(page: Page, *names: str) -> None:
    page.evaluate("hash => { location.hash = hash }", "#/" + "/".join(name.replace("/", "%2F") for name in names))


def confirm(page: Page, label: str, **inputs: str) -> None:
    """Press a button, fill in its confirmation dialog, and confirm."""
    page.get_by_role("button", name=label, exact=True).first.click()
    dialog = page.get_by_role("dialog")
    for title, text in inputs.items():
        dialog.get_by_label(title).fill(text)
    dialog.get_by_role("button", name=label, exact=True).click()
    expect(dialog.get_by_role("status")).to_be_visible()
    dialog.get_by_role("button", name="Close").click()


@contextmanager
def changed_response(page: Page, url: str, **fields: Any) -> Iterator[None]:
    """Replace fields in the node's responses, for states that take minutes or a full Redis to reach."""

    def change(route: Route) -> None:
        route.fulfill(json=route.fetch().json() | fields)

    page.route(url, change)
    try:
        yield
    finally:
        page.unroute_all(behavior="ignoreErrors")


def fail_once(page: Page, file: str, status: int = 422) -> None:
    """Refuses the next request for a file. The `page` fixture tolerates only the statuses 404, 409, 412 and 422."""
    page.route(f"**/{file}", lambda route: route.fulfill(status=status), times=1)
