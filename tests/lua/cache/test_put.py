"""cache.put: stores a value under a new version and notifies every near cache."""

import pytest

from tests.lua.payloads import PAYLOADS
from tests.lua.runner import CHANNEL, COUNTER_BITS, GENERATION, Runner, published_on

FLOOR = GENERATION << COUNTER_BITS


def test_versions_count_up_over_all_keys_of_the_partition(run: Runner) -> None:
    assert [run.put(key) for key in "aba"] == [("ok", [FLOOR + number]) for number in (1, 2, 3)]


@pytest.mark.parametrize("data", PAYLOADS.values(), ids=PAYLOADS.keys())
def test_a_value_is_kept_byte_for_byte(run: Runner, data: bytes) -> None:
    run.put("a", data)
    assert run.get("a") == (FLOOR + 1, data)


def test_if_version_on_an_expired_key_is_refused_with_version_zero(run: Runner) -> None:
    version = run.put("a", ttl_ms=1_000).fields[0]
    run.pass_time(1_001)
    assert run.put("a", if_version=version) == ("version_mismatch", [b"0"])


def test_leading_digits_of_a_value_are_not_mistaken_for_its_version(run: Runner) -> None:
    version = run.put("a", b"99 1").fields[0]
    assert run.put("a", if_version=99).code == "version_mismatch"
    assert run.put("a", if_version=version).code == "ok"


def test_every_put_is_published_with_version_and_key(run: Runner) -> None:
    with published_on(run, CHANNEL) as messages:
        versions = [run.put("a").fields[0], run.put("a").fields[0]]
    assert messages == [b"%d %s" % (version, run.key("entry", "a")) for version in versions]


def test_a_refused_put_is_not_published(run: Runner) -> None:
    with published_on(run, CHANNEL) as messages:
        run.put("a", if_version=5)
    assert messages == []


def test_the_largest_version_is_exact_everywhere(run: Runner) -> None:
    largest = 2**53 - 1
    run.redis.set(run.key("versions"), largest - 1)
    assert run.put_with_options("a", b"x", request_id="r1").fields == [largest]
    assert run.put_with_options("a", b"x", request_id="r1").fields == [largest], "from the stored outcome"
    assert run.get("a") == (largest, b"x")
    assert run.put("a", if_version=1) == ("version_mismatch", [b"9007199254740991"])


def test_a_retry_neither_stores_nor_publishes_again(run: Runner) -> None:
    first = run.put("a", b"1", request_id="r1")
    run.put("a", b"2")
    with published_on(run, CHANNEL) as messages:
        assert run.put("a", b"1", request_id="r1") == first
    assert messages == []
    assert run.get("a") == (FLOOR + 2, b"2")


def test_a_stale_value_counts_as_absent(run: Runner) -> None:
    version = run.put_with_options("a", ttl_ms=1_000, stale_ms=60_000).fields[0]
    run.pass_time(2_000)
    assert run.put("a", b"2", if_version=version) == ("version_mismatch", [b"0"])
    assert run.put("a", b"2", if_version=0).code == "ok"
