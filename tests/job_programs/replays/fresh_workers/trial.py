"""Runs a program one delivery at a time, each in a new process. It plays the job's signals, children and cleanups."""

import json
import sys
import uuid
from contextlib import closing
from dataclasses import dataclass
from functools import cached_property
from itertools import cycle
from pathlib import Path
from typing import Any

from tests.harness.support import ROOT, HttpNode
from tests.job_programs.replays.fresh_workers.judge import Outcome, verdict_of
from tests.job_programs.replays.fresh_workers.model import Expected, expected_of
from tests.job_programs.replays.interpreter import SLEEP_S
from tests.job_programs.replays.job_files import JobFiles
from tests.job_programs.replays.program import SOLD_OUT, Operation
from tests.job_programs.single_runs import Worker
from tests.typescript.dependencies import installed
from tests.typescript.package import built, bundle_client

KINDS = ("async", "blocking", "typescript")
_HASH_SEEDS = ("1", "2")
"""A fork has the order of sets of its parent, so two parents alternate."""
_FUTILE_RUNS_MAX = 4
"""After this many runs in a row that achieve nothing, a job counts as stopped."""
_RUNS_MAX = 500
_KEEP_MS = 3_600_000
_CLEANUP_WAIT_MS = 30_000


class FreshWorkers:
    """The workers of all kinds, with the client of one source tree. Their log is workers.log in the folder."""

    def __init__(self, tree: Path, folder: Path) -> None:
        self._tree, self._folder, self._log = tree, folder, folder / "workers.log"
        command = [sys.executable, "-m", f"{__package__}.single_run"]
        self._parents = [
            Worker(command, {"PYTHONPATH": str(tree / "client"), "PYTHONHASHSEED": seed}, self._log)
            for seed in _HASH_SEEDS
        ]
        self._next_parent = cycle(self._parents)

    def run_once(self, kind: str, libraries: list[str], **request: object) -> None:
        if kind == "typescript":
            with closing(self._node_process):
                exit_code = self._node_process.run_once(**request)
        else:
            exit_code = next(self._next_parent).run_once(kind=kind, libraries=libraries, **request)
        if exit_code != 0:
            raise RuntimeError(f"A worker has crashed:\n{self._log.read_text()[-3000:]}")

    def close(self) -> None:
        for parent in self._parents:
            parent.close()

    @cached_property
    def _node_process(self) -> Worker:
        built()
        bundle = self._folder / "client.cjs"
        bundle_client(self._tree, bundle)
        libraries = installed(ROOT / "tests" / "typescript" / "library_errors") / "node_modules"
        command = ["node", str(Path(__file__).with_name("single_run.mjs")), str(bundle)]
        return Worker(command, {"NODE_PATH": str(libraries)}, self._log)


@dataclass
class _Node(HttpNode):
    url: str


@dataclass
class Trial:
    url: str
    workers: FreshWorkers
    kind: str
    folder: Path

    def check(self, program: list[Operation]) -> str:
        """Returns how the job has ended with kills, or raises AssertionError."""
        expected = expected_of(program)
        for is_killed in (False, True):
            outcome = _Job(self, expected, is_killed=is_killed).run(program)
            try:
                verdict = verdict_of(expected, outcome)
            except AssertionError as error:
                raise AssertionError(f"{'with' if is_killed else 'without'} kills: {error}") from None
        return verdict


