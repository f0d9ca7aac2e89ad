"""Jobs do not share the Flask application context in which their workers were started."""

from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext

import pytest
from flask import Flask, g, has_app_context
from flask_sqlalchemy import SQLAlchemy
from simpul import AsyncSimpul, RunningJob, Simpul
from simpul.testing.isolation import isolated

from tests.harness.support import DEADLINE_S


@pytest.mark.parametrize("hook", [None, "unrelated", "app_context"])
def test_each_job_in_a_pushed_context_has_its_own_session(
    sp: Simpul, name: Callable[[], str], hook: str | None
) -> None:
    app, sessions = Flask(__name__), set()
    app.config["SQLALCHEMY_DATABASE_URI"] = "sqlite://"
    db = SQLAlchemy(app)
    if hook:
        sp.around_job(lambda _: getattr(app, hook, nullcontext)())

    @sp.task(name(), concurrency=3, keep=3600)
    def use_session() -> None:
        sessions.add(db.session())

    with app.app_context(), sp.running_workers():
        for job in [use_session.enqueue() for _ in range(3)]:
            job.result(wait=DEADLINE_S)
    assert len(sessions) == 3


@pytest.mark.parametrize("is_pushed", [True, False])
async def test_async_job_sees_only_what_its_own_hook_has_put_in_g(
    asp: AsyncSimpul, name: Callable[[], str], is_pushed: bool
) -> None:
    @asp.around_job
    def set_tenant(job: RunningJob) -> AbstractContextManager[None]:
        if has_app_context():
            g.setdefault("tenant", job.id)
        return nullcontext()

    @asp.task(name(), keep=3600)
    async def tenant() -> str | None:
        return g.tenant if has_app_context() else None

    with Flask(__name__).app_context() if is_pushed else nullcontext():
        async with asp.running_workers():
            for job in [await tenant.enqueue() for _ in range(2)]:
                assert await job.result(wait=DEADLINE_S) == (job.id if is_pushed else None)


def test_drain_runs_a_job_in_the_context_of_the_test(urls: list[str], name: Callable[[], str]) -> None:
    with isolated(urls[0]) as simpul, Simpul(urls) as sp, Flask(__name__).app_context():

        @sp.task(name())
        def mark() -> None:
            g.has_run = True

        mark.enqueue()
        simpul.drain()
        sp._workers.clear()
        assert g.has_run
