"""queue.release_reserves frees the reserves of imported messages, and no others."""

from tests.lua.queue.admin.import_calls import imported
from tests.lua.queue.admin.reserves import FIRST, release_all, reserved
from tests.lua.runner import Runner, out_of_memory


def test_one_pass_releases_imported_messages_of_every_state_even_above_maxmemory(run: Runner) -> None:
    run.publish(*FIRST, "published", reserves=1)
    delayed = {"id": "delayed", "state": "delayed", "at_ms": 9_000_000_000_000}
    keyed = [{"id": name, "key": "k"} for name in ("ready", "waiting")]
    imported(run, *keyed, delayed, {"id": "urgent", "priority": 9}, reserves=1)
    assert len(reserved(run)) == 5
    with out_of_memory(run):
        assert release_all(run) == [1, 1, 1, 1, 0]
    assert list(reserved(run)) == ["published"]


def test_reserve_that_is_added_behind_the_search_is_released_by_another_pass(run: Runner) -> None:
    run.publish(*FIRST)
    imported(run, {"id": "urgent", "priority": 9}, reserves=1)
    assert [run.call("queue.release_reserves", "topic").fields[0] for _ in range(2)] == [0, 1]
    imported(run, {"id": "late"}, reserves=1)
    assert (sum(release_all(run)), reserved(run)) == (1, {})
