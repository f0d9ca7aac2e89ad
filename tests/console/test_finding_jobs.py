"""The search, the rows of jobs, and the page of a durable job."""

import pytest
from playwright.sync_api import Page, Route, expect

from tests.console.helpers import BIG, HOUR_MS, add_dead_letters, confirm, open_page, ready_count, start
from tests.harness.support import NodeProcess, wait_until

pytestmark = pytest.mark.slow


def search(page: Page, text: str) -> None:
    page.get_by_role("searchbox").fill(text)
    page.get_by_role("button", name="Search").click()


def test_search_shows_calls_in_all_states_and_acts_only_on_selected_matches(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/ack", **start(node, "orders", "shipped"))
    add_dead_letters(node, "orders", "no order 4711", data={"task": "mail", "args": ["<b>Zoë/%", BIG]})
    node.ok("/queue/publish", topic="orders", id="other", data={"task": "resize"})
    open_page(page, "topics", "orders")
    expect(page.locator("summary")).to_have_text(["resize()"])
    search(page, " 4711 ")
    expect(page.get_by_role("status")).to_have_text("Searched 3 messages, found 2.")
    expect(page.get_by_role("row").filter(has_text="fulfil(4711, express=True)")).to_contain_text("Done")
    expect(page.get_by_role("row").filter(has_text=f'mail("<b>Zoë/%", {BIG})')).to_contain_text("Dead letter")
    page.get_by_label("Search in").select_option("done")
    search(page, '"express":true')
    expect(page.get_by_role("status")).to_contain_text("found 1.")
    page.get_by_label("Search in").select_option("dead")
    search(page, "<b>zoë/%")
    expect(page.get_by_role("row").filter(has_text="Dead letter")).to_be_visible()
    expect(page.get_by_role("status")).to_contain_text("found 1.")
    expect(page.locator("pre")).to_have_count(0)  # large payloads are rendered only when they are opened
    page.set_viewport_size({"width": 375, "height": 800})
    page.get_by_label("Select all of this page").check()
    confirm(page, "Redrive selected")
    expect(page.get_by_text("No message contains this text.")).to_be_visible()
    assert ready_count(node, "orders") == 2


def test_search_shows_its_progress_and_is_stopped_and_continued(page: Page, node: NodeProcess) -> None:
    for _ in range(3):
        node.ok("/queue/publish", topic="many", messages=[{"data": 0}] * 1000)
    held: list[Route] = []

    def hold_second_page(route: Route) -> None:
        if '"cursor":""' in str(route.request.post_data) or held:
            route.continue_()
        else:
            held.append(route)

    page.route("**/queue/search", hold_second_page)
    open_page(page, "topics", "many", "search", "nothing")
    # Playwright runs route handlers only during its own calls.
    wait_until(lambda: page.evaluate("true") and held, "the request for the second page")
    expect(page.get_by_role("status")).to_contain_text("of 3\u202f000 messages")
    page.get_by_role("button", name="Stop").click()
    held[0].continue_()
    expect(page.get_by_role("status")).to_contain_text("Stopped after")
    page.get_by_role("button", name="Continue").click()
    expect(page.get_by_role("status")).to_have_text("Searched 3\u202f000 messages, found 0.")
    page.unroute_all()


def test_finished_jobs_are_listed_newest_first_with_their_duration(page: Page, node: NodeProcess) -> None:
    now_ms = node.ok("/queue/peek", topic="done")["now_ms"]
    done = {"state": "finished", "ended": "done", "attempts": 1, "until_ms": now_ms + HOUR_MS}
    done |= {"published_ms": now_ms - 9000, "delivered_ms": now_ms - 5000, "data": {"task": "fulfil", "args": [1]}}
    jobs = [done | {"id": f"took-{ms}", "finished_ms": now_ms - 5000 + ms} for ms in (12, 2500, 700)]
    node.ok("/queue/import", topic="done", messages=jobs)
    open_page(page, "topics", "done", "finished")
    expect(page.locator('td[data-title="Duration"] span')).to_have_text(["2.5 s", "700 ms", "12 ms"])


def test_delayed_jobs_say_what_they_wait_for_and_the_page_sends_a_signal(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/suspend", **start(node, "waits", "asks"), name="decision", kind="wait", signals=["yes", "no"])
    node.ok("/queue/suspend", **start(node, "waits", "naps"), name="pause", kind="sleep", duration_ms=HOUR_MS)
    delivery = start(node, "waits", "ships")
    node.ok("/queue/fail-step", **delivery, name="ship", attempt=1, type="OSError", error="down", retry_in_ms=HOUR_MS)
    node.ok("/queue/suspend", **delivery, name="ship", kind="retry")
    open_page(page, "topics", "waits", "delayed")
    for name, wait in (("asks", "signals “yes” or “no”"), ("naps", "sleeps"), ("ships", "retries the step “ship”")):
        expect(page.get_by_role("row", name=name)).to_contain_text(wait)
    expect(page.get_by_role("row", name="ships")).to_contain_text("OSError: down")
    page.get_by_role("link", name="ships").click()
    expect(page.get_by_role("listitem").filter(has_text="retrying")).to_contain_text("1 failed attempt")
    expect(page.get_by_role("status")).to_contain_text("OSError: down")
    open_page(page, "topics", "waits", "job", "asks")
    confirm(page, "Send signal", Data=str(BIG))
    expect(page.get_by_role("status")).to_contain_text("It is ready")
    (signal,) = node.ok("/queue/find", topic="waits", id="asks")["journal"]["signals"]
    assert (signal["name"], signal["data"]) == ("yes", BIG)


def test_parent_and_children_link_each_other(page: Page, node: NodeProcess) -> None:
    delivery, calls = start(node, "albums", "album"), [{"data": {"task": "scan", "args": [n]}} for n in range(12)]
    node.ok("/queue/children", **delivery, name="scans", children_topic="photos", count=12, digest="d", messages=calls)
    node.ok("/queue/suspend", **delivery, name="scans", kind="children", duration_ms=HOUR_MS)
    open_page(page, "topics", "albums", "delayed")
    page.get_by_role("row", name="waits for the 12 children").get_by_role("link").click()
    expect(page.locator(".child .state")).to_have_text(["ready"] * 10)
    page.get_by_role("button", name="Show more").click()
    expect(page.get_by_role("button", name="Send signal")).to_have_count(0)
    page.get_by_role("region", name="History").get_by_role("link").nth(11).click()
    expect(page.get_by_text("scan(11)")).to_be_visible()
    page.get_by_role("link", name="album", exact=True).click()
    page.get_by_role("link", name="List with states").click()
    expect(page.get_by_role("status")).to_contain_text("found 12.")


def test_parent_shows_why_its_child_failed(page: Page, node: NodeProcess) -> None:
    step = {"name": "scan", "children_topic": "pages", "count": 1, "digest": "d"}
    delivery = start(node, "books", "book")
    node.ok("/queue/children", **delivery, **step, messages=[{"data": 0}])
    child = node.ok("/queue/consume", topic="pages")
    node.ok("/queue/bury", topic="pages", receipt=child["receipt"], reason="blurred")
    node.ok("/queue/children", **delivery, **step)
    open_page(page, "topics", "books", "job", "book")
    expect(page.get_by_role("region", name="History")).to_contain_text("dead blurred")
    expect(page.get_by_role("region", name="History")).to_contain_text("1 child in pages, 1 failed")


def test_job_with_a_released_cleanup_links_it_is_skipped_by_redrive_and_restarts(page: Page, node: NodeProcess) -> None:
    delivery = start(node, "sagas", "order")
    cleanup = node.ok("/queue/on-failure", **delivery, name="refund", message={"data": {"task": "refund"}})
    node.ok("/queue/bury", **delivery)
    open_page(page, "topics", "sagas", "job", "order")
    page.get_by_role("region", name="History").get_by_role("link").click()
    expect(page.get_by_role("heading", name=cleanup["id"])).to_be_visible()
    page.get_by_role("link", name="order", exact=True).click()
    expect(page.get_by_role("button", name="Redrive")).to_be_disabled()
    open_page(page, "topics", "sagas", "dead")
    page.get_by_role("button", name="Redrive all").click()
    page.get_by_role("dialog").get_by_role("button", name="Redrive").click()
    (skipped,) = node.ok("/queue/redrive", topic="sagas")["skipped_jobs"]
    expect(page.get_by_role("dialog")).to_contain_text(f"order: {skipped['detail']}")
    page.get_by_role("button", name="Close").click()
    open_page(page, "topics", "sagas", "job", "order")
    confirm(page, "Restart")
    expect(page.get_by_role("status")).to_contain_text("It waits for 1 cleanup to end.")
