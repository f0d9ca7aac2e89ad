"""What a developer sees of jobs: the worker's log, a reload after an edit, and hints for the methods of Celery."""

import logging
import os
import pty
import re
import shlex
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import pytest
from simpul import AsyncSimpul, Simpul, current_job

from tests.harness.support import DEADLINE_S, ROOT, wait_until

Name = Callable[[], str]
SHOP = """
import logging, simpul
sp = simpul.Simpul()
sp.task({topic!r}, name="work")(lambda: {result!r})
"""


@dataclass(frozen=True)
class FrozenError(Exception):
    """Its traceback cannot be assigned."""


def job_lines(caplog: pytest.LogCaptureFixture) -> list[str]:
    lines = [record.getMessage() for record in caplog.records if record.name == "simpul.jobs"]
    return [re.sub(r"\d+\.\d{3} s$", "N s", line) for line in lines]


def test_debug_log_has_the_start_and_end_of_each_run(sp: Simpul, name: Name, caplog: pytest.LogCaptureFixture) -> None:
    @sp.task(sp.topic(name(), backoff=0.001), keep=600)
    def work(password: str) -> str:
        if current_job().attempt == 1:
            raise FrozenError
        current_job().wait_for("go")
        return password

    caplog.set_level(logging.DEBUG, "simpul")
    job = work.enqueue("secret")
    with sp.running_workers():
        wait_until(lambda: "suspended" in caplog.text, "the suspension")
        job.signal("go")
        job.result(DEADLINE_S)
    events = [
        "1 started",
        "1 failed after N s",
        "2 started",
        "2 suspended after N s",
        "2 started",
        "2 finished after N s",
    ]
    assert job_lines(caplog) == [f"Job work (id {job.id}, topic {job.topic}): attempt {event}" for event in events]
    assert "failed on attempt 1: FrozenError" in caplog.text


@pytest.mark.parametrize(("level", "count"), [(logging.DEBUG, 2), (logging.INFO, 0)])
async def test_async_job_is_logged_only_at_debug_level(
    asp: AsyncSimpul, name: Name, caplog: pytest.LogCaptureFixture, level: int, count: int
) -> None:
    @asp.task(name(), keep=600)
    async def work() -> None: ...

    caplog.set_level(level, "simpul")
    async with asp.running_workers():
        await (await work.enqueue()).result(DEADLINE_S)
    assert len(job_lines(caplog)) == count


@contextmanager
def running(command: str, folder: Path, urls: list[str], stderr: int | None = None) -> Iterator[None]:
    env = {**os.environ, "SIMPUL_URL": urls[0], "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}"}
    with subprocess.Popen(shlex.split(command), cwd=folder, env=env, stderr=stderr) as process:
        try:
            yield
        finally:
            process.send_signal(signal.SIGTERM)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("open_output", "options", "setup", "is_logged"),
    [
        (pty.openpty, "", "", True),
        (pty.openpty, "--processes 1", "", True),
        (pty.openpty, "--log-level info", "", False),
        (pty.openpty, "", "logging.basicConfig(level='INFO')", False),
        (os.pipe, "", "", False),
        (os.pipe, "--log-level debug", "", True),
    ],
)
@pytest.mark.first_cases(3)
def test_worker_command_logs_jobs_by_default_only_on_a_terminal(
    *,
    sp: Simpul,
    urls: list[str],
    name: Name,
    tmp_path: Path,
    open_output: Callable[[], tuple[int, int]],
    options: str,
    setup: str,
    is_logged: bool,
) -> None:
    topic = name()
    (tmp_path / "shop.py").write_text(SHOP.format(topic=topic, result=1) + setup)
    reader, writer = open_output()
    with open(reader) as output, open(writer, "w") as stderr:
        with running(f"simpul worker shop {options}", tmp_path, urls, writer):
            sp.enqueue(topic, "work", keep=600).result(DEADLINE_S)
        print("end", file=stderr, flush=True)
        log = "".join(iter(output.readline, "end\n"))
    assert re.findall(r"attempt 1 (\w+)", log) == (["started", "finished"] if is_logged else [])


@pytest.mark.slow
def test_watchfiles_line_of_the_guide_reloads_an_edited_task(
    sp: Simpul, urls: list[str], name: Name, tmp_path: Path
) -> None:
    (command,) = re.findall(r"^watchfiles .*", (ROOT / "docs/operate/workers.md").read_text(), re.MULTILINE)
    topic, shop = name(), tmp_path / "shop.py"
    shop.write_text(SHOP.format(topic=topic, result="old"))
    with running(command, tmp_path, urls):
        assert sp.enqueue(topic, "work", keep=600).result(DEADLINE_S) == "old"
        shop.write_text(SHOP.format(topic=topic, result="edited"))
        wait_until(lambda: sp.enqueue(topic, "work", keep=600).result(DEADLINE_S) == "edited", "the new code")


@pytest.mark.parametrize(
    ("attribute", "message"),
    [("delay", "Use enqueue"), ("apply_async", "Use enqueue"), ("other", "object has no attribute 'other'")],
)
def test_celery_method_of_a_task_raises_an_error_that_names_enqueue(sp: Simpul, attribute: str, message: str) -> None:
    with pytest.raises(AttributeError, match=message):
        getattr(sp.task(name="work")(lambda: 1), attribute)
