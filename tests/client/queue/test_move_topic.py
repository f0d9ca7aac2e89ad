"""A move by the steps of docs/operate/move-topic.md loses no tick and no signal, and runs no job twice."""

import io
import json
import time
from collections.abc import Callable
from pathlib import Path

import pytest
from simpul import Simpul, TaskCall
from simpul.queue import schedules
from simpul.sqlalchemy import Outbox
from sqlalchemy import MetaData, create_engine
from sqlalchemy.orm import Session

from tests.client.queue.topic_contents import drained, exported, messages_in
from tests.harness.support import DEADLINE_S, NodeProcess, wait_until

Name = Callable[[], str]
DAY_MS = 86_400_000


def export_of_three_days_ago(topic, *, is_paused: bool = True, **changes) -> tuple[io.BytesIO, list[int]]:
    """An export with a daily schedule, and the ticks that have come due since."""
    start_s = int(time.time()) - 60 * 3600
    topic.schedule("daily", 1, every=DAY_MS / 1000, starts_at=start_s, missed="all")
    if is_paused:
        topic.pause()
    lines = [json.loads(line) for line in exported(topic).splitlines()]
    lines[-2]["schedule"] |= {"next_ms": start_s * 1000, **changes}
    return io.BytesIO("\n".join(map(json.dumps, lines)).encode()), [start_s * 1000 + day * DAY_MS for day in range(3)]


@pytest.mark.parametrize(("missed", "count"), [("all", 3), ("once", 1), ("skip", 0)])
@pytest.mark.parametrize("has_ended", [False, True])
def test_ticks_that_came_due_during_the_pause_are_published_once(
    sp: Simpul, name: Name, caplog, *, missed: str, count: int, has_ended: bool
) -> None:
    end = {"ends_at_ms": int(time.time() - 3600) * 1000} if has_ended else {}
    file, ticks = export_of_three_days_ago(sp.topic(name()), missed=missed, **end)
    new = sp.topic(name())
    for _ in range(2):
        file.seek(0)
        assert new.import_from(file).schedules == 1
    assert ("daily has missed ticks since" in caplog.text) == (count > 0)
    new.resume()
    wait_until(lambda: all(s.next_ms > ticks[-1] for s in sp._run(schedules.stored(new.name))), "the due ticks")
    assert drained(new) == [f"daily@{tick}" for tick in ticks[3 - count :]]


def test_copy_of_a_running_topic_repeats_no_tick(sp: Simpul, name: Name) -> None:
    old, new = sp.topic(name()), sp.topic(name())
    new.import_from(export_of_three_days_ago(old, is_paused=False)[0])
    assert (new.schedules(), drained(new)) == (old.schedules(), [])


def test_second_import_delivers_a_late_signal_and_wakes_its_job(
    sp: Simpul, name: Name, nodes: list[NodeProcess]
) -> None:
    old, new, node = sp.topic(name()), sp.topic(name()), nodes[0]
    old.publish(1, id="job")
    node.ok("/queue/suspend", topic=old.name, receipt=old.consume()[0].receipt, name="approved", kind="wait")
    old.pause()
    new.import_from(io.BytesIO(exported(old)))
    node.ok("/queue/signal", topic=old.name, id="job", name="approved", data={"by": "ops"})
    assert [new.import_from(io.BytesIO(exported(old))).signals for _ in range(2)] == [1, 0]
    new.resume()
    assert [message.id for message in new.consume(wait=DEADLINE_S)] == ["job"]
    assert b'{"by":"ops"}' in exported(new).replace(b" ", b"")


def test_signal_does_not_reach_another_job_with_the_same_id(sp: Simpul, name: Name, nodes: list[NodeProcess]) -> None:
    old, new = sp.topic(name()), sp.topic(name())
    old.publish(1, id="same")
    new.import_from(io.BytesIO(exported(old)))
    other = {"id": "taken", "state": "ready", "published_ms": 1_700_000_000_000, "data": 2}
    nodes[0].ok("/queue/import", topic=new.name, messages=[other])
    old.publish(1, id="taken")
    nodes[0].ok("/queue/signal", topic=old.name, id="taken", name="approved")
    summary = new.import_from(io.BytesIO(exported(old)))
    assert (summary.present, summary.taken, summary.signals) == (1, 1, 0)


@pytest.mark.slow
def test_renamed_outbox_rows_run_once_and_leave_the_old_topic_empty(sp: Simpul, name: Name, tmp_path: Path) -> None:
    old, new, ran = sp.topic(name()), sp.topic(name()), []
    engine, metadata = create_engine(f"sqlite:///{tmp_path / 'outbox.db'}"), MetaData()
    outbox = Outbox(sp, engine, metadata)
    metadata.create_all(engine)

    @sp.task(new.name, name="send")
    def send(when: str) -> None:
        ran.append(when)

    def enqueue(when: str) -> None:
        with Session(engine) as session, session.begin():
            outbox.enqueue(session, TaskCall("send", [when]), topic=old.name)

    def has_rows() -> bool:
        with engine.connect() as connection:
            return bool(connection.execute(outbox.table.select()).all())

    enqueue("before the pause")
    old.pause()
    new.import_from(io.BytesIO(exported(old)))
    enqueue("during the pause")
    with engine.begin() as connection:
        connection.execute(outbox.table.update().values(topic=new.name))
    new.resume()
    old.purge()
    with sp.running_workers():
        wait_until(lambda: not has_rows(), "the relay to delete the rows")
    engine.dispose()
    assert (sorted(ran), messages_in(exported(old))) == (["before the pause", "during the pause"], [])
