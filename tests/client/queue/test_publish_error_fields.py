"""An error about a message names its field in the same way, whether the message was sent alone or with others."""

from collections.abc import Callable
from typing import Any

import pytest
from simpul import AsyncSimpul, Simpul, SimpulError


@pytest.mark.parametrize(
    ("data", "options", "field"),
    [
        (1, {"priority": 99}, "messages[0].priority"),
        (1, {"headers": {"a": 1}}, "messages[0].headers[...]"),
        (1, {"key": "é" * 400}, "messages[0].key"),
        pytest.param("x" * 1_100_000, {}, "messages[0].data", id="large"),
    ],
)
async def test_refused_lone_message_names_the_field_as_in_a_batch(
    sp: Simpul, asp: AsyncSimpul, name: Callable[[], str], *, data: Any, options: dict[str, Any], field: str
) -> None:
    topic = name()
    with pytest.raises(SimpulError) as of_blocking:
        sp.topic(topic).publish(data, **options)
    with pytest.raises(SimpulError) as of_async:
        await asp.topic(topic).publish(data, **options)
    with pytest.raises(SimpulError) as of_list:
        sp.topic(topic).publish_many([data], **options)
    for error in (of_blocking.value, of_async.value, of_list.value):
        assert (error.field, error.fields["field"]) == (field, field)


def test_refused_topic_name_is_no_field_of_the_message(sp: Simpul) -> None:
    with pytest.raises(SimpulError) as refusal:
        sp.topic("é" * 400).publish(1)
    assert refusal.value.field == "topic"
