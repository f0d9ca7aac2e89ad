"""The search by key, the pages of a long history, and what the console says about messages in other queues."""

import re
import shlex

import pytest
from playwright.sync_api import Page, expect

from tests.console.helpers import HOUR_MS, changed_response, open_page, ready_count, start
from tests.harness.support import NodeProcess, wait_until

pytestmark = pytest.mark.slow


def confirm(page: Page, label: str, outcome: str) -> None:
    dialog = page.get_by_role("dialog")
    dialog.get_by_role("button", name=label).click()
    expect(dialog.get_by_role("status")).to_contain_text(outcome)
    dialog.get_by_role("button", name="Close").click()


def test_search_for_an_exact_key_finds_no_longer_key(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/publish", topic="merchants", messages=[{"data": 1, "key": key} for key in ("m-1", "m-12")])
    open_page(page, "topics", "merchants", "search", "m-1")
    expect(page.get_by_role("status")).to_contain_text("found 2")
    page.get_by_label("Exact key").check()
    page.get_by_role("button", name="Search").click()
    expect(page.get_by_role("status")).to_contain_text("found 1")
    expect(page.get_by_label("Exact key")).to_be_checked()
    node.ok("/queue/delete", topic="merchants")


def test_history_of_1000_steps_is_paged(page: Page, node: NodeProcess) -> None:
    steps = [{"name": f"step-{number}", "state": "done", "result": 1, "at_ms": 2 + number} for number in range(1000)]
    journal = {"steps": steps, "signals": [], "errors": []}
    node.ok(
        "/queue/import",
        topic="long",
        messages=[{"id": "j", "data": 1, "state": "ready", "published_ms": 1, "journal": journal}],
    )
    open_page(page, "topics", "long", "job", "j")
    subjects = page.locator(".history .subject")
    expect(subjects).to_have_count(100)
    page.get_by_role("button", name="Next").click()
    expect(subjects.first).to_have_text("Step step-99")
    page.get_by_role("button", name="Last").click()
    expect(subjects).to_have_text(["Step step-999"])
    node.ok("/queue/delete", topic="long")


def test_removal_of_a_dead_letter_leaves_it_if_it_was_redriven_meanwhile(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/bury", **start(node, "contested", "j"))
    open_page(page, "topics", "contested", "job", "j")
    page.get_by_role("button", name="Remove").click()
    expect(page.get_by_role("dialog")).to_be_visible()
    node.ok("/queue/redrive", topic="contested")
    confirm(page, "Remove", "0 messages removed")
    assert ready_count(node, "contested") == 1
    node.ok("/queue/delete", topic="contested")


def test_pages_link_to_a_job_that_has_moved(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/settings", topic="moving", dead_letter_topic="moved")
    node.ok("/queue/bury", **start(node, "moving", "j"))
    open_page(page, "topics", "moving", "dead")
    expect(page.get_by_role("link", name="moved", exact=True)).to_be_visible()
    open_page(page, "topics", "moving", "job", "j")
    page.get_by_role("link", name="j~").click()
    expect(page.get_by_role("status")).to_contain_text("It is ready")
    for topic in ("moving", "moved"):
        node.ok("/queue/delete", topic=topic)


def test_dead_letter_topic_redrives_one_letter_the_selected_ones_or_all(page: Page, node: NodeProcess) -> None:
    for topic, names in {"shop": ("first", "second", "third"), "hr": ("payroll",)}.items():
        node.ok("/queue/settings", topic=topic, dead_letter_topic="shared")
        for name in names:
            node.ok("/queue/bury", **start(node, topic, name))
    node.ok("/queue/publish", topic="shared", id="no-letter", data=1)
    wait_until(lambda: ready_count(node, "shared") == 5, "the moves")
    open_page(page, "topics", "shop", "dead")
    page.get_by_role("link", name="shared", exact=True).click()
    for name in ("first~", "no-letter"):
        page.get_by_label(f"Select {name}").check()
    page.get_by_role("button", name="Redrive selected").click()
    expect(page.get_by_role("dialog")).to_contain_text("back to shop?")
    confirm(page, "Redrive", "1 message will be delivered again")

    page.get_by_role("link", name="second~").click()
    expect(page.get_by_role("status")).to_contain_text("It died in shop")
    page.get_by_role("button", name="Redrive").click()
    page.get_by_role("dialog").get_by_role("button", name="Redrive").click()
    wait_until(lambda: ready_count(node, "shop") == 2, "the redrive")
    assert ready_count(node, "hr") == 0

    open_page(page, "topics", "shared")
    page.get_by_role("button", name="Redrive all").click()
    expect(page.get_by_role("dialog")).to_contain_text(re.compile("includes (shop, hr|hr, shop), and any other"))
    confirm(page, "Redrive", "2 messages will be delivered again")
    assert [ready_count(node, topic) for topic in ("shop", "hr", "shared")] == [3, 1, 1]
    expect(page.get_by_role("button", name="Redrive")).to_have_count(0)
    for topic in ("shop", "hr", "shared"):
        node.ok("/queue/delete", topic=topic)


def test_page_of_a_moved_job_explains_only_what_works_there(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/settings", topic="moves", dead_letter_topic="moved")
    delivery = start(node, "moves", "order")
    node.ok("/queue/step", **delivery, name="charge", result=1)
    node.ok("/queue/bury", **delivery)
    wait_until(lambda: ready_count(node, "moved") == 1, "the move")
    open_page(page, "topics", "moved")
    page.get_by_role("link", name="order~").click()
    page.get_by_role("button", name="Publish a copy").click()
    confirm(page, "Publish a copy", "Published as")
    _, copy = node.ok("/queue/peek", topic="moved")["messages"]
    assert node.ok("/queue/redrive", topic="moved", ids=[copy["id"]])["redriven"] == 0
    expect(page.locator(".repairs")).to_contain_text("No redrive takes it")
    expect(page.locator(".repairs dt")).to_have_text(["Redrive", "Restart", "Publish a copy"])
    for topic in ("moves", "moved"):
        node.ok("/queue/delete", topic=topic)


def test_dead_letters_show_their_ordering_key_and_those_behind_it_are_redriven(page: Page, node: NodeProcess) -> None:
    def bury(name: str) -> None:
        node.ok("/queue/publish", topic="keyed", id=name, key="merchant-7", data=1)
        node.ok("/queue/bury", topic="keyed", receipt=node.ok("/queue/consume", topic="keyed")["receipt"])

    for name in ("first", "second"):
        bury(name)
    open_page(page, "topics", "keyed", "dead")
    expect(page.locator('[data-title="Ordering key"]')).to_have_text(["merchant-7"] * 2)
    node.ok("/queue/settings", topic="keyed", dead_letter_topic="keyed-dead")
    open_page(page, "topics", "keyed-dead", "waiting")
    page.get_by_role("button", name="Redrive all").click()
    page.get_by_role("dialog").get_by_role("button", name="Redrive all").click()
    wait_until(lambda: node.get("/queue/keyed").json["waiting"] == 1, "both letters to return")
    for topic in ("keyed", "keyed-dead"):
        node.ok("/queue/delete", topic=topic)


@pytest.mark.first_cases(2)
@pytest.mark.parametrize("name", ["two  spaces", "it's `id`", '"$HOME"; \\', "`", "<b>é</b>"])
def test_suggested_command_is_copied_as_the_node_has_quoted_it(page: Page, name: str) -> None:
    words = ["simpul", "keys", "create", "NAME", "--allow", f"queue:read:{name}"]
    problem = {"title": "Refused.", "detail": "", "action": f"It isn't `yours`. Run `{shlex.join(words)}`, it's safe."}
    page.route("**/queue/find", lambda route: route.fulfill(status=422, json=problem | {"code": "scope_missing"}))
    open_page(page, "topics", "any", "job", "j")
    page.get_by_role("alert").get_by_text("simpul keys").click()
    copied = page.evaluate("getSelection().toString()")
    page.unroute("**/queue/find")
    assert shlex.split(copied) == words


def test_pause_names_the_subscriptions_that_keep_delivering(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/subscribe", topic="fanned", subscription="mails")
    open_page(page, "topics", "fanned")
    page.get_by_role("button", name="Pause", exact=True).click()
    confirm(page, "Pause", "'mails'")
    node.ok("/queue/unsubscribe", topic="fanned", subscription="mails")
    node.ok("/queue/delete", topic="fanned")


@pytest.mark.parametrize("mark", ["is_undone", "is_superseded"])
def test_redrive_and_restart_are_disabled_for_a_job_that_both_would_skip(
    page: Page, node: NodeProcess, mark: str
) -> None:
    journal = {"steps": [{"name": "s", "state": "done", "result": 1, "at_ms": 2}], "signals": [], "errors": []}
    now_ms = node.ok("/queue/peek", topic=mark)["now_ms"]
    job = {"id": "j", "data": 1, "state": "dead", "published_ms": 1, "until_ms": now_ms, "journal": journal}
    node.ok("/queue/import", topic=mark, messages=[job | {"headers": {"simpul-saga": f'{{"{mark}":true}}'}}])
    (skipped,) = node.ok("/queue/redrive", topic=mark, restart=True)["skipped_jobs"]
    open_page(page, "topics", mark, "job", "j")
    for label in ("Redrive", "Restart"):
        expect(page.get_by_role("button", name=label)).to_be_disabled()
    expect(page.locator(".repairs")).to_contain_text(skipped["detail"])
    node.ok("/queue/delete", topic=mark)


def test_chart_gives_the_age_of_its_last_known_count(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/bury", **start(node, "counted", "j"))
    present = node.get("/queues/history?topic=counted").json["moments"][-1]
    moments = [present | {"at_ms": present["at_ms"] - 2.5 * HOUR_MS, "dead": 2}]
    with changed_response(page, "**/queues/history?*", moments=moments):
        open_page(page, "topics", "counted", "dead")
        expect(page.get_by_role("figure").filter(has_text="Dead letters 2")).to_contain_text("2 h 30 min ago")
    node.ok("/queue/delete", topic="counted")
