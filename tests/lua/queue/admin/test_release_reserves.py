"""queue.release_reserves frees the reserves of imported messages, and no others."""

from tests.lua.queue.admin.test_import import imported
from tests.lua.queue.test_reserve import FIRST, reserved
from tests.lua.runner import Runner, out_of_memory


def test_one_pass_releases_imported_messages_of_every_state_even_above_maxmemory(run: Runner) -> None:
    run.publish(*FIRST, "published", reserves=1)
    delayed = {"id": "delayed", "state": "delayed", "at_ms": 9_000_000_000_000}
    keyed = [{"id": name, "key": "k"} for name in ("ready", "waiting")]
    imported(run, *keyed, delayed, {"id": "urgent", "priority": 9}, reserves=1)
    assert len(reserved(run)) == 5
    offset, counts = 0, []
    with out_of_memory(run):
        while not counts or offset:
            released, offset = run.call("queue.release_reserves", "topic", offset=offset).fields
            counts.append(released)
    assert (counts, list(reserved(run))) == ([1, 1, 1, 1, 0], ["published"])
