"""Run by tests/client/django/test_django_outbox.py, with an outbox in each of the databases `default` and `other`."""

import json
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from datetime import timedelta
from threading import Barrier, Event
from unittest import mock, skipUnless

from django.conf import settings
from django.core import checks
from django.core.exceptions import ImproperlyConfigured
from django.core.management import call_command
from django.db import DatabaseError, connection, connections, transaction
from django.test import TestCase, TransactionTestCase, override_settings
from django.utils import timezone
from simpul import NoAnswer
from simpul.django.outbox.models import OutboxTask
from simpul.django.outbox.relay import relaying, sweep
from simpul.django.outbox.store import Outbox
from simpul.django.task_api import exceptions, signals, task_backends
from simpul.django.tasks import SimpulBackend
from simpul.django.testing import SimpulMixin

from probe import tasks

TOPIC = "django:default"


@contextmanager
def rolled_back(using=None):
    with suppress(ZeroDivisionError), transaction.atomic(using):
        yield
        raise ZeroDivisionError


@contextmanager
def without_commit_hooks():
    """Commits as a caller does that dies right afterwards."""
    with transaction.atomic():
        yield
        connection.run_on_commit.clear()


def before_publish(hook):
    return mock.patch.object(task_backends["default"].client._hooks, "_before_publish", [hook])


def sweep_all():
    sweep(task_backends["default"].outbox, "default", everything=True)


class NoOutboxTable:
    def allow_migrate(self, db, app_label, **_):
        return db == "default"


class OutboxMixin(SimpulMixin):
    databases = "__all__"

    def setUp(self):
        tasks.ran.clear()

    def drained(self):
        self.simpul.drain()
        return tasks.ran


