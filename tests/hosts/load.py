"""A program that uses locks, queues and the cache until a file named `stop` appears. Any error ends it.

It runs on the operator's machine, with the client of the earlier release and its default retries.
"""

import sys
import time
from pathlib import Path

from simpul import Simpul

ROUNDS_MAX = 20_000
PAUSE_S = 0.1


def main() -> None:
    client = Simpul(tls="simpul-cluster/ca.pem")
    topic, last_token = client.topic("load"), 0
    for number in range(ROUNDS_MAX):
        if Path("stop").exists():
            return
        with client.lock("load") as held:
            assert held.token > last_token
            last_token = held.token
            topic.publish(number)
            (message,) = topic.consume()
            assert message.data == number
            message.ack()
            client.put("load", number)
            assert client.get("load", strong=True) == number
        print(number, flush=True)
        time.sleep(PAUSE_S)
    sys.exit("nobody has stopped the load")


if __name__ == "__main__":
    main()
