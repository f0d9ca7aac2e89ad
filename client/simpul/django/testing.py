"""A throw-away Simpul for `manage.py test`: for all tests of a project, or for each test of a class."""

from __future__ import annotations

from contextlib import nullcontext
from typing import Any

from django.test.runner import DiscoverRunner, ParallelTestSuite

from simpul.testing import SimpulFixture
from simpul.testing.isolation import isolated


class SimpulMixin:
    """Gives each test of a TestCase an empty Simpul, and `self.simpul` to inspect it. Name it before TestCase."""

    simpul: SimpulFixture

    @classmethod
    def setUpClass(cls: Any) -> None:
        cls.enterClassContext(isolated())  # for setUpTestData
        super().setUpClass()  # type: ignore[misc]

    def run(self, result: Any = None) -> Any:
        with isolated() as self.simpul:
            try:
                return super().run(result)  # type: ignore[misc]
            finally:
                del self.simpul  # with --parallel, a test is pickled with its failures


def _run_subsuite(arguments: Any) -> Any:
    with isolated():
        return ParallelTestSuite.run_subsuite(arguments)


class _ParallelSuite(ParallelTestSuite):
    run_subsuite = _run_subsuite


class Runner(DiscoverRunner):
    """For TEST_RUNNER: migrations, checks and all tests use a throw-away Simpul. With --parallel, each process does."""

    parallel_test_suite = _ParallelSuite

    def setup_databases(self, **kwargs: Any) -> Any:
        with isolated():
            return super().setup_databases(**kwargs)

    def run_checks(self, databases: Any) -> None:
        with isolated():
            super().run_checks(databases)

    def run_suite(self, suite: Any, **kwargs: Any) -> Any:
        # A forked process would inherit the server of this one.
        with nullcontext() if isinstance(suite, ParallelTestSuite) else isolated():
            return super().run_suite(suite, **kwargs)
