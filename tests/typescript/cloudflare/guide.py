"""The guide's examples for Cloudflare, in front of an origin server."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlsplit

from tests.harness.manual_pages import page
from tests.harness.network.scripted_server import ScriptedServer, response
from tests.harness.support import Answer, call
from tests.typescript.cloudflare.workerd import Workerd, workerd

GUIDE = page("docs/guide/functions.md")
(EXAMPLE,) = (block.text for block in GUIDE.blocks if "cf-connecting-ip" in block.text)
(LOCK_EXAMPLE,) = (block.text for block in GUIDE.blocks if "waitUntil" in block.text)


@dataclass
class Site:
    worker: Workerd
    origin_url: str

    def visit(self, address: str) -> Answer:
        """Imitates a route: the Worker receives the requests for the origin's host, with the visitor's address."""
        return call(self.worker.url, headers={"Host": urlsplit(self.origin_url).netloc, "CF-Connecting-IP": address})


@contextmanager
def limited_site(folder: Path, timeout_ms: int = 60_000, **variables: str) -> Iterator[Site]:
    """It allows two requests an hour. Only with a long timeout does it count exactly on a busy machine."""
    source = EXAMPLE
    options = "limiter.cacheContext.failOpenRateLimits.form.options"
    replacements = {
        "limit: 100, perMs: 60_000": "limit: 2, perMs: 3_600_000",
        "new Simpul();": f"new Simpul();\n{options}.timeoutMs = {timeout_ms};",
    }
    for old, new in replacements.items():
        assert source.count(old) == 1, old
        source = source.replace(old, new)
    with ScriptedServer(lambda _: response(b"the origin")) as origin, workerd(folder, source, **variables) as worker:
        yield Site(worker, origin.url)
