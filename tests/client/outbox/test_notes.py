"""A row carries the notes of its job's arguments."""

import json
from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

import pytest
from simpul import Simpul
from simpul.outbox.rows import Row, key_at_end

from tests.client.outbox.orms import Orm
from tests.harness.support import wait_until

NINE_IN_ROME = datetime(2031, 3, 29, 9, tzinfo=ZoneInfo("Europe/Rome"))


@pytest.mark.each_value
def test_argument_keeps_its_time_zone_through_a_commit_and_through_a_relay(sp: Simpul, orm: Orm, name: Any) -> None:
    zones = []

    @sp.task(name())
    def remind(at: datetime) -> None:
        zones.append(at.tzinfo)

    call = remind.options(key="ada").call(NINE_IN_ROME)
    orm.commit(call)
    orm.commit_and_die(call)
    jobs = [job.decode() if isinstance(job, bytes) else job for job in orm.sql("SELECT job FROM {table}")]
    assert [key_at_end(job) for job in jobs] == ["ada", "ada"]
    with sp.running_workers():
        wait_until(lambda: len(zones) == 2, "both jobs")
    assert zones == [NINE_IN_ROME.tzinfo] * 2


def test_row_without_notes_gives_a_message_without_notes() -> None:
    """Rows of 0.18.0 have this form."""
    job = {"id": "17", "task": "remind", "args": [1], "kwargs": {}, "at": None, "priority": 0, "headers": {}}
    row = Row("reminders", "17", json.dumps(job), 0)
    message = row.message(row.stored_job(), 0, 0)
    assert (json.loads(bytes(message.data))["args"], bool(message.notes)) == ([1], False)
