"""GET /problems/{code}: the page to which the `type` of an error response links."""

from typing import Annotated

import msgspec
from msgspec import Meta

from simpul_server.api.read import read
from simpul_server.api.scope import FOR_EVERYBODY
from simpul_server.cluster.guidance import page_about
from simpul_server.error_registry import BY_CODE, LockLost, NotFound
from simpul_server.errors import SimpulError


class ExplainRequest(msgspec.Struct, forbid_unknown_fields=True):
    """Which error to explain."""

    code: Annotated[str, Meta(min_length=1)]
    """The code of the error."""


class Explanation(msgspec.Struct):
    """What an error code means."""

    code: str
    """The code."""
    status: int
    """HTTP status of the error response."""
    title: str
    """A short title."""
    detail: str
    """What happened. Names in braces stand for fields of the error."""
    action: str
    """What to do."""
    retry: str
    """Whether the same request may be sent again."""
    page: str
    """The path of a page with more information. Every node serves it."""


def _explanation_of(error: type[SimpulError]) -> Explanation:
    return Explanation(
        error.code, error.status, error.title, error.detail_template, error.action, error.retry, page_about(error.code)
    )


@read(
    "/problems/{code}",
    name="explainError",
    needs=FOR_EVERYBODY,
    errors=(NotFound,),
    example=_explanation_of(LockLost),
    asks_redis=False,
)
async def explain(request: ExplainRequest) -> Explanation:
    """What an error code means and what to do."""
    error = BY_CODE.get(request.code)
    if error is None:
        raise NotFound(path=f"/problems/{request.code}")
    return _explanation_of(error)
