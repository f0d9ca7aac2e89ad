"""Workers, publishers and lock holders of incidents and of their healthy twins, for test_live_incidents.py."""

import time
from threading import Thread
from typing import Any

from simpul import Message, Retry, Simpul

JOB_S = 0.2
sp = Simpul()


def send(_: Message[Any]) -> None:
    """A job that takes no time."""


def book(_: Message[Any]) -> None:
    time.sleep(JOB_S)


def poll(message: Message[Any]) -> None:
    """Fails in one run of six, and is postponed in the others."""
    raise Retry(1, count_attempt=message.data == 0)


def fail(_: Message[Any]) -> None:
    raise Retry(1)


def publish_steadily(topic: str, every_s: float, key: str | None = None) -> None:
    while True:
        sp.topic(topic).publish(1, key=key)
        time.sleep(every_s)


def hold_forever(lock: str) -> None:
    with sp.lock(lock, ttl=60, wait=None):
        time.sleep(3_600)


def main() -> None:
    for name in ("newsletter", "rate-too-low", "forgotten-pause", "dead-worker"):
        topic = sp.topic(name, rate_per_s=2)
        if name != "dead-worker":
            topic.worker()(send)
        for _ in range(1_000 if name == "newsletter" else 20):
            topic.publish(1)
    sp.topic("forgotten-pause").pause(publish=False)

    for name in ("key-falls-behind", "key-keeps-up", "one-burst"):
        sp.topic(name).worker(concurrency=2)(book)
    for _ in range(1_000):
        sp.topic("one-burst").publish(1, key="account")

    for name, handler in (("mostly-postponed", poll), ("failing", fail)):
        topic = sp.topic(name, max_deliveries=1_000)
        topic.worker()(handler)
        for number in range(6):
            topic.publish(number)

    publishers = (
        ("rate-too-low", 0.1, None),
        ("key-falls-behind", JOB_S / 2, "account"),
        ("key-keeps-up", JOB_S * 2, "account"),
    )
    for publisher in publishers:
        Thread(target=publish_steadily, args=publisher, daemon=True).start()
    for lock in ("leader", "leader", "report", "report"):
        Thread(target=hold_forever, args=(lock,), daemon=True).start()
    sp.run_workers()


if __name__ == "__main__":
    main()
