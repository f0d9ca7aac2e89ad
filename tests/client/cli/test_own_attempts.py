"""The commands show a job's attempts against the limit of its task."""

import re

import pytest
from click.testing import CliRunner
from simpul.cli.main import cli
from simpul.cli.queue_commands import queue_options
from simpul.queue.message import consuming


@pytest.mark.parametrize(("limits", "shown"), [({"notify": 20}, "1 of 20"), (None, "1")])
def test_find_and_peek_show_the_limit_of_a_task_that_has_one(sp, name, monkeypatch, limits, shown):
    monkeypatch.setattr(queue_options, "client", lambda _: sp)
    topic = sp.topic(name())
    job = sp.enqueue(topic, "notify")
    sp._call(consuming(topic, "worker", 1, 0, 600, task_limits=limits))
    for command in (["find", topic.name, job.id], ["peek", topic.name, "--state", "inflight"]):
        output = CliRunner().invoke(cli, ["queue", *command, "--url", sp._nodes.urls[0]]).output
        assert re.findall(r"attempts:? +(\d+(?: of \d+)?)", output) == [shown], output
