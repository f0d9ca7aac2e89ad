"""`make bench`: the measurements that can do without peers run in their quick form, and the page names each."""

import re
import shutil
import subprocess
import sys

import pytest

from loadtest.__main__ import NAMES, PAGE, machine, names_on, rewritten, with_common_machine, with_tables
from loadtest.rounds import in_turns, ratio
from tests.harness.support import ROOT


def bench(*arguments: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-m", "loadtest", "--quick", *arguments]
    return subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)


@pytest.mark.parametrize(
    "name",
    [
        "coroutines",
        "calls",
        "client",
        "replicas",
        "growth",
        "polling",
        "features",
        "search",
        "sizes",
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
    assert re.search(r"\| [\d,.]+ \|", ran.stdout)


@pytest.mark.release
@pytest.mark.parametrize(
    ("name", "tables", "all_rows"), [("counters", 1, 2), ("rate_limits", 1, 7), ("network", 4, 38)]
)
def test_comparison_prints_every_row_or_names_a_missing_peer(name: str, tables: int, all_rows: int) -> None:
    ran = bench(name)
    assert ran.returncode == 0, ran.stdout + ran.stderr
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


def test_a_run_replaces_its_own_table_in_the_page_and_nothing_else() -> None:
    page = PAGE.read_text()
    for name in ("machine", *names_on(page)):
        before, _, after = rewritten(page, name, "NEW TABLE").partition("NEW TABLE\n")
        assert page.startswith(before)
        assert page.endswith(after)
        assert "<!--" not in page[len(before) : -len(after)]


def test_the_page_shows_or_lists_each_measurement() -> None:
    page = PAGE.read_text()
    shown = re.findall(r"<!-- bench: (\w+) -->", page)
    listed = re.findall(
        r'^\| (?:<a id="[\w-]+"></a>)?`(\w+)` \|', page.partition("## Other measurements")[2], re.MULTILINE
    )
    assert sorted(shown + listed) == sorted(["machine", *NAMES])


def test_a_measurement_without_a_table_leaves_the_page_unchanged() -> None:
    page = "<!-- bench: machine -->\nanother machine\n<!-- end -->\n<!-- bench: sizes -->\nold\n<!-- end -->\n"
    assert with_tables(page, "cost", "new") == page


def test_each_table_stays_attributed_to_the_machine_that_measured_it() -> None:
    def page_of(**texts: str) -> str:
        return "".join(f"<!-- bench: {name} -->\n{text}\n<!-- end -->\n" for name, text in texts.items())

    page = page_of(machine="another machine", sizes="old", jobs="old")
    page = with_common_machine(with_tables(page, "sizes", "new"))
    assert page == page_of(machine="another machine", sizes=f"new\n{machine()}", jobs="old")
    for _ in range(2):
        page = with_common_machine(with_tables(page, "jobs", "new"))
        assert page == page_of(machine=machine(), sizes="new", jobs="new")


def test_a_machine_that_slows_down_favours_no_side() -> None:
    slower = iter(range(100, 200))
    found = in_turns({"one": lambda: next(slower), "other": lambda: next(slower)}, rounds=10)
    assert [len(figures) for figures in found.values()] == [10, 10]
    assert ratio(found["one"], found["other"]).startswith("1.00 ")


def test_each_of_three_sides_takes_each_position_in_a_round() -> None:
    positions = iter([0, 1, 2] * 3)
    found = in_turns(dict.fromkeys("abc", lambda: next(positions)), rounds=3, warm_up=False)
    assert [sorted(taken) for taken in found.values()] == [[0, 1, 2]] * 3
