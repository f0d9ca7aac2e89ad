"""The history and the traceback on a job's page."""

import re
import traceback
from contextlib import suppress

import pytest
from playwright.sync_api import Page, expect
from simpul import Reject, Simpul, StepFailed, current_job

from tests.console.helpers import HOUR_MS, changed_response, confirm, open_page, ready_count, start
from tests.console.locators import event
from tests.harness.support import NodeProcess, wait_until

pytestmark = pytest.mark.slow


def deliver(node: NodeProcess, topic: str) -> dict[str, str]:
    delivered = node.ok("/queue/consume", topic=topic, visibility_ms=HOUR_MS)
    return {"topic": topic, "receipt": delivered["receipt"]}


def test_events_of_all_kinds_are_in_time_order_with_durations_and_coloured_states(
    page: Page, node: NodeProcess
) -> None:
    now_ms = node.ok("/queue/peek", topic="shop")["now_ms"]
    began = now_ms - HOUR_MS
    children = {"topic": "parts", "stem": "child-" + "0" * 20, "count": 2, "published": 2, "digest": ""}
    children["failures"] = [{"index": 1, "state": "dead", "error": "no box"}]
    steps = [
        {"name": "charge", "state": "done", "at_ms": began + 40, "run_ms": 25, "result": "p-1", "failed_attempts": 2},
        {"name": "cool-off", "state": "slept", "at_ms": began + 5040, "until_ms": began + 65_040},
        {"name": "approved", "state": "received", "at_ms": began + 65_040},
        {"name": "pack", "state": "done", "at_ms": began + 700_040, "children": children, "result": [1, None]},
        {"name": "returned", "state": "waiting", "at_ms": began + 700_050},
    ]
    refund = {"name": "refund", "id": "refund-1", "at_ms": began + 10, "released": False}
    journal = {
        "steps": steps,
        "signals": [{"name": "approved", "at_ms": began + 665_040, "data": "ops"}],
        "errors": [{"attempt": 1, "at_ms": began + 2040, "error": "no stock"}],
        "cleanups": [refund | {"message": {"data": 1, "headers": {}}}],
    }
    job = {"id": "order", "data": 1, "state": "delayed", "published_ms": began, "until_ms": now_ms + HOUR_MS}
    node.ok("/queue/import", topic="shop", messages=[job | {"journal": journal, "keep_finished_ms": HOUR_MS}])
    open_page(page, "topics", "shop", "job", "order")
    expected = [
        ("published", "Job", ""),
        ("stored", "Cleanup refund", ""),
        ("done", "Step charge", "25 ms"),
        ("failed", "Attempt 1", ""),
        ("slept", "Sleep cool-off", "1 min"),
        ("received", "Wait approved", "10 min"),
        ("sent", "Signal approved", ""),
        ("failed", "Children pack", ""),
        ("waiting", "Wait returned", re.compile(r"\d\d\smin")),
    ]
    for column, texts in zip(("state", "subject", "length"), zip(*expected, strict=True), strict=True):
        expect(page.locator(f".history li > .{column}")).to_have_text(list(texts))
    colours = page.locator(".state").evaluate_all("states => states.map(state => getComputedStyle(state).color)")
    assert len(set(colours)) == 4
    node.ok("/queue/cancel", topic="shop", id="order")
    expect(event(page, "Wait returned")).to_contain_text("interrupted")


def test_each_released_cleanup_shows_its_outcome(page: Page, node: NodeProcess) -> None:
    outcomes = {"refund": "succeeded", "notify": "ended", "restock": "failed", "void": "retrying", "close": "waiting"}
    delivery = start(node, "sagas", "order")
    for name in reversed(outcomes):
        message = {"data": 1, "keep_finished_ms": HOUR_MS if name == "refund" else None}
        node.ok("/queue/on-failure", **delivery, name=name, message=message)
    node.ok("/queue/bury", **delivery)
    for _ in range(2):
        node.ok("/queue/ack", **deliver(node, "sagas"))
    node.ok("/queue/bury", **deliver(node, "sagas"), error="no shelf")
    node.ok("/queue/nack", **deliver(node, "sagas"), error="carrier is down", delay_ms=HOUR_MS)
    open_page(page, "topics", "sagas", "job", "order")
    expect(event(page, "Cleanup job").locator(".state")).to_have_text(list(outcomes.values()))
    expect(event(page, "Cleanup job notify")).to_contain_text("It has probably succeeded")
    expect(event(page, "Cleanup job restock")).to_contain_text("no shelf")


