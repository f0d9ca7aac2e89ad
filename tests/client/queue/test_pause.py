"""Each combination of the arguments of `pause`."""

from itertools import product

from simpul.common import warn_once

from tests.client.either_client import done


async def test_pause_warns_only_if_one_side_is_true_and_the_other_absent(client, name, caplog, monkeypatch):
    topic = client.topic(name())
    for publish, consume in product((True, False, None), repeat=2):
        if publish is consume is False:
            continue  # nodes refuse a pause of nothing
        sides = {side: value for side, value in (("publish", publish), ("consume", consume)) if value is not None}
        monkeypatch.setattr(warn_once, "_subjects", {})
        caplog.clear()
        for _ in range(2):
            await done(topic.pause(**sides))
        status = await done(topic.status())
        await done(topic.resume())
        assert (status.publish_paused, status.consume_paused) == (publish is not False, consume is not False)
        advice = {(True, None): "consume=False", (None, True): "publish=False"}.get((publish, consume))
        assert [advice in text for text in caplog.messages] == ([True] if advice else [])
