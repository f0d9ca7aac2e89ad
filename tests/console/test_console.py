"""The console in a real browser: pages show what the API reports, and buttons change it."""

import signal
from pathlib import Path

import msgspec
import pytest
from playwright.sync_api import Browser, Page, expect

from simpul_server import console
from simpul_server.access.credential import Credential
from simpul_server.cluster.upgrade import Installation, unfinished_upgrade
from tests.console.helpers import BIG, WINDOW, add_dead_letters, changed_response, confirm, open_page, ready_count
from tests.harness.support import ROOT, NodeProcess, cluster, redis_server, wait_until

pytestmark = pytest.mark.slow

COMPRESSED_BYTES_MAX = 180_000


def test_each_page_shows_its_content(page: Page) -> None:
    for title, text in {
        "Topics": "invoices/2026",
        "Locks": "nightly report",
        "Caches": "Invalidate by tag",
        "Schedules": "There are no schedules.",
        "Cluster": "first start",
        "Audit": "Admin actions and refused API keys",
        "Waits": "bob",
    }.items():
        page.get_by_role("navigation", name="Pages").get_by_role("link", name=title).click()
        expect(page.get_by_role("heading", level=1)).to_have_text(title)
        expect(page.get_by_text(text).first).to_be_visible()
    expect(page.get_by_role("row", name="bob")).to_contain_text("alice")


def test_first_page_links_to_the_traceback_of_a_dead_letter(page: Page) -> None:
    page.get_by_role("listitem").filter(has_text="invoices/2026").get_by_role("link", name="See why").click()
    page.get_by_role("row", name="no such customer").get_by_role("link", name="See one").click()
    expect(page.get_by_role("region", name="Traceback")).to_contain_text("shop.py")
    expect(page.get_by_role("region", name="Data")).to_contain_text(str(BIG))


def test_first_page_links_a_long_wait_to_the_lock_holder(page: Page) -> None:
    page.get_by_role("listitem").filter(has_text="nightly report").get_by_role("link", name="See the lock").click()
    expect(page.get_by_role("region", name="Holders")).to_contain_text("alice")
    expect(page.get_by_role("region", name="Wait queue")).to_contain_text("bob")


def test_blocking_job_is_listed_and_can_be_cancelled(page: Page, node: NodeProcess) -> None:
    jobs = [{"id": name, "data": 1, "key": "customer-7", "keep_finished_ms": 600_000} for name in ("hangs", "next")]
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
    expect(page.get_by_role("row", name="videos").locator('[data-title="Behind an ordering key"]')).to_have_text("1")
    expect(page.get_by_role("row", name="videos").locator('[data-title="Delayed"]')).to_have_text("0")
    open_page(page, "now")
    page.get_by_role("listitem").filter(has_text="lonely").get_by_role("link", name="See who has it").click()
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


def test_data_loss_is_reported_with_a_warning_about_lock_holders(browser: Browser, tmp_path: Path) -> None:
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
        for path in (("locks",), ("locks", "report"), ("waits",)):
            open_page(page, *path)
            expect(page.get_by_text("Holders whose locks were lost are not listed")).to_be_visible()
        page.close()


def test_unfinished_upgrade_is_shown_with_its_command(page: Page) -> None:
    upgrade = unfinished_upgrade([Installation("n1", "http://n1:8001", True, "new")], ["old"])
    with changed_response(page, "**/cluster", unfinished_upgrade=msgspec.to_builtins(upgrade)):
        expect(page.get_by_role("note").get_by_role("code")).to_have_text("simpul scripts activate")
        expect(page.get_by_text("The nodes and Redis work.")).to_be_visible()
        page.get_by_role("link", name="Cluster", exact=True).click()
        expect(page.get_by_role("columnheader", name="Installed scripts")).to_be_visible()
        page.get_by_role("link", name="How to finish it").click()
        expect(page.get_by_role("heading", name="An unfinished upgrade")).to_be_in_viewport()


