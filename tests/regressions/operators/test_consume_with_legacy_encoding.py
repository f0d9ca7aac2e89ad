"""`simpul queue consume` with an output encoding that lacks characters. 0.15.0 acknowledged a changed message."""

import json
import os
import subprocess
import sys
import uuid
from collections.abc import Callable

import pytest

from tests.harness.nodes.releases import Release
from tests.harness.support import DEADLINE_S, NodeProcess

pytestmark = pytest.mark.slow

NAME = "Łódź.pdf"
Consume = Callable[..., subprocess.CompletedProcess[bytes]]


@pytest.fixture
def topic() -> str:
    return uuid.uuid4().hex


@pytest.fixture
def consume(release: Release | None, node: NodeProcess, topic: str) -> Consume:
    def run(encoding: str, *options: str) -> subprocess.CompletedProcess[bytes]:
        env = os.environ | {"SIMPUL_URL": node.url, "PYTHONIOENCODING": encoding}
        if release:
            env["PYTHONPATH"] = release.python_path
        command = [sys.executable, "-P", "-m", "simpul", "queue", "consume", topic, "--max", "9", *options]
        return subprocess.run(command, env=env, capture_output=True, timeout=DEADLINE_S, check=False)

    return run


@pytest.mark.first_cases(1)
@pytest.mark.parametrize("encoding", ["latin-1", "cp1252:surrogateescape"])
def test_string_that_cannot_be_printed_stays_with_the_messages_after_it(
    node: NodeProcess, topic: str, consume: Consume, encoding: str
) -> None:
    for data in ("Köln", {"file": NAME}, NAME, "last"):
        node.ok("/queue/publish", topic=topic, data=data)
    failed = consume(encoding)
    text, document = failed.stdout.decode("latin-1").splitlines()
    assert (failed.returncode, len(failed.stderr.splitlines())) == (1, 1)
    assert (text, json.loads(document)) == ("Köln", {"file": NAME})

    remaining = map(json.loads, consume(encoding, "--json").stdout.decode("latin-1").splitlines())
    assert [(message["data"], message["attempt"]) for message in remaining] == [(NAME, 1), ("last", 1)]


@pytest.mark.first_cases(1)
@pytest.mark.parametrize(("encoding", "printed"), [("ascii", NAME.encode()), ("latin-1:replace", b"?\xf3d?.pdf")])
def test_ascii_and_a_chosen_error_handler_print_the_string(
    node: NodeProcess, topic: str, consume: Consume, encoding: str, printed: bytes
) -> None:
    node.ok("/queue/publish", topic=topic, data=NAME)
    done = consume(encoding)
    assert (done.returncode, done.stdout) == (0, printed + b"\n")
