"""Programs that pickle or patch messages and topics."""

from tests.client.worker.program.shop import log_at_exit

PROGRAM = """
import pickle
from unittest import mock
from simpul.aio.topic import AsyncMessage
from simpul.blocking.topic import Message

(message,) = Simpul(timeout=60).topic(TOPIC).consume()
with mock.patch.object(message, "is_settled", True):
    note(message.is_settled)
note(vars(pickle.loads(pickle.dumps(message)))["is_settled"])
note(Message.__module__)
note(AsyncMessage.__module__)
"""


def test_message_can_be_patched_and_keeps_the_names_in_its_pickle(shop):
    shop.topic.publish(1)
    log_at_exit(shop.python(PROGRAM, "shop.py"))
    assert shop.ledger() == ["True", "False", "simpul.blocking.topic", "simpul.aio.topic"]
