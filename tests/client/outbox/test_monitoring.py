"""The guide's query for a missing relay, and its advice on row-level security."""

from collections.abc import Callable
from typing import Any
from unittest import mock

import pytest
import sqlalchemy
from simpul import MessageUnknown, Simpul
from simpul.outbox.relay import Sweeper

from tests.client.outbox.orms import Django, Orm, SqlAlchemy, opened
from tests.harness.manual_pages import page
from tests.harness.support import wait_until

pytestmark = pytest.mark.slow

DAY_S = 86400


def overdue_topics(orm: Orm) -> list[str]:
    (query,) = (block.text for block in page("docs/guide/outbox.md").blocks if f"FROM {orm.table}\n" in block.text)
    if orm.url.get_backend_name() == "mysql":
        query = query.replace("extract(epoch FROM now())", "unix_timestamp()")
    return [topic.decode() if isinstance(topic, bytes) else topic for topic in orm.sql(query)]


def age_rows(orm: Orm, seconds: int) -> None:
    orm.sql("UPDATE {table} SET enqueued_at = enqueued_at - :seconds, check_at = check_at - :seconds", seconds=seconds)


@pytest.mark.parametrize("database", ["postgresql", pytest.param("mysql", marks=pytest.mark.release)], indirect=True)
@pytest.mark.parametrize("kind", [SqlAlchemy, Django], indirect=True)
def test_monitoring_query_reports_a_missing_relay_but_not_a_healthy_backlog(sp: Simpul, orm: Orm, note: Any) -> None:
    note._topic.pause(publish=False)
    ids = orm.commit_and_die(note.call("ready"), note.options(delay=DAY_S).call("delayed"))
    age_rows(orm, 60)
    assert overdue_topics(orm) == []  # as during a deploy
    age_rows(orm, 3600)
    assert overdue_topics(orm) == [note.topic]
    with sp.running_workers():
        wait_until(lambda: not overdue_topics(orm), "the relay's check")
    assert orm.ids() == ids


@pytest.mark.parametrize(("kind", "database"), [(SqlAlchemy, "postgresql")], indirect=True)
def test_monitoring_query_reports_a_refused_job_only_after_five_minutes(sp: Simpul, orm: Orm, note: Any) -> None:
    note._topic.pause()
    orm.commit(note.call(1))
    with sp.running_workers():
        wait_until(lambda: orm.sql("SELECT check_at FROM {table}") == [0], "the refusal")
        assert overdue_topics(orm) == []
        age_rows(orm, 301)
        assert overdue_topics(orm) == [note.topic]


@pytest.mark.parametrize("database", ["postgresql"], indirect=True)
@pytest.mark.parametrize("kind", [SqlAlchemy, pytest.param(Django, marks=pytest.mark.release)], indirect=True)
def test_row_level_security_hides_jobs_from_a_relay_without_bypassrls(
    sp: Simpul, kind: Callable[..., Orm], database: sqlalchemy.URL, postgresql: sqlalchemy.Engine, note: Any
) -> None:
    role = f"shop_{kind.__name__.lower()}"
    with postgresql.connect() as admin:
        admin.exec_driver_sql(f"CREATE ROLE {role} LOGIN; GRANT ALL ON SCHEMA public TO {role}")
        with opened(kind, sp, database.set(username=role)) as orm:
            orm.sql(
                "ALTER TABLE {table} ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY; "
                "CREATE POLICY tenant ON {table} USING (current_setting('shop.tenant', true) = 'acme')"
            )
            with orm.transaction():
                orm.execute("SET LOCAL shop.tenant = 'acme'")
                job = sp.job(note.topic, orm.enqueue(note.call("receipt")))
            with mock.patch.object(Sweeper, "due", autospec=True, side_effect=Sweeper.due) as due, sp.running_workers():
                wait_until(lambda: due.call_count > 4, "some sweeps")
            with pytest.raises(MessageUnknown):
                job.status()
            admin.exec_driver_sql(f"ALTER ROLE {role} BYPASSRLS")
            assert orm.ids() == [job.id]
            with sp.running_workers():
                wait_until(lambda: not orm.ids(), "an empty outbox")
            assert job.result() == "receipt"
