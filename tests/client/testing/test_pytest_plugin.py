"""The fixture `simpul`, in test suites of users."""

import re
import signal
import subprocess
import sys
from importlib.metadata import PackageNotFoundError
from pathlib import Path

import pytest
from simpul.testing import server

from tests.harness.support import RedisServer, wait_until

pytest_plugins = "pytester"

SHOP = """
from simpul import AsyncSimpul, Simpul, current_job

sp, asp = Simpul("http://production:8001"), AsyncSimpul("http://production:8001")

@sp.task("sums", keep=60)
def double(number: int) -> int:
    current_job().progress("half")
    return 2 * number

@sp.topic("orders", max_deliveries=3).worker
def handle(message):
    sp.topic("mails").publish(message.data["to"])

@asp.topic("mails").worker()
async def send(message):
    await asp.put("last", message.data)
"""
TESTS = """
import asyncio, pytest, shop
from shop import asp
from simpul import LockLost, Retry

@pytest.mark.parametrize("to", ["ada", "bob"])
def test_an_order_is_confirmed(simpul, to):
    assert simpul.get("last") is None, "nothing is left of the other test"
    shop.sp.topic("orders").publish({"to": to})
    assert simpul.messages("orders") == [{"to": to}]
    assert simpul.drain() == 2
    assert simpul.get("last") == to

def test_tasks_are_run(simpul):
    job = shop.double.enqueue(21)
    assert simpul.drain() == 1
    assert (job.result(wait=0), job.status().progress) == (42, "half")

def test_a_worker_fails(simpul):
    shop.sp.topic("orders").publish({})
    with pytest.raises(KeyError, match="to"):
        simpul.drain()
    assert simpul.topic("orders").status().settings["max_deliveries"] == 3, "as declared, in each test"
    simpul.topic("orders").configure(max_deliveries=2)
    simpul.drain(retry=True)
    assert simpul.messages("orders", "dead") == [{}]

def test_refusals_and_answers_have_the_names_of_the_program(simpul):
    with simpul.locks("{a}:1", "{a}:2") as held, pytest.raises(shop_error(), match="^{a}:1 is held") as refused:
        assert set(held.tokens) == {"{a}:1", "{a}:2"}
        simpul.lock("{a}:1", wait=0, owner="late").acquire()
    assert refused.value.resource == "{a}:1"
    with simpul.atomic() as group:
        group.publish("{a}:mail", 1, key="k")
        group.put("{a}:state", 2)
    assert (simpul.messages("{a}:mail"), simpul.get("{a}:state")) == ([1], 2)

@asp.topic("prints").worker()
async def print_it(message):
    if message.data == "later" and message.attempt == 1:
        raise Retry(60)
    if message.data != "later":
        raise OSError("no paper")

def test_drain_goes_on_without_pauses_and_keeps_what_a_worker_raised(simpul):
    topic = simpul.topic("prints")
    topic.publish("page")
    topic.publish("later")
    assert simpul.drain(retry=True) == 7
    assert [(one.attempts, one.error) for one in topic.peek("dead")] == [(5, "OSError: no paper")]
    assert topic.status().dead == 1
    topic.configure(max_deliveries=1, dead_letter_topic="unprinted")
    topic.publish("poster")
    simpul.drain(retry=True)
    assert simpul.messages("unprinted") == ["page", "poster"]

def test_a_lock_that_is_taken_away_is_lost_at_once(simpul):
    with pytest.raises(LockLost, match="job: the test took it away"), shop.sp.lock("job") as held:
        simpul.lose("job")
        assert held.lost.is_set()
        held.check()

    async def work():
        async with asp.lock("job"):
            simpul.lose("job", "a fire")
            await asyncio.Event().wait()  # until it is cancelled

    with pytest.raises(LockLost, match="job: a fire"):
        asyncio.run(work())

def shop_error():
    from simpul import LockHeld
    return LockHeld
"""


@pytest.fixture
def suite(pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch) -> pytest.Pytester:
    # These plugins take longer to load than the tests take to run.
    monkeypatch.setenv("PYTEST_ADDOPTS", "-p no:schemathesis -p no:hypothesispytest")
    pytester.makepyfile(shop=SHOP, test_shop=TESTS)
    return pytester


