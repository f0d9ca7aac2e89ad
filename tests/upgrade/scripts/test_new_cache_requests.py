"""New cache requests work with earlier nodes and scripts, or are refused and change nothing."""

from pathlib import Path

import pytest
from simpul import RateLimit, Simpul, SimpulError

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import NodeProcess, RedisServer, running
from tests.upgrade.stored_data import StoredData

pytestmark = pytest.mark.release


def test_old_scripts_serve_an_increment_and_refuse_what_they_lack(tmp_path: Path, server: RedisServer) -> None:
    stored = StoredData(COMMITS["0.2.0"], tmp_path / "stored")
    stored.into_redis(lambda _: server.kept_client())
    node = stored.node("log", server.url)
    stored.keep_redis_running(server.kept_client())
    with running([node]):
        for path, fields in (("increment", {"must_exist": True}), ("expire", {})):
            assert node.post(f"/cache/{path}", {"key": "new", **fields}).json["code"] == "script_absent"
        assert node.ok("/cache/increment", key="new")["value"] == 1
        assert node.ok("/cache/increment", key="new", must_exist=False)["value"] == 2


def test_local_cache_keeps_nothing_from_a_node_of_0_4_0(tmp_path: Path, server: RedisServer) -> None:
    node = Release(COMMITS["0.4.0"], tmp_path).install(NodeProcess(tmp_path / "node", server.url))
    with running([node]), Simpul(node.url, local_cache=10) as one, Simpul(node.url, local_cache=10) as many:
        for value in (1, 2):
            node.ok("/cache/put", key="k", value=value)
            assert (one.get("k"), many.get_many(["k"])) == (value, {"k": value})


def node_with(older: str, commit: str, tmp_path: Path, server: RedisServer) -> NodeProcess:
    """A node of an earlier release, or one of this release that calls the earlier scripts."""
    if older == "node":
        return Release(commit, tmp_path).install(NodeProcess(tmp_path / "node", server.url))
    stored = StoredData(commit, tmp_path / "stored")
    stored.into_redis(lambda _: server.kept_client())
    node = stored.node("log", server.url)
    stored.keep_redis_running(server.kept_client())
    return node


@pytest.mark.parametrize("older", ["node", "scripts"])
def test_rate_limit_of_0_10_0_works_and_its_wait_and_reset_name_the_release(
    tmp_path: Path, server: RedisServer, older: str
) -> None:
    node = node_with(older, COMMITS["0.10.0"], tmp_path, server)
    with running([node]), Simpul(node.url) as sp:
        for call in (lambda: sp.rate_limit("k", limit=1, per=600, wait=1), lambda: sp.reset_rate_limit("k", per=600)):
            with pytest.raises(SimpulError, match=r"needs release 0\.11\.0"):
                call()
        assert [bool(sp.rate_limit("k", limit=1, per=600)) for _ in range(2)] == [True, False]


@pytest.mark.parametrize("older", ["node", "scripts"])
def test_reset_of_0_11_0_works_without_a_result_and_rate_limits_names_the_release(
    tmp_path: Path, server: RedisServer, older: str
) -> None:
    node = node_with(older, COMMITS["0.11.0"], tmp_path, server)
    with running([node]), Simpul(node.url) as sp:
        with pytest.raises(SimpulError, match=r"needs release 0\.12\.0"):
            sp.rate_limits("k", [RateLimit(1, per=600)])
        for _ in range(2):
            assert [bool(sp.rate_limit("k", limit=1, per=600, wait=1)) for _ in range(2)] == [True, False]
            assert sp.reset_rate_limit("k", per=600) is None


@pytest.mark.parametrize("older", ["node", "scripts"])
def test_rate_limits_of_0_12_0_work_and_a_correction_names_the_release(tmp_path, server, older):
    node = node_with(older, COMMITS["0.12.0"], tmp_path, server)
    with running([node]), Simpul(node.url) as sp:
        verdicts = [sp.rate_limit("k", limit=5, per=600), sp.rate_limits("k", [RateLimit(5, per=600)])]
        assert [verdict.remaining for verdict in verdicts] == [4, [3]]
        for verdict in verdicts:
            with pytest.raises(SimpulError, match=r"needs release 0\.13\.0"):
                sp.correct_rate_limit(verdict.receipt, cost=0)


@pytest.mark.parametrize("older", ["node", "scripts"])
def test_fills_of_0_13_0_see_a_removal_and_keep_ttl_and_refresh_name_the_release(tmp_path, server, older):
    node = node_with(older, COMMITS["0.13.0"], tmp_path, server)
    with running([node]), Simpul(node.url) as sp:
        assert sp.get_or_put("filled", lambda: sp.invalidate("filled")) == 0
        assert sp.get_or_put("filled", lambda: 1, ttl=600, evictable=True) == 1
        for call in (
            lambda: sp.put("filled", 2, keep_ttl=True),
            lambda: sp.get_or_put("filled", pytest.fail, refresh=True),
            sp.cached("filled", ttl=600)(lambda: 2).refresh,
        ):
            with pytest.raises(SimpulError, match=r"needs release 0\.14\.0.*Upgrade"):
                call()
        assert sp.get("filled", strong=True) == 1


@pytest.mark.parametrize("older", ["node", "scripts"])
def test_0_13_0_reads_the_lease_of_a_refresh_and_the_record_that_frees_waiters(tmp_path, server, older):
    node, token = node_with(older, COMMITS["0.13.0"], tmp_path, server), "1-1-0123456789abcdef-r"
    with running([node]), Simpul(node.url) as sp:
        redis, later_ms = server.kept_client(), 2**43
        version = sp.put("refreshed", 1)
        sp.put("absent", 1)
        redis.set(*redis.keys("simpul:*:refreshed"), f"{version}~0.0.{token}.{later_ms}.0 1")
        redis.set(*redis.keys("simpul:*:absent"), f"0~{later_ms}.0..0.{version}.e ", px=600_000)
        assert sp.get_or_put("refreshed", pytest.fail, strong=True) == 1
        node.ok("/cache/put", key="refreshed", value=2, fill_token=token)
        assert sp.get_or_put("absent", lambda: 3, strong=True) == 3
        assert sp.get_many(["refreshed", "absent"], strong=True) == {"refreshed": 2, "absent": 3}
