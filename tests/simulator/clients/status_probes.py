"""A client that compares a node's status pages with its behaviour.

After a refusal it reads the pages and then repeats the request.
"""

from typing import Any

from tests.chaos.history import Event
from tests.chaos.recorder import Client
from tests.chaos.run_context import RunContext, random_node

PROBE_REQUESTS: dict[str, tuple[str, dict[str, Any]]] = {
    "locks": ("/lock/acquire", {"owner": "watcher", "ttl_ms": 50, "timeout": 0}),
    "queues": ("/queue/publish", {"topic": "watched", "data": 1}),
    "caches": ("/cache/put", {"key": "watched", "value": 1}),
}
"""One request of each kind. A healthy node always accepts these."""
STATUS_PAGES = 2
"""The number of status pages: /readyz and /cluster. `simpul status` shows the second."""
PROBES = 3
"""How often the pages are read after a refusal. One healthy reading may be right, because a fault can come and go."""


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
        await context.rest(context.pause_factor * rng.uniform(0, 0.08))
    client.close()


async def _ask(client: Client, node: int, kind: str) -> Event:
    path, body = PROBE_REQUESTS[kind]
    own = {"resource": f"watched {client.recorder.now_ms()}"} if kind == "locks" else {}
    return await client.exchange(node, path, "watched", {**body, **own})


async def healthy_pages(client: Client, node: int) -> dict[str, list[str]]:
    """Return, for each kind of request, the status pages on which the node claims to serve it."""
    ready, cluster = await client.look(node, "/readyz"), await client.look(node, "/cluster")
    concerned = [what for wrong in cluster["wrong"] for what in wrong["concerns"]] if cluster else PROBE_REQUESTS
    pages = {
        kind: {"/readyz": bool(ready) and ready[kind]["ok"], "/cluster": kind not in concerned}
        for kind in PROBE_REQUESTS
    }
    return {kind: [page for page, is_healthy in of_kind.items() if is_healthy] for kind, of_kind in pages.items()}


STATUS_PROBES = (_status_probe,)
