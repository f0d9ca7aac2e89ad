"""The workers of a client relay the rows of its remote tasks, whose own workers may have no outbox."""

import asyncio
from typing import Any

import pytest
from simpul import Simpul
from simpul.outbox import relay

from tests.client.outbox.orms import Orm
from tests.harness.support import wait_until

pytestmark = [pytest.mark.each_value, pytest.mark.usefixtures("note")]


def test_relay_publishes_and_deletes_the_row_of_a_remote_task(sp: Simpul, orm: Orm, name: Any) -> None:
    pages = sp.topic(name())
    orm.commit_and_die(sp.remote_task(pages, "ocr").call(7))
    with sp.running_workers():
        (message,) = wait_until(pages.consume, "the job")
        assert (message.data["task"], message.data["args"]) == ("ocr", [7])
        message.ack()
        wait_until(lambda: orm.sql("UPDATE {table} SET check_at = 0") or not orm.ids(), "the row's deletion")


@pytest.mark.slow
def test_burst_worker_publishes_the_row_of_a_remote_task_before_it_ends(
    sp: Simpul, orm: Orm, name: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(relay._Run, "_sweep", lambda _: asyncio.Event().wait())  # the periodic sweeps are late
    pages = sp.topic(name())
    orm.commit_and_die(sp.remote_task(pages, "ocr").call(7))
    sp.run_workers(burst=True)
    assert pages.status().ready == 1
