"""`drain` keeps to the limits of single ordering keys."""

from tests.client.worker import drained

movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


def test_drain_keeps_to_the_rate_of_a_key_until_time_passes_or_its_plan_changes(sp):
    topic, handled = sp.topic("pages", key_concurrency=2, per=3600), []
    topic.worker()(lambda message: handled.append(message.data))
    topic.configure_key("free", key_rate=1)
    topic.publish_many(["f1", "f2", "f3", "f4"], key="free")
    topic.publish_many(["g1", "g2"], key="gold")
    assert sp.drain() == 3
    sp.advance(3601)
    assert sp.drain() == 1
    topic.configure_key("free", key_rate=None)
    assert sp.drain() == 2
    assert handled == ["f1", "g1", "g2", "f2", "f3", "f4"]
