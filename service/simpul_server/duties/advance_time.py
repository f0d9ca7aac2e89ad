"""Moves the time in tests, forward and back again. The fixture of the Python client uses this, and only a test server
offers it.
"""

from typing import Annotated

import hiredis
import msgspec

from simpul_server.api.memory_classes import BEGUN
from simpul_server.api.operation import operation
from simpul_server.api.response_guarantees import CHANGED
from simpul_server.api.scope import Need
from simpul_server.duties import DutyScheduler
from simpul_server.error_registry import FieldInvalid
from simpul_server.keys import Keys
from simpul_server.settings.config import Config
from simpul_server.store.connection.error_replies import typed_error
from simpul_server.store.connection.subscriber import Subscriber
from simpul_server.store.lua_build import movable_time
from simpul_server.store.lua_build.movable_time import MOVED_MS_MAX
from simpul_server.store.topology.primaries import Primaries

DUTIES_S_MAX = 10.0
"""How long a request spends on the work that has become due."""


class AdvanceRequest(msgspec.Struct, forbid_unknown_fields=True):
    """How far to move the time."""

    ms: Annotated[int, msgspec.Meta(ge=-MOVED_MS_MAX, le=MOVED_MS_MAX)]
    """Milliseconds forward, or back if negative."""
    catch_up: bool = False
    """Do the work that is due even if the time does not move."""


class Advanced(msgspec.Struct):
    """The time has moved."""

    now_ms: int
    """The time of the server, in milliseconds since 1970."""
    is_done: bool
    """Whether the work that has become due is done. If not, it continues in the background."""


async def advance(
    primaries: Primaries, config: Config, subscriber: Subscriber, duties: DutyScheduler, request: AdvanceRequest
) -> Advanced:
    """Move the time, and do the work that is then due."""
    for link in primaries.links:
        now_ms = await link.execute("EVAL", movable_time.MOVE, 0, request.ms, Keys(config.cluster_name).all_names)
        if isinstance(now_ms, hiredis.ReplyError):
            raise typed_error(str(now_ms), link.address)
        if now_ms is None:
            raise FieldInvalid(field="ms", reason="would move the time more than 100 years from the real time")
    if request.ms:
        subscriber.resubscribe()
    elif not request.catch_up:
        return Advanced(now_ms, is_done=True)
    return Advanced(now_ms, is_done=await duties.catch_up(DUTIES_S_MAX))


if movable_time.IS_ON:  # every declared operation is served
    operation(CHANGED, name="advanceTime", memory=BEGUN, path="/test/advance", needs=(Need("cluster:operate"),))(
        advance
    )
