"""Correct programs that look like a mistake: a delay that ends with a kick, and a script that resumes a schedule."""

import pytest

from tests.client.worker.program.shop import log_at_exit
from tests.harness.support import wait_until

DAY = 86_400_000
RESUME_IN_PYTHON = """
with Simpul() as sp:
    sp.topic(TOPIC).schedule("report", 1, cron="@yearly")
"""
RESUME_IN_JAVASCRIPT = """
import { Simpul } from "simpul";
console.warn = console.log;
for (const options of [{ paused: true }, {}]) {
  const sp = new Simpul();
  await sp.topic(process.env.TOPIC).schedule("report", 1, { cron: "@yearly", ...options });
  await sp.close();
}
"""


@pytest.mark.parametrize("is_kicked", [True, False])
def test_topic_is_removed_when_its_parked_message_is_cancelled_before_the_expiry(node, shop, is_kicked):
    message = {"topic": shop.topic.name, "id": "approval"}
    node.ok("/queue/publish", **message, data=1, delay_ms=29 * DAY, ttl_ms=30 * DAY)
    if is_kicked:
        node.ok("/queue/kick", topic=shop.topic.name, ids=["approval"])
        assert shop.topic.status().ready == 1
    node.ok("/queue/cancel", **message)
    wait_until(lambda: not shop.topic.status().exists, "the removal of the empty topic")


def test_python_script_resumes_a_schedule_without_a_warning(shop):
    shop.topic.schedule("report", 1, cron="@yearly", paused=True)
    assert log_at_exit(shop.python(RESUME_IN_PYTHON, "shop.py")) == ""
    assert shop.topic.schedules()[0].next_at


@pytest.mark.release
def test_javascript_script_resumes_a_schedule_without_a_warning(run_javascript):
    assert run_javascript(RESUME_IN_JAVASCRIPT) == ""
