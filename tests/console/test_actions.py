"""An action is aimed at what the page showed, and its texts say what happens."""

from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.console.helpers import HOUR_MS, add_dead_letters, changed_response, confirm, open_page, ready_count, start
from tests.console.locators import event
from tests.harness.support import NodeProcess


@contextmanager
def asking(page: Page, label: str, outcome: str) -> Iterator[Locator]:
    """Opens a dialog, and confirms it after the block."""
    page.get_by_role("button", name=label, exact=True).first.click()
    dialog = page.get_by_role("dialog")
    expect(dialog).to_be_visible()
    yield dialog
    dialog.get_by_role("button", name=label, exact=True).click()
    expect(dialog.get_by_role("status")).to_contain_text(outcome)
    dialog.get_by_role("button", name="Close").click()


def acquire(node: NodeProcess, resource: str, owner: str, mode: str = "exclusive") -> dict[str, object]:
    token = node.ok("/lock/acquire", resource=resource, owner=owner, mode=mode, ttl_ms=600_000)["token"]
    return {"resource": resource, "owner": owner, "token": token}


def holders(node: NodeProcess, resource: str) -> list[str]:
    return [hold["owner"] for hold in node.get(f"/lock/{resource}").json["holders"]]


@pytest.mark.parametrize("successor", ["carol", "bob"])
def test_force_release_leaves_a_later_hold(page: Page, node: NodeProcess, successor: str) -> None:
    resource = f"door-{successor}"
    shown = acquire(node, resource, "bob")
    open_page(page, "locks", resource)
    with asking(page, "Force release", "already ended") as dialog:
        dialog.get_by_label("Reason").fill("bob hangs")
        node.ok("/lock/release", **shown)
        acquire(node, resource, successor)
    assert holders(node, resource) == [successor]


def test_force_release_ends_the_shown_readers_and_the_audit_log_names_them(page: Page, node: NodeProcess) -> None:
    shown = [acquire(node, "book", owner, "shared") for owner in ("ann", "bob")]
    open_page(page, "locks", "book")
    with asking(page, "Force release", "Released") as dialog:
        expect(dialog).to_contain_text(f"bob (token {shown[1]['token']})")
        dialog.get_by_label("Reason").fill("they hang")
        acquire(node, "book", "carol", "shared")
    assert holders(node, "book") == ["carol"]
    audited = [entry["about"].get("request", {}) for entry in node.get("/audit").json["entries"]]
    for hold in shown:
        assert any(hold.items() <= request.items() for request in audited)


@pytest.mark.parametrize(
    ("label", "state", "outcome"),
    [("Purge", "ready", "4 messages removed"), ("Deliver all now", "delayed", "of 4 messages")],
)
def test_action_on_a_whole_short_list_leaves_later_messages(
    page: Page, node: NodeProcess, label: str, state: str, outcome: str
) -> None:
    topic, message = f"short-{state}", {"data": 1, "delay_ms": HOUR_MS if state == "delayed" else 0}
    node.ok("/queue/publish", topic=topic, messages=[message] * 4)
    open_page(page, "topics", topic, state)
    with asking(page, label, outcome):
        node.ok("/queue/publish", topic=topic, messages=[message] * 10)
    assert node.get(f"/queue/{topic}").json[state] == 10


def test_redrive_all_does_not_take_a_later_letter_in_place_of_a_removed_one(page: Page, node: NodeProcess) -> None:
    add_dead_letters(node, "swapped", "no ink", "no paper")
    open_page(page, "topics", "swapped", "dead")
    with asking(page, "Redrive all", "1 message will be delivered again"):
        node.ok("/queue/purge", topic="swapped", ids=["failed-0"])
        add_dead_letters(node, "swapped", "card was charged", prefix="later")


