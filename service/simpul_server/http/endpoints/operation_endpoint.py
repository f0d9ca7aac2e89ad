"""The endpoint of a POST operation: it decodes the request, lets `invoke` perform it, and encodes the reply as JSON.

The node calls `handle` for each request. `handle` calls `invoke`, which calls `decode` once it has authenticated the
caller. Starlette's request and response classes are not used, because they cost more than the whole script call.
"""

from typing import Any

import msgspec

from simpul_server.api.bound_operation import internal_error
from simpul_server.api.invoke import invoke
from simpul_server.api.names import REQUEST_ID_MIN_TTL_MS, REQUEST_ID_TTL_MS
from simpul_server.api.operation import Operation, Services
from simpul_server.api.remote_caller import CallerGone, RemoteCaller
from simpul_server.error_registry import BodyNotJson
from simpul_server.errors import SimpulError
from simpul_server.http.codec.body import FIELD_ERRORS, LONG_BYTES
from simpul_server.http.codec.body_decoder import BodyDecoder
from simpul_server.http.codec.compression import GZIP_BYTES_MIN, long_response
from simpul_server.http.codec.field_headers import apply_field_headers, request_id_ttl_parser
from simpul_server.http.endpoints.combining import CombiningHandler
from simpul_server.http.endpoints.endpoint import Endpoint
from simpul_server.http.endpoints.post_query import QueryHandler
from simpul_server.http.exchange import Exchange
from simpul_server.http.problem import HttpResponse, problem
from simpul_server.settings.config import Config


class OperationEndpoint(Endpoint):
    """Serves one operation, such as `POST /lock/acquire`. `declared` is its declaration with `@operation`."""

    def __init__(self, declared: Operation, services: Services) -> None:
        super().__init__(declared, services)
        config: Config = services[Config]
        self._declared = declared
        self._decoder = BodyDecoder(declared, self._body_bytes_max)
        self._encode = msgspec.json.Encoder().encode
        self._short_body_bytes_max = min(self._body_bytes_max, LONG_BYTES)
        self._parse_request_id_ttl = request_id_ttl_parser(declared, config)
        self.with_query = QueryHandler(self, declared, self._decoder.checks, self._body_bytes_max)
        # A combined request carries several calls of one client. A node with middleware accepts none, because they
        # would bypass middleware that checks or counts each call by its fields.
        if declared.combined_form and not config.middleware:
            self.with_combining = CombiningHandler(self, declared.combined_form, services, self._parse_request_id_ttl)

    async def handle(self, exchange: Exchange, caller: RemoteCaller) -> HttpResponse:
        """Serve a request, and return the response's status, its headers (None for the usual ones) and its body.

        An error becomes an error response. Raises CallerGone if the client disconnects.
        """
        accepts_gzip = exchange.head.takes_gzip  # read now, because the headers are freed if the request waits
        try:
            body = self._encode(await invoke(self.operation, exchange, caller))
            if len(body) < GZIP_BYTES_MIN:
                return 200, None, body
            return await long_response(body, may_compress=accepts_gzip and self._decoder.checks.has_payloads)
        except SimpulError as error:
            # A conflict also has the operation's own fields for a refusal, such as "granted": false.
            is_conflict = error.status in (409, 412)
            return problem(error, dict(self._declared.refusal) if is_conflict else None)
        except CallerGone:
            raise
        except Exception as error:
            return problem(internal_error(error, self._declared.path))

    async def decode(self, exchange: Exchange) -> Any:
        """Return the operation's request struct. Raises a SimpulError that names the invalid field."""
        head, body = exchange.head, exchange.body
        if len(body) > self._short_body_bytes_max:
            body = await self._decoder.check_long_body(head.headers, body)
        try:
            request = self._decoder.decode(body)
        except (BodyNotJson, *FIELD_ERRORS):
            request = await self._decoder.decode_leniently(head.headers, body)
        if head.has_fields:  # a header such as Idempotency-Key stands for a field of the request
            apply_field_headers(self._declared, head.headers, request)
        # The header Simpul-Request-Id-Ttl-Ms says for how long the client may retry. Redis keeps the reply that long.
        if head.request_id_ttl_ms is not None:
            REQUEST_ID_TTL_MS.set(self._parse_request_id_ttl(head.request_id_ttl_ms))
            if head.request_id_min_ttl_ms:
                REQUEST_ID_MIN_TTL_MS.set(head.request_id_min_ttl_ms)
        return request
