"""A commit that publishes its own job does not overtake an earlier row of its ordering key."""

from typing import Any
from unittest import mock

import pytest
from simpul.outbox.lookup import Lookup

from tests.client.outbox.orms import Orm

pytestmark = pytest.mark.each_value


def published(note: Any) -> list[Any]:
    """The arguments of the topic's jobs, in the order of their delivery."""
    values = []
    while messages := note._topic.consume():
        values += [message.data["args"][0] for message in messages]
        messages[0].ack()
    return values


def test_commit_first_publishes_the_unpublished_rows_of_its_key_and_no_others(orm: Orm, note: Any) -> None:
    ada, bob = note.options(key="ada"), note.options(key="bob")
    orm.commit(ada.call("published"))
    orm.commit_and_die(ada.call("first"), bob.call({"owner": {}, "key": "ada"}), note.call("plain"), ada.call("second"))
    orm.commit(ada.call("third"))
    assert published(note) == ["published", "first", "second", "third"]


def test_commit_stays_behind_a_row_that_a_full_topic_has_refused(orm: Orm, note: Any, caplog) -> None:
    ada = note.options(key="ada")
    note._topic.configure(max_length=1, overflow="drop_oldest")
    orm.commit_and_die(ada.call("first"), ada.call("second"))
    orm.commit(ada.call("third"))
    assert published(note) == ["first"]
    assert "stays in the outbox" in caplog.text


def test_commits_of_a_busy_key_look_up_each_earlier_row_once(orm: Orm, note: Any) -> None:
    with mock.patch.object(Lookup, "has_ended", autospec=True, side_effect=Lookup.has_ended) as has_ended:
        ids = [orm.commit(note.options(key="ada").call(number))[0] for number in range(5)]
    assert [call.args[1] for call in has_ended.call_args_list] == ids[:-1]