def test_each_test_has_a_clean_server_for_all_clients_of_the_process(
    suite: pytest.Pytester, urls: list[str], redis: RedisServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SIMPUL_TEST_URL", urls[0])
    monkeypatch.setenv("SIMPUL_URL", "http://production:8001")
    suite.runpytest_subprocess("-n", "2").assert_outcomes(passed=7)
    with redis.client() as client:
        left = [key for key in client.scan_iter(count=1000) if re.search(rb"\.(orders|mails|prints|last|\{a\})", key)]
    assert left == [], "others may use this server, too"


FORGETFUL = """
import os, subprocess, sys
import pytest, shop
from simpul import Simpul, SimpulError

def test_without_the_fixture():
    for client in (shop.sp, Simpul()):
        with pytest.raises(SimpulError, match="Nothing was sent to http://production:8001.* fixture `simpul`"):
            client.topic("orders").publish({})
    program = "import shop; shop.sp.topic('orders').publish({})"
    done = subprocess.run([sys.executable, "-c", program], stderr=subprocess.PIPE, text=True)
    assert "Nothing was sent to http://production:8001" in done.stderr

@pytest.mark.simpul_real
def test_that_wants_the_real_one():
    assert Simpul(os.environ["REAL_URL"]).topic("orders").status().ready == 0

def test_with_the_fixture(simpul):
    assert shop.sp.topic("orders").publish({}).id
"""


@pytest.mark.slow
def test_a_test_that_forgets_the_fixture_reaches_no_other_server(
    suite: pytest.Pytester, urls: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SIMPUL_TEST_URL", urls[0])
    monkeypatch.setenv("SIMPUL_URL", "http://production:8001")
    monkeypatch.setenv("REAL_URL", urls[0])
    suite.makepyfile(test_forgetful=FORGETFUL)
    suite.runpytest_subprocess("test_forgetful.py", "--strict-markers").assert_outcomes(passed=3)


FIXTURES = """
import pytest, shop
from simpul import SimpulError
from simpul.testing.isolation import isolated

@pytest.fixture(scope="session")
def catalog():
    shop.sp.put("catalog", 1)
    yield
    assert shop.sp.invalidate("catalog") == 1

@pytest.fixture(scope="module")
def price(catalog):
    return shop.sp.get("catalog", strong=True)

@pytest.fixture
def cart():
    shop.sp.put("cart", 2)
    yield
    assert shop.sp.invalidate("cart") == 1

@pytest.fixture(scope="class")
def own_namespace():
    with isolated():
        yield

def test_without_the_fixture(price):
    assert price == 1
    with pytest.raises(SimpulError, match="Nothing was sent to http://production"):
        shop.sp.get("catalog")

class TestInOwnNamespace:
    def test_it_outlasts_the_setup(self, own_namespace):
        assert shop.sp.increment("own") == 1

def test_named_before_simpul(cart, catalog, simpul):
    assert simpul.get_many(["cart", "catalog", "own"], strong=True) == {"cart": 2}
"""


@pytest.mark.slow
def test_other_fixtures_of_any_scope_use_the_test_server(
    suite: pytest.Pytester, urls: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SIMPUL_TEST_URL", urls[0])
    suite.makepyfile(test_fixtures=FIXTURES)
    suite.runpytest_subprocess("test_fixtures.py").assert_outcomes(passed=3)


@pytest.mark.slow
def test_publish_at_import_time_gets_an_explanation(
    suite: pytest.Pytester, urls: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SIMPUL_URL", urls[0])
    suite.makepyfile(test_hasty="from simpul import Simpul\nSimpul().topic('hasty').publish(1)\ndef test(): pass")
    done = suite.runpytest_subprocess("test_hasty.py")
    done.assert_outcomes(errors=1)
    done.stdout.fnmatch_lines("*Nothing was sent to *: this is a test, or a module that a test imports.*")
    suite.makeini("[pytest]\nsimpul_real = true")
    suite.runpytest_subprocess("test_hasty.py").assert_outcomes(passed=1)


@pytest.mark.slow
def test_a_server_that_does_not_answer_is_asked_once(suite: pytest.Pytester, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SIMPUL_TEST_URL", "http://127.0.0.1:1")
    done = suite.runpytest_subprocess()
    done.assert_outcomes(errors=7)
    done.stdout.fnmatch_lines("*SIMPUL_TEST_URL is http://127.0.0.1:1. No node responds*")


@pytest.mark.slow
def test_a_server_is_started_when_none_is_named_and_ends_however_the_tests_end(
    suite: pytest.Pytester, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("SIMPUL_TEST_URL", raising=False)
    suite.makepyfile(test_long="def test_long(simpul):\n    print('ready', flush=True)\n    input()\n")
    command = [sys.executable, "-m", "pytest", "-s", "test_long.py"]
    monkeypatch.setenv("TMPDIR", str(suite.mkdir("temp")))
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, cwd=suite.path) as tests:
        assert tests.stdout
        while "ready" not in tests.stdout.readline():
            assert tests.poll() is None
        folder = str(suite.path / "temp")
        assert _processes_of(folder)
        tests.send_signal(signal.SIGKILL)
        wait_until(lambda: not _processes_of(folder), "the end of the server")


PATIENT = """
import asyncio, time
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
import pytest
from simpul import AsyncSimpul, LockHeld, LockLost, Retry
from simpul.lock.lock_admin import list_locks, locks_page

def is_real_time(simpul):
    return datetime.now(UTC) - timedelta(seconds=1) < simpul.now() < datetime.now(UTC) + timedelta(seconds=1)

def test_a_debounced_job_runs_once_with_the_last_arguments(simpul):
    @simpul.task("index", name="reindex", keep=600)
    def reindex(version: int) -> int:
        return version

    debounced = reindex.options(key="k", coalesce=True, delay=600, max_delay=6000)
    first = debounced.enqueue(1)
    simpul.advance(400)
    debounced.enqueue(2)
    simpul.advance(400)
    assert simpul.drain() == 0
    simpul.advance(201)
    assert (simpul.drain(), first.result(wait=0)) == (1, 2)

def test_time_passes(simpul):
    orders, mails = simpul.topic("orders"), simpul.topic("mails")
    orders.publish("late", delay=60)
    mails.schedule("every hour", "news", every=3600)
    simpul.put("price", 5, ttl=30)
    with simpul.lock("long", ttl=7200) as long:
        short = simpul.lock("short", ttl=30).acquire()
        assert simpul.messages("orders", "ready") == []
        simpul.advance(timedelta(hours=1))
        assert (simpul.messages("orders", "ready"), simpul.messages("mails", "ready")) == (["late"], ["news"])
        assert simpul.get("price") is None
        with simpul.lock("short", wait=0, owner="another"), pytest.raises(LockLost, match="not renewed in time"):
            short.check()
        long.check()
        with pytest.raises(LockHeld):
            simpul.lock("long", wait=0, owner="another").acquire()

@pytest.mark.parametrize("again", range(2))
def test_each_test_begins_with_the_real_time(simpul, again):
    assert is_real_time(simpul)
    reports = simpul.topic("reports")
    tick = reports.schedule("nightly", "sales", cron=f"30 {datetime.now(UTC).hour} * * *", time_zone="Asia/Jakarta")[0]
    assert timedelta() < tick - datetime.now(UTC) <= timedelta(days=1)
    simpul.lock("stock", ttl=60).acquire()
    simpul.advance(to=tick - timedelta(minutes=1))
    assert simpul.messages("reports") == []
    simpul.lock("stock", wait=0).acquire()
    simpul.put("price", 5, ttl=30)
    simpul.advance(to=tick)
    assert timedelta() <= simpul.now() - tick < timedelta(seconds=60)
    assert [(one.scheduled_at, one.data) for one in reports.consume()] == [(tick, "sales")]
    assert simpul.get("price") is None
    with pytest.raises(ValueError, match="in the past"):
        simpul.advance(to=tick)

def test_a_message_that_fails_is_tried_after_its_pauses(simpul):
    asp, times = AsyncSimpul(), {"page": [], "busy": [], "news": []}

    @simpul.topic("prints", backoff=10).worker
    def print_it(message):
        times[message.data].append(simpul.now())
        raise Retry(600) if message.data == "busy" else OSError("no paper")

    @asp.topic("mails", max_deliveries=3).worker
    async def send(message):
        times[message.data].append(simpul.now())
        raise OSError("no network")

    expected = ("prints", "page", [10, 20, 40, 80]), ("prints", "busy", [600] * 4), ("mails", "news", [1, 2])
    for topic, data, pauses in expected:
        simpul.topic(topic).publish(data)
        began_at = time.monotonic()
        assert simpul.drain(pauses=True) == len(pauses) + 1
        real_s = time.monotonic() - began_at
        waited = [(later - sooner).total_seconds() for sooner, later in zip(times[data], times[data][1:])]
        assert all(0.75 * pause <= took <= 1.25 * pause + real_s for pause, took in zip(pauses, waited)), waited
        assert data in simpul.messages(topic, "dead")

def test_drain_declares_the_schedules_of_tasks(simpul):
    ticks = []
    simpul.task("reports", name="report", every=86400)(lambda: ticks.append(1))
    assert simpul.drain() == 0
    simpul.advance(to=simpul.topic("reports").schedules()[0].next_at)
    assert (simpul.drain(), ticks) == (1, [1])

def test_adrain_runs_async_tasks_in_the_loop_of_the_test(simpul):
    from simpul import AsyncSimpul
    asp, loops = AsyncSimpul(), []
    plain = simpul.task("plain", name="plain")(lambda: asyncio.run(asyncio.sleep(0)))

    @asp.task("loops")
    async def flaky():
        loops.append(asyncio.get_running_loop())
        if len(loops) < 3:
            raise OSError("not yet")
        await asp.enqueue(plain.topic, plain.name)

    async def test():
        async with asp:
            await flaky.enqueue()
            with pytest.raises(OSError, match="not yet"):
                await simpul.adrain()
            assert (await simpul.adrain(pauses=True), loops) == (3, [asyncio.get_running_loop()] * 3)

    asyncio.run(test())
    asp._workers.clear()

def test_workers_of_another_test_are_gone(simpul):
    simpul.topic("prints").publish("page")
    assert simpul.drain() == 0

def test_all_missed_ticks_are_published(simpul):
    topic = simpul.topic("minutes")
    first = topic.schedule("n", 1, every=60, missed="all")[0]
    simpul.advance(to=first + timedelta(days=2))
    assert topic.status().ready == 2881

def test_a_lease_that_is_over_is_lost_at_once(simpul):
    losses = []
    with pytest.raises(LockLost), simpul.lock("l", ttl=30, on_lost=lambda _: losses.append(simpul.now())) as held:
        simpul.advance(31)
        seen = held.lost.is_set(), len(losses)
    assert seen == (True, 1)

    async def work(goes_on):
        async with AsyncSimpul() as asp:
            with pytest.raises(LockLost):
                async with asp.lock("l", ttl=30):
                    simpul.advance(31)
                    if goes_on:
                        await asyncio.sleep(0)
                        pytest.fail("it was not cancelled")
            await asyncio.sleep(0)  # nothing is cancelled after the block

    asyncio.run(work(True))
    asyncio.run(work(False))

def test_a_waiter_gets_a_lease_that_it_can_use(simpul):
    simpul.lock("l", ttl=100, max_hold=100, owner="another").acquire()
    with ThreadPoolExecutor() as threads:
        waiter = threads.submit(simpul.lock("l", ttl=300, wait=200).acquire)
        while not locks_page(simpul._call(list_locks('l', None)).body).locks[0].waiter_count:
            time.sleep(0.01)
        simpul.advance(250)
        waiter.result().check()
        waiter.result().release()

def test_mistakes_are_explained_before_anything_moves(simpul):
    tomorrow = datetime.now() + timedelta(days=1)
    for arguments, advice in [
        ({"to": tomorrow}, "has no time zone"),
        ({"to": tomorrow.date()}, "is not a datetime"),
        ({"to": 1_000_000_000}, "only moves forward"),
        ({"seconds": tomorrow}, "advance.to="),
        ({"seconds": 1e12}, "100 years"),
        ({"seconds": float("inf")}, "100 years"),
    ]:
        with pytest.raises((TypeError, ValueError), match=advice):
            simpul.advance(**arguments)
    assert is_real_time(simpul)
"""


@pytest.mark.slow
def test_a_test_can_let_time_pass(suite: pytest.Pytester, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("SIMPUL_TEST_URL", raising=False)
    suite.makepyfile(test_patient=PATIENT)
    suite.runpytest_subprocess("test_patient.py").assert_outcomes(passed=12)


def test_the_time_of_a_server_that_others_use_stays_as_it_is(
    suite: pytest.Pytester, urls: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SIMPUL_TEST_URL", urls[0])
    suite.makepyfile(test_hasty="def test(simpul): simpul.advance(60)")
    done = suite.runpytest_subprocess("test_hasty.py")
    done.stdout.fnmatch_lines("*The time of this server cannot be moved.*")


def _processes_of(folder: str) -> list[str]:
    """Whose command names the folder, or that work in it."""
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        try:
            if folder in (process / "cmdline").read_text() or str((process / "cwd").readlink()).startswith(folder):
                found.append(process.name)
        except OSError:
            continue
    return found


def test_tests_that_do_not_use_it_do_not_pay_for_it(suite: pytest.Pytester) -> None:
    test = "import sys\ndef test_other():\n    assert not {'aiohttp', 'msgspec', 'simpul.api_types'} & set(sys.modules)"
    suite.makepyfile(test_other=test)
    suite.runpytest_subprocess("test_other.py").assert_outcomes(passed=1)


def test_plugin_loads_without_what_pytest_6_lacks(suite: pytest.Pytester) -> None:
    program = (
        "import pytest, sys\n"
        "del pytest.StashKey, pytest.MonkeyPatch, pytest.Parser, pytest.Config, pytest.FixtureDef\n"
        "sys.exit(pytest.main(['-p', 'simpul.pytest_plugin', '--disable-plugin-autoload', 'test_other.py']))"
    )
    suite.makepyfile(test_other="def test_other(tmp_path_factory): pass")
    suite.runpython_c(program).assert_outcomes(passed=1)


def test_without_the_service_the_message_says_how_to_install_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def absent(name: str) -> None:
        raise PackageNotFoundError(name)

    monkeypatch.setattr(server, "distribution", absent)
    with pytest.raises(server.NotStarted, match=r"\n    pip install \./client \./\n"), server.server(tmp_path):
        pytest.fail("there is nothing to start")


def test_a_frozen_program_is_not_started_again_as_its_own_server(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("sys.frozen", True, raising=False)
    monkeypatch.setattr("sys.executable", "false")
    with pytest.raises(server.NotStarted, match=r"frozen program.*SIMPUL_TEST_URL"), server.server(tmp_path):
        pytest.fail("there is nothing to start")


@pytest.mark.slow
def test_a_server_that_ends_at_its_start_is_not_waited_for(tmp_path: Path) -> None:
    (tmp_path / "data").write_text("a file where the server wants a folder")
    with pytest.raises(server.NotStarted, match=r"Directory .* is a file"), server.server(tmp_path):
        pytest.fail("it cannot start")


SURVIVING_FORK = """
import multiprocessing, pathlib, time
from simpul.testing.server import server

with server(pathlib.Path.cwd()):
    fork = multiprocessing.get_context("fork").Process(target=time.sleep, args=[90], daemon=True)
    fork.start()
assert fork.is_alive()
"""


@pytest.mark.slow
def test_server_stops_while_a_fork_of_the_tests_still_runs(tmp_path: Path) -> None:
    subprocess.run([sys.executable, "-c", SURVIVING_FORK], cwd=tmp_path, check=True)
