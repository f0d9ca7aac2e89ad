"""Holds a lock and publishes numbers until a file named `stop` appears. Then it counts the lost messages.

It runs on the operator's machine. Its argument is the lease in seconds, and its last line is the result as JSON.
A failed publish is repeated, but a lost lock ends the program.
"""

import json
import sys
import time
import uuid
from pathlib import Path

from simpul import Simpul, SimpulError

PAUSE_S = 0.02


def main() -> None:
    client, name = Simpul(tls="simpul-cluster/ca.pem"), f"ledger-{uuid.uuid4().hex}"
    topic = client.topic(name)
    acknowledged = errors = 0
    longest_pause_s = 0.0
    with client.lock(name, ttl=float(sys.argv[1])) as held:
        acknowledged_at_s = time.monotonic()
        while not Path("stop").exists():
            try:
                topic.publish(acknowledged, id=str(acknowledged))
            except SimpulError:
                errors += 1
            else:
                longest_pause_s = max(longest_pause_s, time.monotonic() - acknowledged_at_s)
                acknowledged, acknowledged_at_s = acknowledged + 1, time.monotonic()
                print(acknowledged, flush=True)
            held.check()
            time.sleep(PAUSE_S)
    missing = set(range(acknowledged))
    while messages := topic.consume(100):
        missing -= {message.data for message in messages}
        topic.ack_many(messages)
    result = {
        "acknowledged": acknowledged,
        "lost": len(missing),
        "errors": errors,
        "pause_s": round(longest_pause_s, 1),
    }
    print(json.dumps(result))


if __name__ == "__main__":
    main()