class Transactions(OutboxMixin, TransactionTestCase):
    def test_a_task_is_published_at_the_commit_and_its_row_stays_until_it_ends(self):
        enqueued = []

        def receiver(task_result, **_):
            enqueued.append(task_result.id)

        signals.task_enqueued.connect(receiver)
        self.addCleanup(signals.task_enqueued.disconnect, receiver)
        with transaction.atomic():
            result = tasks.note.using(priority=7).enqueue({"z": "\0é", "a": 1e100})
            stored = tasks.note.get_result(result.id)
            self.assertEqual((stored.status, stored.args, stored.task.priority), ("READY", result.args, 7))
            self.assertEqual(self.drained(), [])
        self.assertEqual((len(self.simpul.messages(TOPIC)), OutboxTask.objects.get().id), (1, result.id))
        self.assertEqual(self.drained(), result.args)
        result.refresh()
        self.assertEqual((result.status, OutboxTask.objects.count(), enqueued), ("SUCCESSFUL", 0, [result.id]))

    def test_a_rollback_drops_the_tasks_of_its_transaction_or_savepoint(self):
        with rolled_back():
            dropped = tasks.note.enqueue("transaction")
        with transaction.atomic():
            tasks.note.enqueue("kept")
            with rolled_back():
                tasks.note.enqueue("savepoint")
            savepoint = transaction.savepoint()
            tasks.note.enqueue("manual savepoint")
            transaction.savepoint_rollback(savepoint)
        sweep_all()
        self.assertEqual(self.drained(), ["kept"])
        self.assertRaises(exceptions.TaskResultDoesNotExist, dropped.refresh)

    @skipUnless(connection.vendor == "postgresql", "only PostgreSQL aborts the whole transaction")
    def test_a_commit_that_postgresql_turns_into_a_rollback_drops_the_task(self):
        with transaction.atomic():
            tasks.note.enqueue("aborted")
            with suppress(DatabaseError), connection.cursor() as cursor:
                cursor.execute("SELECT 1 / 0")
        self.assertEqual((OutboxTask.objects.count(), self.drained()), (0, []))

    def test_hooks_run_once_in_the_callers_context_whoever_publishes(self):
        tenants = []
        for block in (transaction.atomic, without_commit_hooks):
            with before_publish(lambda _topic, headers: headers.update(tenant=tenants[-1])):
                with block():
                    tenants.append("acme")
                    result = tasks.note.enqueue(1)
                    tenants.append("nobody")
                sweep_all()
            self.assertEqual(self.simpul.job(TOPIC, result.id).status().headers["tenant"], "acme")

    def test_manual_transactions_are_left_to_the_relay(self):
        transaction.set_autocommit(False)
        for end in (transaction.rollback, transaction.commit):
            tasks.note.enqueue(end.__name__)
            end()
        transaction.set_autocommit(True)
        sweep_all()
        self.assertEqual(self.drained(), ["commit"])

    def test_each_backend_follows_the_transaction_of_its_database(self):
        with transaction.atomic(), rolled_back("other"):
            tasks.note.enqueue("default")
            tasks.note.using(backend="other").enqueue("rolled back")
        with transaction.atomic("other"):
            tasks.note.using(backend="other").enqueue("other")
            with self.assertLogs("simpul", "WARNING") as logs:
                tasks.note.enqueue("unrelated")
        self.assertIn("does not wait for the transaction on the database 'other'", logs.output[0])
        self.assertCountEqual(self.drained(), ["default", "other", "unrelated"])
        self.assertEqual(OutboxTask.objects.using("other").count(), 0)

    async def test_aenqueue_writes_a_row(self):
        result = await tasks.note.aenqueue(1)
        self.assertEqual((await OutboxTask.objects.aget()).id, result.id)
        self.assertEqual((await tasks.note.aget_result(result.id)).status, "READY")

    def test_the_relay_preserves_priority_and_run_after(self):
        with without_commit_hooks():
            for days in (1, 400):
                tasks.note.using(run_after=timezone.now() + timedelta(days)).enqueue(days)
            tasks.note.enqueue("low")
            tasks.note.using(priority=50).enqueue("high")
        with self.assertNoLogs("simpul", "WARNING"):
            sweep_all()
        self.assertEqual(self.drained(), ["high", "low"])
        self.simpul.advance(86401)
        self.assertEqual((self.drained(), OutboxTask.objects.count()), (["high", "low", 1], 1))

    def test_rows_of_dead_and_cancelled_jobs_are_deleted(self):
        tasks.fail.enqueue()
        self.simpul.drain(retry=True)
        self.simpul.job(TOPIC, tasks.note.enqueue("cancelled").id).cancel()
        self.assertEqual(OutboxTask.objects.count(), 1)
        sweep_all()
        self.assertEqual((self.drained(), OutboxTask.objects.count()), ([], 0))

    def test_a_job_that_moved_to_a_dead_letter_topic_is_not_published_again(self):
        topic = task_backends["default"].client.topic(TOPIC)
        topic.configure(dead_letter_topic="dead")
        self.addCleanup(topic.configure, dead_letter_topic=None)
        tasks.fail.enqueue()
        row = OutboxTask.objects.get()
        self.simpul.drain(retry=True)
        row.save()  # as if the task had killed its worker
        sweep_all()
        self.assertEqual((len(self.simpul.messages("dead")), OutboxTask.objects.count()), (1, 0))
        self.assertEqual(self.simpul.messages(TOPIC, "ready"), [])

    def test_a_finished_job_is_kept_for_the_relay_even_without_keep(self):
        backend = SimpulBackend("default", {"OPTIONS": {"outbox": True, "keep": None}})
        backend.enqueue(tasks.note, ["once"], {})
        row = OutboxTask.objects.get()
        self.simpul.drain()
        row.save()  # as if the worker could not delete it
        sweep_all()
        self.assertEqual((self.drained(), OutboxTask.objects.count()), (["once"], 0))

    def test_the_relay_backs_off_from_a_waiting_job(self):
        tasks.note.enqueue(1)
        OutboxTask.objects.update(enqueued_at=0, check_at=0)
        outbox = task_backends["default"].outbox
        with mock.patch.object(outbox.client, "job", wraps=outbox.client.job) as lookup:
            for _ in range(3):
                sweep(outbox, "default")
        self.assertEqual(lookup.call_count, 1)

    def test_an_unreadable_row_does_not_block_the_others(self):
        OutboxTask.objects.create(id="broken", backend="default", queue="default", job="{", enqueued_at=0, check_at=0)
        with without_commit_hooks():
            tasks.note.enqueue(1)
        with self.assertLogs("simpul", "ERROR"):
            sweep_all()
        self.assertEqual((self.drained(), OutboxTask.objects.get().id), ([1], "broken"))

    def test_the_relay_retries_after_an_outage(self):
        with without_commit_hooks():
            result = tasks.note.enqueue(1)
        outbox, published = task_backends["default"].outbox, Event()
        failures, publish = [NoAnswer("No node responded.")], Outbox.publish

        def fail_once(*args):
            if failures:
                raise failures.pop()
            publish(*args)
            published.set()

        with (
            mock.patch.object(Outbox, "publish", fail_once),
            self.assertLogs("simpul", "WARNING"),
            relaying(outbox, ["default"]),
        ):
            self.assertTrue(published.wait(60))
        self.assertEqual(self.simpul.job(TOPIC, result.id).status().state, "ready")

    def test_two_relays_at_once_add_each_job_once(self):
        with without_commit_hooks():
            for number in range(110):
                tasks.note.enqueue(number)
        together = Barrier(2)

        def relay():
            together.wait()
            sweep_all()
            connections.close_all()

        with ThreadPoolExecutor(2) as threads:
            for future in [threads.submit(relay) for _ in range(2)]:
                future.result()
        self.assertCountEqual(self.drained(), range(110))


