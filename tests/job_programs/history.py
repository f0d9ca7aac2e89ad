"""The events of a trial, in one file to which all its processes append. So their order respects cause and effect.

from the interpreters, with the `receipt` of the delivery:
    run          job, topic, id, parent, owner, key, pid, worker, pool
    life         token: the result of `begin`, which is the `owner` of its children and cleanups
    step         name: its effect begins
    step_end     name, outcome: done, fail, reject or interrupted
    wait, woke   name; and the value that the wait has returned
    outcome      name, value: a step of `retrying` is done, or children have these outcomes
    failure      name, value: either has raised its stored failure
    locked       resource, token; `lock_lost` follows if the client reports that
    returned     the function has returned
    out_of_time  a step has ended after the time limit
    abandoned    the worker has logged that it no longer waits for a step
    outlived     it has logged that a step or the function has outlasted the whole bound on running steps
    unasked      text: it has logged that the job has returned without asking for stored steps
from the proxy:
    polling      worker: its first request for messages
    delivered    receipts
    stored       receipt, name: the node has accepted the result of a step
    concluded    receipt, name: it has stored the last failure of a step, or a failure of children
    registered   receipt, name, id: it holds a cleanup
    settled      receipt, how, error, pause: the node has accepted the worker's end of the delivery
    extending    receipt
    refused      receipt, path, code
    releasing    resource, token
from the driver and the faults:
    enqueued, signalled, dead, lost, ended    id, and details
    redriven, skipped    id; and restart, or the reason
    final        id, state: of each job that has run, when the topics are drained
    command      name, job, id, is_applied, skipped: of the operator of families. `drained` follows the last
    fault        name, and details. `room` follows `full`
    exited       pid: a process that held a lock is gone
    crash, hang  the trial ends early
"""

import json
import time
from collections import defaultdict
from pathlib import Path
from types import SimpleNamespace

Event = SimpleNamespace
"""It has `kind`, `index`, and the fields of its kind."""


def job_id_of(receipt: str) -> str:
    return receipt.split(".", 3)[3]


class History:
    def __init__(self, path: Path) -> None:
        self.path = path
        path.touch()
        self._events: list[Event] = []
        self._by_kind = defaultdict[str, list[Event]](list)
        self._read_bytes = 0

    def add(self, kind: str, **fields: object) -> None:
        with self.path.open("ab", buffering=0) as file:
            file.write(json.dumps({"kind": kind, "at": time.time(), **fields}).encode() + b"\n")

    def events(self) -> list[Event]:
        if self.path.stat().st_size > self._read_bytes:
            with self.path.open("rb") as file:
                file.seek(self._read_bytes)
                for line in file:
                    if not line.endswith(b"\n"):
                        break
                    self._read_bytes += len(line)
                    event = Event(**json.loads(line), index=len(self._events))
                    self._events.append(event)
                    self._by_kind[event.kind].append(event)
        return self._events

    def find(self, kind: str, **fields: object) -> list[Event]:
        self.events()
        return [event for event in self._by_kind[kind] if fields.items() <= vars(event).items()]

    def count(self, kind: str, **fields: object) -> int:
        return len(self.find(kind, **fields))

    def epoch(self, event: Event) -> int:
        """How often Redis was emptied before this event."""
        return sum(flush.index < event.index for flush in self.find("fault", name="flush"))

    def life(self, event: Event, job_id: str) -> tuple[int, int]:
        """Identifies the journal that the job had at this event: its epoch, and how often it was restarted."""
        restarts = self.find("redriven", id=job_id, restart=True)
        return self.epoch(event), sum(restart.index < event.index for restart in restarts)

    def label(self, event: Event) -> str:
        """The job's name and the number of the run to which an event belongs, as in `job3#2`."""
        for run in self.find("run", receipt=vars(event).get("receipt")):
            return f"{run.job}#{self.find('run', job=run.job).index(run) + 1}"
        return ""

    def timeline(self) -> str:
        lines = []
        for event in self.events():
            hidden = ("kind", "index", "at", "receipt")
            details = [f"{name}={value}" for name, value in vars(event).items() if value and name not in hidden]
            lines.append(
                f"{event.at - self._events[0].at:7.3f} {self.label(event):12} {event.kind:9} {' '.join(details)}"
            )
        return "\n".join(lines)
