"""The program of the page on payments, on PostgreSQL and under faults. A ledger of its providers is the judge."""

import os
import shlex
import signal
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any

import httpx2
import pytest
import sqlalchemy
from simpul import Simpul
from simpul.testing.server import server

from tests.harness.databases.postgres import postgres_server
from tests.harness.manual_pages import page
from tests.harness.support import DEADLINE_S, free_port, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.timeout(600)]
PROGRAM, CHECK, WORK = page("docs/guide/payments.md").blocks
SIGNATURE = "def check_out(order: str)"
PROVIDERS = '''
"""Records each call. They ignore no repeats, so the test sees which calls need their idempotency keys."""
import os, signal
from simpul import Reject
from sqlalchemy import NullPool, create_engine, text

engine = create_engine(os.environ["DATABASE_URL"], poolclass=NullPool)

def record(entry):
    with engine.begin() as connection:
        connection.execute(text("INSERT INTO ledger (entry) VALUES (:entry)"), {"entry": entry})
        return connection.scalar(text("SELECT count(*) FROM ledger WHERE entry = :entry"), {"entry": entry})

def ship(order):
    if order == "undeliverable":
        raise Reject("no such address")
    if record(f"ship {order}") == 1 and order == "killed":
        os.kill(os.getpid(), signal.SIGKILL)

def refund(payment):
    record(f"refund {payment}")

def mail_receipt(order):
    record(f"receipt {order}")
'''


class Shop:
    def __init__(self, folder: Path, url: str, sp: Simpul, port: int) -> None:
        self.folder, self.url, self.sp = folder, url, sp
        database = f"postgresql+psycopg2://postgres@127.0.0.1:{port}/postgres"
        self._engine = sqlalchemy.create_engine(database, poolclass=sqlalchemy.NullPool)
        inherited = {name: value for name, value in os.environ.items() if not name.startswith("SIMPUL_")}
        self._env = inherited | {"DATABASE_URL": database, "PYTHONDONTWRITEBYTECODE": "1"}

    def deploy(self, signature: str = SIGNATURE) -> None:
        assert SIGNATURE in PROGRAM.text
        (self.folder / PROGRAM.file).write_text(PROGRAM.text.replace(SIGNATURE, signature))

    @contextmanager
    def running(self, *words: str, url: str | None = None, **options: Any) -> Iterator[subprocess.Popen[str]]:
        env = self._env | {"SIMPUL_URL": url or self.url}
        with subprocess.Popen([sys.executable, *words], cwd=self.folder, env=env, text=True, **options) as process:
            try:
                yield process
            finally:
                process.kill()

    def call(self, *calls: str) -> None:
        """Runs functions of the program, as its web server would."""
        with self.running("-c", "\n".join(["from shop import *", *calls])) as process:
            assert process.wait() == 0

    def check(self) -> tuple[int, str]:
        with self.running("-m", *shlex.split(CHECK.text), stdout=subprocess.PIPE) as process:
            output, _ = process.communicate()
            return process.returncode, output

    def worker(self) -> Any:
        return self.running("-m", *shlex.split(WORK.text))

    def sql(self, statement: str) -> list[Any]:
        with self._engine.begin() as connection:
            result = connection.exec_driver_sql(statement)
            return list(result.scalars()) if result.returns_rows else []

    def ledger(self) -> Counter[str]:
        return Counter(self.sql("SELECT entry FROM ledger"))

    def wait_for_entries(self, *entries: str) -> None:
        wait_until(lambda: set(entries) <= set(self.ledger()), ", ".join(entries))

    def advance(self, seconds: int) -> None:
        httpx2.post(
            f"{self.url}/test/advance", json={"ms": 1000 * seconds}, timeout=DEADLINE_S, trust_env=False
        ).raise_for_status()

    def steps(self, order: str) -> Any:
        return self.sp.job("checkouts", order).status().steps


@pytest.fixture
def shop(tmp_path: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Shop]:
    with (
        server(tmp_path_factory.mktemp("node")) as url,
        Simpul(url, timeout=DEADLINE_S) as sp,
        postgres_server() as port,
    ):
        shop = Shop(tmp_path, url, sp, port)
        (tmp_path / "providers.py").write_text(PROVIDERS)
        shop.sql("CREATE TABLE ledger (entry text)")
        shop.deploy()
        yield shop


