"""Consumes a job, and returns the arguments by which the scripts of steps identify its delivery."""

from typing import Any

from tests.lua.runner import Runner, delivery_named


def deliver(run: Runner) -> dict[str, Any]:
    return dict(delivery_named(run.consume(1, 1_000)[0].receipt))
