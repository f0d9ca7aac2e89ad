"""The console beside workers of Python, TypeScript and Celery, each in a process of its own."""

import re
import sys
from contextlib import AbstractContextManager
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.celery.workers import Project, url_of
from tests.console.helpers import open_page
from tests.console.locators import event, stuck
from tests.harness.clients.line_program import line_program
from tests.harness.support import NodeProcess
from tests.typescript.package import built

pytestmark = pytest.mark.slow

PYTHON_SHOP = """
import sys
from simpul import Reject, Simpul, current_job

sp, topic = Simpul(), sys.argv[1]

@sp.task(topic, name="ship")
def ship(order: int) -> None: ...

@sp.task(topic, name="refund", keep=3600)
def refund(order: int) -> None: ...

@sp.task(topic, name="book")
def book(order: int) -> None:
    current_job().on_failure("refund", refund.call(order))
    raise Reject("no seat")

sp.run_workers()
"""
NODE_SHOP = """
const { Reject, Simpul, currentJob } = await import(process.argv[1]);
const sp = new Simpul();
const tasks = sp.tasks(process.argv[2], { keepMs: 3_600_000 });
async function book(order) {
  await currentJob().onFailure("refund", tasks.call("refund", [order]));
  throw new Reject("no seat");
}
tasks.worker({ ship() {}, refund() {}, book });
"""


def shop(language: str, node: NodeProcess, topic: str, folder: Path) -> AbstractContextManager[object]:
    if language == "python":
        return line_program([sys.executable, "-c", PYTHON_SHOP, topic], folder, SIMPUL_URL=node.url)
    package = (built() / "dist/index.js").as_uri()
    return line_program(["node", "--input-type=module", "-e", NODE_SHOP, package, topic], folder, SIMPUL_URL=node.url)


@pytest.mark.parametrize("language", ["python", "typescript"])
def test_job_that_waits_for_newer_code_says_why_and_until_when(
    page: Page, node: NodeProcess, tmp_path: Path, language: str
) -> None:
    topic = f"orders-{language}"
    for order in range(25):
        node.ok("/queue/publish", topic=topic, data={"task": "ship", "args": [order]})
    call = {"task": "ship", "args": [100], "kwargs": {"express": True}} if language == "python" else {"task": "express"}
    node.ok("/queue/publish", topic=topic, id="newer", data=call)
    with shop(language, node, topic, tmp_path):
        line = stuck(page, f"of {topic} waits for code that fits")
        expect(line).to_contain_text("express")
        expect(line).to_contain_text(re.compile(r"fails in 5\d\smin"))
        line.get_by_role("link", name="See the job").click()
        expect(page.get_by_role("status")).to_contain_text("It waits for a worker whose code fits")
        expect(page.get_by_role("main")).not_to_contain_text(re.compile(r"Attempt \d"))
        open_page(page, "topics", topic, "tasks")
        expect(page.locator('[data-title="Runs that did not fit"]').first).to_have_text(re.compile("^[1-9]"))


@pytest.mark.parametrize("language", ["python", "typescript"])
def test_failed_saga_shows_its_worker_and_its_cleanup(
    page: Page, node: NodeProcess, tmp_path: Path, language: str
) -> None:
    topic = f"trips-{language}"
    node.ok("/queue/publish", topic=topic, id="trip", data={"task": "book", "args": [7]})
    with shop(language, node, topic, tmp_path):
        open_page(page, "workers", topic)
        expect(page.get_by_role("region", name="Workers")).to_contain_text(topic)
        open_page(page, "topics", topic, "job", "trip")
        expect(page.get_by_role("status")).to_contain_text("dead letter")
        expect(event(page, "Cleanup job")).to_contain_text("succeeded")
        expect(page.get_by_role("button", name="Redrive", exact=True)).to_be_disabled()


def test_celery_worker_is_counted_and_its_tasks_are_listed(page: Page, node: NodeProcess, tmp_path: Path) -> None:
    project = Project(tmp_path, url_of([node]))
    with project.worker("-c", "1", "--without-mingle"):
        for divisor in (1, 0):
            project.task("divide", 1, divisor).delay()
        open_page(page, "topics", f"{project.prefix}celery", "tasks")
        row = page.get_by_role("region", name="Tasks").get_by_role("row", name="divide")
        expect(row.locator('[data-title="Done"]')).to_have_text("1")
        expect(row.locator('[data-title="Failed attempts"]')).to_contain_text("1")
        expect(page.get_by_text("Workers: at least 1.")).to_be_visible()