def test_dead_letters_are_redriven_and_removed_by_group_and_by_selection(page: Page, node: NodeProcess) -> None:
    add_dead_letters(
        node, "again", "printer 1 is off", "no paper", "printer 22 is off", "no ink", "no toner", "no luck"
    )
    open_page(page, "topics", "again", "dead")
    groups = page.get_by_role("region", name="By error").get_by_role("row")
    expect(groups.nth(1)).to_contain_text("2printer 22 is off")
    confirm(page, "Redrive group")
    expect(groups).to_have_count(5)
    for label, ids, left in (("Redrive selected", ("failed-3", "failed-4"), 3), ("Remove selected", ("failed-5",), 2)):
        for message_id in ids:
            page.get_by_label(f"Select {message_id}").check()
        confirm(page, label)
        expect(groups).to_have_count(left)
    confirm(page, "Remove group")
    expect(page.get_by_text("No dead letters.")).to_be_visible()
    ready_now = node.post("/queue/peek", {"topic": "again"}).json["messages"]
    assert sorted(message["id"] for message in ready_now) == ["failed-0", "failed-2", "failed-3", "failed-4"]


BROKEN_WORDS = """() => {
  const broken = [], texts = document.createTreeWalker(document.querySelector("main"), NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    for (const word of texts.currentNode.data.matchAll(/[\\w\u00a0]+/g)) {
      const range = new Range();
      range.setStart(texts.currentNode, word.index);
      range.setEnd(texts.currentNode, word.index + word[0].length);
      if (new Set([...range.getClientRects()].map((box) => box.top)).size > 1) broken.push(word[0]);
    }
  }
  return [broken, document.documentElement.scrollWidth > innerWidth];
}"""


def test_long_ids_and_errors_are_escaped_and_fit_the_page(page: Page, node: NodeProcess) -> None:
    markup = "<img src=x onerror=alert(1)>"
    error = f"{markup} {'ConnectionRefusedError ' * 20}{'x' * 300}"
    add_dead_letters(node, "long", error, prefix=f"{markup}/%{'a1' * 100}")
    open_page(page, "topics", "long", "dead")
    for next_link in ("See one", "Back to"):
        expect(page.get_by_role("link", name=next_link)).to_be_visible()
        expect(page.get_by_text(markup).first).to_be_visible()
        for width in (360, WINDOW["width"]):
            page.set_viewport_size({**WINDOW, "width": width})
            assert page.evaluate(BROKEN_WORDS) == [[], False]
        assert page.locator("main img").count() == 0
        page.get_by_role("link", name=next_link).click()


def test_settings_form_accepts_units_and_keeps_input_after_an_error(page: Page, node: NodeProcess) -> None:
    before = node.ok("/queue/settings", topic="tuned", max_length=5, overflow="drop_oldest")["settings"]
    node.post("/queue/publish", {"topic": "tuned", "data": 1})
    open_page(page, "topics", "tuned")
    expect(page.get_by_role("img", name="Messages over time; now 1")).to_be_visible()
    page.get_by_role("button", name="Change settings").click()
    dialog = page.get_by_role("dialog")
    expect(dialog.locator("[name]")).to_have_count(len(before) - len(("paused_in", "paused_out")))
    for name, text in {"rate": "1 000", "per_ms": "1,5 min", "max_length": "", "keep_finished_ms": "soon"}.items():
        dialog.locator(f"[name={name}]").fill(text)
    dialog.get_by_role("button", name="Change settings").click()
    expect(dialog.get_by_role("alert")).to_contain_text("keep_finished_ms: soon is not a duration")
    dialog.locator("[name=keep_finished_ms]").fill("1h30m")
    dialog.locator("[name=saga_wait]").select_option("never")
    dialog.get_by_role("button", name="Change settings").click()
    expect(dialog.get_by_role("status")).to_be_visible()
    changed = {"rate": 1000, "per_ms": 90_000, "max_length": None, "keep_finished_ms": 5_400_000, "saga_wait": "never"}
    assert node.get("/queue/tuned").json["settings"] == before | changed


def test_copy_of_a_message_keeps_large_numbers_exact(page: Page, node: NodeProcess) -> None:
    node.post("/queue/publish", {"topic": "copied", "id": "a/b", "data": {"total": BIG}})
    open_page(page, "topics", "copied")
    page.get_by_role("link", name="a/b").click()
    confirm(page, "Publish a copy")
    assert node.post("/queue/peek", {"topic": "copied"}).body.count(b"%d" % BIG) == 2


