"""An operator's edit of `cache.rate_limit` applies to concurrent calls, although those have a script of their own."""

import json
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.harness.nodes.releases import Release
from tests.harness.support import DEADLINE_S, PATIENT, ROOT, NodeProcess, redis_server, running

pytestmark = pytest.mark.slow

PROGRAM = """
import asyncio
from simpul import AsyncSimpul

async def main():
    async with AsyncSimpul() as sp:
        await sp.get_many(list("abcdefgh"), strong=True)  # nodes combine only after a read of several partitions
        allowed = []
        for key in map(str, range(20)):
            verdicts = await asyncio.gather(*(sp.rate_limit(key, limit=100, per=3600) for _ in range(5)))
            allowed.append(sum(map(bool, verdicts)))
        print(allowed)

asyncio.run(main())
"""


def test_cap_on_limits_applies_to_concurrent_calls(release: Release | None, tmp_path: Path) -> None:
    tree = tmp_path / "tree"
    for folder in ("lua", "service", "client/simpul"):
        source = (release.tree if release else ROOT) / folder
        shutil.copytree(source, tree / folder, ignore=shutil.ignore_patterns("*.pyc.*"))
    [script] = (tree / "lua/cache").rglob("rate_limit.lua")
    script.write_text(script.read_text().replace("tonumber(ARGV.limit)", "math.min(tonumber(ARGV.limit), 2)"))

    with redis_server(tmp_path / "redis") as redis:
        node = NodeProcess(tmp_path, redis.url, METRICS_PORT="0", **PATIENT)
        if release:
            release.install(node)
        node.env["PYTHONPATH"] = f"{tree / 'service'}:{tree / 'client'}"
        with running([node]):
            env = node.env | {"SIMPUL_URL": node.url}
            printed = subprocess.check_output([sys.executable, "-P", "-c", PROGRAM], env=env, timeout=DEADLINE_S)
    assert json.loads(printed) == [2] * 20
