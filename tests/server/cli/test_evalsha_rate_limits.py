"""`simpul evalsha` names the counts of rate limits as a node does, and packs the calls of a combined request."""

import msgspec
import pytest

from simpul_server.development import evalsha
from simpul_server.keys import Keys
from simpul_server.settings import config
from simpul_server.store.lua_build.bundle import shipped

SETTINGS = config.load({})
TWO_LIMITS = "limit=5 per_ms=1000 cost=1 limit=9 per_ms=60000 cost=2"


def invocation(name: str, words: str) -> evalsha.Invocation:
    return evalsha.invocation(shipped(), f"cache.{name}", words.split(), SETTINGS, None)


@pytest.mark.parametrize(
    ("name", "words", "counts"),
    [
        ("rate_limit", "key=a limit=5 per_ms=1000 cost=1", ["1000:a"]),
        ("correct_rate_limit", "key=a per_ms=1000 admitted_ms=0 change=1", ["1000:a"]),
        ("reset_rate_limit", "key=a per_ms=1000", ["1000:a"]),
        ("rate_limits", f"key=a key=a {TWO_LIMITS}", ["1000:a", "60000:a"]),
        ("rate_limit_combined", f"key=a key=b {TWO_LIMITS}", ["1000:a", "60000:b"]),
    ],
)
def test_evalsha_names_the_count_of_a_rate_limit_by_its_window_and_key(
    name: str, words: str, counts: list[str]
) -> None:
    partition_of = Keys(SETTINGS.cluster_name).partition_of
    expected = [partition_of(count[-1].encode()).rate_window + count.encode() for count in counts]
    assert [key for key in invocation(name, words).keys if b":rate_window:" in key] == expected


def test_evalsha_takes_the_whole_name_of_a_count_for_a_reset_without_a_window() -> None:
    assert any(key.endswith(b":rate_window:1000:{a}") for key in invocation("reset_rate_limit", "key=1000:{a}").keys)


def test_evalsha_packs_the_limits_of_combined_calls() -> None:
    call = invocation("rate_limit_combined", f"key=a key=b {TWO_LIMITS}")
    assert msgspec.msgpack.encode([5, 1000, 1, 9, 60000, 2]) in call.args


@pytest.mark.parametrize("words", ["key=a", "key=a limit=x per_ms=1 cost=1", f"key=a {TWO_LIMITS}"])
def test_evalsha_asks_for_the_three_numbers_of_each_combined_call(words: str) -> None:
    with pytest.raises(evalsha.EvalshaError, match="each key needs limit, per_ms and cost"):
        invocation("rate_limit_combined", words)
