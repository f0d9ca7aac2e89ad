"""The console in a real browser: what pages show is what the API says, and what their buttons do can be seen there."""

import http.client
import re
import shutil
import signal
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser, Page, expect, sync_playwright

from simpul_server import console
from simpul_server.access.credential import Credential
from tests.harness.support import ROOT, NodeProcess, cluster, redis_server, shared_cluster

WINDOW: Any = {"width": 1200, "height": 800}
ANSWER_MS_MAX = 10_000
BIG = 12345678901234567890
COMPRESSED_BYTES_MAX = 150_000
SCRIPT = "text/javascript"


@pytest.fixture(scope="module")
def browser() -> Iterator[Browser]:
    program = shutil.which("chromium") or shutil.which("google-chrome")
    if program is None:
        pytest.skip("no chromium on this machine (Debian: apt-get install chromium)")
    with sync_playwright() as playwright:
        running = playwright.chromium.launch(executable_path=program)
        yield running
        running.close()


@pytest.fixture(scope="module")
def node(tmp_path_factory: pytest.TempPathFactory) -> Iterator[NodeProcess]:
    """With a lock that alice holds and bob waits for, and a message that failed."""
    folder = tmp_path_factory.mktemp("console")
    with redis_server(folder / "redis") as server, shared_cluster(folder, server.url, nodes=1) as (one,):
        one.post("/lock/acquire", {"resource": "nightly report", "owner": "alice", "ttl_ms": 600_000})
        waiting = http.client.HTTPConnection(one.url.removeprefix("http://"))
        waiting.request("POST", "/lock/acquire", '{"resource":"nightly report","owner":"bob","timeout":300}')
        fail(one, "invoices/2026", "no such customer")
        yield one
        waiting.close()


@pytest.fixture(scope="module")
def tab(browser: Browser, node: NodeProcess) -> Iterator[Page]:
    """Shared, because a new one costs more than most tests. Whatever lasts a millisecond counts as stuck in it."""
    source = (ROOT / "service/simpul_server/console/static/now.js").read_text()
    impatient, count = re.subn(r"(LONG_WAIT_MS|LONG_DELIVERY_MS|BLOCKING_MS) = [\d_]+", r"\1 = 1", source)
    assert count == 3
    with browser.new_context(viewport=WINDOW, base_url=node.url) as context:
        context.set_default_timeout(ANSWER_MS_MAX)
        context.route("**/now.js", lambda route: route.fulfill(body=impatient, content_type=SCRIPT))
        yield context.new_page()


@pytest.fixture
def page(tab: Page) -> Iterator[Page]:
    errors: list[str] = []

    def note(told: Any) -> None:
        # Tests ask for messages that are gone, and send settings that are refused.
        if getattr(told, "type", "error") == "error" and not re.search("status of (404|422)", str(told)):
            errors.append(str(told))

    tab.goto("/")
    tab.on("pageerror", note)
    tab.on("console", note)
    yield tab
    tab.remove_listener("pageerror", note)
    tab.remove_listener("console", note)
    assert errors == []


def fail(node: NodeProcess, topic: str, *errors: str, prefix: str = "failed") -> None:
    data = {"total": BIG, "rate": 1.50}
    for number, error in enumerate(errors):
        node.post("/queue/publish", {"topic": topic, "id": f"{prefix}-{number}", "data": data})
        receipt = node.post("/queue/consume", {"topic": topic, "consumer": "worker"}).json["receipt"]
        buried = {"topic": topic, "receipt": receipt, "error": error, "traceback": f'  File "shop.py"\n{error}'}
        assert node.post("/queue/bury", buried).status == 200


def open_page(page: Page, *names: str) -> None:
    page.evaluate("hash => { location.hash = hash }", "#/" + "/".join(one.replace("/", "%2F") for one in names))


