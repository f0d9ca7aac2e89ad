"""Tasks that are enqueued in a transaction, without the outbox."""

from django.conf import settings
from django.db import transaction
from django.test import TestCase, TransactionTestCase, override_settings
from simpul.django.task_api import exceptions
from simpul.django.testing import SimpulMixin
from simpul.errors import TopicPaused

from probe import tasks

BACKEND = {**settings.TASKS["default"], "OPTIONS": {}}


class Rules(SimpulMixin):
    """They hold with real commits, and inside the transaction of a TestCase."""

    databases = frozenset({"default", "other"})

    def ran(self):
        tasks.ran.clear()
        self.simpul.drain()
        return tasks.ran

    def test_task_is_published_at_the_commit_and_dropped_at_a_rollback(self):
        with transaction.atomic():
            result = tasks.note.enqueue("committed")
            with transaction.atomic():
                tasks.note.enqueue("rolled back")
                transaction.set_rollback(True)
            self.assertEqual(self.ran(), [])
            self.assertRaises(exceptions.TaskResultDoesNotExist, result.refresh)
        tasks.note.enqueue("outside")
        self.assertEqual(self.ran(), ["committed", "outside"])

    def test_manual_savepoint_rollback_drops_only_the_tasks_after_that_savepoint(self):
        with transaction.atomic():
            tasks.note.enqueue("before")
            outer = transaction.savepoint()
            tasks.note.enqueue("rolled back")
            inner = transaction.savepoint()
            with transaction.atomic():
                tasks.note.enqueue("released, and then rolled back")
            transaction.savepoint_commit(inner)
            transaction.savepoint_rollback(outer)
            tasks.note.enqueue("after")
            transaction.savepoint_rollback(transaction.savepoint())
        self.assertEqual(self.ran(), ["before", "after"])

    def test_rollback_after_clean_savepoints_keeps_an_earlier_task(self):
        with transaction.atomic():
            transaction.savepoint_commit(transaction.savepoint())
            tasks.note.enqueue("before")
            transaction.clean_savepoints()
            with transaction.atomic():
                tasks.note.enqueue("rolled back")
                transaction.set_rollback(True)
        self.assertEqual(self.ran(), ["before"])

    def test_rollback_to_a_savepoint_from_before_clean_savepoints_drops_its_task(self):
        with transaction.atomic():
            for _ in range(3):
                manual = transaction.savepoint()
            transaction.clean_savepoints()
            tasks.note.enqueue("manual")
            transaction.savepoint_rollback(manual)
            transaction.clean_savepoints()
            with transaction.atomic():
                transaction.clean_savepoints()
                tasks.note.enqueue("atomic")
                with transaction.atomic():
                    pass
                transaction.set_rollback(True)
        self.assertEqual(self.ran(), [])

    def test_task_waits_for_the_transactions_of_all_databases(self):
        for is_rolled_back in (False, True):
            with transaction.atomic("other"):
                with transaction.atomic():
                    tasks.note.enqueue("both")
                self.assertEqual(self.ran(), [])
                transaction.set_rollback(is_rolled_back, "other")
            self.assertEqual(self.ran(), [] if is_rolled_back else ["both"])

    def test_task_has_a_result_after_the_commit(self):
        with transaction.atomic():
            result = tasks.note.enqueue("committed")
        self.assertEqual(tasks.note.get_result(result.id).status, "READY")

    def test_messages_lists_a_task_after_the_commit(self):
        with transaction.atomic():
            tasks.note.enqueue("committed")
        self.assertEqual(len(self.simpul.messages("django:default")), 1)

    def test_oversized_task_raises_before_the_commit(self):
        with transaction.atomic(), self.assertRaisesMessage(ValueError, "the limit is"):
            tasks.note.enqueue("x" * 2**20)

    def test_task_is_published_at_once_without_enqueue_on_commit(self):
        at_once = {"default": {**BACKEND, "ENQUEUE_ON_COMMIT": False}}
        with override_settings(TASKS=at_once), transaction.atomic():
            tasks.note.enqueue("early")
            self.assertEqual(self.ran(), ["early"])


@override_settings(TASKS={"default": BACKEND})
class InTestCase(Rules, TestCase):
    @classmethod
    def setUpTestData(cls):
        with transaction.atomic():
            tasks.note.enqueue("belongs to no test")

    def test_task_of_an_outbox_waits_for_the_transaction_of_another_database(self):
        with override_settings(TASKS={"default": {**BACKEND, "OPTIONS": {"outbox": True}}}):
            with transaction.atomic("other"):
                tasks.note.enqueue("committed")
                self.assertEqual(self.ran(), [])
            self.assertEqual(self.ran(), ["committed"])

    def test_captured_commit_hook_publishes_its_task_once(self):
        with self.captureOnCommitCallbacks(execute=True), transaction.atomic():
            tasks.note.enqueue("directly")
            transaction.on_commit(lambda: tasks.note.enqueue("from a hook"))
        self.assertEqual(self.ran(), ["directly", "from a hook"])


@override_settings(TASKS={"default": BACKEND})
class WithCommits(Rules, TransactionTestCase):
    def test_refusal_at_the_commit_says_that_the_transaction_has_committed(self):
        self.simpul.topic("django:default").pause()
        with self.assertRaises(TopicPaused) as raised, transaction.atomic():
            tasks.note.enqueue("refused")
        self.assertIn("The transaction has committed", raised.exception.__notes__[-1])
