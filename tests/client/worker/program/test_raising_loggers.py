"""A worker continues if the program's log handler, filter or record factory raises."""

import inspect
import logging
from collections.abc import Callable, Iterator

import pytest
from simpul import JobFailed, Simpul

from tests.client.worker.program.shop import Shop, log_at_exit
from tests.harness.support import DEADLINE_S

JOBS = """
import logging

logging.getLogger("simpul").setLevel(logging.DEBUG)

def until_interrupted():
    note("begun")
    try:
        while True:
            current_job().emit("working")
            time.sleep(0.01)
    except BaseException as error:
        note(type(error).__name__)
        raise

def double(number):
    if number % 2:
        raise Reject("odd")
    return 2 * number

def fail(*args, **kwargs):
    raise OSError("the log is down")
"""
BLOCKING = """
sp = Simpul(timeout=60)
sp.task(TOPIC)(double)
sp.task(TOPIC)(until_interrupted)
"""
ASYNC = """
sp = AsyncSimpul(timeout=60)

@sp.task(TOPIC, name="double")
async def double_async(number):
    return double(number)
"""
FAULTS = {
    "handler": "handler = logging.Handler()\nhandler.emit = fail\nlogging.getLogger().addHandler(handler)",
    "filter": "for name in ('simpul', 'simpul.jobs'):\n    logging.getLogger(name).addFilter(fail)",
    "record factory": "logging.setLogRecordFactory(fail)",
}
STREAMING_HANDLER = """
class StreamingHandler(logging.Handler):
    def emit(self, record):
        try:
            job = current_job()
        except LookupError:
            return
        job.emit(record.getMessage())

logging.getLogger().addHandler(StreamingHandler())
"""


@pytest.mark.slow
@pytest.mark.each_value
@pytest.mark.parametrize("fault", FAULTS)
@pytest.mark.parametrize(
    ("client", "options"),
    [(BLOCKING, ""), (ASYNC, ""), (BLOCKING, "--processes=1")],
    ids=["threads", "async", "processes"],
)
def test_worker_settles_all_jobs_when_logging_raises(shop: Shop, fault: str, client: str, options: str) -> None:
    jobs = [shop.enqueue("double", number) for number in range(6)]
    log = log_at_exit(shop.start(JOBS + client + FAULTS[fault], f"--burst {options}"))
    assert [job.result(0) for job in jobs[::2]] == [0, 4, 8]
    for job in jobs[1::2]:
        with pytest.raises(JobFailed, match="odd"):
            job.result(0)
    assert "OSError: the log is down" in log
    assert "failed on attempt 1: Reject: odd" in log


@pytest.mark.slow
@pytest.mark.parametrize("options", ["--concurrency=1", "--processes=1"])
def test_worker_runs_next_job_when_log_handler_emits_after_cancel(shop: Shop, options: str) -> None:
    job = shop.enqueue("until_interrupted")
    worker = shop.start(JOBS + BLOCKING + STREAMING_HANDLER, options)
    shop.wait_for("begun")
    job.cancel()
    assert shop.enqueue("double", 2).result(DEADLINE_S) == 4
    worker.terminate()
    assert "Logging this record failed" in log_at_exit(worker)
    assert shop.ledger() == ["begun", "JobCancelled"]


@pytest.mark.slow
@pytest.mark.parametrize("options", ["--concurrency=1", "--processes=1"])
def test_worker_requeues_job_when_log_handler_emits_after_stop_timeout(shop: Shop, options: str) -> None:
    no_forced_exit = "from simpul.worker.stopping import stop_timeout\nstop_timeout.UNWIND_S = 600"
    job = shop.enqueue("until_interrupted")
    worker = shop.start(JOBS + BLOCKING + STREAMING_HANDLER + no_forced_exit, f"--stop-timeout=0 {options}")
    shop.wait_for("begun")
    worker.terminate()
    assert "Logging this record failed" in log_at_exit(worker)
    assert (job.status().state, job.status().attempts) == ("ready", 0)
    assert shop.ledger() == ["begun", "WorkerStopped"]


class RaisingHandler(logging.Handler):
    def emit(self, record: logging.LogRecord) -> None:
        if isinstance(record.msg, BaseException):
            raise record.msg


@pytest.fixture
def _raising_handler() -> Iterator[None]:
    handler = RaisingHandler()
    logging.getLogger().addHandler(handler)
    yield
    logging.getLogger().removeHandler(handler)


@pytest.mark.usefixtures("_raising_handler")
def test_log_guard_covers_only_own_loggers_until_the_last_worker_stops(
    sp: Simpul,
    name: Callable[[], str],
    caplog: pytest.LogCaptureFixture,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(logging, "raiseExceptions", False)
    logger = logging.getLogger("simpul")
    sp.task(name(), name="idle")(lambda: None)
    with sp.running_workers():
        sp.run_workers(burst=True)
        logger.error(OSError("disk full"))
        assert "OSError: disk full" in capsys.readouterr().err
        logger.error("an ordinary record")
        assert caplog.records[-1].pathname == __file__
        with pytest.raises(SystemExit):
            logger.error(SystemExit())
        for other in ("shop", "simpul.celery"):
            with pytest.raises(OSError, match="disk full"):
                logging.getLogger(other).error(OSError("disk full"))
    with pytest.raises(OSError, match="disk full"):
        logger.error(OSError("disk full"))


def test_log_guard_is_not_the_caller_for_code_that_walks_the_stack(
    sp: Simpul, name: Callable[[], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    """Loguru's InterceptHandler takes the first frame outside of `logging` for the origin of a record."""
    callers = []

    def note_caller(record: logging.LogRecord) -> logging.LogRecord:
        if record.msg == "probe":
            frames = inspect.stack(0)[2:]
            callers.append(next(frame.filename for frame in frames if frame.filename != logging.__file__))
        return record

    handler, logger = logging.Handler(), logging.getLogger("simpul")
    monkeypatch.setattr(handler, "emit", note_caller)
    monkeypatch.setattr(logger, "handlers", [handler])
    monkeypatch.setattr(logging, "_logRecordFactory", lambda *args: note_caller(logging.LogRecord(*args)))
    sp.task(name(), name="idle")(lambda: None)
    with sp.running_workers():
        logger.error("probe")
    logger.error("probe")
    assert callers == [__file__] * 4
