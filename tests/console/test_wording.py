"""Dialogs and lists say what an action does, and what a job or a worker is doing."""

import pytest
from playwright.sync_api import Page, expect

from tests.console.helpers import HOUR_MS, add_dead_letters, changed_response, open_page, start
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.release


def test_cancel_dialog_names_cleanups_children_and_parent(page: Page, node: NodeProcess) -> None:
    delivery = start(node, "orders", "order-7")
    for name in ("refund", "release stock"):
        node.ok("/queue/on-failure", **delivery, name=name, message={"data": 1})
    node.ok("/queue/children", **delivery, name="pack", children_topic="parcels", count=2, messages=[{"data": 1}] * 2)
    child = node.ok("/queue/consume", topic="parcels", visibility_ms=HOUR_MS)["id"]
    dialog = page.get_by_role("dialog")
    page.goto(f"/#/topics/parcels/job/{child}")
    page.get_by_role("button", name="Cancel job").click()
    expect(dialog).to_contain_text("Its parent order-7 gets a failed child")
    open_page(page, "topics", "orders", "inflight")
    page.get_by_role("row", name="order-7").get_by_role("button", name="Cancel job").click()
    expect(dialog).to_contain_text("“pack” (2 children in parcels)")
    expect(dialog).to_contain_text("This starts 2 cleanups of this job: “release stock”, then “refund”.")


@pytest.mark.parametrize("which", ["all", "selected"])
def test_deliver_now_counts_sleeping_jobs_separately(page: Page, node: NodeProcess, which: str) -> None:
    for name in ("first", "second"):
        node.ok("/queue/suspend", **start(node, which, name), name="pause", kind="sleep", duration_ms=HOUR_MS)
    node.ok("/queue/publish", topic=which, messages=[{"data": 1, "delay_ms": 2 * HOUR_MS}] * 120)
    open_page(page, "topics", which, "delayed")
    page.get_by_label("Select all of this page").check()
    page.get_by_role("button", name=f"Deliver {which} now").click()
    dialog = page.get_by_role("dialog")
    dialog.get_by_role("button", name="Deliver").click()
    delivered = 120 if which == "all" else 18
    expect(dialog.get_by_role("status")).to_contain_text(f"Ended the delay of {delivered} messages. 2 jobs will go on")


def test_topic_with_a_busy_worker_counts_that_worker(page: Page, node: NodeProcess) -> None:
    for topic in ("videos", "silent"):
        node.ok("/queue/publish", topic=topic, data=1)
        node.ok("/queue/consume", topic=topic, consumer=f"{topic}-1", visibility_ms=HOUR_MS)
    node.ok("/queue/heartbeat", consumer="videos-1", topics=["videos"], concurrency=1)
    with changed_response(page, "**/workers?*", **node.get("/workers").json):  # so that its entry does not expire
        open_page(page, "topics", "videos")
        expect(page.get_by_text("Workers: 1 (1 busy).")).to_be_visible()
        open_page(page, "topics")
        for topic, workers in {"videos": "1 (1 busy)", "silent": "none idle", "invoices": "0"}.items():
            expect(page.get_by_role("row", name=topic).locator('[data-title="Workers"]')).to_have_text(workers)


def test_unlisted_worker_that_prefetches_is_not_called_idle(page: Page) -> None:
    with changed_response(page, "**/queue/prefetched", consumers=2):
        open_page(page, "topics", "prefetched")
        expect(page.get_by_text("Workers: at least 1.")).to_be_visible()


def test_smtp_error_with_different_addresses_is_one_row(page: Page, node: NodeProcess) -> None:
    errors = [f"SMTPRecipientsRefused: <{name}@example.com> is unknown" for name in ("ann", "bob", "carol")]
    add_dead_letters(node, "mails", *errors)
    open_page(page, "topics", "mails", "dead")
    expect(page.locator('[data-title="Letters"]')).to_have_text(["3"])


def test_job_that_awaits_its_retry_shows_its_error(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/nack", **start(node, "labels", "label-7"), error="OSError: no paper", delay_ms=HOUR_MS)
    node.ok("/queue/publish", topic="labels", id="planned", data=1, delay_ms=HOUR_MS)
    celery_retry = {"headers": {"task": "print", "retries": 2}}
    node.ok("/queue/publish", topic="labels", id="celery-1", data=celery_retry, delay_ms=HOUR_MS)
    open_page(page, "topics", "labels", "job", "label-7")
    expect(page.get_by_role("status")).to_contain_text("It is retried in")
    expect(page.get_by_role("status")).to_contain_text("OSError: no paper")
    page.get_by_role("link", name="Back to").click()
    expect(page.get_by_role("row", name="Retry in")).to_contain_text(["OSError: no paper", "see the worker's log"])
    expect(page.get_by_role("row", name="planned")).to_contain_text("Due in")
