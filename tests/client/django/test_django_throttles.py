"""The guide's throttles, with Django REST framework. tests/docs/test_rate_limit_outage.py has the outages."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.client.api_keys import create_key
from tests.django.throttled_api import ThrottledApi, throttled_api
from tests.harness.redis.memory_levels import ballasted_node, filled_to
from tests.harness.support import DEADLINE_S, NewName, NodeProcess, RedisServer

RATES = {
    "anon": "2/hour",
    "user": "3/hour",
    "daily": "2/day",
    "uploads": "1/hour",
    "exports": "1/hour",
    "closed": "0/hour",
    "unlimited": None,
    "negative": "-1/hour",
}


@pytest.fixture(scope="module")
def api(nodes: list[NodeProcess], tmp_path_factory: pytest.TempPathFactory) -> Iterator[ThrottledApi]:
    """Its API key is the one that the guide gives a project for its cache."""
    key = create_key(nodes[0], "cache:write:django:shop")
    folder = tmp_path_factory.mktemp("api")
    with throttled_api(folder, RATES, DEADLINE_S, SIMPUL_URL=nodes[0].url, SIMPUL_KEY=str(key)) as started:
        yield started


def cache_settings(key_prefix: str) -> dict[str, object]:
    return {"CACHES": {"default": {"BACKEND": "simpul.django.cache.SimpulCache", "KEY_PREFIX": key_prefix}}}


def test_anonymous_throttle_counts_each_address(api: ThrottledApi) -> None:
    assert api.statuses(3, REMOTE_ADDR="192.0.2.1") == [200, 200, 429]
    assert api.statuses(1, REMOTE_ADDR="192.0.2.2") == [200]


def test_user_throttle_counts_each_user_and_sets_retry_after(api: ThrottledApi) -> None:
    assert api.statuses(4, user=1) == [200, 200, 200, 429]
    assert api.statuses(1, user=2) == [200]
    assert 3000 < int(api.get(user=1)["retry_after"]) <= 3600 * 1.02


def test_scoped_throttle_counts_each_scope(api: ThrottledApi, name: NewName) -> None:
    user = name()
    assert api.statuses(2, "/scoped/uploads", user=user) == [200, 429]
    assert api.statuses(2, "/scoped/exports", user=user) == [200, 429]
    assert api.statuses(2, "/scoped/unlimited", user=user) == [200, 200]
    assert api.statuses(2, "/unscoped", user=user) == [200, 200]


def test_rate_of_zero_refuses_every_request(api: ThrottledApi) -> None:
    assert api.get("/scoped/closed") == {"status": 429, "retry_after": None, "error": None}


def test_two_rates_both_apply_and_retry_after_is_the_longer_wait(api: ThrottledApi, name: NewName) -> None:
    user = name()
    assert api.statuses(3, "/two-rates", user=user) == [200, 200, 429]
    assert api.statuses(1, user=user) == [429]  # as in the framework, the other throttle has counted the refusal
    assert int(api.get("/two-rates", user=user)["retry_after"]) > 80_000


@pytest.mark.parametrize("user", ["x" * 5000, "Zoë 山田 🙂" * 60, "a\r\n\0{b}", "\ud800"], ids=range(4))
def test_unusual_identity_has_a_count_of_its_own(api: ThrottledApi, user: str) -> None:
    assert api.statuses(2, "/scoped/uploads", user=user) == [200, 429]
    assert api.statuses(1, "/scoped/uploads", user=user + "2") == [200]


def test_forged_forwarded_for_header_does_not_lift_the_limit(api: ThrottledApi) -> None:
    forged = ["198.51.100.1", "198.51.100.2", "x" * 8000, "\xff\x85\0", ",,", ""]
    statuses = [api.get(HTTP_X_FORWARDED_FOR=f"{text}, 192.0.2.3")["status"] for text in forged]
    assert statuses == [200, 200, 429, 429, 429, 429]


@pytest.mark.parametrize("header", ["x" * 8000, "\xff\x01\x9f", " "], ids=["long", "binary", "blank"])
def test_invalid_address_in_forwarded_for_header_is_counted(api: ThrottledApi, header: str) -> None:
    assert api.statuses(3, HTTP_X_FORWARDED_FOR=header) == [200, 200, 429]


def test_projects_with_different_key_prefixes_share_no_count(api: ThrottledApi, name: NewName) -> None:
    user = name()
    assert api.statuses(2, "/scoped/uploads", user=user) == [200, 429]
    assert api.statuses(1, "/scoped/uploads", user=user, settings=cache_settings("shop2")) == [200]


def test_mistake_fails_the_request(api: ThrottledApi) -> None:
    assert api.get("/scoped/negative")["error"] == "field_invalid"
    assert api.get(settings=cache_settings("blog"))["error"] == "scope_missing"


@pytest.mark.slow
def test_nearly_full_redis_lifts_only_the_built_in_throttle(tmp_path: Path, server: RedisServer) -> None:
    with (
        ballasted_node(tmp_path, server) as node,
        throttled_api(tmp_path / "api", {"user": "3/minute"}, DEADLINE_S, SIMPUL_URL=node.url) as api,
    ):
        assert api.statuses(4, "/built-in", user=1) == [200, 200, 200, 429]
        with filled_to(server, node, 87):
            assert api.statuses(10, "/built-in", user=2) == [200] * 10
            assert api.statuses(4, user=3) == [200, 200, 200, 429]
