"""The list on the console's first page has each problem once, and only problems."""

from collections.abc import Iterator

import msgspec
import pytest
from playwright.sync_api import Page, expect

from simpul_server.api.visibility import ALL_NAMES
from simpul_server.cluster.early_warnings import _topic_warnings
from simpul_server.queue.admin.inspect import TopicState
from tests.console.helpers import changed_response, lock_waiter
from tests.console.locators import stuck
from tests.harness.support import NodeProcess, wait_until

pytestmark = pytest.mark.slow


@pytest.fixture
def orders(node: NodeProcess) -> Iterator[None]:
    """A topic with 282 messages of one ordering key."""
    node.ok("/queue/publish", topic="orders", messages=[{"data": 1, "key": "customer-7"}] * 282)
    yield
    node.ok("/queue/delete", topic="orders", force=True)


@pytest.mark.usefixtures("orders")
def test_backlog_includes_messages_behind_an_ordering_key(page: Page) -> None:
    expect(stuck(page, "orders")).to_contain_text("282 messages: 1 ready, 281 waiting for an ordering key")
    expect(stuck(page, "orders")).to_contain_text("No worker consumes it.")


@pytest.mark.usefixtures("orders")
def test_backlog_behind_a_delayed_retry_is_listed(page: Page, node: NodeProcess) -> None:
    node.ok(
        "/queue/nack", topic="orders", receipt=node.ok("/queue/consume", topic="orders")["receipt"], delay_ms=600_000
    )
    expect(stuck(page, "orders")).to_contain_text("An earlier message of the ordering key is delayed")
    expect(stuck(page, "orders")).to_contain_text("281 messages")


