"""A node keeps serving while nobody reads its standard error, as when a log collector hangs."""

import json
import os
import re
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, redirect_stderr, suppress
from pathlib import Path
from signal import SIGUSR1, SIGUSR2

import pytest

from simpul_server.runtime import queued_stderr
from tests.harness.metrics import metric
from tests.harness.support import DEADLINE_S, PATIENT, NodeProcess, redis_server, wait_until

NODE_THAT_LOGS = """
import logging, os, signal, sys
from simpul_server import node
from simpul_server.decisions.member import _end_process
from simpul_server.settings import config

def flood(*_):
    for _ in range(100):
        logging.getLogger("simpul.test").warning("x" * 100_000)
        print("printed", "x" * 100_000, file=sys.stderr)

def crash(*_):
    for number in range(1000):
        logging.getLogger("simpul.test").error("last words %d", number)
    _end_process()

signal.signal(signal.SIGUSR1, flood)
signal.signal(signal.SIGUSR2, crash)
raise SystemExit(node.run(config.load(os.environ)))
"""
DROPPED = "simpul_log_lines_dropped_total"


class PipedNode(NodeProcess):
    """Its standard error is a pipe, which nobody reads until `read_log`."""

    process: subprocess.Popen[bytes]

    def spawn(self) -> None:
        self.log.touch()
        self._reading_end, self._writing_end = os.pipe()
        self.process = subprocess.Popen([sys.executable, "-c", NODE_THAT_LOGS], env=self.env, stderr=self._writing_end)

    def fill_pipe(self) -> None:
        with Path(f"/proc/self/fd/{self._writing_end}").open("wb", buffering=0) as own_end:
            os.set_blocking(own_end.fileno(), False)
            while own_end.write(b"\n"):
                pass

    def read_log(self) -> None:
        def copy() -> None:
            with self.log.open("ab", buffering=0) as log, suppress(OSError):
                while data := os.read(self._reading_end, 1 << 20):
                    log.write(data)

        threading.Thread(target=copy, daemon=True).start()

    def close(self) -> None:
        self.process.kill()
        self.process.wait()
        os.close(self._writing_end)
        os.close(self._reading_end)


@contextmanager
def piped_node(folder: Path, **env: str) -> Iterator[PipedNode]:
    with redis_server(folder / "redis") as redis:
        node = PipedNode(folder, redis.url, **PATIENT, **env)
        try:
            node.start()
            yield node
        finally:
            node.close()


@pytest.mark.skipif(sys.platform != "linux", reason="the pipe is filled through /proc")
def test_node_with_unread_stderr_keeps_serving_and_counts_the_dropped_lines(tmp_path: Path) -> None:
    with piped_node(tmp_path, SIMPUL_AUDIT_LOG="-") as node:
        node.fill_pipe()
        node.ok("/cache/invalidate", tag="audited")
        node.process.send_signal(SIGUSR1)
        wait_until(lambda: metric(node, DROPPED) > 0, "lines to be dropped")
        node.ok("/cache/put", key="k", value=1)

        node.read_log()
        report = wait_until(lambda: re.search(r"(\d+) log lines were dropped", node.log.read_text()), "the report")
        lines = node.log.read_text().splitlines()
        kept = [line for line in lines if "xxx" in line]
        assert int(report[1]) == metric(node, DROPPED) == 200 - len(kept)
        assert all(line.count("x" * 100_000) == 1 for line in kept)
        assert [json.loads(line)["action"] for line in lines if line.startswith("{")] == ["/cache/invalidate"]


@pytest.mark.skipif(sys.platform != "linux", reason="the pipe is filled through /proc")
def test_node_with_unread_stderr_stops_gracefully(tmp_path: Path) -> None:
    with piped_node(tmp_path) as node:
        node.fill_pipe()
        node.process.terminate()
        assert node.process.wait(DEADLINE_S) == 0


def test_last_lines_before_an_abrupt_exit_are_written(tmp_path: Path) -> None:
    with piped_node(tmp_path) as node:
        node.read_log()
        node.process.send_signal(SIGUSR2)
        node.process.wait(DEADLINE_S)
        wait_until(lambda: "last words 999" in node.log.read_text(), "the last line")


def test_exit_waits_for_a_reader_that_is_slow_but_keeps_reading(monkeypatch: pytest.MonkeyPatch) -> None:
    """The last lines say why the node ends. Together, the lines take longer than the wait for a stalled reader."""
    written = []

    def write_slowly(_: object, line: bytes) -> bool:
        time.sleep(queued_stderr.DRAIN_S / 100)
        written.append(line)
        return True

    monkeypatch.setattr(queued_stderr._QueuedWriter, "_write_whole", write_slowly)
    with Path(os.devnull).open("w") as device, redirect_stderr(device), queued_stderr.queued_stderr():
        for number in range(130):
            print(number, file=sys.stderr)
    assert written[-1] == b"129\n"
