"""Moves the time in tests, forward and back again. The fixture of the Python client uses this, and only a test server
offers it.
"""

import msgspec
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from service.duties import DutyScheduler
from service.operation import Services
from service.store import movable_time
from service.store.primaries import Primaries
from service.store.subscriber import Subscriber


class _Advance(msgspec.Struct):
    ms: int


def routes(services: Services) -> list[Route]:
    """The routes; None on a node whose time cannot be moved."""

    async def advance(request: Request) -> Response:
        """Moves the time, and answers what time it is when all work that is then due has been done."""
        ms = msgspec.json.decode(await request.body(), type=_Advance).ms
        for link in services[Primaries].links:
            now_ms = await link.execute("EVAL", movable_time.MOVE, 0, ms)
        if ms:
            services[Subscriber].begin_anew()
            await services[DutyScheduler].catch_up(10.0)
        return Response(msgspec.json.encode({"now_ms": now_ms}), media_type="application/json")

    return [Route("/test/advance", advance, methods=["POST"])] if movable_time.IS_ON else []