def confirm(page: Page, label: str, **told: str) -> None:
    """Press a button of the page, and the one of the question that it asks."""
    page.get_by_role("button", name=label, exact=True).first.click()
    dialog = page.get_by_role("dialog")
    for title, text in told.items():
        dialog.get_by_label(title).fill(text)
    dialog.get_by_role("button", name=label, exact=True).click()
    expect(dialog.get_by_role("status")).to_be_visible()
    dialog.get_by_role("button", name="Close").click()


def ready(node: NodeProcess, topic: str) -> int:
    return int(node.get(f"/queue/{topic}").json["ready"])


@pytest.mark.slow
def test_each_page_shows_what_there_is(page: Page) -> None:
    for place, text in {
        "Topics": "invoices/2026",
        "Locks": "nightly report",
        "Caches": "Invalidate by tag",
        "Schedules": "There are no schedules.",
        "Cluster": "first start",
        "Audit": "Admin actions and refused keys",
        "Waits": "bob",
    }.items():
        page.get_by_role("navigation", name="Pages").get_by_role("link", name=place).click()
        expect(page.get_by_role("heading", level=1)).to_have_text(place)
        expect(page.get_by_text(text).first).to_be_visible()
    expect(page.get_by_role("row", name="bob")).to_contain_text("alice")


def test_from_the_first_page_two_clicks_lead_to_the_traceback_of_a_failed_message(page: Page) -> None:
    page.get_by_role("listitem").filter(has_text="invoices/2026").get_by_role("link", name="See why").click()
    page.get_by_role("row", name="no such customer").get_by_role("link", name="See one").click()
    expect(page.get_by_role("region", name="Traceback")).to_contain_text("shop.py")
    expect(page.get_by_role("region", name="Data")).to_contain_text(str(BIG))


@pytest.mark.slow
def test_from_the_first_page_one_click_leads_from_who_waits_to_the_holder(page: Page) -> None:
    page.get_by_role("link", name="See the lock").click()
    expect(page.get_by_role("region", name="Holders")).to_contain_text("alice")
    expect(page.get_by_role("region", name="Wait queue")).to_contain_text("bob")


@pytest.mark.slow
def test_a_job_that_blocks_others_is_on_the_first_page_and_is_cancelled_from_there(
    page: Page, node: NodeProcess
) -> None:
    jobs = [{"id": one, "data": 1, "key": "customer-7", "keep_finished_ms": 60_000} for one in ("hangs", "next")]
    node.post("/queue/publish", {"topic": "videos", "messages": jobs})
    node.post("/queue/publish", {"topic": "lonely", "data": 1})
    worker = {"consumer": "worker-7", "visibility_ms": 600_000}
    node.post("/queue/consume", {"topic": "lonely", **worker})
    held = {"topic": "videos", "receipt": node.post("/queue/consume", {"topic": "videos", **worker}).json["receipt"]}
    node.post("/queue/extend", {**held, "visibility_ms": 50, "progress": {"step": "decode"}})
    node.post("/queue/heartbeat", {"consumer": "worker-7", "topics": ["videos"], "host": "web-3", "wait_ms": 0})
    open_page(page, "workers")
    expect(page.get_by_role("row", name="web-3")).to_contain_text("hangs")
    open_page(page, "topics")
    expect(page.get_by_role("row", name="videos").locator('[data-title="Behind a key"]')).to_have_text("1")
    expect(page.get_by_role("row", name="videos").locator('[data-title="Delayed"]')).to_have_text("0")
    open_page(page, "now")
    page.get_by_role("link", name="See who has it").click()
    expect(page.get_by_role("region", name="In flight")).to_contain_text("worker-7")
    open_page(page, "now")
    page.get_by_role("listitem").filter(has_text="customer-7").get_by_role("link", name="See the job").click()
    expect(page.get_by_role("region", name="Progress")).to_contain_text("decode")
    confirm(page, "Cancel job")
    expect(page.get_by_role("status")).to_contain_text("its worker has not stopped yet")
    node.post("/queue/ack", {**held, "result": {"frames": 17}})
    open_page(page, "topics", "videos", "finished")
    page.get_by_role("link", name="hangs").click()
    expect(page.get_by_role("region", name="Result")).to_contain_text('"frames": 17')


