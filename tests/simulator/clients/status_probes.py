"""Whoever is refused looks at what the node says of itself, and then asks once more."""

from typing import Any

from tests.chaos.history import Event
from tests.chaos.recorder import Client
from tests.chaos.run_context import RunContext, random_node

PROBE_REQUESTS: dict[str, tuple[str, dict[str, Any]]] = {
    "locks": ("/lock/acquire", {"owner": "watcher", "ttl_ms": 50, "timeout": 0}),
    "queues": ("/queue/publish", {"topic": "watched", "data": 1}),
    "caches": ("/cache/put", {"key": "watched", "value": 1}),
}
"""A request of each kind that is granted whenever the node works."""
STATUS_PAGES = 2
"""On which a node says how it is. `simpul status` shows the second."""
PROBES = 3
"""One answer in between may be right: what was wrong went and came again."""


async def _status_probe(context: RunContext, name: str) -> None:
    client, rng = context.client(name)
    while context.running:
        node, kind = random_node(rng), rng.choice(tuple(PROBE_REQUESTS))
        refused = await _ask(client, node, kind)
        for _ in range(PROBES if refused.outcome == "refused" and refused.code != "unreachable" else 0):
            healthy = (await healthy_pages(client, node))[kind]
            again = await _ask(client, node, kind)
            if again.code != refused.code or not healthy:
                break
            about = {"code": refused.code, "fine": healthy}
            client.recorder.instant(name, "status", f"n{node + 1} {kind}", "ok", **about)
        await context.rest(rng.uniform(0, 0.2))
    client.close()


async def _ask(client: Client, node: int, kind: str) -> Event:
    path, body = PROBE_REQUESTS[kind]
    own = {"resource": f"watched {client.recorder.now_ms()}"} if kind == "locks" else {}
    return await client.exchange(node, path, "watched", {**body, **own})


async def healthy_pages(client: Client, node: int) -> dict[str, list[str]]:
    """The pages on which the node says that requests are granted, by the kind of requests."""
    ready, cluster = await client.look(node, "/readyz"), await client.look(node, "/cluster")
    concerned = [what for wrong in cluster["wrong"] for what in wrong["concerns"]] if cluster else PROBE_REQUESTS
    pages = {
        kind: {"/readyz": bool(ready) and ready[kind]["ok"], "/cluster": kind not in concerned}
        for kind in PROBE_REQUESTS
    }
    return {kind: [page for page, is_healthy in of_kind.items() if is_healthy] for kind, of_kind in pages.items()}


STATUS_PROBES = (_status_probe,)