class InTestCase(OutboxMixin, TestCase):
    def test_drain_runs_the_tasks_that_have_rows(self):
        with transaction.atomic():
            result = tasks.note.enqueue("kept")
            self.assertEqual(self.drained(), [])
        with rolled_back():
            tasks.note.enqueue("dropped")
        self.assertEqual((self.drained(), self.drained()), (["kept"], ["kept"]))
        self.assertEqual(tasks.note.get_result(result.id).return_value, "kept")


class Settings(OutboxMixin, TestCase):
    def test_a_task_that_could_never_be_published_is_refused(self):
        for argument in ("x" * 2**20, float("nan"), "\ud800", json.loads("[" * 127 + "]" * 127)):
            self.assertRaises(ValueError, tasks.note.enqueue, argument)
        for added in ({"tenant": 7}, {"tenant": "é" * 2048}, dict.fromkeys(map(str, range(32)), "")):
            with before_publish(lambda _topic, headers, added=added: headers.update(added)):
                self.assertRaises(ValueError, tasks.note.enqueue, 1)
        with before_publish(mock.Mock(side_effect=PermissionError)):
            self.assertRaises(PermissionError, tasks.note.enqueue, 1)
        self.assertEqual(OutboxTask.objects.count(), 0)

    def test_the_most_deeply_nested_argument_is_published(self):
        result = tasks.note.enqueue(json.loads("[" * 126 + "]" * 126))
        self.assertEqual(self.drained(), result.args)

    def test_the_migration_matches_the_model(self):
        call_command("makemigrations", "simpul_outbox", check=True, dry_run=True, verbosity=0)

    def test_system_checks_report_incomplete_settings(self):
        for changed, expected in (
            ({}, []),
            ({"TASKS": {}}, ["simpul.W101"]),
            ({"INSTALLED_APPS": [app for app in settings.INSTALLED_APPS if app != "simpul.django"]}, ["simpul.W102"]),
            ({"DATABASE_ROUTERS": [NoOutboxTable()]}, ["simpul.E101"]),
        ):
            with override_settings(**changed):
                found = [problem.id for problem in checks.run_checks() if problem.id.startswith("simpul.")]
                self.assertEqual(found, expected)

    def test_a_missing_app_or_database_is_an_error(self):
        with self.assertRaisesMessage(ImproperlyConfigured, "a name in DATABASES"):
            SimpulBackend("default", {"OPTIONS": {"outbox": True, "outbox_database": "missing"}})
        with override_settings(INSTALLED_APPS=[]), self.assertRaisesMessage(ImproperlyConfigured, "INSTALLED_APPS"):
            SimpulBackend("default", {"OPTIONS": {"outbox": True}})