def pay_during_an_outage(shop: Shop, order: str) -> None:
    """The web server reaches no node, and is killed after its commit."""
    webhook = f"import shop; shop.on_payment({order!r}, 'pay-{order}')"
    with shop.running("-c", webhook, url=f"http://127.0.0.1:{free_port()}"):
        wait_until(lambda: f"pay-{order}" in shop.sql("SELECT outcome FROM orders"), "the commit")
    assert shop.steps(order)["paid"] == "waiting"


def is_postponed_after_shipping(shop: Shop, order: str) -> bool:
    """An attempt that has failed is counted, and one that was postponed is not."""
    status = shop.sp.job("checkouts", order).status()
    return "ship" in status.steps and (status.state, status.attempts) == ("delayed", 0)


def test_each_payment_is_shipped_or_refunded_but_never_both(shop: Shop) -> None:
    orders = ["outage", "paused", "stopped", "killed", "twice", "undeliverable", "cancelled", "just in time", "unpaid"]
    shop.call("metadata.create_all(engine)", *(f"place_order({order!r})" for order in orders))
    with shop.worker() as worker:
        wait_until(lambda: all(shop.steps(order).get("paid") == "waiting" for order in orders), "the waits")
        worker.terminate()
        assert worker.wait() == 0

    shop.deploy("def check_out(order: str, currency: str)")
    code, output = shop.check()
    assert (code, "9 jobs of check_out" in output, "currency" in output) == (1, True, True)
    shop.deploy('def check_out(order: str, currency: str = "EUR")')
    assert (shop.check()[0], shop.ledger()) == (0, {})

    pay_during_an_outage(shop, "outage")
    with shop.worker() as worker:
        shop.wait_for_entries("receipt outage")
        for topic in ("checkouts", "receipts"):  # or the kill could interrupt this order, too
            wait_until(lambda topic=topic: not shop.sp.topic(topic).status().inflight, "the acks")
        shop.call("on_payment('killed', 'pay-killed')")
        assert worker.wait() == -signal.SIGKILL
    assert "ship" not in shop.steps("killed")
    shop.advance(61)  # the visibility timeout

    with shop.worker() as worker:
        shop.wait_for_entries("receipt killed")
        shop.sp.topic("receipts").pause()
        shop.call("on_payment('paused', 'pay-paused')", "on_payment('stopped', 'pay-stopped')")
        for order in ("paused", "stopped"):
            wait_until(partial(is_postponed_after_shipping, shop, order), "the refusal of the receipt")
        shop.sp.job("checkouts", "stopped").cancel()  # after the point of no return
        wait_until(lambda: shop.sp.job("checkouts", "stopped").status().state == "cancelled", "the cancellation")
        assert "receipt paused" not in shop.ledger()
        shop.sp.topic("receipts").resume()

        shop.sp.job("checkouts", "cancelled").cancel()
        wait_until(lambda: shop.sql("SELECT outcome FROM orders WHERE id = 'cancelled'") == ["unpaid"], "the cleanup")
        shop.call(
            "on_payment('outage', 'pay-outage')",  # repeated after the job's end
            "on_payment('twice', 'pay-first')",
            "on_payment('twice', 'pay-first')",
            "on_payment('twice', 'pay-second')",
            "on_payment('undeliverable', 'pay-undeliverable')",
            "on_payment('cancelled', 'pay-late')",
        )
        shop.wait_for_entries("receipt paused", "receipt twice", "refund pay-undeliverable")
        worker.terminate()
        assert worker.wait() == 0

    pay_during_an_outage(shop, "just in time")
    shop.advance(3600)
    with shop.worker():
        assert shop.sp.job("checkouts", "unpaid").result(wait=DEADLINE_S) == "not paid in time"
        shop.call("on_payment('unpaid', 'pay-expired')")
        shop.wait_for_entries("receipt just in time")
        wait_until(lambda: shop.sql("SELECT count(*) FROM simpul_outbox") == [0], "an empty outbox")

    shipped = ["outage", "paused", "killed", "twice", "just in time"]
    expected = Counter(f"{effect} {order}" for order in shipped for effect in ("ship", "receipt"))
    expected.update(f"refund pay-{payment}" for payment in ("second", "undeliverable", "late", "expired"))
    expected.update(["ship stopped"])
    expected.update(["ship killed"])  # the only repeated call
    assert shop.ledger() == expected
    assert [shop.sp.job("checkouts", order).result(wait=0) for order in shipped] == ["shipped"] * len(shipped)
