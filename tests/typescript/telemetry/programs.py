"""Runs the programs of `project/`, which append their spans, events and notes to one file."""

import json
import os
import subprocess
import sys
import uuid
from pathlib import Path
from typing import Any, Self

from simpul import Job, Simpul

from tests.harness.support import START_MOST_S, wait_until

Record = dict[str, Any]
WORKERS = ("threads", "asyncio", "processes", "node")


class Programs:
    def __init__(self, sp: Simpul, folder: Path, records: Path) -> None:
        self.sp, self.topic = sp, uuid.uuid4().hex
        self._folder, self._records = folder, records
        self._processes: list[subprocess.Popen[bytes]] = []
        records.touch()
        self.bulk_topic = sp.topic(f"{self.topic}-bulk")
        self.bulk_topic.subscribe("audit")

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        for process in self._processes:
            with process:
                process.kill()

    def start(self, *command: str, **variables: str) -> subprocess.Popen[bytes]:
        own = {"SIMPUL_URL": self.sp._nodes.urls[0], "TOPIC": self.topic, "RECORDS": str(self._records)}
        self._processes.append(subprocess.Popen(command, cwd=self._folder, env=os.environ | own | variables))
        return self._processes[-1]

    def worker(self, kind: str, program: str, **variables: str) -> subprocess.Popen[bytes]:
        """Starts `program` in one of WORKERS. After SIGTERM, the stop timeout expires at once."""
        if kind == "node":
            return self.start("node", f"{program}.mjs", **variables)
        options = ["--stop-timeout", "0.01", *(["--processes", "2"] if kind == "processes" else [])]
        return self.start(sys.executable, "-m", "simpul", "worker", program, *options, KIND=kind, **variables)

    def enqueue(self, task: str, *args: object, suffix: str = "", **options: Any) -> Job:
        return self.sp.enqueue(self.topic + suffix, task, args, keep=600, **options)

    def records(self, event: str, **fields: object) -> list[Record]:
        """`event` is "start" or "end" of a span, "sentry", or "note". An attribute counts as a field."""
        *lines, _unfinished = self._records.read_text().split("\n")
        found = [record for record in map(json.loads, lines) if record["event"] == event]
        return [record for record in found if all(record.get(name) == value for name, value in fields.items())]

    def wait_for(self, event: str, count: int = 1, **fields: object) -> list[Record]:
        def has_all() -> bool:
            return len(self.records(event, **fields)) >= count

        def have_programs_ended() -> bool:
            return all(process.poll() is not None for process in self._processes)

        what = f"{count} of {event} {fields}"
        wait_until(lambda: have_programs_ended() or has_all(), what, START_MOST_S)
        assert has_all(), f"the programs have ended without {what}"
        return self.records(event, **fields)

    def spans_of(self, job: Job, operation: str, count: int = 1, event: str = "end") -> list[Record]:
        return self.wait_for(event, count, name=f"{operation} {job.topic}", **{"messaging.message.id": job.id})
