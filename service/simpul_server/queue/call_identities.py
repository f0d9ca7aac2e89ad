"""Request ids for the further calls of a request that needs several."""

from hashlib import blake2b

import msgspec

from simpul_server.api.names import NOT_REPEATED, RequestIdentity, identity_of


class CallIdentities:
    """Identities for the calls that one request makes. A retried request finds the outcome of each call."""

    def __init__(self, operation: str, request: msgspec.Struct, request_id: str | None) -> None:
        self._operation = operation
        self._request = request
        self._request_id = request_id
        self._count = 0

    def next(self) -> RequestIdentity:
        if self._request_id is None:
            return NOT_REPEATED
        self._count += 1
        name = blake2b(self._request_id.encode(), digest_size=16).hexdigest()
        return identity_of(self._operation, self._request, f"{name}-{self._count}")