@pytest.mark.slow
def test_after_a_loss_of_data_the_console_says_what_is_gone_and_that_holders_may_be_at_work(
    browser: Browser, tmp_path: Path
) -> None:
    with redis_server(tmp_path / "redis") as server, cluster(tmp_path, server.url, nodes=1) as (node,):
        node.post("/lock/acquire", {"resource": "report", "owner": "alice", "ttl_ms": 600_000})
        node.signal(signal.SIGKILL)
        node.stop()
        server.kept_client().flushall()
        node.start()
        assert node.post("/cache/put", {"key": "k", "value": 1}).status == 200
        page = browser.new_page(base_url=node.url)
        page.goto("/")
        expect(page.get_by_role("listitem").filter(has_text="Data lost")).to_contain_text("was emptied")
        for place in (("locks",), ("locks", "report"), ("waits",)):
            open_page(page, *place)
            expect(page.get_by_text("Holders whose locks were lost are not listed")).to_be_visible()
        page.close()


@pytest.mark.slow
def test_dead_letters_are_redriven_and_removed_by_group_and_by_selection(page: Page, node: NodeProcess) -> None:
    fail(node, "again", "printer 1 is off", "no paper", "printer 22 is off", "no ink", "no toner", "no luck")
    open_page(page, "topics", "again", "dead")
    groups = page.get_by_role("region", name="By error").get_by_role("row")
    expect(groups.nth(1)).to_contain_text("2printer 22 is off")
    confirm(page, "Redrive group")
    expect(groups).to_have_count(5)
    for label, ids, left in (("Redrive selected", ("failed-3", "failed-4"), 3), ("Remove selected", ("failed-5",), 2)):
        for one in ids:
            page.get_by_label(f"Select {one}").check()
        confirm(page, label)
        expect(groups).to_have_count(left)
    confirm(page, "Remove group")
    expect(page.get_by_text("No dead letters.")).to_be_visible()
    ready_now = node.post("/queue/peek", {"topic": "again"}).json["messages"]
    assert sorted(one["id"] for one in ready_now) == ["failed-0", "failed-2", "failed-3", "failed-4"]


BROKEN_WORDS = """() => {
  const broken = [], texts = document.createTreeWalker(document.querySelector("main"), NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    for (const word of texts.currentNode.data.matchAll(/[\\w\u00a0]+/g)) {
      const range = new Range();
      range.setStart(texts.currentNode, word.index);
      range.setEnd(texts.currentNode, word.index + word[0].length);
      if (new Set([...range.getClientRects()].map((one) => one.top)).size > 1) broken.push(word[0]);
    }
  }
  return [broken, document.documentElement.scrollWidth > innerWidth];
}"""


@pytest.mark.slow
def test_long_ids_and_errors_stay_text_and_break_neither_words_nor_the_page(page: Page, node: NodeProcess) -> None:
    markup = "<img src=x onerror=alert(1)>"
    fail(node, "long", f"{markup} {'ConnectionRefusedError ' * 20}{'x' * 300}", prefix=f"{markup}/%{'a1' * 100}")
    open_page(page, "topics", "long", "dead")
    for next_link in ("See one", "Back to"):
        expect(page.get_by_role("link", name=next_link)).to_be_visible()
        expect(page.get_by_text(markup).first).to_be_visible()
        for width in (360, WINDOW["width"]):
            page.set_viewport_size({**WINDOW, "width": width})
            assert page.evaluate(BROKEN_WORDS) == [[], False]
        assert page.locator("main img").count() == 0
        page.get_by_role("link", name=next_link).click()


