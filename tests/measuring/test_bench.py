"""`make bench`: the measurements that can do without peers run in their quick form."""

import re
import shutil
import subprocess
import sys

import pytest

from loadtest.rounds import in_turns, ratio
from tests.harness.support import ROOT


def bench(*arguments: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-m", "loadtest", "--quick", *arguments]
    return subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)


@pytest.mark.parametrize(
    "name",
    [
        "payloads",
        "coroutines",
        "calls",
        "prefetch",
        "client",
        "durable",
        "replicas",
        "growth",
        "polling",
        "features",
        "search",
        "sizes",
        "waiting",
        "sleeps",
        "latency",
        "stalls",
        "start",
        "cost",
        "endpoints",
        "middleware",
        "streams",
        "outbox",
    ],
)
@pytest.mark.release
def test_each_measurement_prints_figures(name: str) -> None:
    if name == "endpoints" and not shutil.which("wrk"):
        pytest.skip("no wrk on this machine")
    ran = bench(name)
    assert ran.returncode == 0, ran.stdout + ran.stderr
    assert re.search(r"\| [\d,.]+ [|·]", ran.stdout)


@pytest.mark.release
@pytest.mark.parametrize(
    ("name", "tables", "all_rows"),
    [("cold_start", 1, 2), ("counters", 1, 2), ("rate_limits", 1, 8), ("network", 4, 38)],
)
def test_comparison_prints_every_row_or_names_a_missing_peer(name: str, tables: int, all_rows: int) -> None:
    ran = bench(name)
    assert ran.returncode == 0, ran.stdout + ran.stderr
    if name == "cold_start" and "Skipped: ioredis is not installed" in ran.stdout:
        pytest.skip("no ioredis in build/peers, and the measurement has no other peer")
    assert len(re.findall(r"---:\|\n\| [^|]+ \| -?[\d,.]+ \|", ran.stdout)) == tables
    rows = re.findall(r"^\| [^|]+ \| -?[\d,.]+ \|", ran.stdout, re.MULTILINE)
    assert len(rows) == all_rows or re.search(r"Left\sout:", ran.stdout)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("argument", "said"),
    [("speed", "choose from programs"), ("--write", "full runs"), ("--against=no-such-commit", "nor a commit")],
)
def test_it_says_what_is_wrong_with_its_arguments(argument: str, said: str) -> None:
    ran = bench(argument)
    assert ran.returncode != 0
    assert said in ran.stderr


def test_a_machine_that_slows_down_favours_no_side() -> None:
    slower = iter(range(100, 200))
    found = in_turns({"one": lambda: next(slower), "other": lambda: next(slower)}, rounds=10)
    assert [len(figures) for figures in found.values()] == [10, 10]
    assert ratio(found["one"], found["other"]).startswith("1.00 ")


def test_each_of_three_sides_takes_each_position_in_a_round() -> None:
    positions = iter([0, 1, 2] * 3)
    found = in_turns(dict.fromkeys("abc", lambda: next(positions)), rounds=3, warm_up=False)
    assert [sorted(taken) for taken in found.values()] == [[0, 1, 2]] * 3
