"""Messages that a worker had prefetched before an export keep their order when one is requeued after the import."""

import pytest

pytestmark = pytest.mark.slow


def test_imported_message_returns_before_those_that_were_delivered_with_it(node):
    def consume_and_requeue(topic: str, count: int) -> list[str]:
        response = node.ok("/queue/consume", topic=topic, max=count)
        deliveries = response.get("messages", [response])
        node.ok("/queue/undeliver", topic=topic, receipts=[delivery["receipt"] for delivery in deliveries])
        return [delivery["id"] for delivery in deliveries]

    node.ok("/queue/publish", topic="exported", messages=[{"id": name, "data": 1} for name in "abcd"])
    consume_and_requeue("exported", 4)
    messages = node.ok("/queue/export", topic="exported")["messages"]
    for page in messages[:2], messages[2:]:
        node.ok("/queue/import", topic="imported", messages=page)
    assert consume_and_requeue("imported", 1) == ["a"]
    assert consume_and_requeue("imported", 4) == list("abcd")