@pytest.mark.slow
def test_settings_are_changed_with_units_and_a_mistake_loses_no_input(page: Page, node: NodeProcess) -> None:
    before = node.post("/queue/settings", {"topic": "tuned", "max_length": 5}).json["settings"]
    node.post("/queue/publish", {"topic": "tuned", "data": 1})
    open_page(page, "topics", "tuned")
    expect(page.get_by_role("img", name="Messages over time; now 1")).to_be_visible()
    page.get_by_role("button", name="Change settings").click()
    dialog = page.get_by_role("dialog")
    assert dialog.locator("[name]").count() == len(before) - len(("paused_in", "paused_out"))
    for name, text in {"rate": "1 000", "per_ms": "1,5 min", "max_length": "", "keep_finished_ms": "soon"}.items():
        dialog.locator(f"[name={name}]").fill(text)
    dialog.get_by_role("button", name="Change settings").click()
    expect(dialog.get_by_role("alert")).to_contain_text("keep_finished_ms: soon is not a duration")
    dialog.locator("[name=keep_finished_ms]").fill("1h30m")
    dialog.get_by_role("button", name="Change settings").click()
    expect(dialog.get_by_role("status")).to_be_visible()
    changed = {"rate": 1000, "per_ms": 90_000, "max_length": None, "keep_finished_ms": 5_400_000}
    assert node.get("/queue/tuned").json["settings"] == before | changed


@pytest.mark.slow
def test_a_message_is_found_by_its_id_and_a_copy_has_its_numbers(page: Page, node: NodeProcess) -> None:
    node.post("/queue/publish", {"topic": "copied", "id": "a/b", "data": {"total": BIG}})
    open_page(page, "topics", "copied")
    page.get_by_label("Message id").fill("a/b")
    page.get_by_role("button", name="Find").click()
    confirm(page, "Publish a copy")
    assert node.post("/queue/peek", {"topic": "copied"}).body.count(b"%d" % BIG) == 2


@pytest.mark.slow
def test_delayed_messages_are_made_ready_and_removed(page: Page, node: NodeProcess) -> None:
    node.post("/queue/publish", {"topic": "later", "data": 1, "delay_ms": 600_000})
    open_page(page, "topics", "later", "delayed")
    confirm(page, "Deliver all now")
    assert ready(node, "later") == 1
    open_page(page, "topics", "later", "ready")
    confirm(page, "Purge")
    assert ready(node, "later") == 0


@pytest.mark.slow
def test_a_full_topic_is_marked(page: Page, node: NodeProcess) -> None:
    node.post("/queue/settings", {"topic": "letters", "max_length": 1})
    node.post("/queue/publish", {"topic": "letters", "data": 1})
    open_page(page, "topics")
    expect(page.get_by_role("row", name="letters").get_by_text("full", exact=True)).to_be_visible()


@pytest.mark.slow
def test_a_pause_stops_only_deliveries_unless_more_is_chosen(page: Page, node: NodeProcess) -> None:
    def paused() -> tuple[bool, bool]:
        settings = node.get("/queue/calm").json["settings"]
        return settings["paused_in"], settings["paused_out"]

    open_page(page, "topics", "calm")
    confirm(page, "Pause")
    assert paused() == (False, True)
    confirm(page, "Resume")
    assert paused() == (False, False)
    page.get_by_role("button", name="Pause", exact=True).click()
    page.get_by_label("Both").check()
    page.get_by_role("dialog").get_by_role("button", name="Pause").click()
    expect(page.get_by_role("dialog").get_by_role("status")).to_be_visible()
    assert paused() == (True, True)


@pytest.mark.slow
def test_a_lock_is_taken_away_with_a_reason(page: Page, node: NodeProcess) -> None:
    node.post("/lock/acquire", {"resource": "door", "owner": "carol"})
    open_page(page, "locks", "door")
    confirm(page, "Force release", Reason="carol is on holiday")
    assert node.get("/lock/door").json["holders"] == []
    page.get_by_role("link", name="Audit").click()
    expect(page.get_by_role("row", name="/lock/force-release").first).to_be_visible()


@pytest.mark.slow
def test_a_cached_value_is_found_and_removed(page: Page, node: NodeProcess) -> None:
    node.post("/cache/put", {"key": "price", "value": {"eur": 17}})
    open_page(page, "caches")
    page.get_by_label("Key", exact=True).last.fill("price")
    page.get_by_role("button", name="Find").click()
    expect(page.get_by_text('"eur": 17')).to_be_visible()
    confirm(page, "Invalidate")
    assert node.post("/cache/get", {"key": "price"}).json["found"] is False


