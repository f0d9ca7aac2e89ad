"""What event streams cost unrelated requests, and what a reconnecting client is sent."""

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

import pytest

from tests.harness.clients.event_stream import watching
from tests.harness.clients.wire import Wire, connected, get, post
from tests.harness.in_process.loop_node import LoopNode
from tests.harness.support import wait_until
from tests.harness.work import counting_lines

STREAMS = 300
PREFIXES_PER_STREAM = 32


def event_stream(stack: ExitStack, node: LoopNode, query: str) -> Wire:
    wire = stack.enter_context(connected(node.port))
    wire.send(get(f"/events?{query}"))
    assert b" 200 " in wire.line()
    return wire


@contextmanager
def streams_of_other_locks(node: LoopNode) -> Iterator[None]:
    with ExitStack() as stack:
        for stream in range(STREAMS):
            prefixes = (f"lock_prefix=other{stream}-{number}" for number in range(PREFIXES_PER_STREAM))
            event_stream(stack, node, "&".join(prefixes))
        yield
    wait_until(lambda: node.context.watching.watchers == 0, "the streams to end")


def lines_of_lock_operations(node: LoopNode) -> int:
    """The fewest of three tries, because the event loop also does background work."""
    lines = []
    with connected(node.port) as wire:
        for _ in range(3):
            counting = ExitStack()
            node.in_loop(lambda stack=counting: lines.append(stack.enter_context(counting_lines())))
            for number in range(100):
                for operation in ("acquire", "release"):
                    wire.send(post(f"/lock/{operation}", {"resource": f"cost{number}", "owner": "a"}))
                    assert wire.answer().status == 200
            node.in_loop(counting.close)
    return min(work.lines for work in lines)


@pytest.mark.release
def test_lock_operations_cost_no_more_for_streams_that_do_not_watch_them(loop_node: LoopNode) -> None:
    alone = lines_of_lock_operations(loop_node)
    with streams_of_other_locks(loop_node):
        assert lines_of_lock_operations(loop_node) < 3 * alone


def test_head_of_a_stream_is_a_response_of_its_own(wire: Wire) -> None:
    wire.send(get("/events?lock=a").replace(b"GET", b"HEAD", 1) + get("/health"))
    headers = wire.answer(has_body=False).headers
    assert (headers["content-type"], headers.get("content-length")) == ("text/event-stream", None)
    assert wire.answer().status == 200


@pytest.mark.slow
def test_reconnecting_client_receives_all_missed_events_in_order(loop_node: LoopNode) -> None:
    def use(resource: str) -> None:
        for operation in ("acquire", "release"):
            assert loop_node.post(f"/lock/{operation}", {"resource": resource, "owner": "a"}).status == 200

    with watching(loop_node.url, lock_prefix="missed") as stream:
        use("missed")
        stream.until(lambda event: event.name == "released")
    names = [f"missed{number % 3}" for number in range(300)]
    for name in names:
        use(name)
        use("not" + name)
    with watching(loop_node.url, stream.last_id, lock_prefix="missed") as again:
        found = [again.next() for _ in range(2 * len(names))]
        use("missed")
        assert [event.data["resource"] for event in (again.next(), again.next())] == ["missed"] * 2
    for name in set(names):
        events = [event for event in found if event.data["resource"] == name]
        assert [event.name for event in events] == ["granted", "released"] * 100
        tokens = [event.data["token"] for event in events]
        assert tokens == sorted(tokens)
