"""Finds the endpoint of a request by its method and its path.

Operations are POST and reads are GET, so the path of an operation shadows no name: `GET /cache/touch` reads the
value with the key `touch`.
"""

from collections.abc import Iterable

from simpul_server.http.operation_endpoint import OperationEndpoint
from simpul_server.http.read_endpoint import ReadEndpoint


class Routes:
    def __init__(self, operations: Iterable[OperationEndpoint] = (), reads: Iterable[ReadEndpoint] = ()) -> None:
        """Raises ValueError if one read would hide a name from another."""
        self.operations: dict[bytes, OperationEndpoint] = {}
        """By each of their paths."""
        self._reads: dict[str, ReadEndpoint] = {}
        self._named: dict[str, ReadEndpoint] = {}
        """Reads with a name at the end of their path, by the prefix of the path."""
        for operation in operations:
            self.operations |= {path.encode(): operation for path in operation.paths}
        for endpoint in reads:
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
