"""Prints the median milliseconds of a transaction with one job, and then of one with one signal to such a job.

A commit includes its request to the cluster. Arguments: the ORM, a node's URL, the port of PostgreSQL, and the number
of transactions of each kind.
"""

import asyncio
import secrets
import sys
import time
from collections.abc import Callable
from statistics import median
from typing import Any

import django
from django.conf import settings
from django.core.management import call_command
from django.db import transaction
from simpul import AsyncSimpul, Simpul, TaskCall
from simpul.django.outbox.store import Outbox as DjangoOutbox
from simpul.sqlalchemy import Outbox
from sqlalchemy import MetaData, create_engine
from sqlalchemy.ext.asyncio import AsyncSession, create_async_engine
from sqlalchemy.orm import Session

CALL, DATA = TaskCall("pay", [7]), {"payment": "payment-7"}
Commits = tuple[Callable[[], Any], Callable[[Any], Any]]
"""Functions that commit a job, and a signal to what the first returns."""


def sqlalchemy_commits(url: str, port: str) -> Commits:
    engine = create_engine(f"postgresql+psycopg://postgres@127.0.0.1:{port}/postgres")
    outbox, session = Outbox(Simpul(url), engine, MetaData()), Session(engine)
    outbox.table.create(engine, checkfirst=True)

    def enqueue() -> Any:
        with session.begin():
            return outbox.enqueue(session, CALL, topic="writes")

    def signal(job: Any) -> None:
        with session.begin():
            outbox.signal(session, job, "paid", DATA)

    return enqueue, signal


def async_commits(url: str, port: str) -> Commits:
    engine, runner = create_async_engine(f"postgresql+psycopg://postgres@127.0.0.1:{port}/postgres"), asyncio.Runner()
    outbox, session = Outbox(AsyncSimpul(url), engine, MetaData()), AsyncSession(engine)
    outbox.table.create(create_engine(engine.url), checkfirst=True)

    async def enqueue() -> Any:
        async with session.begin():
            return outbox.enqueue(session, CALL, topic="writes")

    async def signal(job: Any) -> None:
        async with session.begin():
            outbox.signal(session, job, "paid", DATA)

    return lambda: runner.run(enqueue()), lambda job: runner.run(signal(job))


def django_commits(url: str, port: str) -> Commits:
    database = {"NAME": "postgres", "USER": "postgres", "HOST": "127.0.0.1", "PORT": port}
    database["ENGINE"] = "django.db.backends.postgresql"
    settings.configure(INSTALLED_APPS=["simpul.django.outbox"], DATABASES={"default": database})
    django.setup()
    call_command("migrate", verbosity=0, skip_checks=True)
    outbox = DjangoOutbox("default", "default", Simpul(url), None)
    outbox.store.queue_of["django:writes"] = "writes"

    def enqueue() -> Any:
        with transaction.atomic():
            return outbox.add("django:writes", CALL, {"id": f"writes.{secrets.token_hex(12)}"}).id

    def signal(result_id: Any) -> None:
        with transaction.atomic():
            outbox.signal(result_id, "paid", DATA)

    return enqueue, signal


def main(orm: str, url: str, port: str, count: str) -> None:
    commits = {"SQLAlchemy": sqlalchemy_commits, "SQLAlchemy, async": async_commits, "Django": django_commits}
    enqueue, signal = commits[orm](url, port)
    enqueues_s, signals_s = [], []
    for _ in range(int(count)):
        began = time.perf_counter()
        job = enqueue()
        enqueued = time.perf_counter()
        signal(job)
        signals_s.append(time.perf_counter() - enqueued)
        enqueues_s.append(enqueued - began)
    print(1000 * median(enqueues_s), 1000 * median(signals_s))


if __name__ == "__main__":
    main(*sys.argv[1:])
