"""Run by the runner of the manual."""

from datetime import timedelta
from unittest import mock

from django.conf import settings
from django.core import checks
from django.core.cache import cache
from django.http import HttpResponse
from django.test import RequestFactory, TestCase
from django.utils import timezone
from django.views.decorators.cache import cache_page
from simpul.django.task_api import exceptions, signals, task_backends
from simpul.django.tasks import SimpulBackend
from simpul.django.testing import SimpulMixin

from probe import sp, tasks


class WithTheRunner(TestCase):
    def test_a_session_is_kept(self):
        session = self.client.session
        session["cart"] = ["pen"]
        session.save()
        self.assertEqual(self.client.session["cart"], ["pen"])

    def test_a_large_page_is_made_once(self):
        made = []

        @cache_page(60)
        def page(request):
            made.append(request)
            return HttpResponse("".join(f"<p>{number}</p>" for number in range(150_000)))

        first, second = (page(RequestFactory().get("/")).content for _ in range(2))
        self.assertEqual((len(made), first), (1, second))


class Tasks(SimpulMixin, TestCase):
    @classmethod
    def setUpTestData(cls):
        cache.set("of the class", 1)

    def setUp(self):
        self.assertEqual((cache.get("of the class"), sp.increment("tests")), (None, 1))
        tasks.ran.clear()

    def test_higher_priorities_come_first_and_a_later_task_waits(self):
        later = tasks.note.using(run_after=timezone.now() + timedelta(hours=1), priority=77).enqueue("later")
        priorities = [-100, -50, -10, -1, 0, 1, 2, 10, 50, 100]
        for priority in priorities:
            tasks.note.using(priority=priority).enqueue(priority)
        self.simpul.drain()
        self.assertEqual(tasks.ran, priorities[::-1])
        found = tasks.note.get_result(later.id)
        self.assertEqual((found.task, found.args, found.status, found.attempts), (later.task, ["later"], "READY", 0))
        self.simpul.advance(3601)
        self.simpul.drain()
        later.refresh()
        self.assertEqual((later.return_value, later.attempts), ("later", 1))
        self.assertLess(later.enqueued_at + timedelta(hours=1), later.finished_at)

    def test_enqueued_at_is_the_same_in_every_result(self):
        started = []

        def receive(task_result, **_):
            started.append(task_result.enqueued_at)

        signals.task_started.connect(receive)
        result = tasks.note.enqueue(1)
        self.simpul.drain()
        self.assertEqual([tasks.note.get_result(result.id).enqueued_at, *started], [result.enqueued_at] * 2)

    async def test_a_step_beside_a_failing_one_is_finished(self):
        result = await tasks.pay_beside_a_failing_step.aenqueue()
        with self.assertLogs(signals.logger, "ERROR"):
            await self.simpul.adrain()
        self.assertEqual(self.simpul.job("django:default", result.id).status().steps, {"pay": "done"})

    def test_a_task_has_children_step_retries_and_a_cleanup(self):
        result = tasks.fail_after_children.enqueue()
        with mock.patch.object(tasks, "ran", []) as ran, self.assertLogs(signals.logger, "ERROR"):
            self.simpul.drain(pauses=True)
        result.refresh()
        self.assertEqual(ran, [1, 2, "undone"])
        self.assertRegex(result.errors[0].traceback, r"failed after 2 attempt.*\[1, 2\]")

    def test_an_error_ends_a_task_and_sends_signals(self):
        statuses = []

        def receive(task_result, **_):
            statuses.append(task_result.status)

        for signal in (signals.task_enqueued, signals.task_started, signals.task_finished):
            signal.connect(receive, sender=SimpulBackend)
        result = tasks.fail.enqueue()
        with self.assertLogs(signals.logger, "ERROR"):
            self.simpul.drain()
        result.refresh()
        self.assertEqual(statuses, ["READY", "RUNNING", "RUNNING", "FAILED"])
        self.assertEqual((result.status, result.attempts), ("FAILED", 2))
        (error,) = result.errors
        self.assertIs(error.exception_class, LookupError)
        self.assertRegex(error.traceback, r"in fail\n.*\nLookupError: no such order\n$")

    def test_a_group_of_retries_is_retried_and_another_group_names_its_leaves(self):
        result = tasks.fail_in_group.enqueue()
        with self.assertLogs(signals.logger, "ERROR"):
            self.simpul.drain()
        status = sp.job("django:default", result.id).status()
        self.assertEqual(status.attempts, 2)
        self.assertRegex(status.reason, "LookupError: no such order$")

    def test_a_task_receives_signals_and_times_out_a_step(self):
        result = tasks.collect.enqueue()
        for item in ("tea", "rice"):
            sp.job("django:default", result.id).send("item", item)
            self.simpul.drain()
        result.refresh()
        self.assertEqual(result.return_value, ["tea", "rice", "TimeoutError"])

    def test_a_job_calls_nothing_but_a_task(self):
        job = sp.enqueue("django:default", "probe.tasks.connection")
        tasks.note.enqueue(1)
        self.simpul.drain()
        self.assertRegex(job.status().reason, "unknown task .* is not a task")

    def test_an_unknown_result_does_not_exist(self):
        for result_id in ("", "123", f"default.{'0' * 24}", f"\0.{'0' * 24}"):
            with self.assertRaises(exceptions.TaskResultDoesNotExist):
                task_backends["default"].get_result(result_id)

    def test_the_result_of_a_removed_task_can_be_read(self):
        result = tasks.note.using(priority=3).enqueue("done")
        self.simpul.drain()
        with mock.patch.dict(vars(tasks)):
            del tasks.note
            found = task_backends["default"].get_result(result.id)
        self.assertEqual((found.return_value, found.task.module_path), ("done", "probe.tasks.note"))
        with self.assertRaisesRegex(ImportError, "probe.tasks.note was removed or renamed"):
            found.task.call()

    def test_ignored_settings_are_check_warnings(self):
        misspelt = {"default": {**settings.TASKS["default"], "ENQUEUE_ON_COMIT": True}}
        left_over = {"default": {**settings.CACHES["default"], "COMPRESSOR": ""}}
        self.assertEqual(checks.run_checks(), [])
        with self.settings(TASKS=misspelt, CACHES=left_over, DJANGO_REDIS_IGNORE_EXCEPTIONS=True):
            cache_warning, task_warning, ignored = checks.run_checks()
        self.assertIn("COMPRESSOR", cache_warning.msg)
        self.assertEqual((task_warning.hint, ignored.id), ("Did you mean ENQUEUE_ON_COMMIT?", "simpul.W002"))
