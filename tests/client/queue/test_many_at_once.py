"""Settling many messages, and waiting for many values."""

import pytest


def test_bulk_nack_and_ack_name_the_messages_that_were_too_late(sp, name):
    topic = sp.topic(name())
    topic.publish_many([1, 2, 3])
    first, *others = topic.consume(3)
    topic.give_back(others)
    again = topic.consume(3)
    assert [(one.data, one.attempt) for one in again] == [(2, 1), (3, 1)]
    with pytest.raises(ValueError, match="not consumed from this topic"):
        sp.topic(name()).ack_many([first])
    assert topic.ack_many([first, others[0], again[1]]) == [others[0]]
    assert topic.status().inflight == 1


async def test_changes_are_values_with_other_versions_and_those_that_are_gone(asp, name):
    same, new, gone = name(), name(), name()
    versions = {same: await asp.put(same, 1), new: 0, gone: 7}
    version = await asp.put(new, 2)
    assert await asp.changes(versions, wait=None) == {new: (2, version), gone: None}
    assert await asp.changes({same: versions[same]}, wait=0.01) == {}
    with pytest.raises(ValueError, match="at most 100"):
        await asp.changes({name(): 0 for _ in range(101)}, wait=1)
