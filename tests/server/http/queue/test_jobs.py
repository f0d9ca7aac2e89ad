"""Jobs through the API: how they ended, progress, cancels, workers and batches."""

from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from simpul_server.limits import JOBS_AT_ONCE_MAX, PAYLOAD_BYTES_MAX, TRACEBACK_CHARS_MAX
from tests.harness.support import DEADLINE_S, NewName, NodeProcess, wait_until

KEEP_MS = 60_000


class Jobs:
    """The requests for one topic or subscription."""

    def __init__(self, node: NodeProcess, topic: str, **subscription: str) -> None:
        self.node, self.topic, self._place = node, topic, {"topic": topic, **subscription}

    def ok(self, route: str, **fields: Any) -> Any:
        return self.node.ok(f"/queue/{route}", **self._place, **fields)

    def refused(self, route: str, **fields: Any) -> str:
        return str(self.node.post(f"/queue/{route}", {**self._place, **fields}).json["code"])

    def publish(self, message_id: str, **fields: Any) -> Any:
        given = {"data": message_id, "keep_finished_ms": KEEP_MS, **fields}
        return self.node.ok("/queue/publish", topic=self.topic, id=message_id, **given)

    def take(self, **fields: Any) -> dict[str, str]:
        """Receipts by id."""
        return {one["id"]: one["receipt"] for one in self.ok("consume", max=100, **fields)["messages"]}

    def state(self, message_id: str) -> str:
        found = self.node.post("/queue/find", {**self._place, "id": message_id}).json
        return str(found.get("state") or found["code"])


@pytest.fixture
def jobs(node: NodeProcess, topic: str) -> Jobs:
    return Jobs(node, topic)


def test_a_kept_job_shows_its_progress_and_result_and_keeps_its_id_until_it_is_purged(jobs: Jobs) -> None:
    jobs.publish("j")
    receipt = jobs.take(consumer="w")["j"]
    jobs.ok("extend", receipt=receipt, visibility_ms=50, progress={"step": 1})
    assert jobs.ok("find", id="j")["progress"] == {"step": 1}
    jobs.ok("ack", receipt=receipt, result={"n": [1, "ü"]})
    found = jobs.ok("find", id="j")
    wanted = {"state": "done", "result": {"n": [1, "ü"]}, "progress": {"step": 1}, "consumer": "w", "attempts": 1}
    assert found.items() >= wanted.items()
    assert KEEP_MS <= found["until_ms"] - found["finished_ms"] <= KEEP_MS + 1_000
    assert jobs.refused("ack", receipt=receipt, result=2) == "already_acked"
    assert jobs.ok("cancel", id="j") == {"cancelled": False, "state": "done"}
    assert jobs.publish("j") == {"ok": True, "id": "j", "duplicate": True, "finished": True}
    assert [(one["id"], one["state"]) for one in jobs.ok("peek", state="finished")["messages"]] == [("j", "done")]
    assert jobs.ok("purge", ids=["j"]) == {"purged": 1, "more": False}
    jobs.publish("j", keep_finished_ms=None)
    assert "progress" not in jobs.ok("find", id="j")
    assert jobs.refused("find", id="j", wait_ms=1_000) == "message_not_kept"
    jobs.ok("ack", receipt=jobs.take()["j"], result=3)
    assert jobs.state("j") == "message_unknown"


@pytest.mark.parametrize("more", [{}, {"then": "consume"}])
def test_each_result_goes_with_its_receipt(jobs: Jobs, more: dict[str, str]) -> None:
    jobs.ok("settings", keep_finished_ms=KEEP_MS)
    for one, keep_ms in zip("abcd", (None, None, None, 0), strict=True):
        jobs.publish(one, keep_finished_ms=keep_ms)
    receipts = ["1.1.1.none", *jobs.take().values()]
    assert jobs.refused("ack", receipts=receipts, results=[1], **more) == "field_invalid"
    too_large = [0, 0, 0, 0, "x" * PAYLOAD_BYTES_MAX]
    assert jobs.refused("ack", receipts=receipts, results=too_large, **more) == "payload_too_large"
    assert jobs.ok("ack", receipts=receipts, results=["none", "a", None, False, "d"], **more)["acked"] == 4
    assert [jobs.ok("find", id=one).get("result", "absent") for one in "abc"] == ["a", "absent", False]
    assert jobs.state("d") == "message_unknown"


