"""Run by tests/client/django/test_django_outbox.py, with an outbox in each of the databases `default` and `other`."""

import json
from contextlib import contextmanager, suppress
from datetime import timedelta
from unittest import mock

from django.conf import settings
from django.core import checks
from django.core.exceptions import ImproperlyConfigured
from django.core.management import call_command
from django.db import connection, transaction
from django.test import TestCase, TransactionTestCase, override_settings
from django.utils import timezone
from simpul.django.outbox.models import OutboxTask
from simpul.django.task_api import exceptions, signals, task_backends
from simpul.django.tasks import SimpulBackend
from simpul.django.testing import SimpulMixin
from simpul.outbox.relay import check_blocking
from simpul.tasks import jobs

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


def sweep_all(queue="default"):
    backend = task_backends["default"]
    backend.serve(queue)
    topic = backend.topic_of(queue)
    ids = [id for _, id in backend.outbox.store.due([topic], None)]
    check_blocking(backend.outbox.store, backend.outbox._publisher, backend.client, topic, ids)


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

    def test_a_task_that_was_rolled_back_has_no_result(self):
        with rolled_back():
            dropped = tasks.note.enqueue("transaction")
        self.assertRaises(exceptions.TaskResultDoesNotExist, dropped.refresh)

    def test_enqueued_at_is_the_same_in_the_row_and_in_the_job(self):
        with without_commit_hooks():
            result = tasks.note.enqueue(1)
        self.assertEqual(tasks.note.get_result(result.id).enqueued_at, result.enqueued_at)
        sweep_all()
        OutboxTask.objects.all().delete()
        self.assertEqual(tasks.note.get_result(result.id).enqueued_at, result.enqueued_at)

    def test_a_row_whose_queue_is_renamed_runs_in_the_new_queue(self):
        with without_commit_hooks():
            result = tasks.note.enqueue(1)
        OutboxTask.objects.filter(queue="default").update(queue="bills")
        sweep_all("bills")
        with mock.patch.object(task_backends["default"], "queues", {"default", "bills"}):
            self.assertEqual(self.drained(), [1])
        sweep_all("bills")
        job = task_backends["default"].client.job("django:bills", result.id)
        self.assertEqual((job.status().state, OutboxTask.objects.count()), ("done", 0))
        self.assertRaises(exceptions.TaskResultDoesNotExist, result.refresh)  # its id names the old queue

    def test_rows_have_the_format_of_0_5_0(self):
        """Stored rows still run, and new rows have the same fields."""
        job_id = "default." + "0" * 24
        job = (
            f'{{"id":"{job_id}","task":"probe.tasks.note","args":["é"],"kwargs":{{}},"at":1700000000.5,"priority":5,'
            '"headers":{"django-priority":"1","django-run-after":"2023-11-14T22:13:20.500000+00:00"}}'
        )
        OutboxTask.objects.create(id=job_id, backend="default", queue="default", job=job, enqueued_at=7, check_at=12)
        self.assertEqual(tasks.note.get_result(job_id).enqueued_at.timestamp(), 7)
        sweep_all()
        self.assertEqual((self.drained(), tasks.note.get_result(job_id).task.priority), (["é"], 1))
        written = OutboxTask.objects.get(id=tasks.note.enqueue(1).id).job
        self.assertEqual(list(json.loads(written)), list(json.loads(job)))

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
            tasks.note.enqueue("after the other database")
            self.assertEqual(self.drained(), ["default"])
        with rolled_back("other"):
            tasks.note.enqueue("rolled back with the other database")
        self.assertCountEqual(self.drained(), ["default", "other", "after the other database"])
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
        sweep_all()
        self.simpul.advance(86401)
        self.assertEqual(self.drained(), ["high", "low", 1])
        sweep_all()
        self.assertEqual(OutboxTask.objects.count(), 1)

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

    def test_a_signal_takes_a_result_or_its_id_and_shares_the_fate_of_another_database(self):
        outbox = task_backends["default"].outbox
        first, second = tasks.await_payment.enqueue(), tasks.await_payment.enqueue()
        with rolled_back("other"):
            outbox.signal(first, "paid", "rolled back")
        with transaction.atomic():
            outbox.signal(first, "paid", "by result")
            outbox.signal(second.id, "paid", "by id")
            self.assertEqual(self.drained(), [])
        self.assertCountEqual(self.drained(), ["by result", "by id"])
        self.assertEqual(OutboxTask.objects.count(), 0)

    def test_a_signal_that_no_relay_would_send_is_refused(self):
        backend = task_backends["default"]
        for target, message in (
            (tasks.note.using(backend="other").enqueue(1), "the outbox of that backend"),
            (backend.client.job("orders", "order-7"), "no relay would send"),
            ("order-7", "neither a TaskResult"),
        ):
            with self.assertRaisesMessage(ValueError, message):
                backend.outbox.signal(target, "paid")


class InTestCase(OutboxMixin, TestCase):
    def test_drain_sends_the_signals_that_have_rows(self):
        result = tasks.await_payment.enqueue()
        with rolled_back():
            task_backends["default"].outbox.signal(result, "paid", "dropped")
        self.assertEqual(self.drained(), [])
        task_backends["default"].outbox.signal(result, "paid", "kept")
        self.assertEqual((self.drained(), OutboxTask.objects.count()), (["kept"], 0))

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
        with before_publish(mock.Mock(side_effect=PermissionError)):
            self.assertRaises(PermissionError, tasks.note.enqueue, 1)
        self.assertEqual(OutboxTask.objects.count(), 0)

    def test_outbox_keep_shortens_how_long_ended_jobs_are_kept(self):
        for options, hours in (
            ({"keep": 60}, 24),
            ({"outbox_keep": "7200"}, 2),
            ({"outbox_keep": 7200, "keep": 10800}, 3),
        ):
            backend = SimpulBackend("default", {"OPTIONS": {"outbox": True, **options}})
            with self.captureOnCommitCallbacks(execute=True):
                result = backend.enqueue(tasks.note, [1], {})
            found = json.loads(backend.client._run(jobs.finding(backend.client.topic(TOPIC), result.id, 0)))
            self.assertEqual(found["keep_finished_ms"], hours * 3_600_000)
        with self.assertRaisesMessage(ImproperlyConfigured, "two hours"):
            SimpulBackend("default", {"OPTIONS": {"outbox": True, "outbox_keep": 60}})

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
