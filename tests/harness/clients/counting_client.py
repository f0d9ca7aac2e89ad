"""An async client that counts its combined requests. A caller cannot tell otherwise that calls were combined."""

from typing import Any

from simpul import AsyncSimpul
from simpul.transport.call import Call, Reply


def is_combined(call: Call) -> bool:
    return call.body.startswith((b'{"puts"', b'{"calls"'))


class CountingClient(AsyncSimpul):
    combined_sent = 0
    """Requests that combined puts or locks. Retries are not counted."""
    combined_stored = 0
    """Those of them that stored puts."""
    combined_granted = 0
    """Those of them that granted a lock."""

    async def _send(self, call: Call, *arguments: Any, **named: Any) -> Reply:
        self.combined_sent += is_combined(call)
        reply = await super()._send(call, *arguments, **named)
        self.combined_stored += is_combined(call) and call.path == "/cache/put"
        self.combined_granted += is_combined(call) and b'"token"' in reply.body
        return reply
