"""Fields shared by the requests about keys."""

from typing import Annotated

from msgspec import Meta

from simpul_server.api.scope import ScopeInvalid, parse_scopes
from simpul_server.decisions.replicated.commands import SCOPES_MAX
from simpul_server.error_registry import FieldInvalid
from simpul_server.limits import INTEGER_MAX

KeyId = Annotated[str, Meta(min_length=1, max_length=64)]
Digest = Annotated[
    str,
    Meta(
        min_length=64,
        max_length=64,
        pattern="^[0-9a-f]{64}$",
        description="SHA-256 of the new secret, in hexadecimal. The secret itself is never sent.",
    ),
]
TimeMs = Annotated[int, Meta(ge=0, le=INTEGER_MAX)]
Allow = Annotated[list[Annotated[str, Meta(max_length=544)]], Meta(max_length=SCOPES_MAX)]


def checked_scopes(texts: list[str]) -> tuple[str, ...]:
    """The scopes in their normal form. Raises FieldInvalid."""
    try:
        return tuple(map(str, parse_scopes(texts)))
    except ScopeInvalid as error:
        raise FieldInvalid(field="allow", reason=f"cannot be used: {error}") from None
