"""`simpul evalsha` gives a value only the tags that its user names."""

import pytest

from simpul_server.development import evalsha
from simpul_server.keys import Keys
from simpul_server.settings import config
from simpul_server.store.lua_build.bundle import shipped

SETTINGS = config.load({})
TAG_PREFIX = Keys(SETTINGS.cluster_name).partition_of(b"price").tag


@pytest.mark.parametrize("tags", [[], ["tea", "shop"]])
@pytest.mark.parametrize(
    ("name", "field"),
    [("expire", "ttl_ms=5"), ("touch", "ttl_ms=5"), ("increment", "by=1"), ("put_with_options", "stale_ms=0")],
)
def test_evalsha_prints_exactly_the_given_tags(name: str, field: str, tags: list[str]) -> None:
    words = ["key=price", field, *(f"tag={tag}" for tag in tags)]
    call = evalsha.invocation(shipped(), f"cache.{name}", words, SETTINGS, None)
    assert [key for key in call.keys if key.startswith(TAG_PREFIX)] == [TAG_PREFIX + tag.encode() for tag in tags]
    assert call.args.count(b"price") == (1 if tags else 0)


def test_evalsha_refuses_a_second_key_for_a_script_with_tags() -> None:
    with pytest.raises(evalsha.EvalshaError, match=r"(?s)key is given twice.*\[tag=\]"):
        evalsha.invocation(shipped(), "cache.expire", ["key={a}1", "key={a}2"], SETTINGS, None)
