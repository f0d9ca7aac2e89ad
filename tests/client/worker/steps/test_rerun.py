"""Jobs that stored a wrong result are repaired with `Topic.rerun` and `simpul queue rerun`."""

import json
from collections import Counter
from datetime import UTC, datetime
from typing import Any

import pytest
from click.testing import CliRunner, Result
from simpul import Job, Reject, TaskCall, current_job
from simpul.cli.main import cli
from simpul.testing import SimpulFixture

from tests.client.worker import drained
from tests.client.worker.sample_jobs import start
from tests.harness.support import wait_until

pytestmark = pytest.mark.slow
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


class Shop:
    """A finished, a dead and a suspended job, which stored a wrong price before the fix."""

    def __init__(self, sp: SimpulFixture) -> None:
        self.price = -1
        self.paid_calls = Counter[str]()
        task = sp.task("orders", name="quote", keep=10**6)(self.quote)
        self.jobs: dict[str, Job[Any]] = {end: task.options(id=end).enqueue(end) for end in ("done", "dead", "waits")}
        self.jobs["done"].signal("approved")
        sp.drain()
        self.price = 5

    def quote(self, end: str) -> int:
        job = current_job()
        job.step("extract", self.paid_calls.update, [end])
        price = job.step("price", lambda: self.price)
        if end == "dead" and price < 0:
            raise Reject("negative price")
        job.wait_for("approved")
        return price


def test_rerun_repairs_jobs_without_repeating_earlier_steps(
    sp: SimpulFixture, caplog: pytest.LogCaptureFixture
) -> None:
    shop, topic = Shop(sp), sp.topic("orders")
    (newer,) = topic.rerun(["done"], step="price", stored_before=datetime(2020, 1, 1, tzinfo=UTC))
    assert newer.reason == "step_newer"
    outcomes = topic.rerun([*map(str, range(99)), *shop.jobs], step="price", drop_signals={"approved"})
    assert [job.reason for job in outcomes] == ["unknown"] * 99 + [None] * 3
    assert caplog.text.count("Rerun in") == caplog.text.count("skipped 99 job(s)") == 1
    sp.drain()
    assert all(job.signal("approved") for job in shop.jobs.values())
    sp.drain()
    assert [job.result(0) for job in shop.jobs.values()] == [5] * 3
    assert shop.paid_calls == dict.fromkeys(shop.jobs, 1)


def test_rerun_cancels_removed_children_and_starts_new_ones(sp: SimpulFixture) -> None:
    parts = sp.topic("parts")
    pack = sp.task(parts, name="pack", keep=10**6)(lambda: current_job().wait_for("go"))
    call: TaskCall = pack.call()
    parent = start(sp, lambda job: [job.step("price", int), job.child("pack", call)])
    sp.drain()
    (old,) = parts.peek("delayed")
    sp.topic("jobs").rerun([parent.id], step="price")
    wait_until(lambda: parts.find(old.id).state == "cancelled", "the cancellation of the old child")
    sp.drain()
    (new,) = parts.peek("delayed")
    sp.job("parts", new.id).signal("go", "new")
    sp.drain()
    assert parent.result(0) == [0, "new"]


def test_rerun_command_selects_by_search_or_id_and_explains_skips(sp: SimpulFixture, movable_url: str) -> None:
    def rerun(arguments: str) -> Result:
        return CliRunner().invoke(cli, f"queue rerun orders --url {movable_url} --step price {arguments}")

    shop = Shop(sp)
    assert [rerun(wrong).exit_code for wrong in ("", "--id a --search b", "--id a --state dead")] == [2] * 3
    assert rerun("--search nothing").exit_code == 1
    preview = rerun("--id done --id waits --dry-run")
    assert preview.stdout.splitlines() == [
        '[1/2] done: skipped (has_signals). Give --keep-signal or --drop-signal for "approved".',
        '[2/2] waits: would rerun "price", "approved"',
    ]
    assert (preview.exit_code, preview.stderr) == (1, "simpul: 1 job would run again; skipped: 1 has_signals\n")
    assert "3 step_newer" in rerun("--search quote --stored-before 2020-01-01").stderr
    assert json.loads(rerun("--search quote --state dead --json").stdout)["steps"] == ["price"]
    repaired = rerun("--search quote --keep-signal approved")
    assert repaired.exit_code == 0
    assert "2 jobs will run again; skipped: 1 step_missing" in repaired.stderr
    sp.drain()
    assert shop.jobs["done"].result(0) == 5


def test_find_command_shows_the_run_times_of_steps(sp: SimpulFixture, movable_url: str) -> None:
    Shop(sp)
    command = f"queue find orders done --url {movable_url}"
    run_ms = json.loads(CliRunner().invoke(cli, f"{command} --json").stdout)["run_ms"]
    assert list(run_ms) == ["extract", "price"]
    assert f'run times   "extract": {run_ms["extract"] / 1000:.3f} s\n' in CliRunner().invoke(cli, command).stdout
