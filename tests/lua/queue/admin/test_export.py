"""queue.export. That every field is shown: tests/client/queue/test_transfer.py."""

import pytest

from tests.lua.runner import Runner

VALUES = 16


@pytest.mark.parametrize("taken", [1, 1_250])
def test_export_resumes_after_the_last_page_however_far_the_head_has_moved(run: Runner, taken: int) -> None:
    ids = [f"m{number}" for number in range(1_400)]
    run.publish(*ids[:700])
    run.publish(*ids[700:])
    run.redis.ltrim(run.key("ready", "topic"), taken, -1)
    more, member, place, shown = 1, ids[1_299], 1_300, []
    while more:
        more, member, place, _, *values = run.call(
            "queue.export", "topic", part="ready", member=member, place=place
        ).fields
        shown += [message_id.decode() for message_id in values[::VALUES]]
    assert shown == ids[1_300:]
