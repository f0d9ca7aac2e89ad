"""Calls of the scripts of streams, for the job `j`."""

from typing import Any

from tests.lua.runner import Reply, Runner, delivery_named


def begin_job(run: Runner) -> dict[str, Any]:
    """The arguments that name its delivery."""
    run.configure(keep_finished_ms=60_000)
    run.publish("j")
    (delivery,) = run.consume(1)
    return delivery_named(delivery.receipt)


def emit(run: Runner, delivery: dict[str, Any], number: int, batch: str = "items") -> Reply:
    return run.call("queue.emit", "topic", number=number, batch=batch, **delivery)
