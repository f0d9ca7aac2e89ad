"""The standard output of commands is UTF-8 in any locale."""

import os
import subprocess
import sys
from collections.abc import Callable

import pytest

from tests.harness.support import DEADLINE_S, NodeProcess

pytestmark = pytest.mark.slow

TEXT = "Köln → 😀"


@pytest.mark.parametrize("command", ["cache get", "queue consume"])
def test_output_is_utf_8_if_the_default_encoding_lacks_characters(
    nodes: list[NodeProcess], name: Callable[[], str], command: str
) -> None:
    node, key = nodes[0], name()
    node.ok("/cache/put", key=key, value=TEXT)
    node.ok("/queue/publish", topic=key, data=TEXT)
    env = {**os.environ, "SIMPUL_URL": node.url, "PYTHONIOENCODING": "cp1252"}
    words = [sys.executable, "-m", "simpul", *command.split(), key]
    assert subprocess.check_output(words, env=env, timeout=DEADLINE_S) == f"{TEXT}\n".encode()
