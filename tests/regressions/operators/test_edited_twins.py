"""An operator's edit of a script applies to concurrent calls, although those have a twin of the script for speed."""

import asyncio
import json
from collections.abc import Iterable
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
from simpul import AsyncSimpul

from tests.harness.network.proxy import FROM_CLIENT, FROM_TARGET, Proxy, ProxyThread
from tests.harness.nodes.edited_releases import active, release, scripts_of, stage, switch_scripts, upgrade
from tests.harness.support import DEADLINE_S, PATIENT, NodeProcess, eventually, redis_server, running, wait_until

pytestmark = pytest.mark.slow

NAMES = [f"n{number}" for number in range(150)]
AUDITED = {
    "publish": "ARGV.id",
    "consume": "ARGV.consumer",
    "ack": "ARGV[FIRST.id]",
    "put": "KEYS.entry",
    "increment": "KEYS.entry",
    "get_within_budget": "unpack(KEYS, FIRST.entry)",
    "rate_limit": "KEYS.rate_window",
}
"""By script: what the edit adds to the set `audit:<script>`, which differs for each call."""


def release_with_audit(folder: Path) -> Path:
    release(folder, {})
    for name, members in AUDITED.items():
        (script,) = (path for path in (folder / "lua").rglob(f"{name}.lua") if path.parent.name != "lib")
        text = script.read_text()
        body_at = text.index("\n", text.rindex("require("))
        script.write_text(f'{text[:body_at]}\nredis.call("SADD", "audit:{name}", {members}){text[body_at:]}')
    return folder


async def post_together(node: NodeProcess, path: str, bodies: Iterable[dict[str, Any]]) -> list[Any]:
    """Send each request on a connection of its own, so that no client combines them."""
    encoded = [json.dumps({"topic": "t", **body}).encode() for body in bodies]
    connections = [await asyncio.open_connection("127.0.0.1", node.port) for _ in encoded]
    head = f"POST {path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: ".encode()
    for (_, writer), body in zip(connections, encoded, strict=True):
        writer.write(b"%b%d\r\n\r\n%b" % (head, len(body), body))
    responses = []
    for reader, writer in connections:
        responses.append(json.loads((await reader.read()).partition(b"\r\n\r\n")[2]))
        writer.close()
    return responses


def wait_for_offer(node: NodeProcess) -> None:
    body = {"key": "offer", "value": 0}
    wait_until(lambda: "combines" in node.post("/cache/put", body, Simpul_Combine="1").json, "the offer to combine")


async def test_edit_of_a_script_reaches_all_of_150_concurrent_calls(tmp_path: Path) -> None:
    edited = release_with_audit(tmp_path / "edited")
    with redis_server(tmp_path / "redis") as redis:
        node = NodeProcess(tmp_path, redis.url, METRICS_PORT="0", SIMPUL_SCRIPTS_AUTO="1", **PATIENT)
        with running([node]):
            async with AsyncSimpul(node.url) as sp:

                async def use_cache() -> None:
                    await asyncio.gather(*(sp.put(name, 1) for name in NAMES))
                    await asyncio.gather(*(sp.increment(name) for name in NAMES))
                    await asyncio.gather(*(sp.rate_limit(name, limit=9, per=60) for name in NAMES))
                    for first in range(0, len(NAMES), 50):
                        assert len(await sp.get_many(NAMES[first : first + 50], strong=True)) == 50

                wait_for_offer(node)
                await use_cache()  # from now on, this client combines its calls without asking
                await asyncio.to_thread(upgrade, node, edited)
                wait_until(lambda: active(node) == scripts_of(edited).version, "the edited scripts")
                await use_cache()
            await post_together(node, "/queue/publish", ({"id": name, "data": 1} for name in NAMES))
            deliveries = await post_together(node, "/queue/consume", ({"consumer": name} for name in NAMES))
            await post_together(node, "/queue/ack", ({"receipt": delivery["receipt"]} for delivery in deliveries))
        audited = {name: redis.kept_client().scard(f"audit:{name}") for name in AUDITED}
    assert audited == dict.fromkeys(AUDITED, len(NAMES))


async def test_combined_calls_run_once_if_they_or_their_responses_are_lost_during_an_activation(tmp_path: Path) -> None:
    edited = release_with_audit(tmp_path / "edited")
    names = NAMES[:8]
    with redis_server(tmp_path / "redis") as redis, ExitStack() as stack:
        node = NodeProcess(tmp_path, redis.url, METRICS_PORT="0", **PATIENT)
        stack.enter_context(running([node]))
        stack.callback((proxies := ProxyThread()).stop)
        shipped_version = active(node)
        upgrade(node, edited)
        wait_until(lambda: stage(node, scripts_of(edited)).status == 200, "the set to be staged")

        for lost in (FROM_TARGET, FROM_CLIENT):
            proxy = Proxy(proxies, node.port)
            async with AsyncSimpul(f"http://127.0.0.1:{proxy.port}", timeout=DEADLINE_S) as sp:

                async def use_cache(prefix: str, sp: AsyncSimpul = sp) -> list[Any]:
                    puts = [sp.put(prefix + name, 1) for name in names]
                    return await asyncio.gather(*puts, *(sp.rate_limit(prefix, limit=9, per=600) for _ in names))

                wait_for_offer(node)
                await use_cache("offer")
                proxy.mute(lost)
                calls = asyncio.create_task(use_cache(lost))
                if lost == FROM_TARGET:
                    await eventually(
                        lambda: len(redis.kept_client().keys(f"*{FROM_TARGET}*")) > len(names), "the calls"
                    )
                await asyncio.to_thread(switch_scripts, [node], "/scripts/activate", scripts_of(edited).version)
                proxy.heal()
                results = await calls

            versions, verdicts = results[: len(names)], results[len(names) :]
            assert versions == [node.ok("/cache/get", key=lost + name)["version"] for name in names]
            assert sorted(verdict.remaining for verdict in verdicts) == list(range(1, 9))
            switch_scripts([node], "/scripts/rollback", shipped_version)
        audited_keys = [key.decode() for key in redis.kept_client().smembers("audit:put")]
    assert sum(FROM_CLIENT in key for key in audited_keys) == len(names)
