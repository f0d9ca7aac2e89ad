"""`--burst`: a worker exits when it has run all that is due, and never takes an error for an empty queue."""

import pytest

from simpul_server.access.credential import Credential
from tests.client.worker.program.shop import Shop, log_at_exit
from tests.harness.support import NodeProcess, free_port

pytestmark = pytest.mark.slow

PROGRAM = """
sp = Simpul(timeout=60)
here = sp.task(TOPIC, name="note")(note)
elsewhere = sp.task(f"{TOPIC}-other", name="note")(note)

@sp.task(TOPIC)
def saga():
    current_job().on_failure("undo", here.call("cleanup"))
    current_job().child("child", elsewhere.call("child"))
    note("parent")
    raise Reject("no stock")

@sp.task(TOPIC)
def nap():
    current_job().sleep("nap", 600)
"""


@pytest.mark.parametrize("options", ["", "--processes 2"])
def test_burst_runs_children_parents_and_cleanups(shop: Shop, options: str) -> None:
    shop.enqueue("saga")
    log_at_exit(shop.start(PROGRAM, f"--burst {options}"))
    status = shop.topic.status()
    assert (shop.ledger(), status.inflight, status.dead) == (["child", "parent", "cleanup"], 0, 1)


@pytest.mark.parametrize("setting", ["rate", "key_rate"])
def test_burst_waits_for_jobs_that_a_rate_holds_back(shop: Shop, setting: str) -> None:
    shop.topic.configure(per=1.5, **{setting: 2})
    for letter in "abcd":
        shop.enqueue("note", letter, key="customer")
    log_at_exit(shop.start(PROGRAM, "--burst"))
    assert shop.ledger() == list("abcd")


def test_burst_counts_the_jobs_that_it_leaves(shop: Shop) -> None:
    for _ in range(4):
        shop.enqueue("note", "of another worker", key="customer")
    shop.topic.consume(visibility=600)
    shop.enqueue("nap")
    shop.enqueue("note", "later", delay=600)
    paused = shop.sp.topic(f"{shop.topic.name}-other")
    shop.sp.enqueue(paused, "note", ["paused"])
    paused.pause()
    log = log_at_exit(shop.python(f"{PROGRAM}\nsp.run_workers(burst=True)", "shop.py"))
    assert "1 in paused topics, 2 delayed or suspended, 1 with other workers, 3 behind other jobs" in log
    assert not shop.ledger()


LATE_RESPONSE = """
call = AsyncSimpul._call

async def delay_deliveries(self, request, **options):
    reply = await call(self, request, **options)
    if request.path == "/queue/consume" and b"late" in reply.body:
        await asyncio.sleep(1.5)
    return reply

AsyncSimpul._call = delay_deliveries
"""


def test_burst_waits_for_a_delivery_whose_response_is_in_flight(shop: Shop) -> None:
    for effect in ("first", "late"):
        shop.enqueue("note", effect)
    log_at_exit(shop.start(PROGRAM + LATE_RESPONSE, "--burst"))
    assert shop.ledger() == ["first", "late"]


def test_burst_exits_with_1_without_a_node(shop: Shop) -> None:
    impatient = "from simpul.worker.stopping import burst\nburst.OUTAGE_S = burst._REQUEST_TIMEOUT_S = 0.1"
    log = log_at_exit(shop.start(PROGRAM + impatient, f"--burst --url 127.0.0.1:{free_port()}"), 1)
    assert "gives up" in log
    assert "Traceback" not in log


WITH_OUTBOX = """
from sqlalchemy import MetaData, create_engine
from simpul.sqlalchemy import Outbox

engine, metadata = create_engine("sqlite:///shop.sqlite3"), MetaData()
outbox = Outbox(sp, engine, metadata)
metadata.create_all(engine)
"""


@pytest.mark.parametrize("missing", ["read", "consume", "publish"])
def test_burst_runs_no_job_if_the_key_lacks_a_scope(shop: Shop, nodes: list[NodeProcess], missing: str) -> None:
    key, other = Credential.make(), f"{shop.topic.name}-other"
    scopes = [f"queue:{verb}:{other if verb == missing else 'name'}" for verb in ("read", "consume", "publish")]
    nodes[0].ok("/access/create-key", digest=key.digest.hex(), name=key.key_id, allow=scopes)
    shop.sp.enqueue(other, "note", ["ran"])
    program = PROGRAM + WITH_OUTBOX if missing == "publish" else PROGRAM
    log = log_at_exit(shop.start(program, "--burst", SIMPUL_KEY=str(key)), 1)
    assert f"no scope queue:{missing}" in log.splitlines()[-1]
    assert not shop.ledger()
