"""The headers or data of one job abort no command that concerns many jobs."""

import io
import json
import time
from base64 import b64encode

import msgspec
import pytest
from click.testing import CliRunner
from simpul import Simpul
from simpul.cli.main import cli
from simpul.cli.queue_commands import queue_options

from tests.harness.support import NodeProcess

CHILD = {"parent-id": "child-0a-1", "parent-topic": "t"}
ODD_HEADERS: list[dict[str, str]] = [
    CHILD | {"parent-topic": ""},
    CHILD | {"parent-topic": "a\nb"},
    CHILD | {"parent-topic": "t" * 600},
    CHILD | {"parent-subscription": ""},
    CHILD | {"parent-id": "child-0a-1\0"},
    {'x"dead-reason': "none"},
    {"simpul-journal": "{", "simpul-saga": '{"in_saga":'},
    {"simpul-journal": '{"steps":[7'},
    {"cleanup-of": "", "cleanup-cause": "dead"},
]
CELERY_BODY = b64encode(rb'[["\ud800"], {"\udc00": "' + b'\xff"}, {}]').decode()
ODD_DATA = [
    b'{"headers":{"task":"t"},"body":"%b","properties":{"body_encoding":"base64"}}' % CELERY_BODY.encode(),
    b'{"task":"t","args":"text","kwargs":[1]}',
    b"9" * 300,
    b"[" * 60 + b"]" * 60,
    rb'"\u0000\u001b[2J"',
    b'{"a":\n1e308}',
]
COMMANDS = [
    "peek --state dead",
    "peek --state dead --json",
    "search odd",
    "search --key k --json",
    "dead",
    "export",
    "rerun --key k --step s",
    "cancel --key k",
    "redrive",
    "redrive --reason broken",
    "redrive --to elsewhere-with-odd-jobs",
    "purge --state dead --yes",
]


@pytest.fixture
def topic(sp: Simpul, nodes: list[NodeProcess], name, monkeypatch: pytest.MonkeyPatch) -> str:
    """Has the odd dead letters, and a plain one behind them."""
    monkeypatch.setattr(queue_options, "client", lambda _: sp)
    node, topic = nodes[0], name()
    oddities = [(b"1", headers) for headers in ODD_HEADERS] + [(data, None) for data in ODD_DATA] + [(b"1", None)]
    imported = {"id": "odd-0", "state": "dead", "reason": "broken", "key": "k", "data": 1, "published_ms": 1}
    headers = {"dead-attempts": "9" * 5000, "dead-reason": "imported"}
    node.ok(
        "/queue/import", topic=topic, messages=[imported | {"until_ms": round(time.time() * 1000), "headers": headers}]
    )
    for number, (data, headers) in enumerate(oddities, 1):
        job_id = "odd-last" if number == len(oddities) else f"odd-{number}"
        body = json.dumps({"topic": topic, "id": job_id, "key": "k", "headers": headers, "data": "DATA"}).encode()
        response = node.post("/queue/publish", body.replace(b'"DATA"', data))
        assert response.status == 200, response.body
        delivery = {"topic": topic, "receipt": node.ok("/queue/consume", topic=topic)["receipt"]}
        node.ok("/queue/step", **delivery, name="s", result=1)
        node.ok("/queue/bury", **delivery, reason="broken")
    return topic


@pytest.mark.parametrize("command", COMMANDS)
def test_command_reaches_the_plain_job_beside_odd_ones(sp: Simpul, topic: str, command: str) -> None:
    name, *options = command.split()
    done = CliRunner().invoke(cli, ["queue", name, topic, *options])
    if not isinstance(done.exception, SystemExit | None):
        raise done.exception
    staying = sp.topic(topic, msgspec.Raw).search("odd-last", state="dead")
    assert "odd-last" in done.stdout or not staying
    assert done.stdout


def test_export_with_odd_jobs_can_be_imported(sp: Simpul, topic: str, name) -> None:
    file = io.BytesIO()
    exported = sp.topic(topic).export_to(file)
    file.seek(0)
    assert sp.topic(name()).import_from(file).messages == exported.messages
