"""Values for SIMPUL_MIDDLEWARE that do no work of their own."""

from starlette.middleware import Middleware
from starlette.middleware.base import BaseHTTPMiddleware

EMPTY: list[Middleware] = []
BASE_HTTP = [Middleware(BaseHTTPMiddleware, dispatch=lambda request, call_next: call_next(request))]
