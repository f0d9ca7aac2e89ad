"""`make bench ARGS=--write` updates the tables of docs/performance.md and loadtest/README.md."""

import re
import shutil
import signal
import sys
from pathlib import Path

import pytest

from loadtest import __main__ as benchmark
from loadtest.__main__ import NAMES, PAGES, machine, names_on, with_common_machine, with_tables
from tests.harness import manual_pages

GENERATED = re.compile(r"^<!-- bench: (\w+) -->\n(.*?)\n?<!-- end -->$", re.DOTALL | re.MULTILINE)
linux_only = pytest.mark.skipif(sys.platform != "linux", reason="the benchmark runs only on Linux")


@pytest.fixture
def copied_pages(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> list[Path]:
    """Copies of the pages, which the benchmark updates in their place. Its measurements return at once."""
    copies = [Path(shutil.copy(path, tmp_path)) for path in PAGES]
    monkeypatch.setattr(benchmark, "PAGES", copies)
    monkeypatch.setattr(benchmark, "measured", lambda name, _options: f"new tables of {name}")
    monkeypatch.setattr(benchmark, "machine", lambda: "new machine")
    monkeypatch.setattr(signal, "signal", lambda *_: None)
    return copies


@linux_only
def test_write_replaces_all_tables_of_both_pages_and_keeps_their_text(
    copied_pages: list[Path], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sys, "argv", ["loadtest", "--write"])
    assert benchmark.main() == 0
    for original, copy in zip(PAGES, copied_pages, strict=True):
        before, after = original.read_text(), copy.read_text()
        new_tables = {name: f"new tables of {name}" for name in names_on(before)}
        assert new_tables
        assert dict(GENERATED.findall(after)) == {"machine": "new machine", **new_tables}
        assert GENERATED.sub("", after) == GENERATED.sub("", before)


@linux_only
@pytest.mark.parametrize(("name", "changed"), [("sizes", ["performance.md"]), ("polling", ["README.md"]), ("cost", [])])
def test_write_of_one_measurement_changes_only_the_page_that_shows_it(
    copied_pages: list[Path], monkeypatch: pytest.MonkeyPatch, name: str, changed: list[str]
) -> None:
    monkeypatch.setattr(sys, "argv", ["loadtest", "--write", name])
    assert benchmark.main() == 0
    pairs = zip(PAGES, copied_pages, strict=True)
    assert [copy.name for original, copy in pairs if copy.read_text() != original.read_text()] == changed


def test_the_pages_show_or_list_each_measurement_once() -> None:
    shown = [name for path in PAGES for name, _ in GENERATED.findall(path.read_text()) if name != "machine"]
    others = manual_pages.page("loadtest/README.md").section("Other measurements")
    listed = [row["name"] for row in manual_pages.table(others)]
    assert sorted(shown + listed) == sorted(NAMES)


def test_each_table_stays_attributed_to_the_machine_that_measured_it() -> None:
    def page_of(**texts: str) -> str:
        return "".join(f"<!-- bench: {name} -->\n{text}\n<!-- end -->\n" for name, text in texts.items())

    page = page_of(machine="another machine", sizes="old", jobs="old")
    page = with_common_machine(with_tables(page, "sizes", "new"))
    assert page == page_of(machine="another machine", sizes=f"new\n{machine()}", jobs="old")
    for _ in range(2):
        page = with_common_machine(with_tables(page, "jobs", "new"))
        assert page == page_of(machine=machine(), sizes="new", jobs="new")
