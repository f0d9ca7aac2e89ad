"""A commit that publishes its own job does not overtake an earlier row of its ordering key."""

from typing import Any
from unittest import mock

import pytest
from django.db import connections
from simpul.outbox import commit, publishing
from simpul.outbox.lookup import Lookup
from simpul.outbox.rows import key_marker

from tests.client.outbox.orms import Django, Orm, SqlAlchemy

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
    note._topic.configure(max_length=1)
    orm.commit_and_die(ada.call("first"), ada.call("second"))
    orm.commit(ada.call("third"))
    assert "third" not in published(note)
    assert "stays in the outbox" in caplog.text


def test_commit_leaves_a_long_backlog_of_its_key_to_the_relay(orm: Orm, note: Any, monkeypatch) -> None:
    monkeypatch.setattr(commit, "_EARLIER_ROWS_MAX", 2)
    ada, bob = note.options(key="ada"), note.options(key="bob")
    orm.commit_and_die(*(ada.call(number) for number in range(3)))
    orm.commit(ada.call("held back"), bob.call("other key"), note.call("plain"))
    assert sorted(published(note)) == ["other key", "plain"]


def test_commits_of_a_busy_key_publish_each_row_once_and_look_nothing_up(orm: Orm, note: Any) -> None:
    """A lookup would need the scope queue:read."""
    with (
        mock.patch.object(Lookup, "__init__", side_effect=AssertionError),
        mock.patch.object(publishing, "publish_all", wraps=publishing.publish_all) as publish_all,
    ):
        ids = [orm.commit(note.options(key="ada").call(number))[0] for number in range(5)]
    sent = [message.id for call in publish_all.call_args_list for message in call.args[1]]
    assert [sent.count(id) for id in ids] == [1] * 5
    assert published(note) == list(range(5))


@pytest.mark.parametrize("database", ["sqlite"], indirect=True)
@pytest.mark.parametrize("kind", [Django, SqlAlchemy], indirect=True)
def test_commit_does_not_read_the_backlog_of_other_keys(orm: Orm, note: Any) -> None:
    orm.commit_and_die(*(note.options(key=f"user {number}").call(number) for number in range(200)))
    if isinstance(orm, Django):
        sqlite = connections["default"].connection
    else:
        with orm.engine.connect() as only_connection:
            sqlite = only_connection.connection.driver_connection
    on_instruction = mock.Mock(return_value=0)
    sqlite.set_progress_handler(on_instruction, 1)
    orm.commit(note.options(key="ada").call("new"))
    assert 0 < on_instruction.call_count < 400


def test_key_marker_keeps_its_stored_value() -> None:
    assert key_marker("mails", "Zoë") == -30537086245665