def test_many_jobs_are_acknowledged_in_parts_as_one_request_and_purged_in_parts(jobs: Jobs) -> None:
    count = 2 * JOBS_AT_ONCE_MAX + 1
    ids = [str(number) for number in range(count + 2)]
    jobs.ok("publish", messages=[{"id": one, "data": 0, "keep_finished_ms": KEEP_MS} for one in ids])
    receipts = [one["receipt"] for one in jobs.ok("consume", max=count)["messages"]]
    for _ in range(2):
        done = jobs.ok("ack", receipts=receipts, results=ids[:count], then="consume", request_id=jobs.topic)
        assert (done["acked"], [one["id"] for one in done["next"]["messages"]]) == (count, [ids[count]])
    some = ids[:count:JOBS_AT_ONCE_MAX]
    assert [jobs.ok("find", id=one)["result"] for one in some] == some
    purges = [jobs.ok("purge", ids=ids[:count]) for _ in range(3)]
    assert [(one["purged"], one["more"]) for one in purges] == [*[(JOBS_AT_ONCE_MAX, True)] * 2, (1, False)]


def test_a_group_ends_one_job_and_publishes_the_next(jobs: Jobs) -> None:
    jobs.publish("first")
    ack = {"op": "queue.ack", "topic": jobs.topic, "receipt": jobs.take()["first"], "result": 1}
    publish = {"op": "queue.publish", "topic": jobs.topic, "id": "next", "data": 2, "keep_finished_ms": KEEP_MS}
    jobs.node.ok("/atomic", operations=[ack, publish])
    jobs.ok("ack", receipt=jobs.take()["next"], result=2)
    assert [jobs.ok("find", id=one)["result"] for one in ("first", "next")] == [1, 2]


def test_each_subscription_has_its_own_end_of_a_job(jobs: Jobs) -> None:
    one, other = (Jobs(jobs.node, jobs.topic, subscription=name) for name in "ab")
    one.ok("subscribe")
    other.ok("subscribe")
    jobs.publish("j")
    one.ok("ack", receipt=one.take()["j"], result=1)
    other.ok("cancel", id="j")
    assert (one.state("j"), other.state("j")) == ("done", "cancelled")
    other.ok("unsubscribe")
    assert one.ok("find", id="j")["message"]["data"] == "j"
    assert jobs.refused("batch", messages=[{"data": 1}]) == "field_invalid"
    assert one.ok("purge", state="finished")["purged"] == 1
    assert "duplicate" not in jobs.publish("j")


def test_wait_for_an_unfinished_job_returns_its_state(jobs: Jobs) -> None:
    jobs.publish("j")
    assert jobs.ok("find", id="j", wait_ms=1)["state"] == "ready"


def test_a_cancel_ends_a_message_in_every_resting_state(jobs: Jobs) -> None:
    jobs.publish("dead")
    jobs.ok("bury", receipt=jobs.take()["dead"], traceback="here")
    jobs.publish("ready", key="k")
    jobs.publish("waiting", key="k")
    jobs.publish("last", key="k")
    jobs.publish("delayed", delay_ms=KEEP_MS)
    for state in ("dead", "waiting", "ready", "delayed"):
        assert jobs.state(state) == state
        for _ in range(2):
            assert jobs.ok("cancel", id=state) == {"cancelled": True, "state": "cancelled"}
        assert jobs.state(state) == "cancelled"
    assert list(jobs.take()) == ["last"]
    assert jobs.refused("cancel", id="none") == "message_unknown"


@pytest.mark.parametrize(
    ("answer", "end"), [("nack", "cancelled"), ("bury", "cancelled"), ("undeliver", "cancelled"), ("ack", "done")]
)
def test_a_running_job_keeps_its_key_until_its_worker_has_stopped(jobs: Jobs, answer: str, end: str) -> None:
    jobs.publish("j", key="k")
    jobs.publish("next", key="k")
    receipt = jobs.take()["j"]
    assert jobs.ok("purge", ids=["j"]) == {"purged": 0, "more": False, "inflight": ["j"]}
    assert jobs.ok("cancel", id="j") == {"cancelled": True, "state": "cancelling"}
    assert jobs.ok("extend", receipt=receipt, visibility_ms=50)["cancelling"]
    assert jobs.ok("find", id="j")["cancelling"]
    assert not jobs.take()
    jobs.ok(answer, **({"receipts": [receipt]} if answer == "undeliver" else {"receipt": receipt}))
    assert (jobs.state("j"), list(jobs.take())) == (end, ["next"])


