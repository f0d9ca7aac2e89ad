"""`simpul queue search --all-topics`."""

import json

import pytest
from click.testing import CliRunner
from simpul.cli import queue
from simpul.cli.main import cli

from tests.client.worker import drained

movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


@pytest.fixture
def search(sp, monkeypatch):
    monkeypatch.setattr(queue, "client", lambda _: sp)
    monkeypatch.setattr("simpul.queue.search._TOPICS_PER_PAGE", 2)
    sp.topic("orders").publish({"order": 4711}, id="placed", key="acme")
    sp.topic("orders").publish({"order": 4712}, id="another", key="globex")
    sp.topic("mails", keep=3600).publish("receipt for 4711", id="sent", key="acme")
    sp.topic("mails").consume()[0].ack()
    sp.topic("events").subscribe("audit")
    sp.topic("events").publish(4711, id="logged")

    def run(*words, code=0):
        done = CliRunner().invoke(cli, ["queue", "search", *words])
        assert done.exit_code == code, done.output
        return done

    return run


def test_search_covers_every_topic_and_subscription_and_names_each(search):
    assert search("--all-topics", "4711").stdout.splitlines() == [
        "events (subscription audit): logged, ready: 4711",
        *search("--all-topics", "receipt").stdout.splitlines(),
        'orders: placed, ready: {"order":4711}',
    ]
    found = map(json.loads, search("--all-topics", "--key", "acme", "--json").stdout.splitlines())
    assert [(row["topic"], row["subscription"], row["id"], row["state"]) for row in found] == [
        ("mails", None, "sent", "done"),
        ("orders", None, "placed", "ready"),
    ]


def test_max_and_state_apply_to_all_topics_together(search):
    done = search("--all-topics", "4711", "--max", "2")
    assert (len(done.stdout.splitlines()), "Raise --max" in done.stderr) == (2, True)
    assert (
        "no dead message of any topic contains '4711'"
        in search("--all-topics", "4711", "--state", "dead", code=1).stderr
    )


@pytest.mark.parametrize(
    "words",
    [
        ["--all-topics"],
        ["--all-topics", "orders", "4711"],
        ["--all-topics", "4711", "--subscription", "audit"],
        ["--key", "acme"],
    ],
)
def test_mistaken_search_is_refused(search, words):
    search(*words, code=2)
