"""Handles the requests that have the header `Simpul-Combine`, so that other requests skip these checks.

With that header, a client may send the combined form of an operation, which carries several concurrent calls in one
request. The response has `"combines":true` while the node offers that form. See "Combined calls" in docs/internals.md.
"""

import re
from collections.abc import Callable
from typing import Any

import msgspec

from simpul_server.api.names import REQUEST_ID_MIN_TTL_MS, REQUEST_ID_TTL_MS
from simpul_server.api.operation import CombinedForm, Services
from simpul_server.api.remote_caller import RemoteCaller
from simpul_server.error_registry import BodyTooLarge
from simpul_server.http.codec.body import decode
from simpul_server.http.exchange import Exchange, RequestHandler
from simpul_server.http.problem import HttpResponse
from simpul_server.settings.config import Config

BODY_BYTES_MAX = 64 * 1024
"""The largest body of a combined request, which one event-loop iteration and one script call must handle."""
_OFFER = b',"combines":true}'


class CombiningHandler:
    def __init__(
        self, endpoint: RequestHandler, form: CombinedForm, services: Services, parse_id_ttl_ms: Callable[[bytes], int]
    ) -> None:
        """`parse_id_ttl_ms` reads the header `Simpul-Request-Id-Ttl-Ms`."""
        config: Config = services[Config]
        self.operation = endpoint.operation
        self.with_combining: RequestHandler = self
        self._endpoint = endpoint
        self._parse_id_ttl_ms = parse_id_ttl_ms
        self._field = form.field
        self._is_combined = re.compile(rb'\s*\{\s*"%b"' % form.field.encode()).match
        self._decoder = msgspec.json.Decoder(form.request)
        self._body_bytes_max = min(config.body_bytes_max, BODY_BYTES_MAX)
        self._is_available = form.bind_offer(services)

    async def handle(self, exchange: Exchange, caller: RemoteCaller) -> HttpResponse:
        status, headers, reply = await self._endpoint.handle(exchange, caller)
        if status == 200 and headers is None and self._is_offered_to(caller):
            reply = reply[:-1] + _OFFER
        return status, headers, reply

    def _is_offered_to(self, caller: RemoteCaller) -> bool:
        """Whether the response should invite this client to combine its calls.

        A tenant with a request quota is not invited. The calls of one request would wait for the quota one after the
        other, and could exceed the client's timeout.
        """
        has_quota = caller.tenant_use is not None and caller.tenant_use.requests_per_s
        return not has_quota and self._is_available()

    async def decode(self, exchange: Exchange) -> Any:
        if not self._is_combined(exchange.body):
            return await self._endpoint.decode(exchange)
        if len(exchange.body) > self._body_bytes_max:
            raise BodyTooLarge(limit_bytes=self._body_bytes_max)
        if (header := exchange.head.request_id_ttl_ms) is not None:
            REQUEST_ID_TTL_MS.set(self._parse_id_ttl_ms(header))
            REQUEST_ID_MIN_TTL_MS.set(exchange.head.request_id_min_ttl_ms)
        return decode(self._decoder, exchange.body, self._field)
