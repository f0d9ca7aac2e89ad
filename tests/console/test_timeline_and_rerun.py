"""The timeline on a job's page, and the button that reruns a job from a step."""

import pytest
from playwright.sync_api import Page, expect

from tests.console.helpers import HOUR_MS, open_page, start
from tests.console.locators import event
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.slow


def test_timeline_draws_parallel_steps_sleeps_and_waits_on_one_axis(page: Page, node: NodeProcess) -> None:
    began = node.ok("/queue/peek", topic="timed")["now_ms"] - HOUR_MS
    done = {"state": "done", "result": 1}
    steps = [
        {**done, "name": "a", "at_ms": began + 4000, "run_ms": 3000},
        {**done, "name": "b", "at_ms": began + 4000, "run_ms": 3000},
        {"name": "nap", "state": "slept", "at_ms": began + 4000, "until_ms": began + 5000},
        {"name": "go", "state": "received", "at_ms": began + 5000, "until_ms": began + HOUR_MS},
        {**done, "name": "of an old worker", "at_ms": began + 8000},
        {"name": "interrupted", "state": "waiting", "at_ms": began + 9000},
    ]
    journal = {"steps": steps, "signals": [{"name": "go", "at_ms": began + 7000, "data": 1}], "errors": []}
    job = {"id": "j", "data": 1, "state": "dead", "published_ms": began, "until_ms": began + 10_000, "journal": journal}
    node.ok("/queue/import", topic="timed", messages=[job])
    page.set_viewport_size({"width": 360, "height": 700})
    open_page(page, "topics", "timed", "job", "j")
    lengths = ["3.0 s", "3.0 s", "1.0 s", "2.0 s", "\N{EN DASH}", "1.0 s"]
    expect(page.locator(".timeline .number")).to_have_text(lengths)
    places = page.locator(".timeline .bar").evaluate_all(
        "bars => bars.map(({style}) => `${style.left} ${style.width}`)"
    )
    assert places == ["10% 30%", "10% 30%", "40% 10%", "50% 20%", "80% 0%", "90% 10%"]
    expect(page.get_by_text("10 s, including all waits and attempts")).to_be_visible()
    assert page.evaluate("document.documentElement.scrollWidth") == 360


def test_rerun_button_shows_what_runs_again_and_asks_about_signals(page: Page, node: NodeProcess) -> None:
    delivery, job = start(node, "quotes", "j"), {"topic": "quotes", "id": "j"}
    for name in ("extract", "price", "<b>mail</b>"):
        node.ok("/queue/step", **delivery, name=name, result=1)
    for name in ("approved", "paid"):
        node.ok("/queue/signal", **job, name=name)
    open_page(page, "topics", "quotes", "job", "j")
    button, dialog = event(page, "Step price").get_by_role("button", name="Rerun"), page.get_by_role("dialog")
    button.click()
    expect(dialog).to_contain_text("A worker is running it")
    expect(dialog.get_by_role("button", name="Rerun")).to_be_disabled()
    dialog.get_by_role("button", name="Back").click()
    expect(page.locator("dialog")).to_have_count(0)

    node.ok("/queue/ack", **delivery)
    button.click()
    expect(dialog.get_by_role("listitem")).to_have_text(["price", "<b>mail</b>"])
    expect(dialog.locator("select:invalid")).to_have_count(2)
    assert node.ok("/queue/find", **job)["state"] == "done"
    dialog.get_by_label("approved").select_option("drop")
    dialog.get_by_label("paid").select_option("keep")
    dialog.get_by_role("button", name="Rerun").click()
    expect(dialog.get_by_role("status")).to_have_text("The job repeats 2 stored steps, and then runs to its end.")
    dialog.get_by_role("button", name="Close").click()
    expect(page.locator(".history .subject")).to_have_text(["Job", "Step extract", "Signal paid", "Job"])
    expect(event(page, "from the step “price”").locator(".state")).to_have_text("rerun")
