"""Commands whose standard output has an encoding that lacks some characters."""

import json
import os
import subprocess
import sys
from collections.abc import Callable

import pytest

from tests.harness.support import DEADLINE_S, NodeProcess

pytestmark = pytest.mark.slow

TEXT = "Köln → 😀"
ESCAPED = b"K\xf6ln \\u2192 \\ud83d\\ude00\n"


def output_of(node: NodeProcess, encoding: str, *words: str) -> bytes:
    env = {**os.environ, "SIMPUL_URL": node.url, "PYTHONIOENCODING": encoding}
    command = [sys.executable, "-m", "simpul", *words]
    return subprocess.run(command, env=env, stdout=subprocess.PIPE, check=True, timeout=DEADLINE_S).stdout


@pytest.mark.parametrize(
    ("encoding", "expected"),
    [("cp1252", ESCAPED), ("latin-1:surrogateescape", ESCAPED), ("cp1252:replace", b"K\xf6ln ? ?\n")],
)
def test_missing_characters_are_escaped_unless_the_user_chose_a_replacement(
    nodes: list[NodeProcess], name: Callable[[], str], encoding: str, expected: bytes
) -> None:
    key = name()
    nodes[0].ok("/cache/put", key=key, value=TEXT)
    assert output_of(nodes[0], encoding, "cache", "get", key) == expected


def test_stream_in_cp1252_is_complete_and_its_json_keeps_the_value(
    nodes: list[NodeProcess], name: Callable[[], str]
) -> None:
    node, topic = nodes[0], name()
    node.ok("/queue/publish", topic=topic, id="j", data=1, keep_finished_ms=600_000)
    receipt = node.ok("/queue/consume", topic=topic, visibility_ms=600_000)["receipt"]
    node.ok("/queue/emit", topic=topic, receipt=receipt, number=1, items=[{"value": TEXT}])
    node.ok("/queue/ack", topic=topic, receipt=receipt)
    assert output_of(node, "cp1252", "queue", "stream", topic, "j") == ESCAPED
    as_json = output_of(node, "cp1252", "queue", "stream", topic, "j", "--json")
    assert json.loads(as_json.decode("cp1252"))["value"] == TEXT
