"""A workload that uses every operation with ever-new names, and ends each thing in every way.

Names that begin with `lasting` belong to the long-lived things. Everything else has ended within RETENTION_S.
"""

from functools import partial
from itertools import count
from typing import Any

from tests.harness.operation_examples import DATA_OPERATIONS, example_of, prepare
from tests.simulator.timed import TimedNode

RETENTION_S = 2 * 3600
"""Longer than the fixed retentions, of which those of batches and of moved messages last an hour."""
SHORT_MS = 60_000
LONG_MS = 12 * 3600 * 1000


class Rounds:
    def __init__(self, node: TimedNode) -> None:
        self._node = node
        self._numbers = count()
        self._paths: set[str] = set()
        """The operations that the current round has called."""

    def name(self) -> str:
        """A new name. All are in one partition, so that they share its indexes."""
        return f"{{p}}{next(self._numbers)}."

    def post(self, path: str, **body: Any) -> Any:
        response = self._node.post(path, body)
        assert response.status == 200, (path, body, response.body)
        self._paths.add(path)
        return response.json

    def queue(self, topic: str, operation: str, **body: Any) -> Any:
        return self.post(f"/queue/{operation}", topic=topic, **body)

    def create_lasting_things(self) -> None:
        for resource, options in self._shared_locks().items():
            self.post("/lock/acquire", resource=resource, owner="lasting", ttl_ms=LONG_MS, **options)
        self.post("/cache/put", key="lasting{p}", value=1, tags=["lasting"])
        self.post("/cache/put", key="lasting{p}evictable", value=1, ttl_ms=LONG_MS, evictable=True)
        self.queue("lasting{p}unconsumed", "publish", data=1, key="lasting")
        self.queue("lasting{p}fan", "subscribe", subscription="lasting")
        self.queue("lasting{p}fan", "publish", data=1)
        self.queue("lasting{p}graves", "settings", retention_ms=SHORT_MS)
        kept = {
            "keep_finished_ms": SHORT_MS,
            "dead_retention_ms": SHORT_MS,
        }  # also a moved letter's position
        self.queue("lasting{p}moves", "settings", dead_letter_topic="lasting{p}graves", **kept)
        self.queue("lasting{p}capped", "settings", max_length=1, overflow="drop_oldest")
        self.queue("lasting{p}capped", "publish", data=1, key=self.name())
        settings = {"dedup_ms": SHORT_MS, "dead_retention_ms": SHORT_MS, "key_rate": 100, "rate": 1000}
        self.queue("lasting{p}jobs", "settings", keep_finished_ms=SHORT_MS, **settings)
        self.queue("lasting{p}jobs", "publish", data=1, delay_ms=LONG_MS)
        self.queue("lasting{p}jobs", "schedule", name="lasting", every_ms=LONG_MS, paused=True, data=1)

    def run_one(self) -> None:
        self._paths.clear()
        self._locks()
        self._cache()
        for topic in ("lasting{p}jobs", self.name()):
            self._deliveries(topic)
            self._jobs(topic)
            self._children(topic)
        for topic in ("lasting{p}unconsumed", self.name()):
            self._unconsumed(topic)
        self._dead_letters()
        self._administration()
        self._other_operations()

    def _other_operations(self) -> None:
        """Call the example of each operation that the round has not used, and then remove its topic or value."""
        unused = [operation for operation in DATA_OPERATIONS if operation.path not in self._paths]
        for operation in unused:
            request = prepare(self._node, operation.path, example_of(operation), suffix="{p}")
            self.post(operation.path, **request)
            if "topic" in request:
                self.queue(request["topic"], "unschedule", name="nightly")  # a delete leaves schedules
                self.queue(request["topic"], "delete", force=True)
            elif "key" in request:
                self.post("/cache/invalidate", key=request["key"])

    @staticmethod
    def _shared_locks() -> dict[str, dict[str, Any]]:
        return {"lasting{p}shared": {"mode": "shared"}, "lasting{p}permits": {"mode": "semaphore", "limit": 100}}

    def _locks(self) -> None:
        for ending in ("release", "force-release", "expiry"):
            for resource, options in (self._shared_locks() | {self.name(): {"reentrant": True}}).items():
                hold = {"resource": resource, "owner": self.name()}
                hold["token"] = self.post("/lock/acquire", **hold, **options, ttl_ms=1000)["token"]
                self.post("/lock/renew", **hold)
                if ending != "expiry":
                    self.post(f"/lock/{ending}", **hold, **({} if ending == "release" else {"reason": "test"}))
        waiter = {"resource": "lasting{p}shared", "owner": self.name(), "timeout": 0.1}
        assert self._node.post("/lock/acquire", waiter).json["code"] == "lock_held"
        self.post("/lock/acquire", resources=[self.name(), self.name()], owner=self.name(), ttl_ms=1000)
        hold = {"resource": self.name(), "owner": self.name()}
        self.post("/lock/acquire", resource=hold["resource"], owner=self.name(), ttl_ms=100)
        token = self.post("/lock/acquire", **hold, mode="shared", timeout=5, ttl_ms=1000, request_id=self.name())[
            "token"
        ]
        self.post("/lock/downgrade", **hold, token=self.post("/lock/upgrade", **hold, token=token)["token"])

    def _cache(self) -> None:
        def put(**options: Any) -> str:
            """Store a value that also has its key as a tag."""
            key = self.name()
            self.post("/cache/put", key=key, value=1, tags=["lasting", key], request_id=self.name(), **options)
            return key

        short: dict[str, Any] = {"ttl_ms": SHORT_MS, "tags": ["lasting"]}
        for selector in ("key", "tag", "prefix"):
            self.post("/cache/invalidate", **{selector: put()})
        self.post("/cache/mput", items=[{"key": put(), "value": 2, "ttl_ms": SHORT_MS}], evictable=True)
        self.post("/cache/expire", key=put(), **short)
        self.post("/cache/touch", key=put(ttl_ms=1000, stale_ms=1000), **short)
        self.post("/cache/mget", keys=[put(ttl_ms=SHORT_MS, evictable=True)])
        self.post("/cache/increment", key=self.name(), **short)
        self.post("/cache/rate-limit", key=self.name(), limit=1, per_ms=SHORT_MS)
        self.post("/cache/rate-limits", key=self.name(), limits=[{"limit": 1, "per_ms": SHORT_MS, "name": "n"}])
        self.post(
            "/cache/correct-rate-limit",
            key=self.name(),
            per_ms=SHORT_MS,
            admitted_ms=0,
            change=1,
            request_id=self.name(),
        )
        self.post("/cache/wait", keys=[self.name()], wait_ms=10)
        self.post("/cache/get", key=self.name(), fill_ms=1000)
        token = self.post("/cache/get", key=(key := self.name()), fill_ms=1000)["fill_token"]
        self.post("/cache/put", key=key, fill_token=token, negative_ttl_ms=SHORT_MS)
        self.post("/atomic", operations=[{"op": "cache.put", "key": self.name(), "value": 1, **short}])

    def _consume(self, topic: str) -> str:
        return str(self.queue(topic, "consume", consumer=self.name(), wait_ms=1000, request_id=self.name())["receipt"])

    def _deliver(self, topic: str, **options: Any) -> str:
        self.queue(topic, "publish", data=1, key=self.name(), **options)
        return self._consume(topic)

    def _deliveries(self, topic: str) -> None:
        queue, consume = partial(self.queue, topic), partial(self._consume, topic)
        queue("publish", data=1, delay_ms=10)
        queue("nack", receipt=consume(), error=self.name())
        queue("undeliver", receipts=[consume()])
        queue("consume", visibility_ms=50)
        queue("left", receipt=(receipt := consume()))
        self.post("/atomic", operations=[{"op": "queue.ack", "topic": topic, "receipt": receipt}])
        queue("nack", receipt=self._deliver(topic, id=(retried := self.name())), delay_ms=SHORT_MS)
        queue("kick", ids=[retried])
        queue("ack", receipt=consume(), result=1)
        queue("consume", wait_ms=10)
        self.post("/queue/heartbeat", topics=[topic], consumer=self.name())
        self._deliver(topic, ttl_ms=1000)

    def _jobs(self, topic: str) -> None:
        queue, consume = partial(self.queue, topic), partial(self._consume, topic)
        for ending in ("signal", "cancel", "expiry"):
            receipt = self._deliver(topic, id=(job := self.name()), ttl_ms=SHORT_MS)
            queue("steps", receipt=receipt)
            queue("extend", receipt=receipt, visibility_ms=SHORT_MS, progress=1)
            for _ in range(2):
                if ending != "expiry":  # nobody would consume the cleanups, and they never expire
                    queue("on-failure", receipt=receipt, name=self.name(), message={"data": 1})
                queue("step", receipt=receipt, name=self.name(), result="a page " * 2000)
            queue("suspend", receipt=receipt, name="go", kind="wait")
            queue("find", id=job)
            if ending == "signal":
                queue("signal", id=job, name="go", data=1)
                queue("ack", receipt=consume())
            elif ending == "cancel":
                queue("cancel", id=job)
                for _ in range(2):
                    queue("ack", receipt=consume())
        receipt = self._deliver(topic, id=(job := self.name()))
        if topic.startswith("lasting"):  # a stream needs a job that is kept
            queue("emit", receipt=receipt, number=1, items=[{"value": 1}])
            queue("read-stream", id=job)
        queue("step", receipt=receipt, name="price", result="a page " * 2000)
        queue("suspend", receipt=receipt, name="go", kind="wait")
        queue("rerun", ids=[job], step="price")
        queue("ack", receipt=consume())
        self._deliver(topic, id=(job := self.name()))
        queue("cancel", id=job)
        queue("find-batch", batch=queue("batch", messages=[{"data": 1}], then={"data": 2})["batch"])
        queue("batch", messages=[{"data": 1}], open_ms=SHORT_MS)
        for _ in range(3):
            queue("ack", receipt=consume())

    def _children(self, topic: str) -> None:
        queue = partial(self.queue, topic)
        for ending in ("collection", "cancel", "restart"):
            receipt, other = self._deliver(topic, id=(job := self.name())), self.name()
            queue("fail-step", receipt=receipt, name=self.name(), attempt=1, type="OSError", error="down")
            children = partial(queue, "children", receipt=receipt, name="all", children_topic=other, count=1)
            children(messages=[{"data": 1}])
            if ending == "collection":
                self.queue(other, "ack", receipt=self._consume(other), result=1)
                children()
                queue("ack", receipt=receipt)
            elif ending == "cancel":
                queue("suspend", receipt=receipt, name="all", kind="children", duration_ms=SHORT_MS)
                queue("cancel", id=job)
            else:
                queue("bury", receipt=receipt)
                queue("redrive", ids=[job], restart=True)
                queue("ack", receipt=self._consume(topic))

    def _unconsumed(self, topic: str) -> None:
        queue = partial(self.queue, topic)
        for options in ({}, {"priority": 5}, {"key": "lasting"}, {"delay_ms": 10}):
            cancelled, purged = self.name(), self.name()
            endings = ({"id": cancelled}, {"id": purged}, {"ttl_ms": SHORT_MS})
            queue("publish", messages=[{"data": 1, **options, **ending} for ending in endings])
            queue("cancel", id=cancelled)
            queue("purge", ids=[purged])
        coalescing = {"data": 1, "coalesce": True, "key": self.name(), "ttl_ms": SHORT_MS}
        queue("publish", **coalescing)
        queue("publish", **coalescing, delay_ms=10, max_delay_ms=1000)
        queue("schedule", name=(schedule := self.name()), every_ms=LONG_MS, data=1, ttl_ms=SHORT_MS)
        queue("run-schedule", name=schedule)
        queue("unschedule", name=schedule)

    def _dead_letters(self) -> None:
        for topic in ("lasting{p}jobs", "lasting{p}moves"):
            self.queue(topic, "bury", receipt=self._deliver(topic), error=self.name(), traceback="line 1")
        for operation, options in (("purge", {"state": "dead"}), ("redrive", {"to": "lasting{p}graves"})):
            self.queue(topic := self.name(), "bury", receipt=self._deliver(topic))
            self.queue(topic, "redrive")
            self.queue(topic, "bury", receipt=self._consume(topic))
            self.queue(topic, "dead-groups")
            self.queue(topic, "search", text="x")
            self.queue(topic, "peek", state="finished", newest_first=True)
            self.queue(topic, operation, **options)

    def _administration(self) -> None:
        self.queue("lasting{p}capped", "publish", data=1, key=self.name())
        for topic in ("lasting{p}fan", self.name()):
            self.queue(topic, "subscribe", subscription=self.name(), idle_ms=1000)
            self.queue(topic, "subscribe", subscription=(leaving := self.name()))
            self.queue(topic, "publish", data=1, ttl_ms=SHORT_MS)
            self.queue(topic, "unsubscribe", subscription=leaving, force=True)
        self.queue(topic := self.name(), "publish", data=1, delay_ms=1000, ttl_ms=SHORT_MS)
        self.queue(topic, "pause", publish=True, consume=True)
        self.queue(topic, "peek", state="delayed")
        self.queue(self.name(), "import", messages=self.queue(topic, "export")["messages"])
        self.queue(topic, "delete", force=True)
        topic = self.name()
        for is_paused in (True, False):
            self.queue(topic, "pause", publish=is_paused, consume=is_paused)
