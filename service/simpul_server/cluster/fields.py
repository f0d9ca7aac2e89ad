"""Fields and errors of requests that go through Raft."""

from typing import Annotated, Literal

from msgspec import Meta, Struct

from simpul_server.error_registry import DecisionUnknown, NotCommitted
from simpul_server.limits import NAME_BYTES_MAX

RequestId = Annotated[
    str,
    Meta(
        min_length=1,
        max_length=NAME_BYTES_MAX,
        pattern="^[!-~]+$",
        description="Makes it safe to repeat the request. A repeat with the same id gets the result "
        "of the first request.",
    ),
]
Url = Annotated[str, Meta(min_length=1, max_length=2048)]
Short = Annotated[str, Meta(min_length=1, max_length=64)]
DECISION_ERRORS = (NotCommitted, DecisionUnknown)


class NodeChanged(Struct):
    """The change is committed."""

    ok: Literal[True]
    """Always true."""
    url: str
    """`SELF_URL` of the node."""
