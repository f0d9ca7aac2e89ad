"""Publish to a topic, or to all its subscriptions if it has any."""

from collections.abc import Awaitable, Callable
from typing import Any

from simpul_server.api.names import RequestIdentity
from simpul_server.queue.topics import Topic, Topics
from simpul_server.store.connection.congestion import Rank
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply
from simpul_server.store.scripts.scripts import Scripts

PUBLISH = Script("queue.publish", needs_memory=True, rank=Rank.BEGINNING)
FAN_OUT = Script("queue.fan_out", needs_memory=True, rank=Rank.BEGINNING)

_ATTEMPTS_MAX = 4
"""Number of attempts when the subscriptions change during a publish. After this many the publish gives up, and nothing
is stored. The second attempt succeeds as long as one of the subscriptions that the first has found is left."""
_Hook = Callable[[], Awaitable[None]]


class FanOut:
    def __init__(self, scripts: Scripts, topics: Topics) -> None:
        self._scripts = scripts
        self._topics = topics

    async def publish(
        self, topic: Topic, request: RequestIdentity, arguments: dict[str, Any], before_retry: _Hook | None = None
    ) -> Reply:
        """Publish messages. `arguments` come from outgoing.py. Raises store errors."""
        attempts = 0

        def send() -> Awaitable[Reply]:
            nonlocal attempts
            attempts += 1
            # queue.publish takes no lender, because every publish would pay for that argument.
            if not topic.subscriptions and "lender" not in arguments:
                return self._topics.call(PUBLISH, topic, request, **arguments)
            # A retry has subscriptions that were read during this publish. Later ones need not get the messages.
            is_fresh = attempts > 1
            keys = self.queue_keys(topic)
            return self._scripts.call(FAN_OUT, topic, request, keys=keys, is_fresh=1 if is_fresh else b"", **arguments)

        return await self.retry_until_current(topic, send, before_retry)

    async def retry_until_current(
        self, topic: Topic, send: Callable[[], Awaitable[Reply]], before_retry: _Hook | None = None
    ) -> Reply:
        """Call `send` until the subscriptions that this node knows are the current ones, and return its last reply.

        `send` publishes to the known queues of the topic. If the reply names other subscriptions, they are recorded and
        `send` is called again.
        """
        for _ in range(_ATTEMPTS_MAX):
            reply = await send()
            if reply.code != "topic_subscribed":
                break
            topic.subscriptions = tuple(reply.subscriptions)
            if before_retry:
                await before_retry()
        return reply

    def queue_keys(self, topic: Topic) -> list[bytes]:
        """Keys of each queue that a publish writes to: those of the subscriptions, or of the topic itself if it has
        none."""
        queues = [self._topics.get(topic.name, name) for name in topic.subscriptions] or [topic]
        return [key for queue in queues for key in queue.queue_keys]
