"""queue.sweep_reserving: queues that are gone leave the index of import reserves."""

from tests.lua.runner import Runner


def test_only_existing_queues_stay_in_the_index(run: Runner) -> None:
    run.publish("a")
    run.redis.zadd(run.key("reserving"), {run.key("ready", name): 1 for name in ("topic", *map(str, range(600)))})
    cursor = None
    while cursor != 0:
        cursor = int(run.call("queue.sweep_reserving", "", cursor=cursor or 0).fields[0])
    assert run.redis.zrange(run.key("reserving"), 0, -1) == [run.key("ready", "topic")]