def test_cleanup_in_a_dead_letter_topic_is_shown_as_failed(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/settings", topic="moving", dead_letter_topic="graves")
    delivery = start(node, "moving", "order")
    node.ok("/queue/on-failure", **delivery, name="refund", message={"data": 1})
    node.ok("/queue/bury", **delivery)
    node.ok("/queue/bury", **deliver(node, "moving"), error="bank is closed")
    wait_until(lambda: ready_count(node, "graves") == 2 and not node.get("/queue/moving").json["dead"], "the move")
    open_page(page, "topics", "graves")
    page.get_by_role("link", name="order~").click()
    expect(event(page, "Cleanup job")).to_contain_text(re.compile(r"^failed.*~.*bank is closed"))
    event(page, "Cleanup job").get_by_role("link").click()
    expect(page.get_by_role("status")).to_contain_text("It died in moving")
    expect(page.get_by_role("button", name="Redrive")).to_be_enabled()


def ship() -> None:
    raise ConnectionError("the carrier is down")


def test_traceback_of_a_step_begins_at_the_error_without_client_frames(page: Page, node: NodeProcess) -> None:
    with Simpul(node.url) as client:

        @client.task("shipments")
        def fulfil() -> None:
            current_job().retrying(attempts=1).step("ship", ship)

        job = fulfil.enqueue()
        with client.running_workers():
            wait_until(lambda: job.status().state == "dead", "the job to fail")
    open_page(page, "topics", "shipments", "job", job.id)
    shown, original = (page.get_by_role("region", name="Traceback").locator("pre").nth(index) for index in range(2))
    expect(shown).to_have_text(re.compile(r"^\S*StepFailed.*in fulfil.*Caused by: ConnectionError.*in ship", re.DOTALL))
    expect(shown).not_to_contain_text("simpul/steps")
    expect(original).to_contain_text("simpul/steps")


ODD_STEP = 'ship "é" \\ #2'


def plain() -> None:
    current_job().step(ODD_STEP, ship)


def nested() -> None:
    current_job().step("outer", plain)


def retrying() -> None:
    with suppress(StepFailed):
        current_job().retrying(attempts=1).step("optional", ship)
    current_job().retrying(attempts=1).step(ODD_STEP, ship)


def wrapped() -> None:
    try:
        plain()
    except ConnectionError as error:
        raise Reject("x" * 9000) from error


def caught() -> None:
    with suppress(ConnectionError):
        plain()
    raise KeyError("outside of steps")


def grouped() -> None:
    try:
        plain()
    except ConnectionError as error:
        raise ExceptionGroup("shipments", [error]) from None


def quoting() -> None:
    """Fails as Job.result() does, with the traceback of another job."""
    other = 'Traceback (most recent call last):\n  File "other.py", line 1, in run\n    run()  # in step "other"'
    error = KeyError("outside of steps")
    error.add_note(f'In the worker:\n{other}\nError: down\n    at ship (other.js:1:1)\n    in step "other"')
    raise error


@pytest.mark.first_cases(2)
@pytest.mark.parametrize("fail", [plain, nested, retrying, wrapped, grouped, caught, quoting])
def test_dead_job_names_its_failed_step_and_explains_the_repairs(page: Page, node: NodeProcess, fail) -> None:
    topic = f"fails-{fail.__name__}"
    node.ok("/queue/settings", topic=topic, max_deliveries=1)
    with Simpul(node.url) as client:

        @client.task(topic)
        def fulfil() -> None:
            current_job().step("charge", int)
            fail()

        job = fulfil.enqueue()
        with client.running_workers():
            wait_until(lambda: job.status().state == "dead", "the job to fail")
    open_page(page, "topics", topic, "job", job.id)
    is_outside = fail in (caught, quoting)
    step = f"outer > {ODD_STEP}" if fail is nested else ODD_STEP
    sentence = "Its last stored step is “charge”." if is_outside else f"It failed in the step “{step}”."
    expect(page.get_by_role("status")).to_contain_text(sentence)
    failed = ["optional", step] if fail is retrying else [step]
    expect(page.locator(".timeline li:has(.is-failed) .label")).to_have_text([] if is_outside else failed)
    expect(page.locator(".repairs dt")).to_have_text(["Redrive", "Rerun", "Restart", "Publish a copy"])


def test_dead_job_of_a_typescript_worker_names_its_failed_step(page: Page, node: NodeProcess) -> None:
    trace = 'Error: down\n    at ship (/app/shop.js:1:1)\n    in step "ship"'
    node.ok("/queue/bury", **start(node, "fails-in-node", "order"), traceback=trace)
    open_page(page, "topics", "fails-in-node", "job", "order")
    expect(page.get_by_role("status")).to_contain_text("It failed in the step “ship”.")
    expect(page.locator(".timeline li:has(.is-failed) .label")).to_have_text(["ship"])


def test_grouped_cut_quoting_and_javascript_tracebacks_begin_at_the_error(page: Page) -> None:
    def shown(text: str) -> str:
        return str(page.evaluate("async text => (await import('/console/traceback.js')).errorFirst(text)", text))

    with pytest.raises(ConnectionError) as member:
        ship()
    with pytest.raises(ExceptionGroup) as group:
        raise ExceptionGroup("steps", [member.value])
    text = shown("".join(traceback.format_exception(group.value)))
    assert re.match(r"ExceptionGroup: steps.*\nConnectionError: the carrier is down\n[^\n]*in ship", text, re.DOTALL)
    frame = '  File "/home/simpul/shop.py", line 1, in ship\n'
    assert shown(f"ne 7, in cut\n{frame}OSError: two\nlines") == f"OSError: two\nlines\n{frame}"
    stack = "Error: down\n    at ship (/app/shop.js:1:1)\n"
    assert shown(stack + "    at run (/app/node_modules/simpul/dist/run.js:1:1)") == stack
    title = "Traceback (most recent call last):\n"
    for quoted in (f"{title}{frame}KeyError: 1\n", "  +------------+\n  | a table    |\n"):
        error = f"Error: the command failed\n{quoted}"
        assert shown(title + frame + error) == error + frame
        assert shown(error) == error
        assert shown(error + stack) == error + stack


def test_job_page_shows_all_calls_that_a_job_awaits(page: Page, node: NodeProcess) -> None:
    others = [{"name": f"vote {number}", "kind": "wait"} for number in range(6)]
    node.ok(
        "/queue/suspend", **start(node, "polls", "poll"), name="end", kind="sleep", duration_ms=HOUR_MS, others=others
    )
    open_page(page, "topics", "polls", "job", "poll")
    expect(page.locator(".history li > .state")).to_have_text(["published", "sleeping", *["waiting"] * 6])
    expect(page.get_by_text("signal “vote 5”. Its history shows all 7 calls that it awaits.")).to_be_visible()


def test_job_page_names_a_misfit_only_until_the_job_is_suspended_again(page: Page, node: NodeProcess) -> None:
    wait = {"name": "paid", "kind": "wait"}
    node.ok("/queue/suspend", **start(node, "orders", "order"), **wait)
    node.ok("/queue/kick", topic="orders")
    node.ok("/queue/nack", **deliver(node, "orders"), count_attempt=False, delay_ms=HOUR_MS, error="unknown task ship")
    open_page(page, "topics", "orders", "job", "order")
    status = page.get_by_role("status").filter(has_text="It ")
    expect(status).to_contain_text(re.compile("It is retried in .*unknown task ship"))

    node.ok("/queue/kick", topic="orders")
    node.ok("/queue/suspend", **deliver(node, "orders"), **wait)
    page.reload()
    expect(status).to_have_text("It waits for the signal “paid”.")


@pytest.mark.parametrize(
    ("pause", "is_failure_last", "expected"),
    [
        ({"kind": "wait"}, True, "It is retried in"),
        ({"kind": "wait"}, False, "It waits for the signal “paid”."),
        ({"kind": "sleep", "duration_ms": 2 * HOUR_MS}, True, "It is retried in"),
        ({"kind": "sleep", "duration_ms": 2 * HOUR_MS}, False, "It sleeps in the step “paid”"),
    ],
)
def test_job_page_orders_a_failure_and_a_delivery_of_the_same_millisecond(
    page: Page, node: NodeProcess, pause: dict[str, object], is_failure_last: bool, expected: str
) -> None:
    topic = f"{pause['kind']}-{is_failure_last}"
    node.ok("/queue/suspend", **start(node, topic, "order"), name="paid", **pause)
    node.ok("/queue/kick", topic=topic)
    node.ok("/queue/nack", **deliver(node, topic), delay_ms=HOUR_MS if is_failure_last else 0, error="no stock")
    if not is_failure_last:
        node.ok("/queue/suspend", **deliver(node, topic), name="paid", **pause)
    failed_ms = node.ok("/queue/find", topic=topic, id="order")["journal"]["errors"][-1]["at_ms"]

    with changed_response(page, "**/queue/find", delivered_ms=failed_ms):
        open_page(page, "topics", topic, "job", "order")
        expect(page.get_by_role("status").filter(has_text="It ")).to_contain_text(expected)


def test_copy_of_a_message_has_its_notes_unless_the_payload_was_edited(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/publish", topic="meetings", id="meeting", data="09:00", notes={"zone": "Europe/Rome"})
    open_page(page, "topics", "meetings", "job", "meeting")
    for data in ('"09:00"', '"10:00"'):
        confirm(page, "Publish a copy", JSON=data)

    messages = node.ok("/queue/peek", topic="meetings")["messages"]
    assert ["notes" in stored["message"] for stored in messages] == [True, True, False]
