"""`simpul worker --check` lists the stored calls that new code does not fit, and changes nothing."""

import io
import subprocess
from collections.abc import Callable

import pytest
from simpul import Reject, TaskCall, current_job
from simpul.worker_program.check.misfit_counts import MisfitCounts

from tests.client.api_keys import create_key
from tests.client.worker.program.shop import Shop
from tests.harness.support import START_MOST_S, NodeProcess, free_port

Capture = pytest.CaptureFixture[str]

NEW_CODE = """
sp = Simpul(timeout=60)

@sp.task(TOPIC)
def order(seat: int, currency: str):
    note("order")

@sp.task(TOPIC)
def refund(cents: int):
    note("refund")
"""


def check(shop: Shop, capfd: Capture, program: str, **variables: str) -> tuple[int, str, str]:
    """The exit code, the report and the standard error."""
    process: subprocess.Popen[str] = shop.start(program, "--check", **variables)
    _, errors = process.communicate(timeout=START_MOST_S)
    assert not shop.ledger()
    return process.returncode, capfd.readouterr().out, errors


def exported(shop: Shop) -> bytes:
    shop.topic.export_to(file := io.BytesIO())
    return file.getvalue()


@pytest.mark.slow
def test_check_counts_jobs_and_held_cleanups_in_each_state_by_task_and_argument(shop: Shop, capfd: Capture) -> None:
    elsewhere = shop.sp.remote_task(f"{shop.topic.name}-hotels", name="book")

    @shop.sp.task(shop.topic)
    def order(seat: int, currency: str) -> None:
        job = current_job()
        job.on_failure("refund", TaskCall("refund", [f"{seat} cents"]))
        job.on_failure("free", TaskCall("free_seat", [seat]))
        job.child("hotel", elsewhere.call())

    for seat in range(2):
        order.enqueue(seat, "EUR")
    shop.sp.run_workers(burst=True)
    for seat in range(3):  # in flight, ready, and waiting for its key
        shop.enqueue("order", seat, key="customer" if seat else None)
    shop.enqueue("order", 3, delay=600)
    shop.topic.consume(visibility=600)
    shop.enqueue("order", 4).cancel()
    before = exported(shop)

    exit_code, report, errors = check(shop, capfd, NEW_CODE)
    assert exit_code == 1, errors
    assert "6 unfinished jobs, 4 held cleanups, 0 dead letters" in report
    for start, reason in (
        ("4 jobs of order", "missing a required argument: 'currency'"),
        ("2 held cleanups of refund", "cents: Expected `int`, got `str`"),
        ("2 held cleanups of free_seat", "unknown task free_seat"),
    ):
        assert any(line.startswith(f"  {start}, such as") and reason in line for line in report.splitlines()), report
    assert f"{shop.topic.name}-hotels: not checked" in report
    assert "cannot see renamed steps" in report
    assert "checked 0 of about 6 jobs" in errors
    assert exported(shop) == before


@pytest.mark.slow
def test_check_lists_a_dead_letter_that_does_not_fit_and_passes(shop: Shop, capfd: Capture) -> None:
    @shop.sp.task(shop.topic)
    def removed() -> None:
        raise Reject("no")

    removed.enqueue()
    shop.sp.run_workers(burst=True)
    shop.enqueue("order", 1, "EUR")
    exit_code, report, _ = check(shop, capfd, NEW_CODE)
    assert (exit_code, "1 dead letter of removed" in report) == (0, True)


SECOND_CLIENT = """
asp = AsyncSimpul(timeout=60)

@asp.task(TOPIC)
async def mail():
    note("mail")
"""


@pytest.mark.slow
def test_check_passes_if_two_clients_share_the_tasks_of_a_topic(shop: Shop, capfd: Capture) -> None:
    shop.enqueue("order", 1, "EUR")
    shop.enqueue("mail")
    exit_code, report, _ = check(shop, capfd, NEW_CODE + SECOND_CLIENT)
    assert (exit_code, report.count("2 unfinished jobs")) == (0, 1)


