"""queue.list_reserving finds the queues in which imported messages may have reserves."""

from tests.lua.queue.admin.import_calls import imported
from tests.lua.queue.admin.reserves import FIRST, release_all
from tests.lua.runner import Runner


def test_queue_is_listed_from_its_first_imported_reserve_until_all_are_released(run: Runner) -> None:
    run.publish(*FIRST, "published", reserves=1)
    imported(run, {"id": "without"})
    assert run.call("queue.list_reserving", "topic").fields == []
    imported(run, {"id": "with"}, reserves=1)
    assert run.call("queue.list_reserving", "topic").fields == [run.key("ready", "topic")]
    release_all(run)
    assert run.call("queue.list_reserving", "topic").fields == []