def test_purge_of_a_long_list_says_that_later_messages_go_too(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/publish", topic="many", messages=[{"data": 1}] * 30)
    open_page(page, "topics", "many", "ready")
    expect(page.get_by_role("link", name="Ready 30")).to_be_visible()
    with asking(page, "Purge", "33 messages removed") as dialog:
        expect(dialog).to_contain_text("The page counted 30. Any that have arrived since are included")
        node.ok("/queue/publish", topic="many", messages=[{"data": 1}] * 3)


def test_removal_of_a_ready_message_leaves_it_once_it_is_a_dead_letter(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/publish", topic="dying", id="j", data=1)
    open_page(page, "topics", "dying", "job", "j")
    with asking(page, "Remove", "0 messages removed. 1 message had changed state"):
        node.ok("/queue/bury", topic="dying", receipt=node.ok("/queue/consume", topic="dying")["receipt"])
    assert node.get("/queue/dying").json["dead"] == 1


def test_removal_of_search_results_in_several_states_leaves_a_redriven_one(page: Page, node: NodeProcess) -> None:
    add_dead_letters(node, "mixed", "no ink", data="needle")
    node.ok("/queue/publish", topic="mixed", data="needle")
    open_page(page, "topics", "mixed", "search", "needle")
    expect(page.get_by_role("status")).to_contain_text("found 2")
    page.get_by_label("Select all of this page").check()
    with asking(page, "Remove selected", "1 message removed"):
        node.ok("/queue/redrive", topic="mixed")
    assert [message["id"] for message in node.ok("/queue/peek", topic="mixed")["messages"]] == ["failed-0"]


def test_groups_that_differ_late_show_the_difference_and_are_removed_separately(page: Page, node: NodeProcess) -> None:
    causes = ("the mailbox is full", "the address is unknown", "the domain has expired")
    preamble = "The mail server has refused this invoice, and gave this as its reason. " * 8
    add_dead_letters(node, "late", *(f"Order {10**at}: {preamble}{cause}" for at, cause in enumerate(causes)))
    open_page(page, "topics", "late", "dead")
    expect(page.get_by_role("region", name="By error").locator("tbody tr")).to_contain_text(causes)
    with asking(page, "Remove group", "1 message removed") as dialog:
        expect(dialog).to_contain_text(causes[0])


def test_pause_and_resume_leave_a_pause_that_somebody_else_has_set(page: Page, node: NodeProcess) -> None:
    def pauses() -> tuple[bool, bool]:
        settings = node.get("/queue/shared").json["settings"]
        return settings["paused_in"], settings["paused_out"]

    open_page(page, "topics", "shared")
    with asking(page, "Pause", "Deliveries are paused"):
        node.ok("/queue/pause", topic="shared", publish=True)
    assert pauses() == (True, True)
    node.ok("/queue/pause", topic="shared", publish=False)
    page.reload()
    with asking(page, "Resume", "Publishing is paused"):
        node.ok("/queue/pause", topic="shared", publish=True)
    assert pauses() == (True, False)


def test_pause_and_settings_of_a_topic_say_that_they_leave_its_subscriptions(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/subscribe", topic="news", subscription="mails")
    open_page(page, "topics", "news")
    with asking(page, "Pause", "not those of its subscriptions") as dialog:
        expect(dialog).to_contain_text("Its subscriptions go on delivering")
    expect(page.get_by_role("main")).to_contain_text("not those of its subscriptions")
    with asking(page, "Change settings", "Nothing was changed") as dialog:
        expect(dialog).to_contain_text("Its existing subscriptions keep their own settings")


def test_rerun_says_that_steps_without_a_stored_result_run_too(page: Page, node: NodeProcess) -> None:
    delivery = start(node, "halfway", "j")
    node.ok("/queue/step", **delivery, name="price", result=1)
    node.ok("/queue/bury", **delivery)
    open_page(page, "topics", "halfway", "job", "j")
    expect(event(page, "Step price")).to_be_visible()
    with asking(page, "Rerun", "runs to its end") as dialog:
        expect(dialog).to_contain_text("1 stored step will run again, and so will every step that has no stored result")


def test_removal_of_a_schedule_that_is_gone_says_so(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/schedule", topic="ticks", name="tick", every_ms=HOUR_MS, data=1, paused=True)
    open_page(page, "schedules", "ticks")
    with asking(page, "Remove", "already been removed"):
        node.ok("/queue/unschedule", topic="ticks", name="tick")


def test_copy_is_kept_as_long_as_its_original(page: Page, node: NodeProcess) -> None:
    node.ok("/queue/ack", **start(node, "kept", "j"))
    open_page(page, "topics", "kept", "job", "j")
    confirm(page, "Publish a copy")
    (copy,) = node.ok("/queue/peek", topic="kept")["messages"]
    assert copy.get("keep_finished_ms") == HOUR_MS


@pytest.mark.parametrize("label", ["Cancel job", "Remove"])
def test_job_that_an_action_has_ended_is_not_reported_as_an_error(page: Page, node: NodeProcess, label: str) -> None:
    node.ok("/queue/publish", topic="unkept", id=label, data=1)
    open_page(page, "topics", "unkept", "job", label)
    confirm(page, label)
    expect(page.get_by_role("status")).to_contain_text("no longer stored")
    expect(page.get_by_role("alert")).to_have_count(0)
    assert ready_count(node, "unkept") == 0


def test_rollback_names_the_script_set_that_was_shown(page: Page, node: NodeProcess) -> None:
    sets = node.get("/scripts").json["sets"]
    (active,) = sets.values()
    with changed_response(page, "**/scripts", sets=sets | {"0123456789ab": active | {"state": "former"}}):
        open_page(page, "cluster")
        page.get_by_role("button", name="Roll back").click()
        dialog = page.get_by_role("dialog")
        expect(dialog).to_contain_text("back to 0123456789ab")
        dialog.get_by_role("button", name="Roll back").click()
        expect(dialog.get_by_role("alert")).to_contain_text("0123456789ab")  # the node has no such set