def test_backlog_links_to_the_jobs_that_hold_its_key_and_key_hold_frees_them(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/configure-keys", topic="documents", limits=[{"key": "<acme>", "key_concurrency": 2}])
    node.ok("/queue/publish", topic="documents", messages=[{"data": 1, "key": "<acme>", "delay_ms": 500_000}] * 100)
    messages = [{"id": f"doc-{number}", "data": 1, "key": "<acme>"} for number in range(5)]
    node.ok("/queue/publish", topic="documents", messages=messages)
    first, second = node.ok("/queue/consume", topic="documents", max=2)["messages"]
    node.ok("/queue/suspend", topic="documents", receipt=first["receipt"], name="approval", kind="wait")
    node.ok("/queue/nack", topic="documents", receipt=second["receipt"], delay_ms=600_000)
    problem = stuck(page, "The key <acme> has 2 slots")
    expect(problem).to_contain_text("doc-0 holds a slot. It waits for the signal “approval”.")
    expect(problem).to_contain_text("doc-1 holds a slot. It is delivered again in")
    expect(problem).to_contain_text("key_hold=while_running")
    expect(problem.get_by_role("link", name="doc-0")).to_be_visible()

    problem.get_by_role("link", name="delayed jobs").click()
    page.get_by_role("button", name="Change settings").click()
    page.locator("select[name=key_hold]").select_option("while_running")
    page.locator("input[name=key_concurrency]").fill("3")
    page.keyboard.press("Enter")
    expect(page.get_by_text("key_hold is while_running")).to_be_visible()
    node.ok("/queue/configure-keys", topic="documents", limits=[{"key": "<acme>", "key_concurrency": None}])
    assert len(node.ok("/queue/consume", topic="documents", max=10)["messages"]) == 3
    node.ok("/queue/delete", topic="documents", force=True)


def test_waiting_cleanup_names_the_awaited_job_in_the_list_and_on_its_page(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/publish", topic="sagas", id="order-7", data=1, key="customer-7")
    delivery = {"topic": "sagas", "receipt": node.ok("/queue/consume", topic="sagas", visibility_ms=600_000)["receipt"]}
    node.ok("/queue/on-failure", **delivery, name="refund", message={"data": 1})
    node.ok("/queue/children", **delivery, name="reserve", children_topic="parts", count=1, messages=[{"data": 1}])
    child = node.ok("/queue/consume", topic="parts", visibility_ms=600_000)["id"]
    node.ok("/queue/bury", **delivery)
    expect(stuck(page, "order-7")).to_contain_text(f"when the job {child} of parts has ended")
    assert stuck(page, "sagas has a backlog").count() == 0
    page.get_by_role("link", name="See the awaited job").click()
    page.get_by_role("link", name="order-7").click()
    expect(page.get_by_text("must end before this family goes on")).to_contain_text(child)
    for topic in ("sagas", "parts"):
        node.ok("/queue/delete", topic=topic, force=True)


def test_blocking_job_and_its_backlog_are_one_problem(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/publish", topic="reports", messages=[{"data": 1}] * 3)
    node.ok("/queue/consume", topic="reports", consumer="worker-7", visibility_ms=600_000)
    expect(stuck(page, "reports").filter(has_text="worker-7")).to_contain_text("2 messages")
    assert stuck(page, "reports").count() == 1
    node.ok("/queue/delete", topic="reports", force=True)


@pytest.mark.usefixtures("orders")
def test_warning_is_left_out_only_for_a_listed_topic(page: Page, node: NodeProcess) -> None:
    listed = msgspec.json.decode(node.get("/queue/orders").body, type=TopicState)
    warnings = _topic_warnings([listed, msgspec.structs.replace(listed, topic="unlisted")], ALL_NAMES)
    with changed_response(page, "**/cluster", early_warnings=msgspec.to_builtins(list(warnings))):
        expect(stuck(page, "orders")).to_be_visible()
        expect(page.get_by_role("alert")).to_contain_text("unlisted")
        assert "orders" not in page.get_by_role("alert").inner_text()


def test_standbys_of_a_leader_election_are_not_stuck(page: Page, node: NodeProcess) -> None:
    node.ok("/lock/acquire", resource="scheduler", owner="host-1", ttl_ms=600_000)
    with lock_waiter(node, "scheduler", "host-2", 300), lock_waiter(node, "scheduler", "host-3", 300):
        expect(page.get_by_text("Locks with standbys")).to_contain_text("scheduler (2)")
        assert stuck(page, "scheduler").count() == 0


def test_lock_with_several_waiters_is_listed_once(page: Page, node: NodeProcess) -> None:
    with lock_waiter(node, "nightly report", "carol", 299):
        expect(stuck(page, "nightly report").first).to_contain_text("1 more request waits")
        assert stuck(page, "nightly report").count() == 1


def test_lock_that_an_alert_names_is_listed_once_even_if_waits_are_short_or_over(page: Page, node: NodeProcess) -> None:
    wait_until(lambda: node.get("/locks/waits").json["waits"], "the wait of bob to be listed")
    wait = node.get("/locks/waits").json["waits"][0] | {"waits_ms": 0}
    old, young = (wait["held_by"][0] | {"held_ms": held_ms} for held_ms in (360_000, 299_000))
    waits = [
        wait | {"waits_for": "short wait", "held_by": [old]},
        wait | {"waits_for": "young hold", "held_by": [young]},
        wait | {"waits_for": "reader behind a writer", "held_by": []},
        wait | {"waits_for": "reader behind a writer", "held_by": [old]},
    ]
    holds = {"short wait": old, "<b>no wait</b>": old, "young hold": young}
    blocked_locks = [{"resource": resource, "hold": hold} for resource, hold in holds.items()]
    with changed_response(page, "**/locks/waits", waits=waits, blocked_locks=blocked_locks):
        page.reload()
        expect(stuck(page, "<b>no wait</b>")).to_contain_text("alice has held <b>no wait</b> for at least 6 min")
        listed = [stuck(page, name).count() for name in ("short wait", "reader behind a writer", "young hold")]
        assert listed == [1, 1, 0]


@pytest.mark.usefixtures("orders")
def test_backlog_has_waited_since_its_next_message_became_ready(page: Page, node: NodeProcess) -> None:
    (topic,) = node.get("/queues?prefix=orders").json["topics"]
    day_old = topic | {"oldest_age_ms": 86_400_000}
    topics = [day_old | {"ready_age_ms": 42_000}, day_old | {"topic": "woken", "ready_age_ms": 0}]
    with changed_response(page, "**/queues?sort=ready_age*", topics=topics):
        expect(stuck(page, "orders")).to_contain_text("has waited 42")
        assert stuck(page, "woken").count() == 0


@pytest.mark.usefixtures("orders")
@pytest.mark.parametrize(("rate", "cause"), [(0.0, "No worker consumes it."), (2.0, "Its workers are too slow.")])
def test_backlog_is_blamed_on_workers_only_if_they_acknowledge(
    page: Page, node: NodeProcess, rate: float, cause: str
) -> None:
    """A measured rate is written as 0.0, which the page keeps as an object."""
    (topic,) = node.get("/queues?prefix=orders").json["topics"]
    measured = topic | {"ready_age_ms": 42_000, "acknowledged_per_s": rate}
    with changed_response(page, "**/queues?sort=ready_age*", topics=[measured]):
        expect(stuck(page, "orders")).to_contain_text("has waited 42")
        assert cause in stuck(page, "orders").inner_text()


def test_blocked_locks_come_first(page: Page) -> None:
    expect(stuck(page, "invoices/2026")).to_be_visible()
    expect(page.locator(".stuck li").first).to_contain_text("See the lock")


def test_list_says_that_it_is_loading(page: Page) -> None:
    section = page.locator("section").filter(has=page.get_by_role("heading", name="Stuck"))
    expect(section).to_contain_text("nightly report")
    page.route("**/locks/waits*", lambda _: None)  # no response
    try:
        page.reload()
        expect(page.get_by_text("The nodes and Redis work.")).to_be_visible()
        expect(section).to_contain_text("Loading…")
    finally:
        page.unroute_all(behavior="ignoreErrors")
    expect(section).to_contain_text("nightly report")
    expect(section).not_to_contain_text("Loading…")


@pytest.mark.parametrize("key", [None, "customer-1"])
def test_dead_letter_topic_is_not_listed_as_a_backlog(page: Page, node: NodeProcess, key: str | None) -> None:
    source, target = f"source-{key}", f"letters-{key}"
    node.ok("/queue/settings", topic=source, dead_letter_topic=target)
    node.ok("/queue/publish", topic=source, data=1, key=key)
    node.ok("/queue/bury", topic=source, receipt=node.ok("/queue/consume", topic=source)["receipt"], error="no paper")
    expect(stuck(page, target)).to_contain_text(f"{target} has 1 dead letter. The next one died in {source}.")
    node.ok("/queue/purge", topic=target, state="ready")
