"""Random requeues. With only publish, consume and undeliver, the ready messages are always in the order of publication.

The larger machines have the same rule in their oracle, but seldom undeliver often enough in a row to test it.
"""

from typing import NamedTuple

from hypothesis import strategies as st
from hypothesis.stateful import initialize, invariant, precondition, rule

from tests.lua.runner import Message
from tests.model.world import MOMENT_MS, World


class Kind(NamedTuple):
    """A kind of topic. Each takes another path through the scripts."""

    settings: dict[str, int]
    priorities: list[int]
    has_keys: bool = False


KINDS = {
    "plain list": Kind({}, [0]),
    "with settings": Kind({"max_deliveries": 2}, [0]),
    "one priority": Kind({}, [5]),
    "several priorities": Kind({}, [0, 5, 9]),
    "ordering keys": Kind({}, [0], has_keys=True),
}


class RequeueMachine(World):
    @initialize(kind=st.sampled_from(list(KINDS.values())), data=st.data())
    def begin(self, kind, data):
        self.open()
        self.kind = kind
        self.priorities = {}
        """Of all messages by id, in the order of publication."""
        self.receipts = {}
        """Of the messages in flight by id."""
        if kind.settings:
            assert self.run.configure(**kind.settings).code == "ok"
        self.publish(6, data)

    def ready(self):
        names = [name for name in self.priorities if name not in self.receipts]
        return sorted(names, key=lambda name: -self.priorities[name])

    @rule(count=st.integers(1, 3), data=st.data())
    def publish(self, count, data):
        messages = []
        for _ in range(count):
            name = f"m{len(self.priorities)}"
            self.priorities[name] = data.draw(st.sampled_from(self.kind.priorities))
            messages.append(Message(name, priority=self.priorities[name], key=name if self.kind.has_keys else ""))
        assert self.run.publish(*messages).code == "ok"

    @rule(most=st.integers(1, 8))
    def consume(self, most):
        deliveries = self.run.consume(most, MOMENT_MS)
        assert [delivery.id for delivery in deliveries] == self.ready()[:most]
        assert {delivery.attempt for delivery in deliveries} <= {1}
        self.receipts |= {delivery.id: delivery.receipt for delivery in deliveries}

    @precondition(lambda self: self.receipts)
    @rule(data=st.data())
    def undeliver(self, data):
        """Any of the messages in flight, in any order."""
        names = data.draw(st.lists(st.sampled_from(sorted(self.receipts)), min_size=1, unique=True))
        assert self.run.undeliver(*(self.receipts.pop(name) for name in names)) == len(names)

    @invariant()
    def ready_messages_are_in_order(self):
        assert self.run.peek_ids("ready") == self.ready()
