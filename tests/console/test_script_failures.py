"""The errors of scripts in the console: their groups, their control characters, and the focus after a redrive."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect
from simpul.common.output.terminal_text import CONTROL, escaped

from tests.console.helpers import add_dead_letters, confirm, open_page
from tests.console.locators import stuck
from tests.harness.support import DEADLINE_S, NodeProcess

IMPORT_SCRIPT = """
const { readFileSync } = require("node:fs");
const { id, file, customer } = JSON.parse(readFileSync(0, "utf8"));
if (file) readFileSync(file);
if (customer.isBlocked) throw new Error(`customer of order ${id} is blocked`);
"""


@pytest.mark.skipif(not shutil.which("node"), reason="no Node.js on this machine")
def test_three_kinds_of_failure_of_a_node_script_are_three_groups(
    page: Page, node: NodeProcess, tmp_path: Path
) -> None:
    (tmp_path / "import.cjs").write_text(IMPORT_SCRIPT)
    node.ok("/queue/settings", topic="imports", max_deliveries=1)
    orders = [
        *({"id": number, "customer": {"isBlocked": True}} for number in (17, 18, 19)),
        *({"file": f"order-{number}.csv"} for number in (20, 21)),
        {"id": 22},
    ]
    for order in orders:
        node.ok("/queue/publish", topic="imports", data=order)
    command = [sys.executable, "-m", "simpul", "queue", "work", "imports", "--burst", "--", "node", "import.cjs"]
    env = os.environ | {"SIMPUL_URL": node.url, "FORCE_COLOR": "1"}
    subprocess.run(command, cwd=tmp_path, env=env, capture_output=True, timeout=DEADLINE_S, check=True)

    open_page(page, "topics", "imports", "dead")
    groups = page.get_by_role("region", name="By error").locator("tbody tr")
    expect(groups).to_have_count(3)
    expect(groups).to_contain_text(
        [
            "3node ended with exit code 1: Error: customer of order 19 is blocked",
            "2node ended with exit code 1: Error: ENOENT: no such file or directory, open 'order-21.csv'",
            "1node ended with exit code 1: TypeError: Cannot read properties of undefined",
        ]
    )
    assert len(node.ok("/queue/search", topic="imports", text="ENOENT")["messages"]) == 2


def assert_no_control_characters(page: Page) -> None:
    """This includes closed details, and the tooltips."""
    texts = page.locator("main, main [title]").evaluate_all("all => all.map((item) => item.textContent + item.title)")
    assert [text for text in texts if CONTROL.search(text)] == []


def test_control_characters_are_escaped_as_on_the_command_line(page: Page, node: NodeProcess) -> None:
    error = "\x1b[31mno file \u202efdp.exe\u2066 10%\r20% \x07\x7f\x9b é\r\nnext"
    name = "order\u202e17"
    node.ok("/queue/publish", topic="escapes", id=name, key=name, data={"file": error})
    receipt = node.ok("/queue/consume", topic="escapes")["receipt"]
    node.ok("/queue/bury", topic="escapes", receipt=receipt, reason=name, error=error, traceback=f"in\n{error}")

    open_page(page, "topics", "escapes", "dead")
    for region in ("By error", "Dead letters"):
        expect(page.get_by_role("region", name=region)).to_contain_text(escaped(error))
    page.get_by_role("button", name="Redrive group").click()
    expect(page.get_by_role("dialog")).to_contain_text(escaped(error))
    assert_no_control_characters(page)
    page.get_by_role("button", name="Back").click()

    page.get_by_role("link", name="See one").click()
    expect(page.get_by_role("region", name="Traceback")).to_contain_text(escaped(error))
    expect(page.get_by_role("region", name="Data")).to_contain_text(r"\u001b[31mno file \u202efdp.exe")
    assert_no_control_characters(page)


def test_names_in_the_stuck_list_and_in_dialogs_are_escaped(page: Page, node: NodeProcess) -> None:
    name, shown = "pay\u202eroll", r"pay\u202eroll"
    headers = {"cleanup-of": name, "cleanup-name": name, "cleanup-cause": name}
    messages = [{"id": f"{name}{number}", "data": 1, "key": name, "headers": headers} for number in range(2)]
    node.ok("/queue/publish", topic=name, messages=messages)
    receipt = node.ok("/queue/consume", topic=name)["receipt"]
    node.ok("/queue/suspend", topic=name, receipt=receipt, name=name, kind="wait")
    expect(stuck(page, f"The key {shown}")).to_contain_text(f"It waits for the signal “{shown}”.")
    assert_no_control_characters(page)

    open_page(page, "topics", name, "job", f"{name}0")
    page.get_by_role("button", name="Cancel").click()
    expect(page.get_by_role("dialog")).to_contain_text(f"This job is the cleanup “{shown}”")
    assert_no_control_characters(page)
    node.ok("/queue/delete", topic=name, force=True)


def test_cache_keys_and_their_prefixes_are_escaped(page: Page, node: NodeProcess) -> None:
    for key in ("pay\u202eroll:1", "pay\u202eroll:2", "user:1", "user:2"):
        node.ok("/cache/put", key=key, value=1)
    open_page(page, "caches")
    page.get_by_label("Cache key").fill("pay\u202eroll:3")
    page.get_by_role("button", name="Find").click()
    expect(page.get_by_text(r"There is no value for pay\u202eroll:3.")).to_be_visible()
    expect(page.get_by_role("button", name=r"pay\u202eroll: (2)")).to_be_visible()
    assert_no_control_characters(page)


@pytest.mark.parametrize("label", ["Redrive group", "Remove group"])
def test_focus_stays_in_the_list_when_the_row_of_its_button_is_gone(page: Page, node: NodeProcess, label: str) -> None:
    topic = label.split(maxsplit=1)[0]
    add_dead_letters(node, topic, "no paper", "no ink")
    open_page(page, "topics", topic, "dead")
    groups = page.get_by_role("region", name="By error")
    confirm(page, label)
    expect(groups.locator("tbody tr")).to_have_count(1)
    expect(groups).to_be_focused()
    page.keyboard.press("Tab")
    expect(groups.get_by_role("link", name="See one")).to_be_focused()