class _Job:
    def __init__(self, trial: Trial, expected: Expected, *, is_killed: bool) -> None:
        self._trial, self._node, self._expected, self._is_killed = trial, _Node(trial.url), expected, is_killed
        self._topic = f"fresh-{uuid.uuid4().hex[:8]}"
        self._children_topics = (f"{self._topic}-children", f"{self._topic}-scarce")
        self._messages_topic = f"{self._topic}-messages"
        self._files = JobFiles.create(trial.folder / self._topic)

    def run(self, program: list[Operation]) -> Outcome:
        self._enqueue(program)
        found = self._run_until_end()
        reason = " ".join(filter(None, (found.get("reason"), found.get("error"))))
        end = "done" if found["state"] == "done" else "rejected" if "rejected as planned" in reason else "stopped"
        outcome = Outcome(self._ledger(), end, reason, self._play_cleanups(found))
        for topic in (self._topic, self._messages_topic, *self._children_topics):
            assert self._node.post("/queue/delete", {"topic": topic, "force": True}).status in (200, 404)
        return outcome

    def _enqueue(self, program: list[Operation]) -> None:
        settings = {"backoff_ms": 1, "backoff_max_ms": 1, "max_deliveries": _RUNS_MAX}
        self._node.ok("/queue/settings", topic=self._topic, **settings)
        self._node.ok("/queue/settings", topic=self._children_topics[1], max_length=2)
        self._node.ok("/queue/publish", topic=self._messages_topic, id="inbox", data=None, delay_ms=_KEEP_MS)
        call = {"task": "program", "args": [program], "kwargs": {}}
        self._node.ok("/queue/publish", topic=self._topic, id="job", data=call, keep_finished_ms=_KEEP_MS)
        for name in self._expected.early_signals:
            self._signal(name)

    def _run_until_end(self) -> Any:
        futile_runs, progress = 0, None
        for _ in range(_RUNS_MAX):
            self._run_once()
            found = self._find()
            steps = found.get("journal", {}).get("steps", [])
            earlier, progress = progress, (self._files.distinct_lines(), [(s["name"], s["state"]) for s in steps])
            futile_runs = futile_runs + 1 if progress == earlier else 0
            if found["state"] not in ("ready", "delayed") or futile_runs == _FUTILE_RUNS_MAX:
                return found
            self._respond(steps)
            if found.get("until_ms", 0) - found["now_ms"] > SLEEP_S * 1000 + 1:
                self._node.ok("/queue/kick", topic=self._topic, ids=["job"])  # saves the delay of a postponement
        raise AssertionError("the job never ends")

    def _run_once(self) -> None:
        request = {"url": self._node.url, "topic": self._topic, "folder": str(self._files.folder)}
        libraries = sorted(self._expected.libraries)
        self._trial.workers.run_once(self._trial.kind, libraries, is_killed=self._is_killed, **request)
        if receipt := self._files.take_receipt():
            self._node.ok("/queue/nack", topic=self._topic, receipt=receipt, delay_ms=0, count_attempt=False)

    def _find(self) -> Any:
        return self._node.ok("/queue/find", topic=self._topic, id="job")

    def _signal(self, name: str) -> None:
        self._node.ok("/queue/signal", topic=self._topic, id="job", name=name, data=f"data of {name}")

    def _respond(self, steps: list[Any]) -> None:
        waits = [step for step in steps if step["state"] == "waiting"]
        for topic in {wait["children"]["topic"] for wait in waits if "children" in wait}:
            self._play_children(topic)
        for wait in waits:
            if "children" not in wait and not wait.get("until_ms"):
                self._signal(wait.get("signals", [wait["name"]])[0])

    def _play_children(self, topic: str) -> None:
        for child in self._node.ok("/queue/consume", topic=topic, max=100)["messages"]:
            path, items = child["message"]["data"]["args"]
            self._files.write("child", path, items)
            if items == [SOLD_OUT]:
                self._node.ok("/queue/nack", topic=topic, receipt=child["receipt"], max_deliveries=1)
            else:
                self._node.ok("/queue/ack", topic=topic, receipt=child["receipt"], result=f"price of {''.join(items)}")

    def _play_cleanups(self, found: Any) -> tuple[str, ...]:
        labels = []
        for cleanup in found.get("journal", {}).get("cleanups", []):
            if cleanup.get("released"):
                job = self._node.ok("/queue/consume", topic=self._topic, wait_ms=_CLEANUP_WAIT_MS)
                labels += job["message"]["data"]["args"]
                self._node.ok("/queue/ack", topic=self._topic, receipt=job["receipt"])
        return tuple(labels)

    def _ledger(self) -> Any:
        """Adds what the job has sent, and replaces the id of each message by its place in the topic."""
        inbox = self._node.ok("/queue/find", topic=self._messages_topic, id="inbox")
        for signal in inbox.get("journal", {}).get("signals", []):
            self._files.write("signal", signal["data"])
        messages = self._node.ok("/queue/peek", topic=self._messages_topic, max=100)["messages"]
        for message in messages:
            self._files.write("message", *message["message"]["data"]["args"])
        text = json.dumps(self._files.ledger())
        for place, message in enumerate(messages, 1):
            text = text.replace(json.dumps(message["id"]), f'"id of message {place}"')
        return json.loads(text)
