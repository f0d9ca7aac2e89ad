"""With AUTOCOMMIT off, a task shares the fate of the program's transaction, also without the outbox."""

import json
import subprocess
import sys
from collections.abc import Callable
from contextlib import nullcontext
from pathlib import Path

import pytest

from tests.harness.databases.mysql import mysql_server
from tests.harness.databases.postgres import postgres_server
from tests.harness.support import START_MOST_S

PROGRAM = """
import json, sys
from contextlib import suppress
import django, pymysql
from django.conf import settings
from django.db import DatabaseError, IntegrityError, connection, transaction

pymysql.install_as_MySQLdb()
url, prefix, database = sys.argv[1:]
backend = {"BACKEND": "simpul.django.tasks.SimpulBackend", "LOCATION": url, "OPTIONS": {"prefix": prefix}}
settings.configure(TASKS={"default": backend}, DATABASES={"default": {**json.loads(database), "AUTOCOMMIT": False}})
django.setup()
from shop import note

def execute(statement):
    with connection.cursor() as cursor:
        cursor.execute(statement)

def write(parent="NULL"):
    execute(f"INSERT INTO orders (parent) VALUES ({parent})")

def published():
    messages = note.get_backend().client.topic(f"{prefix}:default").consume(max=10)
    return [message.data["args"][0] for message in messages]

note.enqueue("before any query")
execute("SELECT 1")
transaction.commit()
note.enqueue("right after a commit")
transaction.set_autocommit(True)  # PostgreSQL refuses this in a transaction
transaction.set_autocommit(False)
assert published() == ["before any query", "right after a commit"]

if connection.vendor == "mysql":
    execute("CREATE DATABASE shop")
    execute("CREATE TABLE shop.orders (id integer)")
    execute("INSERT INTO shop.orders VALUES (1)")
    with suppress(transaction.TransactionManagementError):
        note.enqueue("refused")
    with transaction.atomic():
        note.enqueue("in atomic")
    assert published() == []
    transaction.commit()
    assert published() == ["in atomic"]
    sys.exit()

try:
    execute("SELECT * FROM missing")
except DatabaseError:
    note.enqueue("about an error")
    transaction.rollback()
assert published() == ["about an error"]

execute("CREATE TABLE orders (id integer UNIQUE, parent integer REFERENCES orders (id) DEFERRABLE INITIALLY DEFERRED)")
transaction.commit()

for end in (transaction.rollback, connection.close, transaction.commit):
    write()
    note.enqueue(f"before {end.__name__}")
    with transaction.atomic():
        note.enqueue(f"in atomic, before {end.__name__}")
    with transaction.atomic():
        note.enqueue("in a block that is rolled back")
        transaction.set_rollback(True)
    assert published() == []
    end()
assert published() == ["before commit", "in atomic, before commit"]

execute("SELECT * FROM orders")
note.enqueue("after the commit")
assert published() == ["after the commit"]

write(parent=404)
note.enqueue("before a failed commit")
with suppress(IntegrityError):
    transaction.commit()
execute("DELETE FROM orders")
transaction.commit()
assert published() == []

transaction.set_autocommit(True)
with transaction.atomic():
    note.enqueue("with autocommit")
assert published() == ["with autocommit"]
"""
SERVERS = {"postgresql": postgres_server, "mysql": mysql_server}
LOGINS = {
    "postgresql": {"NAME": "postgres", "USER": "postgres"},
    "mysql": {"NAME": "information_schema", "USER": "root"},
}


@pytest.mark.parametrize("vendor", ["sqlite", *(pytest.param(name, marks=pytest.mark.slow) for name in SERVERS)])
def test_task_is_published_at_the_manual_commit_and_dropped_at_a_rollback(
    urls: list[str], name: Callable[[], str], tmp_path: Path, vendor: str
) -> None:
    (tmp_path / "shop.py").write_text("from django_tasks import task\n@task\ndef note(text): ...\n")
    with SERVERS.get(vendor, nullcontext)() as port:
        database = {"ENGINE": "django.db.backends.sqlite3", "NAME": "shop.db"}
        if port:
            database = {"ENGINE": f"django.db.backends.{vendor}", **LOGINS[vendor]}
            database |= {"HOST": "127.0.0.1", "PORT": port}
        command = [sys.executable, "-c", PROGRAM, urls[0], name(), json.dumps(database)]
        subprocess.run(command, cwd=tmp_path, check=True, timeout=START_MOST_S)
