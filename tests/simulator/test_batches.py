"""Tests that the table of all simulated runs is consistent."""

from functools import reduce
from itertools import pairwise
from pathlib import Path

from tests.simulator.batches import Batch, next_batch, read, totals, write
from tests.simulator.plan import Spec
from tests.simulator.run import RunResult
from tests.simulator.sweep import in_seed_order


def test_each_seed_stands_in_the_table_once() -> None:
    rows = read()
    assert all(row.last_seed - row.first_seed + 1 == row.runs for row in rows)
    assert all(row.first_seed == before.last_seed + 1 for before, row in pairwise(rows))


def test_a_batch_begins_where_the_last_one_ended_and_adds_up(tmp_path: Path) -> None:
    before = Batch("abc", "3.9", 0, 99, 100, 500, 20_000, 0)
    passing = RunResult(Spec(100), ("node_hangs", "node_crashes"), 250, [], [], "", {}, (), ())
    failing = passing._replace(spec=Spec(101), defects=["a task ended"])
    after_a_gap = passing._replace(spec=Spec(103))
    added = reduce(Batch.with_result, in_seed_order([failing, after_a_gap, passing], 100), next_batch("def", [before]))
    assert added == Batch("def", added.python, 100, 101, runs=2, faults=4, requests=500, failures=1)
    table = tmp_path / "table.csv"
    write([before, added], table)
    assert read(table) == [before, added]
    assert totals([before, added]) == "101 clean runs and 1 failed ones; 504 faults, 20,500 requests"
