"""An async client that counts its combined requests. A caller cannot tell otherwise that calls were combined."""

from typing import Any

from simpul import AsyncSimpul
from simpul.transport.call import Call, Reply


def is_combined(call: Call) -> bool:
    return call.body.startswith((b'{"puts"', b'{"calls"'))


class CountingClient(AsyncSimpul):
    combined_sent = 0
    """Requests that combined puts or rate limits. Retries are not counted."""
    combined_stored = 0
    """Those of them that a node accepted."""

    async def _send(self, call: Call, *arguments: Any, **named: Any) -> Reply:
        self.combined_sent += is_combined(call)
        reply = await super()._send(call, *arguments, **named)
        self.combined_stored += is_combined(call)
        return reply
