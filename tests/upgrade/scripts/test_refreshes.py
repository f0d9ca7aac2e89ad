"""Overlapping refreshes with the clients and scripts of 0.14.0, while the scripts are activated and rolled back."""

from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import pytest

from simpul_server.store.lua_build.bundle import shipped
from tests.harness.nodes.edited_releases import active, complete_upgrade, switch_scripts
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import NodeProcess, founders, redis_server, running
from tests.typescript.package import bundle_client, run

pytestmark = pytest.mark.slow

# In both programs, each refresh ends only after the next one has begun. They print what a reader gets at that moment.
PYTHON = """
import asyncio, sys
from simpul import AsyncSimpul

async def main(url, method):
    async with AsyncSimpul(url, timeout=60) as sp, asyncio.timeout(120):
        begun = asyncio.Queue()

        async def fetch() -> int:
            begun.put_nowait(token := asyncio.Future())
            return await token

        async def begin_refresh():
            if method == "cached":
                call = sp.cached(method, ttl=600, compute=60)(fetch).refresh()
            else:
                call = sp.get_or_put(method, fetch, ttl=600, compute=60, refresh=True)
            return asyncio.create_task(call), await begun.get()

        await sp.put(method, "revoked")
        later = await begin_refresh()
        for number in range(20):
            refresh, token = later
            later = await begin_refresh()
            token.set_result(number)
            await refresh
            print(await sp.get(method, strong=True))
        refresh, token = later
        token.set_result(0)
        await refresh

asyncio.run(main(*sys.argv[1:]))
"""
JAVASCRIPT = """
import simpul from "./simpul.cjs";
const sp = new simpul.Simpul({ urls: [process.argv[2]], timeoutMs: 60_000 });
const beginRefresh = () => new Promise((begun) => {
  const fetch = () => new Promise((end) => begun({ refresh, end }));
  const refresh = sp.cache.getOrPut("js", { refresh: true, computeMs: 60_000 }, fetch);
});
await sp.cache.put("js", "revoked");
let later = await beginRefresh();
for (let number = 0; number < 20; number++) {
  const { refresh, end } = later;
  later = await beginRefresh();
  end(number);
  await refresh;
  console.log(String(await sp.cache.get("js", { strong: true })));
}
await sp.close();
"""
EVERY_TOKEN = [str(number) for number in range(20)]


class UpgradedCluster(NamedTuple):
    """Three nodes that were upgraded from 0.14.0. The scripts of this checkout are active."""

    nodes: list[NodeProcess]
    release: Release
    old_scripts: str


@pytest.fixture(scope="module")
def upgraded(tmp_path_factory: pytest.TempPathFactory) -> Iterator[UpgradedCluster]:
    folder = tmp_path_factory.mktemp("refreshes")
    release = Release(COMMITS["0.14.0"], folder)
    with (
        redis_server(folder / "redis") as server,
        running([release.install(node) for node in founders(folder, server.url)]) as nodes,
    ):
        old_scripts = active(nodes[0])
        complete_upgrade(nodes)
        yield UpgradedCluster(nodes, release, old_scripts)


@pytest.mark.parametrize("method", ["cached", "get_or_put"])
def test_python_client_of_0_14_0_stores_each_of_its_overlapping_refreshes(
    upgraded: UpgradedCluster, method: str
) -> None:
    assert upgraded.release.run(PYTHON, upgraded.nodes[0].url, method).decode().split() == EVERY_TOKEN


@pytest.mark.release
def test_typescript_client_of_0_14_0_stores_each_of_its_overlapping_refreshes(
    upgraded: UpgradedCluster, tmp_path: Path
) -> None:
    bundle_client(upgraded.release.tree, tmp_path / "simpul.cjs")
    (tmp_path / "program.mjs").write_text(JAVASCRIPT)
    assert run("node", "program.mjs", upgraded.nodes[0].url, cwd=tmp_path).split() == EVERY_TOKEN


def test_rollback_during_refreshes_keeps_the_values_and_lets_no_older_one_replace_them(
    upgraded: UpgradedCluster,
) -> None:
    writer, _, reader = upgraded.nodes

    def begin_refresh(key: str) -> str:
        return str(reader.ok("/cache/get", key=key, fill_ms=60_000, refresh=True)["fill_token"])

    def store(key: str, token: str) -> str:
        return str(writer.post("/cache/put", {"key": key, "value": token, "fill_token": token}).json.get("code", "ok"))

    tokens = {key: [begin_refresh(key) for _ in range(3)] for key in ("pending", "stored", "failed", "removed")}
    assert store("stored", tokens["stored"][1]) == "ok"
    writer.ok("/cache/invalidate", key="failed", fill_token=tokens["failed"][2])

    switch_scripts(upgraded.nodes, "/scripts/rollback", upgraded.old_scripts)
    assert [store("pending", token) for token in tokens["pending"]] == ["fill_superseded", "fill_superseded", "ok"]
    assert {store("stored", token) for token in tokens["stored"]} == {"fill_superseded"}
    for node in upgraded.nodes:
        assert node.ok("/cache/get", key="stored", consistency="strong")["value"] == tokens["stored"][1]
    assert store("stored", begin_refresh("stored")) == "ok"
    assert store("failed", writer.ok("/cache/get", key="failed", fill_ms=60_000, wait_ms=0)["fill_token"]) == "ok"
    writer.ok("/cache/invalidate", key="removed")
    of_old_scripts = begin_refresh("removed")

    switch_scripts(upgraded.nodes, "/scripts/activate", shipped().version)
    of_new_scripts = begin_refresh("removed")
    assert {store(key, token) for key in tokens for token in tokens[key]} == {"fill_superseded"}
    assert [store("removed", of_old_scripts), store("removed", of_new_scripts)] == ["ok", "ok"]
