"""If-Match and If-None-Match (RFC 9110, section 13). The version of a value is its entity tag."""

import re
from collections.abc import Iterable

from simpul_server.error_registry import FieldInvalid
from simpul_server.limits import INTEGER_MAX

_CONDITIONS = frozenset((b"if-match", b"if-none-match"))
_VERSION = re.compile(rb'"([1-9][0-9]{0,15})"')
_TAG = r'(?:W/)?"[\x21\x23-\x7e\x80-\xff]*"'
_TAGS = re.compile(rf"[ \t,]*{_TAG}(?:[ \t]*,[ \t,]*{_TAG})*[ \t,]*")


def entity_tag(version: int) -> str:
    return f'"{version}"'


def is_listed(header: str, version: int) -> bool:
    """Whether If-None-Match lists this version. Tags are compared weakly, as the RFC requires. Raises FieldInvalid."""
    if header.strip() == "*":
        return True
    if not _TAGS.fullmatch(header):
        raise FieldInvalid(field="If-None-Match", reason="is neither * nor a list of entity tags in quotes")
    return entity_tag(version) in (tag.removeprefix("W/") for tag in re.findall(_TAG, header))


def condition_of(headers: Iterable[tuple[bytes, bytes]]) -> int | None:
    """The version that a write requires, 0 for a key that must not exist. Raises FieldInvalid."""
    given = [(name, value) for name, value in headers if name in _CONDITIONS]
    if not given:
        return None
    name, value = given[0][0], given[0][1].strip()
    if len(given) > 1:
        raise FieldInvalid(field="If-Match", reason="and If-None-Match are one condition: send one of them, once")
    if name == b"if-none-match":
        if value != b"*":
            raise FieldInvalid(
                field="If-None-Match", reason="must be * for a write, which then requires that the key does not exist"
            )
        return 0
    version = _VERSION.fullmatch(value)
    if version is None or int(version[1]) > INTEGER_MAX:
        raise FieldInvalid(field="If-Match", reason='must be one ETag: a version in quotes, such as "7"')
    return int(version[1])
