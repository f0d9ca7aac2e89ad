"""A scope covers the names that begin with its prefix, and nothing else."""

import msgspec
import pytest

from simpul_server.api.operation import Operation, Variant
from simpul_server.api.read import Read
from simpul_server.api.scope import VERBS, Need, NeedOfList, Needs, Scope, ScopeInvalid, parse_scopes
from simpul_server.atomic.fields import GroupOperation
from simpul_server.catalog import OPERATIONS, READS


@pytest.mark.parametrize("text", ["queue:publish:orders/", "lock:use:", "cache:read:{shop}:a", "cluster:operate"])
def test_a_scope_reads_as_it_was_written(text: str) -> None:
    assert str(Scope.parse(text)) == text


@pytest.mark.parametrize(
    ("text", "says"),
    [
        ("lock:use", "needs a name prefix"),
        ("lock:steal:a", "does not begin with one of"),
        ("cluster:read:a", "takes none"),
        ("", "does not begin with one of"),
        ("lock", "does not begin with one of"),
    ],
)
def test_invalid_scope_is_refused_with_the_reason(text: str, says: str) -> None:
    with pytest.raises(ScopeInvalid, match=says):
        Scope.parse(text)


def test_a_key_needs_a_scope_and_has_each_once() -> None:
    assert parse_scopes(["lock:use:a", "lock:use:a"]) == (Scope("lock:use", "a"),)
    with pytest.raises(ScopeInvalid, match="needs a scope"):
        parse_scopes([])


def test_every_verb_is_explained() -> None:
    assert all(VERBS.values())


NAMES = {
    "lock": {"resource", "resources", "lock", "lock_prefix"},
    "queue": {"topic", "topics", "to", "dead_letter_topic", "children_topic", "waiter_topic", "publisher_topic"},
    "cache": {"key", "keys", "tag", "tags", "prefix"},
    "events": {"lock", "lock_prefix", "topic"},
}
"""Fields that name what a scope is about, by package."""


def _requests() -> dict[str, tuple[str, type[msgspec.Struct], Needs]]:
    found = {}
    variants = [operation.variant for operation in OPERATIONS if operation.variant]
    declared: list[Operation | Variant | Read] = [*OPERATIONS, *variants, *READS]
    for one in declared:
        found[f"{type(one).__name__} {one.path}"] = one.package.partition(".")[2], one.request, one.needs
    for kind in GroupOperation.__args__:
        tag = str(kind.__struct_config__.tag)
        found[f"group {tag}"] = tag.partition(".")[0], kind, kind.NEEDS
    return found


@pytest.mark.parametrize(("package", "request_type", "needs"), _requests().values(), ids=_requests())
def test_every_name_in_a_request_needs_a_scope(package: str, request_type: type[msgspec.Struct], needs: Needs) -> None:
    named = {field.name for field in msgspec.structs.fields(request_type)} & NAMES.get(package, set())
    if any(isinstance(need, NeedOfList) for need in needs):
        named -= {"prefix", "topic"}  # these choose among those that the key may see
    assert named == {need.field for need in needs if isinstance(need, Need) and need.field}, (
        "Add a Need for each of these fields to `needs` of the operation"
    )
