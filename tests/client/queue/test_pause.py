"""Each combination of the arguments of `pause`."""

from itertools import product

import pytest

from tests.client.either_client import done


async def test_pause_is_refused_only_if_one_side_is_true_and_the_other_absent(client, name):
    topic = client.topic(name())
    for publish, consume in product((True, False, None), repeat=2):
        if publish is consume is False:
            continue  # nodes refuse a pause of nothing
        sides = {side: value for side, value in (("publish", publish), ("consume", consume)) if value is not None}
        if advice := {(True, None): "consume=False", (None, True): "publish=False"}.get((publish, consume)):
            with pytest.raises(TypeError, match=advice):
                await done(topic.pause(**sides))
            expected = (False, False)
        else:
            await done(topic.pause(**sides))
            expected = (publish is not False, consume is not False)
        status = await done(topic.status())
        await done(topic.resume())
        assert (status.publish_paused, status.consume_paused) == expected
