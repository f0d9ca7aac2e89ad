"""Workers report their tasks, so that the cluster removes a schedule that they no longer declare."""

from typing import Any

import msgspec
import pytest
from simpul.api_types import ScheduleRequest
from simpul.tasks.task_mark import TASK_MARK
from simpul.testing import SimpulFixture
from simpul.transport.call import call, read
from simpul.worker.reporting import heartbeat

from tests.client.worker import drained
from tests.harness.support import wait_until

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


def test_schedule_goes_after_its_task_has_lost_its_cron(sp: SimpulFixture, monkeypatch: pytest.MonkeyPatch) -> None:
    for wait in ("_WAIT_S", "_SHORT_WAIT_S", "REPORT_EVERY_S", "_PAUSE_S"):
        monkeypatch.setattr(heartbeat, wait, 0.01)
    topic = sp.topic("reports")
    # An earlier deploy has stored it. With `topic.schedule`, this program would still declare it.
    data = msgspec.Raw(b'{"task":"report","args":[],"kwargs":{}}')
    sp._call(call(ScheduleRequest(topic="reports", name="report", data=data, cron="@yearly", headers=dict(TASK_MARK))))
    sp.task(topic, name="report")(lambda: None)
    sp.task(topic, name="kept", cron="@yearly")(lambda: None)

    def listing() -> Any:
        return msgspec.json.decode(sp._call(read("/workers", topic="reports")).body)

    def advance(seconds: float) -> None:
        sp.advance(seconds)
        now_ms = listing()["now_ms"]
        wait_until(lambda: any(worker["seen_ms"] >= now_ms for worker in listing()["workers"]), "a heartbeat")

    def is_removed() -> bool:
        advance(10)  # the worker stays listed, so that it no longer counts as starting
        return [stored.name for stored in topic.schedules()] == ["kept"]

    with sp.running_workers():
        for _ in range(6):
            advance(100)
        wait_until(is_removed, "the removal")
