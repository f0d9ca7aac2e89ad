"""`--stop-after` and `stop_after` in whole programs: child processes, signals and exit codes."""

import signal

import pytest

from tests.client.worker.program.shop import Shop, log_at_exit
from tests.harness.support import free_port

pytestmark = pytest.mark.slow

PROGRAM = """
from datetime import timedelta
from simpul.common import clock
from simpul.worker import budget
from tests.harness.clients.client_clock import ClientClock

clock.moved_s = ClientClock(Path("clock"))
budget._CHECK_EVERY_S = 0.01
sp = Simpul(timeout=60)
sp.topic(TOPIC, visibility=timedelta(hours=10))

@sp.task(TOPIC)
def order():
    for step in "ab":
        current_job().step(step, lambda: (note(step), clock.moved_s.advance(1000)))

@sp.task(TOPIC)
def endless():
    clock.moved_s.advance(1000)
    while True:
        time.sleep(0.05)
        current_job().check()
"""


@pytest.fixture(autouse=True)
def _importable_harness(monkeypatch: pytest.MonkeyPatch, pytestconfig: pytest.Config) -> None:
    monkeypatch.setenv("PYTHONPATH", str(pytestconfig.rootpath))


def test_child_process_requeues_its_job_at_the_budget(shop: Shop) -> None:
    shop.enqueue("order")
    log = log_at_exit(shop.start(PROGRAM, "--processes 1 --stop-after 1000"))
    assert (shop.ledger(), shop.topic.consume()[0].attempt) == (["a"], 1)
    assert "WARNING" not in log


def test_worker_warns_if_no_child_starts_within_the_budget(shop: Shop) -> None:
    slow_child = "import sys\nif 'child' in sys.argv[0]:\n    clock.moved_s.advance(1000)\n"
    shop.enqueue("order")
    log = log_at_exit(shop.start(PROGRAM + slow_child, "--processes 1 --stop-after 1000"))
    assert "no child process had loaded shop within stop_after" in log
    assert not shop.ledger()


def test_signal_after_the_budget_starts_the_stop_timeout(shop: Shop) -> None:
    shop.enqueue("endless")
    worker = shop.start(PROGRAM, "--stop-after 1000 --stop-timeout 0")
    assert any("stop_after has passed" in line for line in worker.stderr)
    worker.send_signal(signal.SIGTERM)
    assert "still running at the stop timeout" in log_at_exit(worker)


OWN_HANDLER = """
import signal

@sp.task(TOPIC)
def terminate():
    os.kill(os.getpid(), signal.SIGTERM)

if os.environ["HANDLER"]:
    signal.signal(signal.SIGTERM, lambda *_: note("own handler"))
sp.run_workers(stop_after=1000)
if os.environ["HANDLER"]:
    signal.raise_signal(signal.SIGTERM)
"""


def test_run_workers_with_a_budget_keeps_the_handler_of_the_program(shop: Shop) -> None:
    shop.enqueue("terminate")
    worker = shop.python(PROGRAM + OWN_HANDLER, "shop.py", HANDLER="yes")
    shop.wait_for("own handler")
    shop.enqueue("order")
    log_at_exit(worker)
    assert shop.ledger() == ["own handler", "a", "own handler"]


def test_run_workers_with_a_budget_stops_on_sigterm_without_such_a_handler(shop: Shop) -> None:
    shop.enqueue("terminate")
    log_at_exit(shop.python(PROGRAM + OWN_HANDLER, "shop.py", HANDLER=""))


def test_command_refuses_a_budget_of_zero(shop: Shop) -> None:
    assert "is not above 0 seconds" in log_at_exit(shop.start(PROGRAM, "--stop-after 0"), 2)


WRONG_ADDRESS = """
from simpul.worker import worker
from simpul.worker.pipeline.fetcher import Fetcher
from simpul.worker.reporting import heartbeat

worker.LAST_ACK_S = heartbeat.RELEASE_TIMEOUT_S = 0.1
lost = Simpul(os.environ["WRONG_URL"])
lost.task("lost", name="note")(note)
fetch = Fetcher.fetch

async def fetch_and_end_budget(self, count):
    if self._topic.name == "lost":
        clock.moved_s.advance(1000)
    return await fetch(self, count)

Fetcher.fetch = fetch_and_end_budget
"""


def test_command_exits_with_1_if_one_of_its_clients_has_reached_no_node(shop: Shop) -> None:
    url = f"http://127.0.0.1:{free_port()}"
    log = log_at_exit(shop.start(PROGRAM + WRONG_ADDRESS, "--stop-after 1000", WRONG_URL=url), 1)
    assert f"{url} within its stop_after" in log
    assert "Traceback" not in log
