"""A blocking worker of any release, on the topic that the argument names. A message is the seconds that its job sleeps.

The message "hold" starts a job that runs until the message "release" arrives.
"""

import sys
import time
from queue import SimpleQueue

from simpul import Message, Simpul

CONCURRENCY = 16
releases: SimpleQueue[None] = SimpleQueue()


def handle(message: Message[float | str]) -> None:
    match message.data:
        case "hold":
            releases.get()
        case "release":
            releases.put(None)
        case seconds if seconds:
            time.sleep(float(seconds))


if __name__ == "__main__":
    sp = Simpul()
    sp.topic(sys.argv[1]).worker(concurrency=CONCURRENCY)(handle)
    sp.run_workers()