def test_delayed_messages_are_made_ready_and_removed(page: Page, node: NodeProcess) -> None:
    node.post("/queue/publish", {"topic": "later", "data": 1, "delay_ms": 600_000})
    open_page(page, "topics", "later", "delayed")
    confirm(page, "Deliver all now")
    assert ready_count(node, "later") == 1
    open_page(page, "topics", "later", "ready")
    confirm(page, "Purge")
    assert ready_count(node, "later") == 0


def test_a_full_topic_is_marked(page: Page, node: NodeProcess) -> None:
    node.post("/queue/settings", {"topic": "letters", "max_length": 1})
    node.post("/queue/publish", {"topic": "letters", "data": 1})
    open_page(page, "topics")
    expect(page.get_by_role("row", name="letters").get_by_text("full", exact=True)).to_be_visible()


def test_pause_stops_only_deliveries_by_default(page: Page, node: NodeProcess) -> None:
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


def test_force_release_frees_the_lock_and_is_audited(page: Page, node: NodeProcess) -> None:
    node.post("/lock/acquire", {"resource": "door", "owner": "carol"})
    open_page(page, "locks", "door")
    confirm(page, "Force release", Reason="carol is on holiday")
    assert node.get("/lock/door").json["holders"] == []
    page.get_by_role("link", name="Audit").click()
    expect(page.get_by_role("row", name="/lock/force-release").first).to_be_visible()


def test_a_cached_value_is_found_and_removed(page: Page, node: NodeProcess) -> None:
    node.post("/cache/put", {"key": "price", "value": {"eur": 17}})
    open_page(page, "caches")
    page.get_by_label("Cache key").fill("price")
    page.get_by_role("button", name="Find").click()
    expect(page.get_by_text('"eur": 17')).to_be_visible()
    confirm(page, "Invalidate")
    assert node.post("/cache/get", {"key": "price"}).json["found"] is False


def test_a_schedule_is_run_and_removed(page: Page, node: NodeProcess) -> None:
    node.post("/queue/schedule", {"name": "tick", "every_ms": 3_600_000, "data": 1, "paused": True})
    open_page(page, "schedules")
    confirm(page, "Run now")
    assert ready_count(node, "default") == 1
    confirm(page, "Remove")
    assert node.get("/schedules?topic=default").json["schedules"] == []


def test_no_requests_are_sent_while_updates_are_paused(browser: Browser, node: NodeProcess) -> None:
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


def test_console_asks_for_an_api_key_when_the_node_needs_one(browser: Browser, tmp_path: Path) -> None:
    secret = "s" * 40
    closed = {"SIMPUL_ACCESS": "keys", "SIMPUL_CLUSTER_SECRET": secret}
    with redis_server(tmp_path / "redis") as server, cluster(tmp_path, server.url, nodes=1, **closed) as (node,):
        page = browser.new_page(base_url=node.url)
        page.goto("/docs/index.md")
        expect(page.get_by_role("heading", name="Start here")).to_be_visible()  # the manual needs no key
        page.goto("/")
        expect(page.get_by_role("alert").first).to_contain_text("needs an API key")
        page.get_by_label("API key").fill(str(Credential.root(secret)))
        page.get_by_role("button", name="Use", exact=True).click()
        expect(page.get_by_text("The nodes and Redis work.")).to_be_visible()
        page.close()


def test_node_serves_the_manual_page_that_an_error_links_to(page: Page, node: NodeProcess) -> None:
    link = node.get("/problems/store_unavailable").json["page"]
    page.goto(f"/{link}")
    chapter = page.get_by_role("heading", name="SimpulRedisAway")
    expect(chapter).to_be_in_viewport()
    page.get_by_role("link", name="All pages").click()
    page.get_by_role("main").get_by_role("link", name="Runbook", exact=True).click()
    expect(page.get_by_role("heading", level=1)).to_contain_text("Runbook")
    assert node.get("/docs/operate/runbook.md").body == (ROOT / "docs/operate/runbook.md").read_bytes()
    picture = node.get("/docs/images/console.png")
    assert (picture.headers["content-type"], picture.body[1:4]) == ("image/png", b"PNG")
    assert node.get("/docs/../pyproject.toml").status == node.get("/docs/nothing.md").status == 404


