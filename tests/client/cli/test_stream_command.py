"""`simpul queue stream`, and what an export says about streams."""

import io
import json
from collections.abc import Callable
from dataclasses import asdict

import pytest
from click.testing import CliRunner
from simpul import JobFailed, Simpul
from simpul.cli.main import cli
from simpul.cli.queue_commands import queue_options
from simpul.cli.queue_commands.stream_output import StreamPrinter
from simpul.tasks.stream import StreamItem

from tests.harness.support import NodeProcess

ITEMS = [
    {"kind": "begin", "step": "a"},
    {"step": "a", "value": "Hel"},
    {"kind": "begin", "step": "a"},
    {"step": "a", "value": "Hello"},
    {"step": "a", "value": " \x1b[32m\r\n"},
    {"step": "b", "value": "next"},
    {"step": "b", "value": {"n": 1}},
    {"kind": "gap"},
    {"value": "end"},
]


@pytest.fixture
def end_job(
    sp: Simpul, nodes: list[NodeProcess], name: Callable[[], str], monkeypatch: pytest.MonkeyPatch
) -> Callable[[str], str]:
    """Lets the job `j` emit and end with this operation. Returns its topic."""
    monkeypatch.setattr(queue_options, "client", lambda _: sp)

    def end(operation: str) -> str:
        nodes[0].ok("/queue/publish", topic=(topic := name()), id="j", data=1, keep_finished_ms=600_000)
        receipt = nodes[0].ok("/queue/consume", topic=topic, visibility_ms=600_000)["receipt"]
        nodes[0].ok("/queue/emit", topic=topic, receipt=receipt, number=1, items=ITEMS)
        nodes[0].ok(f"/queue/{operation}", topic=topic, receipt=receipt)
        return topic

    return end


def test_stream_prints_text_and_reports_void_output_and_gaps(end_job: Callable[[str], str]) -> None:
    done = CliRunner().invoke(cli, ["queue", "stream", end_job("ack"), "j"])
    assert (done.exit_code, done.stdout_bytes) == (0, b'Hel\nHello \x1b[32m\r\nnext\n{"n":1}\nend\n')
    assert done.stderr.splitlines() == [
        'simpul: the output of step "a" so far is void',
        "simpul: a gap: some output is missing here",
    ]


def test_stream_escapes_control_characters_for_a_terminal(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("sys.stdout.isatty", lambda: True)
    StreamPrinter(as_json=False).show(StreamItem("1-1.1", "value", None, "\x1b[2J\r\n"))
    assert capsys.readouterr().out == "\\x1b[2J\n"


def test_stream_as_json_continues_after_an_id_and_fails_with_the_job(end_job: Callable[[str], str]) -> None:
    command = ["queue", "stream", end_job("bury"), "j", "--json"]
    done = CliRunner().invoke(cli, command)
    items = [json.loads(line) for line in done.stdout.splitlines()]
    assert (done.exit_code, type(done.exception)) == (1, JobFailed)
    assert [item["value"] for item in items] == [item.get("value") for item in ITEMS]
    rest = CliRunner().invoke(cli, [*command, "--after", items[-2]["id"]]).stdout
    assert json.loads(rest) == {"id": items[-1]["id"], "kind": "value", "step": None, "value": "end"}


def test_export_counts_the_streams_that_it_leaves_out(
    sp: Simpul, end_job: Callable[[str], str], caplog: pytest.LogCaptureFixture
) -> None:
    topic = sp.topic(end_job("ack"))
    topic.publish(2)
    summary = topic.export_to(io.BytesIO())
    assert (summary.messages, summary.streams) == (2, 1)
    assert "leaves out the streams of 1 job(s)" in caplog.text


def test_summary_of_an_export_without_streams_has_only_its_fields(sp: Simpul, name: Callable[[], str]) -> None:
    topic = sp.topic(name())
    topic.publish(1)
    summary = topic.export_to(io.BytesIO())
    assert vars(summary) == asdict(summary)
