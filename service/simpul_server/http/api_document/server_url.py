"""The server URL in the OpenAPI document, which leads to the node that served the document."""

from contextvars import ContextVar
from typing import Any

from simpul_server.http.endpoints.read_endpoint import ReadEndpoint
from simpul_server.http.exchange import Exchange
from simpul_server.settings.config import Config

DOCUMENT_PATH = "/openapi.json"
_PROXY_HEADERS = (b"forwarded", b"via", b"x-forwarded-")
_HEADERS: ContextVar[dict[bytes, bytes]] = ContextVar("headers of the request for the API document")


class DocumentEndpoint(ReadEndpoint):
    """Passes the headers of its request to `server_url`."""

    async def decode(self, exchange: Exchange) -> Any:
        _HEADERS.set(dict(exchange.head.headers))
        return await super().decode(exchange)


def server_url(config: Config) -> str:
    """An absolute URL also works in a saved copy. It is relative behind a proxy, whose scheme and path are unknown."""
    headers = _HEADERS.get({})
    host = headers.get(b"host", b"").decode("latin-1")
    is_proxied = config.tls_by_proxy or any(name.startswith(_PROXY_HEADERS) for name in headers)
    if is_proxied or not host.endswith(f":{config.http_port}"):
        return "."
    return f"{'https' if config.tls_certificate else 'http'}://{host}"