def test_waiting_heartbeat_lists_the_worker_and_returns_on_a_cancel(jobs: Jobs, name: NewName) -> None:
    node, worker = jobs.node, {"consumer": name(), "topics": [jobs.topic, name()], "host": "h"}

    def listed() -> list[Any]:
        return [one for one in node.get("/workers").json["workers"] if one["name"] == worker["consumer"]]

    with ThreadPoolExecutor() as pool:
        heartbeat = pool.submit(node.ok, "/queue/heartbeat", **worker, wait_ms=60_000)
        wait_until(lambda: [len(one["topics"]) for one in listed()] == [2], "the worker to be listed")
        jobs.publish("theirs")
        jobs.take(consumer="another")
        jobs.publish("ours", key="k")
        jobs.take(consumer=worker["consumer"])
        assert [(one["host"], [job["id"] for job in one["running"]]) for one in listed()] == [("h", ["ours"])]
        jobs.ok("cancel", id="theirs")
        jobs.ok("cancel", id="ours")
        assert heartbeat.result(DEADLINE_S)["cancelling"] == [{"topic": jobs.topic, "id": "ours"}]
    node.ok("/queue/heartbeat", **worker, leaving=True)
    assert not listed()


def test_a_dead_letter_keeps_the_end_of_its_traceback_wherever_it_goes(jobs: Jobs, name: NewName) -> None:
    graveyard, traceback = Jobs(jobs.node, name()), "first frame" + "ü" * TRACEBACK_CHARS_MAX
    jobs.ok("settings", max_deliveries=1)
    jobs.publish("j")
    jobs.ok("nack", receipt=jobs.take()["j"], error="KeyError", traceback=traceback)
    (dead,) = jobs.ok("peek", state="dead")["messages"]
    assert (dead["error"], dead["traceback"]) == ("KeyError", "ü" * TRACEBACK_CHARS_MAX)
    jobs.ok("settings", dead_letter_topic=graveyard.topic)
    wait_until(lambda: "finished_ms" in jobs.ok("find", id="j"), "the letter to move")
    assert jobs.ok("find", id="j").items() >= {"state": "dead", "traceback": dead["traceback"]}.items()
    assert graveyard.ok("peek")["messages"][0]["message"]["headers"]["dead-traceback"] == dead["traceback"]
    graveyard.ok("redrive")
    jobs.ok("ack", receipt=jobs.take()["j"])
    found = jobs.ok("find", id="j")
    assert (found["state"], found.get("traceback")) == ("done", None)


def test_batch_callback_is_published_once_when_every_member_has_ended(jobs: Jobs) -> None:
    def members(*ids: str) -> list[Any]:
        return [{"id": one, "data": 0} for one in ids]

    first = {"messages": members("done", "dead"), "request_id": jobs.topic}
    batch = jobs.ok("batch", **first)["batch"]
    assert jobs.ok("batch", **first)["batch"] == batch
    receipts = jobs.take()
    jobs.ok("ack", receipt=receipts["done"])
    jobs.ok("bury", receipt=receipts["dead"])
    assert jobs.refused("batch", batch=batch, then={"id": "dead", "data": 1}) == "field_invalid"
    then = {"id": "then", "data": "ü", "key": "ä", "headers": {"own": "ö"}}
    closed = jobs.ok("batch", batch=batch, messages=members("dead", "cancelled", "purged", "last"), then=then)
    assert (closed["duplicates"], closed["total"], closed["then_id"]) == (["dead"], 5, "then")
    assert jobs.refused("batch", batch=batch, messages=members("late")) == "batch_closed"
    jobs.ok("cancel", id="cancelled")
    jobs.ok("purge", ids=["purged"])
    jobs.ok("redrive")
    receipts = jobs.take()
    jobs.ok("ack", receipt=receipts["dead"])
    assert jobs.ok("find", id="then").items() >= {"state": "waiting", "ahead": 1}.items()
    assert jobs.ok("find-batch", batch=batch).items() >= {"state": "closed", "pending": 1, "failed": 3}.items()
    (following,) = jobs.ok("ack", receipt=receipts["last"], then="consume")["next"]["messages"]
    headers = {"own": "ö", "batch": batch, "batch-total": "5", "batch-failed": "3"}
    assert following["message"].items() >= {"data": "ü", "key": "ä", "headers": headers}.items()
    assert not jobs.take()
    assert jobs.refused("batch", batch="none") == "batch_unknown"


def test_callback_of_an_empty_batch_is_ready_at_once(jobs: Jobs) -> None:
    assert jobs.state(jobs.ok("batch", then={"data": 1})["then_id"]) == "ready"
