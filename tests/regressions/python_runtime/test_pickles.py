"""Objects that hold a client are pickled by the last release, and used by this one."""

import pytest

from tests.client.worker.program.shop import log_at_exit
from tests.harness.nodes.releases import LATEST, Release

pytestmark = pytest.mark.slow

DUMP = """
import pickle

sp = Simpul(timeout=60)
topic = sp.topic(TOPIC, visibility=600)
subscription = sp.topic(f"{TOPIC}-events").subscribe("live", idle=600)
topic.publish("hello")
(message,) = topic.consume()
job = sp.enqueue(topic, "resize", (), keep=600)
topic.schedule("yearly", 1, cron="0 0 1 1 *")
objects = dict(
    client=sp, topic=topic, subscription=subscription, message=message, job=job,
    async_client=AsyncSimpul(timeout=60),
    status=topic.status(), job_status=job.status(), found=topic.find(job.id), listed=sp.topics(TOPIC),
    schedules=topic.schedules(),
)
Path("objects").write_bytes(pickle.dumps(objects))
"""

USE = """
import pickle
from types import SimpleNamespace
from simpul import old_pickles

loaded = SimpleNamespace(**old_pickles.loads(Path("objects").read_bytes()))
loaded.message.ack()
note(loaded.message.data)
note(loaded.job.status().state)
note(loaded.topic.status().settings["visibility"] == loaded.status.settings["visibility"] == 600)
note(loaded.subscription.consume())
with loaded.client.lock(TOPIC, wait=0):
    note("locked")

events = loaded.client.topic(f"{TOPIC}-events", max_deliveries=3)
events.subscribe("other", idle=600)
events.unsubscribe("other")
pickle.dumps(loaded)
loaded.client.task(loaded.topic, name="resize")(lambda: None)

async def main():
    async with loaded.async_client as sp:
        note((await sp.topic(TOPIC, visibility=600).find(loaded.job.id)).state)

asyncio.run(main())
"""


@pytest.fixture(scope="module")
def last_release(tmp_path_factory):
    return Release(LATEST, tmp_path_factory.mktemp("other"))


def test_pickled_objects_work_after_the_upgrade(shop, last_release):
    log_at_exit(shop.python(DUMP, "shop.py", PYTHONPATH=last_release.python_path))
    log_at_exit(shop.python(USE, "shop.py"))
    assert shop.ledger() == ["hello", "ready", "True", "[]", "locked", "ready"]