@pytest.mark.slow
def test_a_schedule_is_run_and_removed(page: Page, node: NodeProcess) -> None:
    node.post("/queue/schedule", {"name": "tick", "every_ms": 3_600_000, "data": 1, "paused": True})
    open_page(page, "schedules")
    confirm(page, "Run now")
    assert ready(node, "default") == 1
    confirm(page, "Remove")
    assert node.get("/schedules?topic=default").json["schedules"] == []


@pytest.mark.slow
def test_paused_updates_leave_the_page_as_it_is(browser: Browser, node: NodeProcess) -> None:
    node.post("/queue/publish", {"topic": "still", "data": 1})
    with browser.new_page(base_url=node.url) as page:
        page.clock.install()
        page.goto("/#/topics/still")
        counted = page.get_by_role("link", name="Ready")
        expect(counted).to_have_text("Ready 1")
        page.get_by_role("button", name="Pause updates").click()
        page.evaluate("() => { const real = fetch; window.sent = 0; fetch = (...all) => (sent++, real(...all)) }")
        node.post("/queue/publish", {"topic": "still", "data": 2})
        page.clock.run_for(10_000)
        assert page.evaluate("sent") == 0
        page.get_by_role("button", name="Resume updates").click()
        page.clock.run_for(2_000)
        expect(counted).to_have_text("Ready 2")


@pytest.mark.slow
def test_where_a_key_is_needed_the_console_asks_for_it_and_uses_it(browser: Browser, tmp_path: Path) -> None:
    secret = "s" * 40
    closed = {"SIMPUL_ACCESS": "keys", "SIMPUL_CLUSTER_SECRET": secret}
    with redis_server(tmp_path / "redis") as server, cluster(tmp_path, server.url, nodes=1, **closed) as (node,):
        page = browser.new_page(base_url=node.url)
        page.goto("/")
        expect(page.get_by_role("alert").first).to_contain_text("key")
        page.get_by_label("Key").fill(str(Credential.root(secret)))
        page.get_by_role("button", name="Use", exact=True).click()
        expect(page.get_by_text("Locks, queues and caches work.")).to_be_visible()
        page.close()


@pytest.mark.slow
def test_a_node_has_the_documentation_that_it_points_to(page: Page, node: NodeProcess) -> None:
    told = node.get("/problems/store_unavailable").json["page"]
    page.goto(f"/{told}")
    chapter = page.get_by_role("heading", name="SimpulRedisAway")
    expect(chapter).to_be_in_viewport()
    page.get_by_role("link", name="All pages").click()
    page.get_by_role("link", name="Runbook").click()
    expect(page.get_by_role("heading", level=1)).to_contain_text("Runbook")
    assert node.get("/docs/operate/runbook.md").body == (ROOT / "docs/operate/runbook.md").read_bytes()
    picture = node.get("/docs/images/console.png")
    assert (picture.headers["content-type"], picture.body[1:4]) == ("image/png; charset=utf-8", b"PNG")
    assert node.get("/docs/../pyproject.toml").status == node.get("/docs/nothing.md").status == 404


@pytest.mark.slow
def test_links_of_earlier_releases_lead_to_the_new_page_and_heading(page: Page) -> None:
    for old, new in {
        "how-to/at-3-am.md#simpultopicstuck": "operate/runbook.md#simpultopicstuck",
        "how-to/troubleshooting.md#503-store_nearly_full": "operate/runbook.md#redis-is-full",
        "how-to/retry-safely.md#the-rules": "guide/http.md#retry-safely",
    }.items():
        page.goto(f"/docs/{old}")
        expect(page).to_have_url(f"/docs/{new}")
        expect(page.locator(f"#{new.partition('#')[2]}")).to_be_in_viewport()
    answer = page.request.get("/docs/how-to/workers.md", max_redirects=0)
    assert (answer.status, answer.headers["location"]) == (301, "/docs/guide/queues.md#run-a-worker")


