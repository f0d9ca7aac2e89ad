"""A worker warns if its jobs share a Flask application context."""

from collections.abc import Callable
from contextlib import nullcontext

import pytest
from flask import Flask
from flask_sqlalchemy import SQLAlchemy
from simpul import AsyncSimpul, Simpul

from tests.harness.support import DEADLINE_S

WARNING = "Jobs share the Flask application context"


@pytest.mark.parametrize(("hook", "is_shared"), [(None, True), ("unrelated", True), ("app_context", False)])
def test_worker_warns_once_if_jobs_share_the_session_of_a_pushed_context(
    sp: Simpul, name: Callable[[], str], caplog: pytest.LogCaptureFixture, hook: str | None, is_shared: bool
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
    assert (len(sessions), caplog.text.count(WARNING)) == ((1, 1) if is_shared else (3, 0))


@pytest.mark.parametrize("is_pushed", [True, False])
async def test_async_worker_warns_only_inside_a_context(
    asp: AsyncSimpul, name: Callable[[], str], caplog: pytest.LogCaptureFixture, is_pushed: bool
) -> None:
    @asp.task(name(), keep=3600)
    async def idle() -> None: ...

    with Flask(__name__).app_context() if is_pushed else nullcontext():
        async with asp.running_workers():
            for job in [await idle.enqueue() for _ in range(2)]:
                await job.result(wait=DEADLINE_S)
    assert (WARNING in caplog.text) == is_pushed
