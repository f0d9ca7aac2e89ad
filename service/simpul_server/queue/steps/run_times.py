"""How long steps ran, as workers report it."""

from collections.abc import Iterable
from typing import Annotated

from msgspec import UNSET, Meta, UnsetType

from simpul_server.limits import DELAY_MS_MAX

RunMs = Annotated[int, Meta(ge=0, le=DELAY_MS_MAX)]


def run_ms_argument(run_times: Iterable[int | UnsetType]) -> bytes:
    """Encode run times for a script. A stored 0 means unknown, so 0 ms becomes 1."""
    return b" ".join(b"0" if run_ms is UNSET else b"%d" % max(run_ms, 1) for run_ms in run_times)