@pytest.mark.slow
def test_what_a_browser_loads_is_small() -> None:
    assert sum(len(compressed) for _, compressed in console.load_files().values()) < COMPRESSED_BYTES_MAX


@pytest.mark.slow
def test_only_files_of_the_console_are_served(node: NodeProcess) -> None:
    assert node.get("/console/../__init__.py").status == 404
    assert node.get("/console/nothing.js").status == 404


@pytest.mark.slow
def test_job_page_shows_steps_errors_and_the_awaited_signal(page: Page, node: NodeProcess) -> None:
    def deliver() -> dict[str, str]:
        return {"topic": "durable", "receipt": node.post("/queue/consume", {"topic": "durable"}).json["receipt"]}

    node.post("/queue/publish", {"topic": "durable", "id": "order-7", "data": 1})
    node.post("/queue/step", {**(first := deliver()), "name": "<b>charge</b>", "result": "payment-1"})
    node.post("/queue/nack", {**first, "error": "no stock"})
    node.post("/queue/suspend", {**deliver(), "name": "approved", "kind": "wait"})
    open_page(page, "topics", "durable", "delayed")
    page.get_by_role("link", name="order-7").first.click()
    expect(page.get_by_role("status")).to_contain_text("It waits for the signal “approved”")
    expect(page.get_by_role("row", name="<b>charge</b>")).to_contain_text("payment-1")
    expect(page.get_by_role("region", name="Failed attempts")).to_contain_text("no stock")
    node.post("/queue/delete", {"topic": "durable"})


@pytest.mark.slow
def test_jobs_show_their_task_and_are_filtered_by_it(page: Page, node: NodeProcess) -> None:
    jobs = [{"data": {"task": "resize"}}] * 120 + [{"data": None}, {"id": "mail", "data": {"task": "<b>send_mail"}}]
    jobs.append({"id": "celery", "data": {"headers": {"task": "shop.send_mail"}}})
    node.ok("/queue/publish", topic="tasks", messages=jobs)
    open_page(page, "topics", "tasks")
    tasks = page.get_by_role("region", name="Ready").locator('td[data-title="Task"]')
    expect(tasks).to_have_text(["resize"] * 20)
    page.get_by_label("Task", exact=True).fill("Send_mail")
    page.get_by_role("button", name="Filter").click()
    expect(tasks).to_have_text(["<b>send_mail", "shop.send_mail"])
    # It would also remove the jobs that the filter hides.
    expect(page.get_by_role("button", name="Purge")).to_have_count(0)
    page.get_by_label("Select all of this page").check()
    confirm(page, "Remove selected")
    expect(page.get_by_text("No job of such a task.")).to_be_visible()
    assert ready(node, "tasks") == 121
    node.ok("/queue/purge", topic="tasks", state="ready")


@pytest.mark.slow
def test_declared_settings_that_differ_from_the_topic_are_shown(page: Page, node: NodeProcess) -> None:
    values = {"max_deliveries": 2, "visibility_ms": 60_000, "of_a_later_release": 1}
    unapplied = [{"topic": "narrow", "setting": setting, "value": value} for setting, value in values.items()]
    node.ok("/queue/heartbeat", consumer="narrow-1", topics=["narrow"], unapplied_settings=unapplied)
    alert = page.get_by_role("alert").filter(has_text="Declared settings of narrow")
    for place in (("workers",), ("topics", "narrow")):
        open_page(page, *place)
        expect(page.get_by_role("heading", level=1)).to_contain_text(place[-1], ignore_case=True)
        expect(alert).to_contain_text("are not applied. max_deliveries is 5, but a worker declares 2.Change")
    node.ok("/queue/settings", topic="narrow", max_deliveries=2)
    expect(alert).to_have_count(0, timeout=ANSWER_MS_MAX)
    node.ok("/queue/heartbeat", consumer="narrow-1", topics=["narrow"], leaving=True)
