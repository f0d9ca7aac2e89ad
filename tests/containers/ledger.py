"""Runs the publisher of shop.py in a container while a test injects a fault, and counts what was lost."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.containers.checkout import HANG_S, Checkout

SHOP = Path(__file__).with_name("shop.py")


@contextmanager
def ledger(
    checkout: Checkout,
    in_container: str,
    event: str,
    *,
    keeps_lock: bool = True,
    keeps_jobs: bool = True,
    lease_s: int = 30,
) -> Iterator[None]:
    """Fails if an acknowledged job or a held lock is lost. Prints the pause of the writes.

    `in_container` is the start of a command that runs a program beside shop.py.
    """
    with checkout.start(f"{in_container} python3 -uc 'import shop; shop.run_ledger({lease_s})'") as process:
        assert process.stdout.readline() == "started\n", process.communicate()
        try:
            yield
        finally:
            checkout.run(f"{in_container} touch /tmp/stop")
        output, errors = process.communicate(timeout=HANG_S)
    assert process.returncode == 0, errors
    outcome = json.loads(output)
    print(f"\n{event}: {outcome}")
    assert outcome["lost"] < outcome["acknowledged"]
    assert outcome["lost"] == 0 or not keeps_jobs
    assert outcome["has_lock"] or not keeps_lock, errors
