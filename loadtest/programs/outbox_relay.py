"""Prints how many seconds a starting worker needs to check all rows of an outbox.

Arguments: the ORM, a node's URL, the port of PostgreSQL, and the number of rows. The first run adds and publishes them.
"""

import sys
import time
from collections.abc import Callable
from datetime import UTC, datetime, timedelta

import django
from django.conf import settings
from django.core.management import call_command
from django.db import transaction
from simpul import Simpul
from simpul.sqlalchemy import Outbox
from sqlalchemy import Engine, MetaData, column, create_engine, select, table
from sqlalchemy.orm import Session

DELAY = timedelta(days=1)
TIMEOUT_S = 300
Application = tuple[Simpul, str, Callable[[int], None]]
"""The client, the name of the table, and a function that commits delayed jobs."""


def remind(order: int) -> None:
    raise AssertionError(f"the job of order {order} is not due")


def with_sqlalchemy(url: str, engine: Engine) -> Application:
    sp = Simpul(url)
    outbox, task = Outbox(sp, engine, MetaData()), sp.task("reminders")(remind).options(delay=DELAY.total_seconds())
    outbox.table.create(engine, checkfirst=True)

    def commit(count: int) -> None:
        with Session(engine) as session, session.begin():
            for order in range(count):
                outbox.enqueue(session, task.call(order))

    return sp, outbox.table.name, commit


def with_django(url: str, engine: Engine) -> Application:
    database = {"NAME": "postgres", "USER": "postgres", "HOST": engine.url.host, "PORT": engine.url.port}
    settings.configure(
        INSTALLED_APPS=["simpul.django", "simpul.django.outbox"],
        DATABASES={"default": {"ENGINE": "django.db.backends.postgresql", **database}},
        TASKS={
            "default": {"BACKEND": "simpul.django.tasks.SimpulBackend", "LOCATION": url, "OPTIONS": {"outbox": True}}
        },
    )
    django.setup()
    from simpul.django.task_api import base  # noqa: PLC0415 - it needs the settings

    call_command("migrate", verbosity=0)
    task = base.task(remind).using(run_after=datetime.now(UTC) + DELAY)
    task.get_backend().serve("default")

    @transaction.atomic
    def commit(count: int) -> None:
        for order in range(count):
            task.enqueue(order)
        transaction.get_connection().run_on_commit.clear()  # a relay publishes them faster

    return task.get_backend().client, "simpul_outbox_outboxtask", commit


def main(orm: str, url: str, port: str, count: str) -> None:
    engine = create_engine(f"postgresql+psycopg://postgres@127.0.0.1:{port}/postgres")
    sp, name, commit = {"SQLAlchemy": with_sqlalchemy, "Django": with_django}[orm](url, engine)
    rows = table(name, column("check_at"))
    with sp, engine.connect().execution_options(isolation_level="AUTOCOMMIT") as observer:
        if observer.scalar(select(rows).limit(1)) is None:
            commit(int(count))
        observer.execute(rows.update().values(check_at=0))
        observer.exec_driver_sql(f"VACUUM ANALYZE {name}")
        began = time.perf_counter()
        with sp.running_workers():
            while observer.scalar(select(rows).order_by(rows.c.check_at).limit(1)) == 0:
                if time.perf_counter() - began > TIMEOUT_S:
                    sys.exit("the relay did not check all rows")
                time.sleep(0.03)
            print(time.perf_counter() - began)


if __name__ == "__main__":
    main(*sys.argv[1:])
