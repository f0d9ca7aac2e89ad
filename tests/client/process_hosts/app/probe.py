"""The application that every host runs: it counts, publishes, reads its own keys, and holds a lock past its lease.

Each worker does that once, and reports through files in the working folder. probe.mjs is the same in JavaScript.
"""

import json
import os
import time
from contextlib import ExitStack
from pathlib import Path

from simpul import LockHeld, Simpul

NAME = os.environ["PROBE_NAME"]
CALLS = 20
LEASE_S = 6

sp = Simpul(timeout=60, local_cache=100)

if os.environ["PROBE_USES_CLIENT_AT_IMPORT"]:
    with sp.lock(f"{NAME}:import", wait=60):
        sp.put(f"{NAME}:import", 1)
        sp.get(f"{NAME}:import")
        sp.topic(f"{NAME}:import").publish(1)


def run_once():
    worker = str(os.getpid())
    try:
        Path(f"{worker}.started").touch(exist_ok=False)
    except FileExistsError:
        return
    try:
        report = run(worker)
    except Exception as error:
        report = {"error": repr(error)}
    Path(f"{worker}.new").write_text(json.dumps(report))
    Path(f"{worker}.new").rename(f"{worker}.report")


def run(worker):
    wait_for_other_worker("started")
    report = {"counts": [sp.increment(NAME) for _ in range(CALLS)], "values": [], "has_lock": False}
    for number in range(CALLS):
        sp.topic(NAME).publish(number)
    for number in range(CALLS):
        sp.put(f"{NAME}:{worker}:{number}", f"{worker}:{number}")
        report["values"].append(sp.get(f"{NAME}:{worker}:{number}"))
    with ExitStack() as stack:
        try:
            stack.enter_context(sp.lock(NAME, ttl=LEASE_S, wait=0, reentrant=True))
            report["has_lock"] = True
        except LockHeld:
            pass
        Path(f"{worker}.tried").touch()
        wait_for_other_worker("tried")
        if len([*Path().glob("*.started")]) == int(os.environ["PROBE_WORKERS_IN_ALL"]):
            time.sleep(LEASE_S)  # the end of the block raises LockLost unless the lease was renewed
    return report


def wait_for_other_worker(stage):
    while len([*Path().glob(f"*.{stage}")]) % 2:
        time.sleep(0.02)


def application(_environ, start_response):
    run_once()
    start_response("204 No Content", [])
    return []
