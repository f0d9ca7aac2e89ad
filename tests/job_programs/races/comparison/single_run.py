"""For each line of input, starts a Python worker, stops it after one delivery, and prints what that run did."""

import asyncio
import json
import sys
import uuid
from importlib import import_module
from typing import Any

from simpul import AsyncSimpul, current_job

from tests.job_programs.races.interpreter import HOUR_S, Interpreter


async def run_once(url: str, topic: str, effects: list[str]) -> dict[str, Any]:
    sp, started = AsyncSimpul(url), asyncio.Event()
    outcomes: list[str] = []
    run_id = uuid.uuid4().hex

    def new_lock(name: str, is_shared: bool) -> Any:
        """Each run has its own locks, because this client may close before it has released one."""
        return sp.lock(f"{run_id} {name}", wait=60, shared=is_shared)

    @sp.task(topic, name="program")
    async def program(body: list[dict[str, Any]]) -> None:
        started.set()
        await Interpreter(current_job(), child.call, new_lock, effects, outcomes.append).sequence(body)

    async with sp, AsyncSimpul(url) as without_workers:

        @without_workers.task(f"{topic}-children", name="child")
        async def child(hours: int) -> None:
            """ledger.py plays the children."""

        async with sp.running_workers():
            await started.wait()
    return {"effects": effects, "outcomes": outcomes}


def lengthen_brief_waits() -> None:
    """The module that defines the constant depends on the release."""
    import_module("simpul.steps.running_job")
    modules = [module for name, module in sys.modules.items() if name.startswith("simpul.steps.")]
    (owner,) = (module for module in modules if "BRIEF_WAIT_S" in vars(module))
    vars(owner)["BRIEF_WAIT_S"] = HOUR_S


if __name__ == "__main__":
    lengthen_brief_waits()
    for line in sys.stdin:
        print(json.dumps(asyncio.run(run_once(**json.loads(line)))), flush=True)
