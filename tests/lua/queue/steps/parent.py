"""A job `j` in the topic `t`, with a node's operations and the partition owner's work on a stepped clock."""

from typing import Any

from simpul_server.duties.queues import ProcessDueQueues
from simpul_server.duties.scheduler import DutyAssignment
from simpul_server.error_registry import MessageUnknown
from tests.harness.in_process.direct_node import DirectNode
from tests.harness.support import RedisServer

MINUTE_MS, HOUR_MS = 60_000, 3_600_000


class Parent:
    def __init__(self, node: DirectNode, server: RedisServer) -> None:
        self.node, self.ask, self._server = node, node.ask, server
        self._duty = ProcessDueQueues(node.scripts, node.queues.topics, node.queues.moves)
        self.delivery: dict[str, Any] = {}

    @property
    def id(self) -> str:
        return str(self.delivery["receipt"].rpartition(".")[2])

    async def advance(self, ms: int = 1) -> None:
        """Move the clock, and do all work that is then due."""
        self._server.advance_us(ms * 1000)
        partitions = [self.node.queues.topics.get(topic).partition for topic in ("t", "c", "other")]
        for _ in range(100):
            if 0 not in [await self._duty.work(partition, DutyAssignment(1, "n1")) for partition in partitions]:
                return
        raise AssertionError("the partition owner never rests")

    async def start(self, **options: Any) -> None:
        await self.ask("/queue/publish", topic="t", id="j", data=0, **options)
        assert await self.resumes()

    async def resumes(self, after_ms: int = 1, topic: str = "t") -> bool:
        await self.advance(after_ms)
        taken = await self.ask("/queue/consume", topic=topic, visibility_ms=HOUR_MS)
        if taken["message"]:
            self.delivery = {"topic": topic, "receipt": taken["receipt"]}
        return bool(taken["message"])

    async def send(self, operation: str, **body: Any) -> Any:
        return await self.ask(f"/queue/{operation}", **self.delivery, **body)

    async def children(self, count: int, name: str = "s", topic: str = "c", each: Any = None, **more: Any) -> Any:
        """The requests of a client, until the step is done or must wait."""
        offset = 0
        while offset is not None:
            messages = [{"data": index, **(each or {})} for index in range(count)[offset : offset + 1000]]
            progress = await self.send(
                "children", name=name, children_topic=topic, count=count, offset=offset, messages=messages, **more
            )
            offset = progress.get("next_offset")
        return progress

    async def await_children(self, count: int, **more: Any) -> list[str]:
        """Suspend the job, and return the ids of its children."""
        step = (progress := await self.children(count, **more))["step"]
        suspension = await self.send("suspend", name=step["name"], kind="children", duration_ms=progress["check_in_ms"])
        assert suspension["suspended"]
        return [f"{step['children']['stem']}-{index}" for index in range(count)]

    async def run_children(
        self, count: int = 1000, topic: str = "c", *, fails: bool = False, result: Any = None
    ) -> list[int]:
        """End ready children, by default with their data as the result. Returns their data."""
        response = await self.ask("/queue/consume", topic=topic, max=count)
        taken = response.get("messages", [response])
        for child in taken:
            if fails:
                await self.ask("/queue/bury", topic=topic, receipt=child["receipt"], reason="no paper")
            else:
                await self.ask(
                    "/queue/ack", topic=topic, receipt=child["receipt"], result=result or child["message"]["data"]
                )
        return [child["message"]["data"] for child in taken]

    async def take(self, topic: str) -> "Parent":
        """The next job of a topic, delivered."""
        other = Parent(self.node, self._server)
        assert await other.resumes(topic=topic)
        return other

    async def drain(self, topic: str = "t") -> list[Any]:
        """Acknowledge messages until none is ready. Returns their data."""
        await self.advance()
        ended = await self.run_children(topic=topic)
        return ended and ended + await self.drain(topic)

    async def hold(self, name: str, **options: Any) -> str:
        """Store a cleanup with its name as data, and return its id."""
        return str((await self.send("on-failure", name=name, message={"data": name, **options}))["id"])

    async def cancel(self, job_id: str, topic: str = "t") -> None:
        await self.ask("/queue/cancel", topic=topic, id=job_id)

    async def awaited_by(self, job_id: str, topic: str = "t") -> Any:
        return (await self.ask("/queue/find", topic=topic, id=job_id)).get("awaits")

    async def skipped(self, topic: str, **options: Any) -> list[str]:
        """Redrive, and return the reason for each job that was skipped."""
        response = await self.ask("/queue/redrive", topic=topic, **options)
        return [job["reason"] for job in response.get("skipped_jobs", ())]

    async def step_names(self) -> list[str]:
        return [step["name"] for step in (await self.send("steps"))["steps"]]

    async def state(self, job_id: str, topic: str = "c") -> str | None:
        try:
            return str((await self.ask("/queue/find", topic=topic, id=job_id))["state"])
        except MessageUnknown:
            return None

    async def export_and_import(self, *topics: str, pause_ms: int = 0) -> None:
        exports = {}
        for topic in topics:
            pages = [await self.ask("/queue/export", topic=topic)]
            while pages[-1]["cursor"]:
                pages.append(await self.ask("/queue/export", topic=topic, cursor=pages[-1]["cursor"]))
            exports[topic] = [message for page in pages for message in page["messages"]]
            await self.ask("/queue/delete", topic=topic, force=True)
        for topic, messages in exports.items():
            messages.sort(key=lambda message: message["state"] == "waiting")  # as in an export file
            await self.ask("/queue/import", topic=topic, messages=messages)
            if pause_ms:
                await self.advance(pause_ms)

    async def leaves_nothing(self) -> bool:
        await self.advance()
        await self.advance(MINUTE_MS)
        keys = [key for topic in ("t", "c") for key in self.node.queues.topics.get(topic).queue_keys]
        return not self.node.link.ask("EXISTS", *keys)
