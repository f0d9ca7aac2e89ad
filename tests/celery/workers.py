"""Real workers of Celery, and apps that send them tasks."""

import json
import os
import signal
import subprocess
import sys
from collections import Counter
from contextlib import contextmanager, suppress
from uuid import uuid4

from celery import Celery

from tests.celery import tasks  # noqa: F401 - its tasks belong to every app
from tests.harness.clients.client_clock import LEASE_S
from tests.harness.clients.leases import SOON
from tests.harness.support import ROOT, wait_until

LONG_VISIBILITY = {"broker_transport_options": {"visibility_timeout": LEASE_S}}
EXTENDS_EARLY = {"EXTEND_AFTER": str(SOON)}
"""The environment of a worker that extends that visibility timeout twice a second."""


def wait_for_extensions(node, topic):
    """Until the node has twice moved the end of each delivery in flight."""
    ids = [message["id"] for message in node.ok("/queue/peek", topic=topic, state="inflight")["messages"]]
    ends_ms = {message_id: set() for message_id in ids}

    def fewest_extensions():
        for message_id, seen in ends_ms.items():
            seen.add(node.ok("/queue/find", topic=topic, id=message_id)["until_ms"])
        return min(map(len, ends_ms.values())) - 1

    wait_until(lambda: fewest_extensions() >= 2, "extensions")


def url_of(nodes):
    """With names that no other app uses."""
    return f"simpul://{','.join(f'127.0.0.1:{node.port}' for node in nodes)}/{uuid4().hex[:8]}"


class Project:
    """An app, and the workers that have its settings."""

    def __init__(self, folder, url, **settings):
        self.folder = folder
        self.prefix = url.partition("?")[0].rpartition("/")[2] + ":"
        self._settings = {"broker_url": url, "result_backend": url, "task_acks_late": True, **settings}
        self._runs = folder / "runs"
        self._runs.touch()
        self.app = Celery(set_as_current=False)
        self.app.conf.update(self._settings)

    def task(self, name, *arguments):
        return self.app.signature(name, arguments)

    def runs(self):
        """How often each name was noted, in the order of the first runs."""
        return Counter(self._runs.read_text().split())

    @contextmanager
    def worker(self, *options, name="w1", **variables):
        """The process of a worker that is ready. It leads a group with its children."""
        log = self.folder / f"{name}.log"
        command = [sys.executable, "-m", "celery", "-A", "tests.celery.tasks", "worker", "-n", f"{name}@test"]
        env = {**os.environ, "CELERY_SETTINGS": json.dumps(self._settings), "RUNS": str(self._runs), **variables}
        with log.open("w") as output:
            process = subprocess.Popen(
                [*command, "-l", "INFO", *options], cwd=ROOT, env=env, stdout=output, stderr=output, process_group=0
            )
        try:
            wait_until(lambda: " ready." in log.read_text() or process.poll() is not None, "the worker", 60)
            assert process.poll() is None, log.read_text()
            yield process
        finally:
            kill(process)


def kill(worker):
    with suppress(ProcessLookupError):
        os.killpg(worker.pid, signal.SIGKILL)
    worker.wait()
