"""`queue consume` acknowledges a message only when the reader of its pipe has read it."""

import contextlib
import os
import subprocess
import sys

import pytest
from simpul.cli.queue_commands.slow_reader import hold_until_read

from tests.harness.support import DEADLINE_S

pytestmark = [pytest.mark.slow, pytest.mark.skipif(sys.platform != "linux", reason="only Linux shows unread bytes")]


@pytest.fixture
def topic(sp, name):
    topic = sp.topic(name())
    topic.publish_many(range(5))
    return topic


def consuming(topic, urls, *options):
    command = [sys.executable, "-m", "simpul", "queue", "consume", topic.name, "--url", urls[0], *options]
    return subprocess.Popen(command, stdout=subprocess.PIPE, bufsize=0)


def test_reader_that_ends_early_leaves_the_unread_messages_in_the_topic(topic, urls):
    with consuming(topic, urls, "--max", "5") as command:
        assert [command.stdout.readline() for _ in range(2)] == [b"0\n", b"1\n"]
        assert command.stdout.read(1) == b"2", "a line that is read in part counts as unread"
        command.stdout.close()
        assert command.wait(DEADLINE_S) == 1
    assert [(message.data, message.attempt) for message in topic.consume(5)] == [(2, 1), (3, 1), (4, 1)]


def test_message_is_extended_while_its_reader_is_slow(topic, monkeypatch):
    (message,) = topic.consume()
    reader, writer = os.pipe()
    extend, lines = message.extend, []

    def extend_and_read(seconds):
        extend(seconds)
        lines.append(os.read(reader, 100))

    monkeypatch.setattr(message, "extend", extend_and_read)
    with open(reader), open(writer, "w") as output, contextlib.redirect_stdout(output):
        print(message.data, flush=True)
        hold_until_read(message)
    assert lines == [b"0\n"]


def test_single_message_does_not_wait_for_a_caller_that_reads_after_the_exit(topic, urls):
    with consuming(topic, urls) as command:
        assert (command.wait(DEADLINE_S), command.stdout.read()) == (0, b"0\n")
