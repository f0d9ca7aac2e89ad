"""Finds the endpoint of a request by its method and its path.

Operations are POST and reads are GET, so the path of an operation shadows no name: `GET /cache/touch` reads the
value with the key `touch`.
"""

from collections.abc import Iterable

from starlette.routing import Match, Route
from starlette.types import Scope

from simpul_server.http.endpoints.operation_endpoint import OperationEndpoint
from simpul_server.http.endpoints.read_endpoint import ReadEndpoint

_NO_MATCH: tuple[Match, Scope] = Match.NONE, {}


class EndpointRoute(Route):
    """The Starlette route of an operation or a read. It matches each of the endpoint's paths as it was sent."""

    def __init__(self, endpoint: OperationEndpoint | ReadEndpoint, method: str) -> None:
        path = endpoint.operation.path
        super().__init__(path.replace("}", ":path}"), endpoint, methods=[method], name=endpoint.name)
        self._prefix, self._paths = path.partition("{")[0], endpoint.paths

    def matches(self, scope: Scope) -> tuple[Match, Scope]:
        path = scope["path"]
        if not path.startswith(self._prefix) or scope.get("method") not in (self.methods or ()):
            return _NO_MATCH
        if not self.param_convertors and path not in self._paths:
            return _NO_MATCH
        names = dict.fromkeys(self.param_convertors, path.removeprefix(self._prefix))
        return Match.FULL, {"endpoint": self.endpoint, "path_params": names}


class Routes:
    """The endpoints of a node: as Starlette routes, and in tables for the fast path."""

    def __init__(self, operations: Iterable[OperationEndpoint] = (), reads: Iterable[ReadEndpoint] = ()) -> None:
        """Raises ValueError if a fixed path, such as `/lock/x`, would shadow a name in `/lock/{resource}`."""
        self.operations: dict[bytes, OperationEndpoint] = {}
        """The endpoints of the operations, by each of their paths."""
        self._reads: dict[str, ReadEndpoint] = {}
        self._named: dict[str, ReadEndpoint] = {}
        """Reads with a name at the end of their path, by the prefix of the path."""
        self.for_starlette: list[Route] = []
        for operation in operations:
            self.for_starlette.append(EndpointRoute(operation, "POST"))
            self.operations |= {path.encode(): operation for path in operation.paths}
        for endpoint in reads:
            self.for_starlette.append(EndpointRoute(endpoint, "GET"))
            if endpoint.read.name_field:
                self._named[endpoint.read.before_name] = endpoint
            else:
                self._reads |= dict.fromkeys(endpoint.paths, endpoint)
        for path in self._reads:
            if hidden := self._named.get(_first_part(path)):
                raise ValueError(f"GET {path} shadows a name of GET {hidden.read.path}: choose another path")

    def find_read(self, path: str) -> ReadEndpoint | None:
        """The read for this path. A name at the end of a path may contain slashes."""
        return self._reads.get(path) or self._named.get(_first_part(path))

    def find_direct(self, method: bytes, path: bytes) -> OperationEndpoint | ReadEndpoint | None:
        """The endpoint, if it can respond without ASGI. Raises UnicodeDecodeError."""
        if method == b"POST":
            return self.operations.get(path)
        read = self.find_read(path.decode("ascii")) if method == b"GET" else None
        return None if read is None or read.is_streamed else read

    def find(self, method: str, path: str) -> OperationEndpoint | ReadEndpoint | None:
        if method == "POST":
            return self.operations.get(path.encode())
        return self.find_read(path) if method in ("GET", "HEAD") else None

    def methods_at(self, path: str) -> list[str]:
        return [method for method in ("GET", "HEAD", "POST") if self.find(method, path)]


def _first_part(path: str) -> str:
    return path[: path.find("/", 1) + 1]
