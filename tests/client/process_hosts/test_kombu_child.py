"""A forked child uses the kombu connection on which its parent consumes."""

import subprocess
import sys

import pytest

from tests.celery.workers import url_of
from tests.harness.support import START_MOST_S

PROGRAM = """
import os, sys, threading
import simpul.celery
from kombu import Connection

connection = Connection(sys.argv[1])

def round_trip(name):
    queue = connection.SimpleQueue(name, no_ack=True, channel=connection.channel())
    queue.put(1)
    queue.get()

round_trip(sys.argv[2])
if not os.fork():
    round_trip(sys.argv[3])
    print(*(thread.name for thread in threading.enumerate()), flush=True)
    os._exit(0)
assert os.wait()[1] == 0
"""


@pytest.mark.slow
def test_child_with_its_own_consumer_does_not_fetch_from_the_queue_of_its_parent(nodes, name):
    of_parent, of_child = name(), name()
    command = [sys.executable, "-c", PROGRAM, url_of(nodes), of_parent, of_child]
    threads = subprocess.check_output(command, text=True, timeout=START_MOST_S).split()
    assert f"simpul-{of_child}" in threads
    assert f"simpul-{of_parent}" not in threads
