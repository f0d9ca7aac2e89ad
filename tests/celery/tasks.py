"""An app as users write it. CELERY_SETTINGS has its settings as JSON, and the file RUNS a line for each run."""

import ctypes
import json
import os
import time
from pathlib import Path

import simpul.celery.deliveries
from celery import Celery, shared_task
from celery.exceptions import Reject

app = Celery(set_as_current=False)
app.conf.update(json.loads(os.environ.get("CELERY_SETTINGS", "{}")))
if fraction := os.environ.get("EXTEND_AFTER"):
    simpul.celery.deliveries._EXTEND_AFTER = float(fraction)


def note(name):
    """Returns how often it has been noted."""
    runs = Path(os.environ["RUNS"])
    with runs.open("a") as file:
        file.write(f"{name}\n")
    return runs.read_text().split().count(str(name))


@shared_task(name="add")
def add(first, second):
    return first + second


@shared_task(name="noted")
def noted(name, seconds=0):
    note(name)
    time.sleep(seconds)
    return name


@shared_task(name="collect")
def collect(results, name):
    note(name)
    return results


@shared_task(name="gated", bind=True)
def gated(self, name, gate):
    """Runs until the file `gate` exists."""
    note(name)
    self.update_state(state="WAITING")
    while not os.path.exists(gate):
        time.sleep(0.01)
    return name


@shared_task(name="third_time", bind=True)
def third_time(self, name):
    runs = note(name)
    if runs == 1:
        raise self.retry(countdown=0.05)
    if runs == 2:
        raise Reject(requeue=True)
    return runs


@shared_task(name="divide")
def divide(first, second):
    return first / second


@shared_task(name="text")
def text(length):
    return "x" * length


@shared_task(name="blocking")
def blocking(name, gate):
    """Runs until the file `gate` exists, and sleeps in C like a database driver, so gevent cannot switch."""
    note(name)
    while not os.path.exists(gate):
        ctypes.CDLL(None).usleep(10_000)
    return name


@shared_task(name="fan_out", bind=True)
def fan_out(self, count, id_length):
    """Sends tasks to a queue that no worker consumes."""
    for number in range(count):
        self.app.send_task("add", (number, 0), queue="unused", task_id=str(number).zfill(id_length))
    return "sent"


@shared_task(name="count")
def count_results(results):
    return len(results)
