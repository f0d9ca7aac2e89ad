"""A job's page shows a signal that was sent in the form which its wait does not read."""

import pytest
from playwright.sync_api import Page, expect

from tests.console.helpers import open_page, start
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.slow

RECEIVE = {"name": "<b>item (receive 1)", "signals": ["<b>item #1"]}
WAIT_FOR = {"name": "<b>item"}


@pytest.mark.parametrize(("wait", "sender"), [(RECEIVE, "signal"), (WAIT_FOR, "send")])
def test_job_page_names_an_unread_signal_of_the_other_form(
    page: Page, node: NodeProcess, wait: dict[str, object], sender: str
) -> None:
    """A node refuses such a signal only once the job waits."""
    delivery = start(node, "baskets", sender)
    node.ok("/queue/signal", topic="baskets", id=sender, name="<b>item", numbered=sender == "send")
    node.ok("/queue/suspend", kind="wait", **delivery, **wait)
    open_page(page, "topics", "baskets", "job", sender)
    status = page.get_by_role("status").filter(has_text="It waits for the signal")
    expect(status).to_contain_text("The signal “<b>item")
    expect(status).to_contain_text(f"is unread: it was sent with {sender}()")
    expect(status).to_have_class("notice")
