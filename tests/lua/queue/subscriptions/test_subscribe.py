"""queue.subscribe: what a new subscription begins with."""

from tests.lua.queue.publishing.fan_out import A, B, fan, subscribe, unsubscribe
from tests.lua.runner import Runner


def test_a_new_subscription_starts_empty_and_inherits_the_topics_settings(run: Runner) -> None:
    run.publish("before")
    run.configure(max_deliveries=1, paused_out=True)
    assert subscribe(run, "a", "a") == [("ok", [1]), ("ok", [0])]
    assert run.counts(A) == (0, 0, 0)
    assert run.counts() == (1, 0, 0)
    fan(run, "m1", to=("a",))
    assert run.hand_back(run.consume(topic=A)[0].receipt, topic=A).fields[0] == b"dead"


def test_a_topic_has_500_subscriptions_at_the_most(run: Runner) -> None:
    run.configure(subscriptions=[f"s{number}" for number in range(499)])
    assert subscribe(run, "last") == [("ok", [1])]
    before = run.snapshot()
    assert subscribe(run, "more") == [("subscriptions_full", [500])]
    assert run.snapshot() == before


def test_the_second_try_of_a_publish_succeeds_while_subscriptions_come_and_go(run):
    subscribe(run, "a", "b", "c")
    unsubscribe(run, "a")
    assert fan(run, "m").code == "topic_subscribed"
    assert fan(run, "m", is_fresh="1") == ("ok", [1])
    assert [run.counts(topic)[0] for topic in (A, B)] == [0, 1]
    assert fan(run, "lost", to=("a",), is_fresh="1").code == "topic_subscribed"
