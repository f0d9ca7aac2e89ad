"""Acts as the user of the jobs: enqueues them, sends their signals, redrives dead letters, and reads the results."""

import re
import sqlite3
import time
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

from simpul import AsyncSimpul, MessageUnknown

from tests.harness.support import NodeProcess
from tests.job_programs.history import History
from tests.job_programs.scenario import Job, Scenario, walk

TASK = "tests.job_programs.workers.with_django.interpret"
"""Django finds a task by its path, so all workers use this name."""
_OUTBOX_TABLES = {"django": "simpul_outbox_outboxtask", "sqlalchemy": "simpul_outbox"}


class Driver:
    def __init__(
        self, scenario: Scenario, history: History, sp: AsyncSimpul, node: NodeProcess, database: Path
    ) -> None:
        topic, self._node = f"programs-{time.time_ns()}:default", node
        self.topic = sp.topic(topic)
        self.topics = [self.topic, *[sp.topic(f"{topic}-second")] * scenario.has_second_topic]
        self._calls_of_children = {
            child["name"]: call for call in scenario.operations() if call["op"] == "children" for child in call["jobs"]
        }
        self._scenario, self._history, self._sp, self._database = scenario, history, sp, database
        self._unpublished = [job for job in scenario.jobs if not job.outbox]
        self.pending: dict[str, Job] = {}
        """The jobs that have not ended, by id."""
        self.redis_percent = 0
        """How full a fault has made Redis. New jobs wait meanwhile, and above 100 so do redrives."""
        self._ids: dict[str, str] = {}
        """A lost job is enqueued again with its id, to which its batch sends a signal."""
        self._ended: dict[str, Job] = {}
        self._sent_signals: set[tuple[str, str]] = set()

    async def configure(self) -> None:
        for topic in self.topics:
            await topic.configure(max_deliveries=1000, backoff=0.01, backoff_max=0.1)

    def adopt_outbox_jobs(self) -> None:
        jobs = {job.name: job for job in self._scenario.jobs}
        self.pending |= {event.id: jobs[event.job] for event in self._history.find("enqueued", outbox=True)}

    async def on_flush(self) -> None:
        """All jobs are lost, and must run again."""
        self.pending |= self._ended
        self._ended.clear()
        self._sent_signals.clear()
        await self.configure()

    async def advance(self) -> None:
        """Does what is due."""
        for job_id, job in list(self.pending.items()):
            await self._check(job_id, job)
        for job in list(self._unpublished):
            # The job that it follows never begins if it was replaced.
            is_due = job.after is None or self._history.find("run", job=job.after) or not self.pending
            if is_due and not self.redis_percent:
                await self._enqueue(job)
        for topic in reversed(self.topics):
            if self.redis_percent < 100 and (await topic.status()).dead:
                for dead in await topic.peek("dead", max=100):
                    if not self._must_stay_dead(dead.id):
                        self._redrive(topic.name, dead.id, dead.reason)

    async def is_drained(self) -> bool:
        if self.pending or self._unpublished or self._outbox_rows():
            return False
        for topic in self.topics:
            status = await topic.status()
            if status.ready or status.delayed or status.inflight or status.waiting or status.dead:
                return False
        return True

    def unfinished(self) -> list[str]:
        return [job.name for job in self.pending.values()]

    async def record_final_states(self) -> None:
        for topic, job_id in {(run.topic, run.id) for run in self._history.find("run")}:
            state = "unknown"
            with suppress(MessageUnknown):
                state = (await self._sp.job(topic, job_id).status()).state
            self._history.add("final", id=job_id, state=state)

    def _must_stay_dead(self, job_id: str) -> bool:
        """Whether it is a child whose parent has yet to get its failure."""
        runs = self._history.find("run", id=job_id)  # an imported `then` is dead without one
        call = self._calls_of_children.get(runs[-1].job) if runs else None
        if call is None or "redrive_early" in call or not self.pending:
            return False
        return not any(event.index > runs[-1].index for event in self._history.find("concluded", name=call["name"]))

    def _redrive(self, topic: str, job_id: str, reason: str) -> None:
        """Follows the advice for a skipped job. The requests block the proxy, so their events precede the next run."""
        self._history.add("dead", id=job_id, reason=reason)
        has_lost_child = re.search("JobFailed.*(cancelled|vanished)", reason)
        needs_restart = has_lost_child or (job_id in self.pending and self.pending[job_id].restart)
        for restart in (True,) if needs_restart else (False, True):
            response = self._node.ok("/queue/redrive", topic=topic, ids=[job_id], restart=restart, force=True)
            if "skipped" not in response:
                self._history.add("redriven", id=job_id, restart=restart)
                if restart:
                    self._sent_signals = {sent for sent in self._sent_signals if sent[0] != job_id}
                return
            skipped_as = response["skipped_jobs"][0]["reason"]
            self._history.add("skipped", id=job_id, reason=skipped_as)
        if skipped_as != "cleanup_dead":  # then a later round restarts it, after the redrive of its cleanup
            self._node.ok("/queue/purge", topic=topic, ids=[job_id])

    async def _enqueue(self, job: Job) -> None:
        options: dict[str, Any] = {"coalesce": True} if job.coalesce else {"id": self._ids.get(job.name, job.name)}
        enqueued = await self._sp.enqueue(self.topic, TASK, [job.argument], key=job.key, keep=3600, **options)
        self._history.add("enqueued", id=enqueued.id, job=job.name)
        self._unpublished.remove(job)
        self.pending[enqueued.id] = job
        await self._send_signals(enqueued.id, job, "ready")

    async def _check(self, job_id: str, job: Job) -> None:
        has_row = job.outbox and job_id in self._outbox_rows()  # first: a row is deleted after its job was published
        try:
            status = await self._sp.job(self.topic, job_id).status()
        except MessageUnknown:
            if not has_row:
                self._history.add("lost", id=job_id, job=job.name, outbox=job.outbox)
                del self.pending[job_id]
                self._unpublished.append(job)
                self._ids[job.name] = job_id
            return
        if status.state in ("done", "cancelled"):
            self._history.add("ended", id=job_id, job=job.name, state=status.state, result=status.result)
            self._ended[job_id] = self.pending.pop(job_id)
        elif status.state == "delayed" and job.cancel_at and self._history.find("settled", pause=job.cancel_at):
            self._history.add("fault", name="cancel", id=job_id)
            await self._sp.job(self.topic, job_id).cancel()
        else:
            await self._send_signals(job_id, job, status.state)

    async def _send_signals(self, job_id: str, job: Job, state: str) -> None:
        for wait in walk(job.program):
            for name, when in wait.get("signals", {}).items():
                if (job_id, name) not in self._sent_signals and self._is_due(wait["name"], when, state):
                    target, data = self._sp.job(self.topic, job_id), f"data of {name}"
                    is_stored = await (
                        target.send(wait["queue"], data) if "queue" in wait else target.signal(name, data)
                    )
                    self._history.add("signalled", id=job_id, name=name, is_stored=is_stored)
                    self._sent_signals.add((job_id, name))

    def _is_due(self, wait: str, when: str, state: str) -> bool:
        return when == "early" or (
            bool(self._history.find("wait", name=wait)) and (when, state) != ("late", "inflight")
        )

    def _outbox_rows(self) -> list[str]:
        """Their ids. It also makes all rows due, which saves the relay's first wait."""
        if not self._scenario.outbox:
            return []
        table = _OUTBOX_TABLES[self._scenario.outbox]
        with closing(sqlite3.connect(self._database, timeout=60)) as database, database:
            database.execute(f"UPDATE {table} SET check_at = 0 WHERE check_at > 0")  # noqa: S608
            return [job_id for (job_id,) in database.execute(f"SELECT id FROM {table}")]  # noqa: S608
