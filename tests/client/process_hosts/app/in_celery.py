import os

import probe
import simpul.celery  # noqa: F401
from celery import Celery

app = Celery(broker=os.environ["PROBE_BROKER"])
app.task(probe.run_once, name="probe")
