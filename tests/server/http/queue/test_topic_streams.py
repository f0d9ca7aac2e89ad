"""Event streams that report the state of topics."""

from contextlib import ExitStack

import pytest

from simpul_server.queue.listing import topic_stream
from tests.harness.clients.event_stream import watching
from tests.harness.in_process.loop_node import LoopNode
from tests.harness.support import NewName, wait_until


def publish(node: LoopNode, topic: str) -> None:
    assert node.post("/queue/publish", {"topic": topic, "data": 1}).status == 200


def topic_polls(node: LoopNode) -> int:
    return sum(node.context.scripts.latency["queue.inspect"].counts)


@pytest.mark.slow
def test_stream_begins_with_the_state_of_each_topic_and_reports_every_change(
    loop_node: LoopNode, name: NewName
) -> None:
    first, second = name(), name()
    publish(loop_node, first)
    with watching(loop_node.url, topic=[first, second, first]) as stream:
        states = [stream.next(), stream.next()]
        assert [(one.name, one.id, one.data["topic"], one.data["ready"]) for one in states] == [
            ("state", "", first, 1),
            ("state", "", second, 0),
        ]
        summary = loop_node.get(f"/queue/{first}").json
        assert states[0].data | {age: summary[age] for age in ("oldest_age_ms", "ready_age_ms")} == summary
        publish(loop_node, second)
        assert (changed := stream.next().data)["topic"] == second
        assert changed["ready"] == 1
        loop_node.post("/queue/consume", {"topic": first})
        assert (changed := stream.next().data)["topic"] == first
        assert (changed["ready"], changed["inflight"]) == (0, 1)


def test_redis_is_asked_no_more_often_for_many_clients_than_for_one(
    loop_node: LoopNode, name: NewName, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(topic_stream, "POLL_INTERVAL_S", 3_600)
    topic, before = name(), topic_polls(loop_node)
    with ExitStack() as stack:
        for _ in range(20):
            assert stack.enter_context(watching(loop_node.url, topic=topic)).next().data["topic"] == topic
        assert topic_polls(loop_node) == before + 1
        assert loop_node.context.event_streams.open == 20
    wait_until(lambda: loop_node.context.event_streams.open == 0, "the streams to end")
    assert not loop_node.context.watched_topics._topics


def test_idle_stream_sends_keepalive_comments(
    loop_node: LoopNode, name: NewName, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(topic_stream, "POLL_INTERVAL_S", 0.01)
    monkeypatch.setattr(topic_stream, "QUIET_S", 0.02)
    with watching(loop_node.url, topic=name()) as stream:
        stream.next()
        wait_until(lambda: stream.comments > 2, "comments")
        assert len(stream.seen) == 1
