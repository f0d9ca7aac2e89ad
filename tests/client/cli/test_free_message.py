"""The runbook's command that frees a message without its receipt."""

import os
import re
import shutil
import subprocess
from collections.abc import Callable

import pytest
from simpul import Simpul

from tests.harness.manual_pages import page
from tests.harness.nodes import forked_nodes
from tests.harness.support import NodeProcess


@pytest.mark.slow
@pytest.mark.skipif(not shutil.which("redis-cli"), reason="redis-cli is not installed")
def test_message_of_a_subscription_is_delivered_again_on_its_last_attempt(
    sp: Simpul, name: Callable[[], str], nodes: list[NodeProcess]
) -> None:
    node, topic = nodes[0], name()
    node.ok("/queue/subscribe", topic=topic, subscription="thumbnails")
    subscription = sp.topic(topic, subscription="thumbnails")
    subscription.configure(max_deliveries=1)
    sp.topic(topic).publish("clip.mp4", id="v7")
    assert node.ok("/queue/consume", topic=topic, subscription="thumbnails", visibility_ms=3_600_000)["receipt"]

    (command,) = re.findall(r"simpul (evalsha queue.nack .*) \| sh", page("docs/operate/runbook.md").text)
    words = command.replace("videos", f"{topic}\x01thumbnails").split()
    line = forked_nodes.run({**os.environ, **node.env}, *words, timeout_s=60).stdout
    assert subprocess.check_output(["sh", "-c", line]).split() == [b"ok", b"ready", b"0"]
    assert [(message.data, message.attempt) for message in subscription.consume()] == [("clip.mp4", 1)]
