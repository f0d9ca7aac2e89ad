"""The benchmark. Each measurement starts its own Redis and nodes, and prints its tables."""

import argparse
import os
import platform
import re
import signal
import sys
import textwrap
from importlib import import_module
from pathlib import Path

from loadtest.cpu import Others
from loadtest.stage import BenchError, Missing, Stage
from simpul_server import __version__
from tests.harness.support import DEFAULT_FLAVOUR, ROOT

NAMES = (
    "programs",
    "payloads",
    "coroutines",
    "calls",
    "endpoints",
    "peers",
    "node",
    "cold_start",
    "counters",
    "rate_limits",
    "jobs",
    "prefetch",
    "bulk",
    "steps",
    "sleeps",
    "children",
    "streams",
    "outbox",
    "client",
    "durable",
    "replicas",
    "network",
    "growth",
    "polling",
    "features",
    "search",
    "task_stats",
    "sizes",
    "waiting",
    "latency",
    "stalls",
    "start",
    "cost",
    "middleware",
)
COMPARING = ("calls", "cost", "payloads", "prefetch", "rate_limits", "replicas", "sleeps", "start")
"""The measurements that take --against."""
PAGES = (ROOT / "docs" / "performance.md", ROOT / "loadtest" / "README.md")
"""The pages that --write updates. The tables of a measurement are on at most one of them."""


def machine() -> str:
    model = re.search(r"model name\s*: (.+)", Path("/proc/cpuinfo").read_text())
    server = DEFAULT_FLAVOUR.replace("-", " ").capitalize()
    return (
        f"Simpul {__version__}, Python {platform.python_version()} and {server} on {os.cpu_count()} cores "
        f"({model[1] if model else platform.machine()})."
    )


def measured(name: str, options: argparse.Namespace) -> str:
    """The tables of a measurement, and a line that says how they were made."""
    with Stage(options) as stage:
        others = Others()
        tables = list(import_module(f"loadtest.measurements.{name}").measure(stage))
        chosen = (("against", options.against), ("rounds", options.rounds))
        given = "".join(f" --{option} {value}" for option, value in chosen if value) + " --quick" * options.quick
        notes = [
            f'`make bench ARGS="{name}{given}"`; other programs kept {others.cores():.1f} cores busy.',
            *stage.notes,
        ]
    return "\n\n".join([*tables, textwrap.fill(" ".join(notes), 130, break_on_hyphens=False)])


def names_on(page: str) -> list[str]:
    """The measurements whose tables the page shows."""
    return [name for name in NAMES if f"<!-- bench: {name} -->" in page]


def rewritten(page: str, name: str, text: str) -> str:
    """The page with `text` between the marks of this name."""
    marks = re.compile(rf"(<!-- bench: {name} -->\n).*?(<!-- end -->)", re.DOTALL)
    page, found = marks.subn(lambda place: f"{place[1]}{text}\n{place[2]}", page)
    if not found:
        raise BenchError(f"the page has no place for it: add the lines <!-- bench: {name} --> and <!-- end -->")
    return page


def with_tables(page: str, name: str, text: str) -> str:
    """The page with the new tables of a measurement.

    The tables name their release and machine if the top of the page names others.
    """
    if f"<!-- bench: machine -->\n{machine()}" not in page:
        text += f"\n{machine()}"
    return rewritten(page, name, text)


def with_common_machine(page: str) -> str:
    """Moves this release and machine to the top of the page, once all measurements name them."""
    ending = f"\n{machine()}\n<!-- end -->"
    if page.count(ending) < len(names_on(page)):
        return page
    return rewritten(page.replace(ending, "\n<!-- end -->"), "machine", machine())


def write(name: str, text: str) -> None:
    """Replaces the tables of a measurement on the page that shows them, if any does."""
    for path in PAGES:
        page = path.read_text()
        if name in names_on(page):
            path.write_text(with_common_machine(with_tables(page, name, text)))


def parsed() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m loadtest", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help=f"{', '.join(NAMES)}; by default all")
    parser.add_argument("--against", metavar="COMMIT|TREE", help=f"compare with its nodes; for {', '.join(COMPARING)}")
    parser.add_argument("--rounds", type=int, help="rounds of each comparison, in place of its own number")
    parser.add_argument("--quick", action="store_true", help="only see that it runs; the figures mean nothing")
    parser.add_argument(
        "--write", action="store_true", help="update the tables in docs/performance.md and loadtest/README.md"
    )
    options = parser.parse_intermixed_args()
    if not options.names:
        usual = [name for path in PAGES for name in names_on(path.read_text())] if options.write else NAMES
        options.names = ["cost"] if options.against else usual
    if unknown := [name for name in options.names if name not in NAMES]:
        parser.error(f"there is no measurement {unknown[0]!r}: choose from {', '.join(NAMES)}")
    if options.against and set(options.names).isdisjoint(COMPARING):
        parser.error(f"only {', '.join(COMPARING)} compare with another tree: name one, or leave --against out")
    if options.write and (options.quick or options.against):
        parser.error("the pages show full runs of this checkout: --write goes without --quick and --against")
    if options.rounds is not None and options.rounds < 1:
        parser.error("--rounds must be at least 1")
    if sys.platform != "linux":
        parser.error("the measurements read CPU times from /proc: run them on Linux")
    return options


def main() -> int:
    options = parsed()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the stage stops its processes
    print(machine(), flush=True)
    failed = False
    for name in options.names:
        print(f"\n## {name}\n", flush=True)
        try:
            text = measured(name, options)
            print(text, flush=True)
            if options.write:
                write(name, text)
        except Missing as missing:
            print(f"Skipped: {missing}.", flush=True)
        except BenchError as error:
            print(f"{name} failed: {error}", file=sys.stderr, flush=True)
            failed = True
    return int(failed)


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
