"""Topics that this node knows, and calls of scripts on them."""

from typing import Any

from simpul_server.api.names import NOT_REPEATED, RequestIdentity, encode_name
from simpul_server.error_registry import SubscriptionUnknown
from simpul_server.keys import SUBSCRIPTION_MARK, Keys, Partition
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply
from simpul_server.store.scripts.scripts import Scripts

QUEUE_KEYS = (
    "messages",
    "ready",
    "delayed",
    "inflight",
    "settings",
    "urgent",
    "expiring",
    "ordering_queue",
    "keys_in_flight",
    "seen",
    "removed",
    "waiting_consumers",
    "flow",
)
"""The kinds of Redis keys that make up one queue. A script that works on several queues gets these for each."""
_KNOWN_MAX = 10_000
_MARK = SUBSCRIPTION_MARK.decode()


class Topic:
    """A topic, or one of its subscriptions, which is a queue like any other.

    `Topics` caches these objects, so a name is validated and its Redis keys are built only on first use.
    """

    def __init__(self, keys: Keys, topic: str, subscription: str | None = None) -> None:
        name = encode_name("topic", topic)
        self.partition: Partition = keys.partition_of(name)
        if subscription is not None:
            name += SUBSCRIPTION_MARK + encode_name("subscription", subscription)
        self.name = topic
        self.name_in_keys = name
        self.subscription = subscription
        self.subscriptions: tuple[str, ...] = ()
        """Subscriptions that a publish goes to, as far as this node knows."""
        self.is_busy = False
        """Whether the topic's latest requests arrived together, so that `request_batcher` also batches the next one."""
        self.is_idle = False
        """Whether the latest consumer that was willing to wait found no message at first."""
        self.wakes_early_from = 0.0
        """The earliest time at which a publish may wake a consumer in advance (see `WaitingConsumers.wake_early`)."""
        self.ready = self.partition.ready + name
        self.queue_keys: tuple[bytes, ...] = tuple(getattr(self.partition, kind) + name for kind in QUEUE_KEYS)


class Topics:
    def __init__(self, scripts: Scripts, keys: Keys) -> None:
        self._scripts = scripts
        self._keys = keys
        self._known: dict[tuple[str, str | None], Topic] = {}

    def get(self, name: str, subscription: str | None = None) -> Topic:
        """The topic, or a subscription of it. Raises FieldInvalid."""
        topic = self._known.get((name, subscription))
        if topic is None:
            if len(self._known) >= _KNOWN_MAX:
                self._known.clear()
            topic = Topic(self._keys, name, subscription)
            self._known[name, subscription] = topic
        return topic

    def stored_as(self, name: str) -> Topic:
        """Return the topic or subscription for a name in the form that it has in Redis keys."""
        topic, has_subscription, subscription = name.partition(_MARK)
        return self.get(topic, subscription if has_subscription else None)

    async def call(
        self, script: Script, topic: Topic, request: RequestIdentity = NOT_REPEATED, /, **arguments: Any
    ) -> Reply:
        """Call a script on a topic or a subscription. Raises SubscriptionUnknown, and store errors."""
        reply: Reply = await self._scripts.call(script, topic, request, **arguments)
        if reply.code == "subscription_unknown":
            raise SubscriptionUnknown(topic=topic.name, subscription=topic.subscription)
        return reply