def test_compressed_static_files_fit_the_size_limit() -> None:
    assert sum(len(compressed) for _, compressed in console.load_files().values()) < COMPRESSED_BYTES_MAX


def test_only_files_of_the_console_are_served(node: NodeProcess) -> None:
    assert node.get("/console/../__init__.py").status == 404
    assert node.get("/console/nothing.js").status == 404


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
    history = page.get_by_role("region", name="History")
    expect(history.get_by_role("listitem").filter(has_text="<b>charge</b>")).to_contain_text("payment-1")
    expect(history).to_contain_text("no stock")
    node.post("/queue/delete", {"topic": "durable"})


def test_declared_settings_that_differ_from_the_topic_are_shown(page: Page, node: NodeProcess) -> None:
    values = {"max_deliveries": 2, "visibility_ms": 60_000, "of_a_later_release": 1}
    unapplied = [{"topic": "narrow", "setting": setting, "value": value} for setting, value in values.items()]
    node.ok("/queue/heartbeat", consumer="narrow-1", topics=["narrow"], unapplied_settings=unapplied)
    alert = page.get_by_role("alert").filter(has_text="Declared settings of narrow")
    for path in (("workers",), ("topics", "narrow")):
        open_page(page, *path)
        expect(page.get_by_role("heading", level=1)).to_contain_text(path[-1], ignore_case=True)
        expect(alert).to_contain_text("are not applied. max_deliveries is 5, but a worker declares 2.Change")
    node.ok("/queue/settings", topic="narrow", max_deliveries=2)
    expect(alert).to_have_count(0)
    node.ok("/queue/heartbeat", consumer="narrow-1", topics=["narrow"], leaving=True)


@pytest.mark.parametrize("path", ["/docs", "/docs/"])
def test_docs_path_redirects_to_the_manual(page: Page, path: str) -> None:
    assert page.request.get(path).body() == (ROOT / "docs/index.md").read_bytes()
    page.goto(path)
    expect(page).to_have_url("/docs/index.md")
    expect(page.get_by_role("main").get_by_role("link", name="Runbook", exact=True)).to_be_visible()


def test_console_links_to_the_manual(page: Page) -> None:
    page.get_by_role("link", name="Manual").click()
    expect(page.get_by_role("main").get_by_role("link", name="Runbook", exact=True)).to_be_visible()


