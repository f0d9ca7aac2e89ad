"""Runs programs one after the other, on a worker process and a node whose time can be moved."""

import json
import subprocess
import sys
import uuid
from collections import defaultdict
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from simpul import Simpul
from simpul.transport.call import Call

from tests.harness.support import DEADLINE_S, ROOT, wait_until
from tests.job_programs.races.oracle import Expected, expected_of
from tests.job_programs.races.pitfalls import check_warnings
from tests.job_programs.races.program import Program, signal_fields
from tests.job_programs.races.stored_steps import check_stored_steps

HOUR_MS = 3_600_000
COMMANDS = {
    "python": (sys.executable, "-m", "tests.job_programs.races.worker"),
    "typescript": ("node", str(Path(__file__).with_name("worker.mjs"))),
}
_OUTAGE_HOURS = 150
_HOURS_MAX = 5000


class Trial:
    def __init__(self, client: Simpul, url: str, folder: Path) -> None:
        self._client, self._url = client, url
        self.topic = f"races-{uuid.uuid4().hex[:8]}"
        self._trace, self.log = folder / f"{self.topic}.trace", folder / f"{self.topic}.log"
        self._job_id, self._hour = "", 0

    @contextmanager
    def worker(self, kind: str) -> Iterator[None]:
        url = self._url.replace("127.0.0.1", "localhost")  # a lookup needs a thread
        command = [*COMMANDS[kind], url, self.topic, str(self._trace)]
        with self.log.open("a") as log, subprocess.Popen(command, cwd=ROOT, stderr=log) as process:
            try:
                yield
            finally:
                process.terminate()

    def _post(self, path: str, **body: Any) -> Any:
        return json.loads(self._client._call(Call(path, json.dumps(body).encode(), DEADLINE_S)).body)

    def enqueue(self, program: Program) -> None:
        self._trace.write_text("")
        self._job_id = self._client.enqueue(self.topic, "program", [program.body], keep=_HOURS_MAX * 3600).id
        self._hour = 0

    def signal(self, name: str) -> None:
        self._post("/queue/signal", topic=self.topic, id=self._job_id, **signal_fields(name))

    def advance(self, hour: int) -> None:
        self._post("/test/advance", ms=(hour - self._hour) * HOUR_MS)
        self._hour = hour

    def find(self) -> Any:
        return self._post("/queue/find", topic=self.topic, id=self._job_id)

    def settle(self) -> None:
        """Waits until the worker and the node have nothing to do. A job may end between any two requests."""

        def snapshot() -> Any:
            self._post("/test/advance", ms=2, catch_up=True)
            status = self._client.topic(self.topic).status()
            is_busy = status.ready or status.inflight
            return None if is_busy else (status.delayed, self.find().get("until_ms"))

        def is_settled() -> bool:
            first = snapshot()
            return first is not None and snapshot() == first

        wait_until(is_settled, "the worker to be idle")

    def stored_steps(self) -> dict[str, int]:
        found = self.find()
        steps = [step for step in found["journal"]["steps"] if step["state"] == "done" and "children" not in step]
        return {step["name"]: round((step["at_ms"] - found["message"]["ts"] * 1000) / HOUR_MS) for step in steps}

    def check(self, program: Program, *, has_outages: bool = False) -> Expected:
        """With outages, the job runs only long after its events. Then other branches may win its races."""
        expected = expected_of(program)
        hours = {*program.signals.values(), *range(0, _HOURS_MAX, _OUTAGE_HOURS)}
        logged_before = len(self.log.read_text())
        self.enqueue(program)
        for hour in sorted(hours if has_outages else hours | set(expected.steps.values())):
            if has_outages:
                self._client.topic(self.topic).pause()
            self.advance(hour)
            for name in (name for name, sent_at in program.signals.items() if sent_at == hour):
                self.signal(name)
            if has_outages and hour % _OUTAGE_HOURS:
                continue
            if has_outages:
                self._client.topic(self.topic).resume()
            self.settle()
            if self.find()["state"] != "delayed":
                break
        found, stored = self.find(), self.stored_steps()
        assert (found["state"], found["attempts"]) == ("done", 1), found
        check_stored_steps(program, expected, stored, has_outages=has_outages)
        self.check_order_of_outcomes()
        check_warnings(program, self.log.read_text()[logged_before:])
        return expected

    def check_order_of_outcomes(self) -> None:
        runs = defaultdict[str, list[str]](list)
        for job_id, run, name in map(json.loads, self._trace.read_text().splitlines()):
            if job_id == self._job_id:
                runs[run].append(name)
        *earlier, last = runs.values()
        for outcomes in earlier:
            assert outcomes == last[: len(outcomes)], f"one run got {outcomes}, and the last {last}"
