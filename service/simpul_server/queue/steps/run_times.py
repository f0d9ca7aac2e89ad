"""How long steps ran, as workers report it."""

from collections.abc import Iterable
from typing import Annotated

from msgspec import UNSET, Meta, UnsetType

from simpul_server.limits import DELAY_MS_MAX
from simpul_server.queue.context import QueueContext
from simpul_server.store.scripts import capabilities
from simpul_server.store.scripts.script_call import Script

RunMs = Annotated[int, Meta(ge=0, le=DELAY_MS_MAX)]


def run_ms_argument(queues: QueueContext, script: Script, run_times: Iterable[int | UnsetType]) -> bytes:
    """Scripts before 0.12.0 store the steps without their run times. A stored 0 means unknown, so 0 ms becomes 1."""
    if not queues.scripts.supports(capabilities.STEP_RUN_TIMES, script):
        return b""
    return b" ".join(b"0" if run_ms is UNSET else b"%d" % max(run_ms, 1) for run_ms in run_times)
