"""A cleanup waits for a job that needs its saga's ordering key. Each command in the node's warning ends that."""

import re
import shlex
from collections.abc import Iterator
from pathlib import Path

import pytest
from click.testing import CliRunner
from simpul import JobFailed, Reject, Simpul, current_job
from simpul.cli.main import cli
from simpul.testing.server import server

from tests.harness.support import DEADLINE_S, HttpNode, wait_until

pytestmark = pytest.mark.slow


@pytest.fixture
def movable_node(tmp_path: Path) -> Iterator[HttpNode]:
    """Its log is the file `log` in `tmp_path`."""
    with server(tmp_path) as url:
        node = HttpNode()
        node.url = url
        yield node


def advised_command(node: HttpNode, log: Path, name: str) -> str:
    """Moves the time until the node's log has the command."""
    node.ok("/test/advance", ms=61_000)
    found = re.search(f"`(simpul queue {name} .*?)`", log.read_text())
    return found[1] if found else ""


@pytest.mark.parametrize(
    ("advice", "effects"), [("cancel", ["refund", "notify"]), ("settings", ["refund", "notify", "room freed"])]
)
def test_printed_advice_ends_a_deadlock_of_a_cleanup_and_an_ordering_key(
    movable_node: HttpNode, tmp_path: Path, advice: str, effects: list[str]
) -> None:
    sp, ledger = Simpul(movable_node.url, timeout=DEADLINE_S), list[str]()
    refund = sp.task("my trips", name="refund")(lambda: ledger.append("refund"))

    @sp.task("my trips")
    def notify(cleanup_id: str) -> None:
        ledger.append("notify")
        if advice == "settings":
            sp.job("hotels", cleanup_id).signal("notified")

    @sp.task("hotels")
    def free_room() -> None:
        job = current_job()
        job.step("notify", lambda: notify.options(key="customer-7").enqueue(job.id).id)
        job.wait_for("notified")
        ledger.append("room freed")

    @sp.task("hotels")
    def hotel() -> None:
        current_job().on_failure("free room", free_room.call())
        raise Reject("no room")

    @sp.task("my trips")
    def trip() -> None:
        current_job().on_failure("refund", refund.call())
        try:
            current_job().child("hotel", hotel.call())
        except JobFailed as failure:
            raise Reject("no trip") from failure

    with sp:
        trip.options(key="customer-7").enqueue()
        sp.run_workers(burst=True)
        command = wait_until(lambda: advised_command(movable_node, tmp_path / "log", advice), "the warning")
        sp.run_workers(burst=True)
        assert ledger == []

        result = CliRunner().invoke(cli, [*shlex.split(command)[1:], "--url", movable_node.url])
        assert result.exit_code == 0, result.output
        movable_node.ok("/test/advance", ms=61_000)
        with sp.running_workers():
            wait_until(lambda: len(ledger) == len(effects), "the end of the saga")
    assert ledger == effects
