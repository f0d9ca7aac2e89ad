"""Acts as the operator of the families."""

import time
from collections import Counter
from pathlib import Path
from typing import Any, NamedTuple

from simpul import AsyncSimpul

from tests.harness.support import NodeProcess
from tests.job_programs.driver import TASK, Driver
from tests.job_programs.families.scenario import FamilyScenario, family_of
from tests.job_programs.history import History, job_id_of

_UNFINISHED = ("ready", "delayed", "inflight", "waiting")
_KICK_INTERVAL_S = 1.0


class Target(NamedTuple):
    name: str
    topic: str
    id: str


class Operator(Driver):
    _scenario: FamilyScenario

    def __init__(
        self, scenario: FamilyScenario, history: History, sp: AsyncSimpul, node: NodeProcess, database: Path
    ) -> None:
        super().__init__(scenario, history, sp, node, database)
        self._commands_sent = Counter[Target]()
        self._kicked_receipts: set[str] = set()
        self._next_kick_at = 0.0

    async def advance(self) -> None:
        if self._unpublished:
            if self._history.find("polling"):  # otherwise a TTL would pass while the workers start
                await self._enqueue_orders()
            return
        statuses = [await topic.status() for topic in self.topics]
        if time.monotonic() > self._next_kick_at and not any(status.ready or status.inflight for status in statuses):
            self._next_kick_at = time.monotonic() + _KICK_INTERVAL_S
            self._kick_postponed()
        if any(status.dead for status in statuses):
            is_idle = not any(getattr(status, state) for status in statuses for state in _UNFINISHED)
            self._handle_dead_letters(is_idle=is_idle)

    def unfinished(self) -> list[str]:
        return [f"{job.name} ({state})" for state in _UNFINISHED for job in self._peek(state)]

    async def record_final_states(self) -> None:
        self._history.add("drained")

    def find(self, name: str) -> Target | None:
        """The latest job of this name. A cleanup has its id before it is released."""
        for registered in self._history.find("registered", name=name)[-1:]:
            (run,) = self._history.find("run", receipt=registered.receipt)
            return Target(name, run.topic, registered.id)
        runs = self._history.find("run", job=name)
        return Target(name, runs[-1].topic, runs[-1].id) if runs else None

    def send(self, command: str, job: Target) -> None:
        """The caller holds the proxy's lock, so the event precedes every effect that the command causes."""
        request: dict[str, Any] = {"id": job.id} if command == "cancel" else {"ids": [job.id]}
        path = f"/queue/{command}"
        if command == "restart":
            path, request["restart"] = "/queue/redrive", True
        response = self._node.post(path, {"topic": job.topic, **request}).json
        assert response.get("code") in (None, "message_unknown", "topic_full"), response
        is_applied = any(response.get(count) for count in ("cancelled", "purged", "kicked", "redriven"))
        is_applied |= response.get("state") == "cancelling"
        skipped = [skipped["reason"] for skipped in response.get("skipped_jobs", ())]
        self._history.add("command", name=command, job=job.name, id=job.id, is_applied=is_applied, skipped=skipped)

    async def _enqueue_orders(self) -> None:
        for topic in self.topics:
            self._node.ok("/queue/settings", topic=topic.name, **self._scenario.topic_settings)
        for job in self._unpublished:
            # Not `enqueue`, whose check for a taken id the node of a release does not know.
            data = {"task": TASK, "args": [job.argument], "kwargs": {}}
            await self.topic.publish(data, id=job.name, key=job.key, ttl=job.ttl, keep=self._scenario.keep_s)
        self._unpublished.clear()

    def _kick_postponed(self) -> None:
        """Saves the 10 s after a full topic or a deploy. Kicking other jobs would hide a lost wake-up."""
        events = self._history.find("refused", code="topic_full") + self._history.find("settled", how="postpone")
        if receipts := {event.receipt for event in events} - self._kicked_receipts:
            self._kicked_receipts |= receipts
            for topic in self.topics:
                self._node.ok("/queue/kick", topic=topic.name, ids=sorted(set(map(job_id_of, receipts))))

    def _handle_dead_letters(self, *, is_idle: bool) -> None:
        plans, sent = self._scenario.plans, self._commands_sent
        handled_families = set()
        for job in sorted(self._peek("dead"), key=lambda job: (sent[job], plans[job.name].rank)):
            plan, family = plans[job.name], family_of(job.name)
            if (plan.is_early and not sent[job]) or (is_idle and family not in handled_families):
                self.send(plan.commands[sent[job]] if sent[job] < len(plan.commands) else "purge", job)
                sent[job] += 1
                handled_families.add(family)

    def _peek(self, state: str) -> list[Target]:
        return [
            Target(found["message"]["data"]["args"][0]["name"], topic.name, found["id"])
            for topic in self.topics
            for found in self._node.ok("/queue/peek", topic=topic.name, state=state, max=100)["messages"]
        ]
