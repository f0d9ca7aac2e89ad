"""The surroundings of one client in a scenario of test_faults.py."""

import time
from collections.abc import Callable
from contextlib import ExitStack, closing

from tests.harness.support import (
    NodeProcess,
    RedisServer,
    wait_until,
)
from tests.typescript.programs import Program, program
from tests.typescript.ways import Ways

LONG_MS = 600_000
"""Each lease and visibility timeout. A scenario moves the clock of the client, or ends a delivery in Redis."""
RENEWAL_DUE_MS, UNSAFE_MS = LONG_MS // 3, LONG_MS * 4 // 5


class Stage:
    """What one client has to itself: its ways to the nodes, and a name for its lock, topic or key."""

    def __init__(self, language: str, name: str, nodes: list[NodeProcess], redis: RedisServer, barrier) -> None:
        self.language, self.name, self.redis = language, f"{name}-{language}", redis
        self.first, self.other = nodes[0], nodes[-1]
        """The node that the client asks first, and one that stays well."""
        self._barrier = barrier
        self.stack = ExitStack()
        self._ports = [node.port for node in nodes]
        self.ways = self.stack.enter_context(closing(Ways(self._ports)))

    def use_one_host_name(self) -> None:
        self.ways = self.stack.enter_context(closing(Ways(self._ports, has_one_name=True)))

    def start(self, language: str = "") -> Program:
        return self.stack.enter_context(program(language or self.language, self.ways.urls))

    def worker(self, concurrency: int = 1) -> Program:
        started = self.start()
        started.send("work", self.name, LONG_MS, concurrency)
        return started

    def once_for_all(self, fault: Callable[[], object]) -> None:
        if self._barrier.wait() == 0:
            fault()
        self._barrier.wait()

    def publish(self, job: str, *args: object, task: str = "act", **fields: object) -> None:
        data = {"task": task, "args": args}
        self.other.ok("/queue/publish", topic=self.name, id=job, data=data, keep_finished_ms=LONG_MS, **fields)

    def job(self, job: str, wait_ms: int = 0) -> dict:
        return self.other.ok("/queue/find", topic=self.name, id=job, wait_ms=wait_ms)

    def end_of(self, job: str) -> tuple[str, int]:
        found = self.job(job, 50_000)
        return found["state"], found["attempts"]

    def topic(self) -> dict:
        return self.other.get(f"/queue/{self.name}").json

    def lock(self) -> dict:
        return self.other.get(f"/lock/{self.name}").json

    def workers(self) -> list[dict]:
        return self.other.get(f"/workers?topic={self.name}").json["workers"]

    def wait_for_extension(self, job: str, before: dict) -> None:
        wait_until(lambda: self.job(job)["until_ms"] > before["until_ms"], f"an extension of {job}")

    def lease_end(self, lock: str) -> tuple[float, float]:
        """The earliest and the latest time at which the lease may end, by `time.monotonic`."""
        sent_at = time.monotonic()
        left_s = self.other.get(f"/lock/{lock}").json["holders"][0]["expires_in_ms"] / 1000
        return sent_at + left_s - 0.001, time.monotonic() + left_s + 0.001

    def wait_for_renewal(self, lock: str, before: tuple[float, float]) -> None:
        wait_until(lambda: self.lease_end(lock)[0] > before[1], f"a renewal of {lock}")

    def wait_for_requests(self, path: str, times: int) -> None:
        wait_until(lambda: self.ways.requests.count(path) >= times, f"{times} times {path}")
