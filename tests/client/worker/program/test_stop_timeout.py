"""`--stop-timeout`: a deploy costs a running job neither an attempt nor a finished step."""

import pytest
from simpul import JobFailed, Simpul

from tests.client.worker.program.shop import Shop, log_at_exit
from tests.harness.support import DEADLINE_S, NodeProcess

pytestmark = [pytest.mark.slow, pytest.mark.asyncio_internals]

# The worker of deploy n is stopped inside step n. That step hangs, or with FINISHES ends just after the stop timeout.
SAGA = """
import anyio
from simpul.worker.stopping import stop_timeout

KIND, DEPLOY, FINISHES = os.environ["KIND"], int(os.environ["DEPLOY"]), os.environ["STEP"] == "finishes"
stop_timeout.UNWIND_S = 60 if FINISHES or KIND == "async" else 0.2
stop_timeout.REQUEUE_S = 600
sp = (Simpul if KIND == "blocking" else AsyncSimpul)(timeout=60)
topic = sp.topic(TOPIC, max_deliveries=1, visibility=600)

def is_held(number):
    job = current_job()
    return number == DEPLOY and not (FINISHES and not job.is_cancelled and job._attempt.is_past_stop_timeout)

def charge(number):
    note(f"begin {number} in {DEPLOY}")
    while is_held(number):
        time.sleep(0.01)
    note(f"charge {number}")

async def charge_async(number):
    if KIND != "async":
        return await (asyncio.to_thread if KIND == "to_thread" else anyio.to_thread.run_sync)(charge, number)
    note(f"begin {number} in {DEPLOY}")
    while is_held(number):
        await asyncio.sleep(0.01)
    note(f"charge {number}")

if KIND == "blocking":
    refund = sp.task(topic, name="refund")(lambda: note("refund"))

    @sp.task(topic)
    def saga(steps):
        current_job().on_failure("refund", refund.call())
        try:
            with sp.lock(f"{TOPIC}-{DEPLOY}", ttl=600, shared=True):
                for number in range(steps):
                    current_job().step(f"charge {number}", charge, number)
        except Exception:
            note("refund")
else:
    @sp.task(topic)
    async def refund():
        note("refund")

    @sp.task(topic)
    async def saga(steps):
        await current_job().aon_failure("refund", refund.call())
        try:
            async with sp.lock(f"{TOPIC}-{DEPLOY}", ttl=600, shared=True):
                for number in range(steps):
                    await current_job().astep(f"charge {number}", charge_async, number)
        except Exception:
            note("refund")
"""
DEPLOYS = [
    # kind, options, the step; then the job's state, and whether its lock is still held
    ("async", "", "hangs", "ready", False),
    ("async", "--processes 1", "hangs", "ready", False),
    ("blocking", "", "hangs", "delayed", True),
    ("blocking", "", "finishes", "ready", False),
    ("blocking", "--processes 1", "hangs", "ready", True),
    ("blocking", "--processes 1", "finishes", "ready", False),
    ("to_thread", "", "hangs", "delayed", True),
    ("to_thread", "", "finishes", "ready", False),
    ("to_thread", "--processes 1", "hangs", "ready", True),
    ("anyio", "", "hangs", "delayed", True),
]


@pytest.mark.release
def test_saga_with_one_attempt_survives_ten_deploys(shop: Shop, nodes: list[NodeProcess]) -> None:
    job = shop.enqueue("saga", len(DEPLOYS))
    for number, (kind, options, step, state, is_locked) in enumerate(DEPLOYS):
        worker = shop.start(SAGA, f"--stop-timeout 10ms {options}", KIND=kind, DEPLOY=str(number), STEP=step)
        shop.wait_for(f"begin {number} in {number}")
        worker.terminate()
        log = log_at_exit(worker)
        assert "requeued without using an attempt" in log
        assert "Traceback" not in log
        status = job.status()
        assert (status.state, status.attempts, len(status.steps)) == (state, 0, number + (step == "finishes")), number
        lock = nodes[0].post("/lock/acquire", {"resource": f"{shop.topic.name}-{number}", "owner": "t", "timeout": 0})
        assert bool(lock.json.get("granted")) != is_locked, number
        nodes[0].ok("/queue/kick", topic=shop.topic.name)
    shop.start(SAGA, "", KIND="blocking", DEPLOY="-1", STEP="hangs")
    job.result(DEADLINE_S)
    effects = [effect for effect in shop.ledger() if not effect.startswith("begin")]
    assert effects == [f"charge {number}" for number in range(len(DEPLOYS))]


CANCELLED = """
from simpul.worker.stopping import stop_timeout

stop_timeout.UNWIND_S = 0
stop_timeout.REQUEUE_S = 600
sp = Simpul(timeout=60)

@sp.task(sp.topic(TOPIC, visibility=600))
def hang():
    while True:
        note(f"cancelled: {current_job().is_cancelled}")
        time.sleep(0.05)
"""


def test_cancelled_job_does_not_end_before_its_thread(shop: Shop) -> None:
    job, worker = shop.enqueue("hang"), shop.start(CANCELLED, "", SIMPUL_WORKER_STOP_TIMEOUT="0")
    shop.wait_for("cancelled: False")
    job.cancel()
    shop.wait_for("cancelled: True")
    worker.terminate()
    log_at_exit(worker)
    assert job.status().state == "inflight"


SWALLOWING = """
from contextlib import suppress
from datetime import timedelta
from simpul.worker.stopping import stop_timeout

stop_timeout.UNWIND_S = 60
sp = AsyncSimpul(timeout=60)

@sp.task(TOPIC)
async def swallow():
    note("begun")
    with suppress(asyncio.CancelledError):
        await asyncio.Future()

asyncio.run(sp.run_workers(stop_timeout=timedelta(0)))
note("returned")
"""


def test_run_workers_returns_and_requeues_a_job_that_swallows_its_cancellation(shop: Shop) -> None:
    job, worker = shop.enqueue("swallow"), shop.python(SWALLOWING, "shop.py")
    shop.wait_for("begun")
    worker.terminate()
    log_at_exit(worker)
    assert (job.status().state, job.status().attempts, shop.ledger()) == ("ready", 0, ["begun", "returned"])


@pytest.mark.parametrize("value", [-1, "25", float("nan")])
def test_invalid_stop_timeout_is_refused(sp: Simpul, value: float) -> None:
    with pytest.raises((TypeError, ValueError), match="seconds"):
        sp.run_workers(stop_timeout=value)


def test_error_of_a_timed_out_last_delivery_names_the_stop_timeout(shop: Shop) -> None:
    shop.topic.configure(max_deliveries=1)
    job = shop.enqueue("any")
    shop.topic.consume(visibility=0.1)
    with pytest.raises(JobFailed, match=r"the worker vanished .* --stop-timeout"):
        job.result(DEADLINE_S)
