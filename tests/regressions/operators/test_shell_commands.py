"""Shell programs that look like the mistakes which `simpul` reports, but work."""

import os
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

from tests.client.worker.program.shop import Shop
from tests.harness.support import DEADLINE_S, NodeProcess

pytestmark = pytest.mark.slow

Run = Callable[..., subprocess.CompletedProcess[bytes]]


@pytest.fixture
def simpul(shop: Shop, node: NodeProcess) -> Run:
    def run(*words: str, stdin: bytes = b"") -> subprocess.CompletedProcess[bytes]:
        command = [sys.executable, "-P", "-m", "simpul", *words]
        env = os.environ | {"SIMPUL_URL": node.url}
        return subprocess.run(
            command, input=stdin, cwd=shop.folder, env=env, capture_output=True, timeout=DEADLINE_S, check=True
        )

    return run


@pytest.mark.skipif(not Path("/usr/bin/perl").exists(), reason="no Perl on this machine")
def test_perl_script_with_crlf_and_an_option_runs(shop: Shop, simpul: Run) -> None:
    script = shop.folder / "script"
    script.write_bytes(b'#!/usr/bin/perl -w\r\nprint "ran";\r\n')
    script.chmod(0o755)
    done = simpul("lock", shop.topic.name, "--", "./script")
    assert (done.stdout, done.stderr) == (b"ran", b"")


def test_input_with_a_nul_byte_is_published_without_a_warning(shop: Shop, simpul: Run) -> None:
    assert simpul("queue", "publish", shop.topic.name, stdin=b"key\0value\n").stderr == b""
    assert [message.data for message in shop.topic.peek()] == ["key\0value"]


@pytest.mark.release
def test_own_last_line_after_a_stack_trace_is_the_error_and_no_exit_code_rejects(shop: Shop, simpul: Run) -> None:
    shop.topic.configure(backoff=600)
    shop.topic.publish(1)
    script = r"printf 'Error: slow\n    at f (a.js:1:2)\n  at least one row is bad (of 3)\n' >&2; exit 65"
    simpul("queue", "work", shop.topic.name, "--burst", "--", "sh", "-c", script)
    (message,) = shop.topic.peek("delayed")
    assert message.error == "sh ended with exit code 65:   at least one row is bad (of 3)"


@pytest.mark.release
def test_error_that_a_script_has_survived_is_not_stored_as_its_cause(shop: Shop, simpul: Run) -> None:
    shop.topic.configure(backoff=600)
    shop.topic.publish(1)
    script = r"""printf 'Error: cache miss\n    at f (a.js:1:2)\n{\n  "error": "quota"\n}\n' >&2; exit 1"""
    simpul("queue", "work", shop.topic.name, "--burst", "--", "sh", "-c", script)
    (message,) = shop.topic.peek("delayed")
    assert "cache miss" not in message.error
