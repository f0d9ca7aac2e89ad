"""Queues with `expires` on a fanout exchange, such as python-socketio declares for each process."""

from concurrent.futures import ThreadPoolExecutor
from unittest.mock import patch

import pytest
from kombu import Connection, Exchange, Queue
from simpul import Simpul, SimpulError
from simpul.blocking import Topic
from simpul.celery.address import address_of

from tests.celery.workers import url_of
from tests.harness.support import DEADLINE_S, wait_until

NEWS = Exchange("news", "fanout", durable=False)
EXPIRING = Queue("inbox", NEWS, durable=False, queue_arguments={"x-expires": 3_600_000})


class Broker:
    """Each call has its own connection, as another process would."""

    def __init__(self, url, sp):
        self.url, self._sp = url, sp
        prefix = address_of(url).prefix
        self.topic, self.lease = sp.topic(prefix + "inbox"), prefix + "queue-lease:inbox"

    def declare(self, queue=EXPIRING):
        with Connection(self.url) as connection:
            queue(connection).declare()

    def publish(self, body, exchange=NEWS):
        with Connection(self.url) as connection:
            connection.Producer(exchange=exchange).publish(body)

    def read(self, name="inbox"):
        with Connection(self.url) as connection:
            return [message.payload for message in iter(Queue(name)(connection).get, None)]

    def end_lease(self):
        self._sp.invalidate(self.lease)


@pytest.fixture
def broker(nodes, sp, monkeypatch):
    monkeypatch.setattr("simpul.celery.fetcher._POLL_S", 0.05)
    monkeypatch.setattr("simpul.celery.queue_expiry._RENEW_EVERY_S", 0)
    return Broker(url_of(nodes), sp)


def test_queue_keeps_its_name_and_messages_between_connections(broker):
    broker.declare()
    broker.publish(1)
    broker.declare()
    assert (broker.topic.status().ready, broker.read()) == (1, [1])


def test_publishes_do_not_keep_an_unused_queue_from_expiring(broker, monkeypatch):
    monkeypatch.setattr("simpul.celery.queue_expiry._MARGIN_S", 0)
    broker.declare(Queue("inbox", NEWS, expires=0.2))
    wait_until(lambda: broker.publish(1) or not broker.topic.status().ready, "the queue to expire")
    broker.declare(Queue("other", NEWS, expires=3600))
    broker.publish(2)
    assert (broker.read(), broker.read("other")) == ([], [2])


def test_expired_queue_is_empty_when_it_is_declared_again(broker):
    broker.declare()
    broker.publish(1)
    broker.end_lease()
    broker.declare()
    broker.publish(2)
    assert broker.read() == [2]


@pytest.mark.parametrize(
    "queues",
    [
        [EXPIRING, Queue("inbox", NEWS)],
        [Queue("inbox", NEWS, expires=10**9)],
        [Queue("inbox", Exchange("tasks", "direct"), expires=1)],
        [Queue("inbox", Exchange("orders", "topic"), "#", expires=1)],
    ],
    ids=["also declared without expires, as by 0.9.0", "decades", "direct", "topic"],
)
def test_other_queues_need_no_lease(broker, queues):
    for queue in queues:
        broker.declare(queue)
    for number in (1, 2):
        broker.publish(number, queues[0].exchange)
        broker.end_lease()
    assert broker.read() == [1, 2]


def test_reader_that_knows_only_the_name_renews_the_lease(broker):
    broker.declare()
    with patch.object(Simpul, "touch", autospec=True, side_effect=Simpul.touch) as touch:
        broker.read()
    assert touch.call_args.args[1:] == (broker.lease, 3605)


def test_queue_does_not_expire_while_one_of_its_messages_is_held(broker):
    broker.declare()
    broker.publish(1)
    broker.topic.consume(visibility=3600)
    broker.end_lease()
    broker.publish(2)
    assert broker.read() == [2]


def test_consumer_without_a_free_slot_restores_its_lease_and_keeps_its_backlog(broker, sp):
    with Connection(broker.url) as connection, connection.SimpleQueue(EXPIRING) as queue:
        queue.consumer.qos(prefetch_count=1)
        queue.put(1)
        queue.put(2)
        first = queue.get(timeout=DEADLINE_S)
        for _ in range(2):
            broker.end_lease()
            wait_until(lambda: sp.entry(broker.lease), "a new lease")
        first.ack()
        assert queue.get(timeout=DEADLINE_S).payload == 2


def test_reader_of_a_removed_queue_binds_it_again(broker):
    with Connection(broker.url) as connection, connection.SimpleQueue(EXPIRING) as queue:
        broker.end_lease()
        broker.publish(1)
        assert queue.queue.get() is None
        broker.publish(2)
        assert queue.get_nowait().payload == 2


def test_unbind_needs_no_expires(broker):
    broker.declare()
    with Connection(broker.url) as connection:
        NEWS(connection).declare()
        Queue("inbox")(connection).unbind_from(NEWS)
    broker.publish(1)
    assert broker.read() == []


def test_declaration_during_a_removal_waits_and_loses_no_later_message(broker):
    broker.declare()
    broker.end_lease()
    purge, declaring = Topic.purge, []

    def purge_beside_a_declaration(topic, state):
        if not declaring:
            declaring.append(pool.submit(lambda: (broker.declare(), broker.publish(2))))
            wait_until(lambda: changes.called or declaring[0].done(), "the declaration")
        return purge(topic, state)

    with (
        ThreadPoolExecutor(1) as pool,
        patch("simpul.celery.queue_expiry._REMOVAL_S_MAX", 3600),
        patch.object(Simpul, "changes", autospec=True, side_effect=Simpul.changes) as changes,
        patch.object(Topic, "purge", purge_beside_a_declaration),
    ):
        broker.publish(1)
        declaring[0].result()
    assert broker.read() == [2]


def test_failed_removal_does_not_fail_the_publish_and_is_repeated(broker, caplog):
    broker.declare()
    broker.declare(Queue("other", NEWS))
    broker.end_lease()
    with patch.object(Topic, "purge", side_effect=SimpulError("scope_missing", "queue:manage is missing")):
        broker.publish(1)
    assert "could not be removed" in caplog.text
    broker.publish(2)
    assert (broker.read(), broker.read("other")) == ([], [1, 2])