DECLARING = """
sp = Simpul(timeout=60)
asp = AsyncSimpul(timeout=60)
topic = sp.topic(TOPIC, max_deliveries=9)
topic.configure(backoff=7)
topic.configure_key("customer", key_concurrency=1)
topic.schedule("nightly", {"task": "order"}, every=600)
topic.unschedule("kept")
topic.unsubscribe("billing")

@asp.task(asp.topic(TOPIC, subscription="billing", max_deliveries=8))
async def order(seat: int):
    note("order")

sp.task(topic.subscribe("audit"), name="order")(lambda: note("audit"))
"""


@pytest.mark.slow
def test_check_reads_subscriptions_and_declares_nothing(shop: Shop, capfd: Capture) -> None:
    shop.topic.subscribe("billing")
    shop.topic.schedule("kept", 0, every=600)
    shop.enqueue("order", "seven")
    before = exported(shop)
    exit_code, report, errors = check(shop, capfd, DECLARING)
    assert exit_code == 1, errors
    assert "(subscription audit): 0 unfinished jobs" in report
    assert "(subscription billing): 1 unfinished job" in report
    assert exported(shop) == before


@pytest.mark.slow
@pytest.mark.parametrize(
    ("ending", "problem"),
    [
        ("sp.run_workers()", "The program starts its workers"),
        ("with sp.running_workers(): time.sleep(600)", "The program starts its workers"),
        ("raise SystemExit(0)", "It fails to load"),
    ],
)
def test_check_of_a_program_that_does_not_finish_its_import_exits_with_2(
    shop: Shop, capfd: Capture, ending: str, problem: str
) -> None:
    job = shop.enqueue("order", 1, "EUR")
    exit_code, report, errors = check(shop, capfd, f"{NEW_CODE}\n{ending}")
    assert (exit_code, report, job.status().attempts) == (2, "", 0)
    assert f"Cannot check shop: {problem}" in errors


@pytest.mark.slow
def test_check_without_the_scope_for_one_topic_checks_the_others_and_exits_with_2(
    shop: Shop, capfd: Capture, nodes: list[NodeProcess]
) -> None:
    key = create_key(nodes[0], f"queue:read:{shop.topic.name}")
    shop.enqueue("order", 1, "EUR")
    program = f"{NEW_CODE}\nsp.task('closed')(note)"
    exit_code, report, errors = check(shop, capfd, program, SIMPUL_KEY=str(key))
    assert (exit_code, "1 unfinished job" in report, "fits" in report) == (2, True, False)
    assert "Cannot check closed:" in errors
    assert "queue:read" in errors


@pytest.mark.slow
def test_check_of_an_unreachable_cluster_exits_with_2(shop: Shop, capfd: Capture) -> None:
    program = NEW_CODE.replace("timeout=60", "timeout=0.2")
    exit_code, report, errors = check(shop, capfd, program, SIMPUL_URL=f"http://127.0.0.1:{free_port()}")
    assert (exit_code, report) == (2, "")
    assert f"Cannot check {shop.topic.name}:" in errors


@pytest.mark.slow
def test_check_says_which_calls_and_topics_it_cannot_judge(shop: Shop, capfd: Capture, name: Callable[[], str]) -> None:
    shop.enqueue("anything")
    events = name()
    exit_code, report, _ = check(
        shop, capfd, f"{NEW_CODE}\nsp.fallback_task(TOPIC)(note)\nsp.topic({events!r}).worker()(note)"
    )
    assert exit_code == 0
    assert "not checked: 1 call for the fallback task" in report
    assert f"{events}: not checked" in report


def test_misfits_with_ever_new_reasons_are_counted_in_a_bounded_report() -> None:
    counts = MisfitCounts()
    for number in range(1000):
        counts.add("job", "order", "id", f"arguments of order do not fit: seat: {number} is no seat")
        counts.add("job", f"task-{number}", "id", "unknown task")
    lines = counts.lines()
    assert lines[0].startswith("1000 jobs of order")
    assert (len(lines), lines[-1]) == (201, "801 jobs with further problems")
