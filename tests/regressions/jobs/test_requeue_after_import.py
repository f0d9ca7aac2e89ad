"""Messages that a worker had prefetched before an export keep their order when one is requeued after the import."""

import pytest

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("priority", [0, 5])
def test_imported_message_returns_before_those_that_were_delivered_with_it(node, priority):
    source, target = f"exported {priority}", f"imported {priority}"

    def consume_and_requeue(topic: str, count: int) -> list[str]:
        response = node.ok("/queue/consume", topic=topic, max=count)
        deliveries = response.get("messages", [response])
        node.ok("/queue/undeliver", topic=topic, receipts=[delivery["receipt"] for delivery in deliveries])
        return [delivery["id"] for delivery in deliveries]

    node.ok("/queue/publish", topic=source, messages=[{"id": name, "data": 1, "priority": priority} for name in "abcd"])
    consume_and_requeue(source, 4)
    messages = node.ok("/queue/export", topic=source)["messages"]
    for page in messages[:2], messages[2:]:
        node.ok("/queue/import", topic=target, messages=page)
    assert consume_and_requeue(target, 1) == ["a"]
    assert consume_and_requeue(target, 4) == list("abcd")
