"""Tasks in the console: their table, those that fail, and the calls of workers. Lists say when they are cut off."""

import pytest
from playwright.sync_api import Page, expect

from tests.console.helpers import add_dead_letters, changed_response, open_page, ready_count
from tests.console.locators import stuck
from tests.harness.clients.task_stats import heartbeat
from tests.harness.support import NodeProcess, wait_until

pytestmark = pytest.mark.slow


def test_failing_task_is_listed_and_leads_to_the_table_of_its_topic(page: Page, node: NodeProcess) -> None:
    name, times = "<b>ship</b>", [{"mean_ms": 210.0, "count": 70}, {"mean_ms": 1840.5, "count": 5}]
    others = ({"task": f"mail_{number}", "done": 9} for number in range(2))
    failing = {"task": name, "done": 25, "failed": 50, "run_times": times}
    node.ok("/queue/heartbeat", **heartbeat(failing, *others, topic="shop"), leaving=True)
    add_dead_letters(node, "shop", "no stock", data={"task": name, "args": [4711]})
    page.reload()
    stuck(page, f"The task {name} of shop has failed 50 of 75").get_by_role("link").click()
    rows = page.get_by_role("region", name="Tasks").locator("tbody tr")
    expect(rows.first.get_by_role("cell")).to_have_text([name, "25", "50 (67 %)", "1", "210 ms", "1.8 s"])
    expect(rows).to_have_count(3)
    expect(page.get_by_text("The percentage leaves out suspended and postponed runs")).to_be_visible()
    rows.first.get_by_role("link", name="1", exact=True).click()
    expect(page.get_by_text(f"{name}(4711)")).to_be_visible()
    node.ok("/queue/purge", topic="shop", state="dead")


def test_task_table_counts_and_links_letters_in_the_dead_letter_topic(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/settings", topic="moving", dead_letter_topic="graves")
    add_dead_letters(node, "moving", "no stock", "no van", data={"task": "ship", "args": [4711]})
    wait_until(lambda: ready_count(node, "graves") == 2, "the letters to move")
    node.ok("/queue/consume", topic="graves", visibility_ms=3_600_000)
    open_page(page, "topics", "moving", "tasks")
    page.get_by_role("link", name="at least 1").click()
    expect(page.get_by_text("ship(4711)")).to_have_count(2)


def test_workers_page_shows_calls_and_the_ids_of_other_messages(page: Page, node: NodeProcess) -> None:
    call = {"task": "fulfil", "args": [4711], "kwargs": {"express": True}}
    node.ok("/queue/publish", topic="busy", messages=[{"id": "job", "data": call}, {"id": "plain", "data": 1}])
    node.ok("/queue/consume", topic="busy", consumer="web-3", max=2, visibility_ms=600_000)
    node.ok("/queue/heartbeat", consumer="web-3", topics=["busy"])
    with changed_response(page, "**/workers?*", **node.get("/workers").json):  # so that its entry does not expire
        open_page(page, "workers", "busy")
        link = page.get_by_role("link", name="fulfil(4711, express=True)")
        expect(link).to_have_attribute("href", "#/topics/busy/job/job")
        expect(page.get_by_role("link", name="plain")).to_be_visible()


def test_stuck_list_says_how_many_more_topics_have_dead_letters(page: Page, node: NodeProcess) -> None:
    for number in range(12):
        add_dead_letters(node, f"dead-{number}", "no paper")
    expect(stuck(page, "More topics with dead letters: 8.")).to_be_visible()
    stuck(page, "More topics with dead letters: 8.").get_by_role("button").click()
    expect(stuck(page, "has 1 dead letter")).to_have_count(13)
    for number in range(12, 25):
        add_dead_letters(node, f"dead-{number}", "no paper")
    expect(stuck(page, "There may be more topics with dead letters")).to_be_visible()


def test_lists_of_waits_say_that_they_are_cut_off(page: Page) -> None:
    with changed_response(page, "**/locks/waits", more=True):
        open_page(page, "waits")
        expect(page.get_by_text("More requests wait.")).to_be_visible()
    with changed_response(page, "**/lock/nightly*", holder_count=150):
        open_page(page, "locks", "nightly report")
        expect(page.get_by_text("These are 1 of 150.")).to_be_visible()