def test_labels_say_which_kind_of_key_they_mean(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/publish", topic="labels", id="first", data=1, key="customer-1")
    for path, label in {
        ("topics", "labels"): "Ordering key",
        ("topics", "labels", "job", "first"): "Ordering key",
        ("caches",): "Cache key",
        ("audit",): "API key",
    }.items():
        open_page(page, "waits")
        expect(page.get_by_role("heading", level=1)).to_have_text("Waits")
        open_page(page, *path)
        expect(page.get_by_role("main").get_by_text(label, exact=True)).to_be_visible()
        expect(page.get_by_text("Key", exact=True)).to_have_count(0)
    node.ok("/queue/delete", topic="labels", force=True)


IS_CLIPPED = "box => box.scrollWidth > box.clientWidth || box.scrollHeight > box.clientHeight"


def test_arguments_of_a_dead_letter_are_readable_in_full(page: Page, node: NodeProcess) -> None:
    small = {"task": "bill", "args": ["https://example.com/" + "a1" * 150, "last argument"]}
    add_dead_letters(node, "arguments", "small", prefix="small", data=small)
    add_dead_letters(node, "arguments", "large", prefix="large", data={"args": [*small["args"], *range(500), "end"]})
    open_page(page, "topics", "arguments", "dead")
    rows = page.get_by_role("region", name="Dead letters").get_by_role("row")
    summary = rows.filter(has_text="small-0").locator("summary")
    expect(summary).to_contain_text("last argument")
    assert not summary.evaluate(IS_CLIPPED)
    large = rows.filter(has_text="large-0")
    large.get_by_text("Show all").click()
    expect(large.locator("pre")).to_contain_text('"end"')
    assert not large.locator("pre").evaluate(IS_CLIPPED)
    large.get_by_role("link").click()
    assert not page.get_by_role("region", name="Data").locator("pre").evaluate(IS_CLIPPED)
    node.ok("/queue/delete", topic="arguments", force=True)


AXIS_LABELS = """async (values) => {
  const { html, render } = await import("/console/vendor/htm-preact.js");
  const { Chart } = await import("/console/parts.js");
  const labels = new Set(), { fillText } = CanvasRenderingContext2D.prototype;
  const drawn = new Promise((resolve) => {
    CanvasRenderingContext2D.prototype.fillText = function (text) {
      if (this.textAlign === "right") resolve(labels.add(text));
    };
  });
  const box = document.body.appendChild(document.createElement("div"));
  render(html`<${Chart} times=${[0, 60000]} lines=${[["Messages", values]]} />`, box);
  await drawn;
  CanvasRenderingContext2D.prototype.fillText = fillText;
  render(null, box);
  return [...labels];
}"""


def test_axes_of_counts_have_whole_numbers(page: Page) -> None:
    open_page(page, "caches")  # it has no chart of its own
    expect(page.get_by_role("heading", level=1)).to_have_text("Caches")
    for highest in (0, 1, 4, 7, 2_600, 2_600_000):
        labels = page.evaluate(AXIS_LABELS, [0, highest])
        assert len(labels) > 1
        assert all(label.replace("\u202f", "").isdigit() for label in labels), labels


def test_topic_list_shows_the_rate_of_finished_jobs(page: Page, node: NodeProcess) -> None:
    def finish_job_and_read_rate() -> bool:
        node.ok("/queue/publish", topic="finishing", data=1)
        node.ok("/queue/ack", topic="finishing", receipt=node.ok("/queue/consume", topic="finishing")["receipt"])
        return float(page.get_by_role("row", name="finishing").locator('[data-title="Done/s"]').inner_text()) > 0

    node.ok("/queue/settings", topic="finishing", max_length=10)  # so that it is listed while it is empty
    open_page(page, "topics")
    wait_until(finish_job_and_read_rate, "a rate above 0")


def test_job_page_shows_a_wait_for_several_signals_and_its_winner(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/publish", topic="votes", id="vote", data=1)
    wait = {"kind": "wait", "name": 'any:["approved","rejected"]', "signals": ["approved", "rejected"]}
    node.ok("/queue/suspend", topic="votes", receipt=node.ok("/queue/consume", topic="votes")["receipt"], **wait)
    open_page(page, "topics", "votes", "job", "vote")
    expect(page.get_by_role("status")).to_have_text("It waits for one of the signals “approved” or “rejected”.")
    node.ok("/queue/signal", topic="votes", id="vote", name="rejected", data=1)
    node.ok("/queue/suspend", topic="votes", receipt=node.ok("/queue/consume", topic="votes")["receipt"], **wait)
    expect(page.get_by_role("region", name="History")).to_contain_text("received “rejected”")
    node.ok("/queue/delete", topic="votes", force=True)


def test_job_page_explains_a_dropped_journal(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/publish", topic="dropped", id="done", data=1, keep_finished_ms=600_000)
    node.ok("/queue/ack", topic="dropped", receipt=node.ok("/queue/consume", topic="dropped")["receipt"])
    with changed_response(page, "**/queue/find", journal_dropped=True):
        open_page(page, "topics", "dropped", "job", "done")
        expect(page.get_by_role("region", name="History")).to_contain_text("because Redis was nearly full")


def test_chart_does_not_widen_the_page_before_it_is_resized(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/publish", topic="charted", data=1)
    open_page(page, "topics", "charted")
    expect(page.locator(".uplot").first).to_be_attached()
    widen = """() => {
      document.querySelector(".uplot").style.width = "5000px";
      return document.documentElement.scrollWidth > innerWidth;
    }"""
    assert page.evaluate(widen) is False
    node.ok("/queue/delete", topic="charted")


def test_lock_page_reports_the_end_of_its_event_stream_until_it_has_reconnected(page: Page) -> None:
    page.route("**/events?lock=*", lambda route: route.fulfill(body="", content_type="text/event-stream"))
    page.goto("/#/locks/nightly%20report")
    expect(page.get_by_role("alert")).to_contain_text("New events of this lock are not shown")
    page.unroute("**/events?lock=*")
    expect(page.get_by_role("alert")).to_have_count(0)
