"""A worker keeps fetching behind a proxy that closes the connection of each requeue, as an allow list of paths can."""

from collections.abc import Iterator
from contextlib import closing

import pytest

from tests.harness.support import START_MOST_S, wait_until
from tests.typescript.ways import Ways

pytestmark = pytest.mark.slow

JOBS = 400
PYTHON = """
sp, direct = Simpul(timeout=60), Simpul(os.environ["DIRECT_URL"], timeout=60)

@sp.topic(TOPIC).worker(concurrency=1, visibility=30)
def handle(message):
    if message.data == 100:
        direct.topic(f"{TOPIC}-requeued").consume(wait=10)
    if message.data != "extra":
        note(message.attempt)
"""
JAVASCRIPT = f"""
import {{ Simpul }} from "simpul";

const {{ TOPIC, DIRECT_URL }} = process.env;
const sp = new Simpul({{ timeoutMs: 60_000 }});
const attempts = [];
let worker;
await new Promise((resolve) => {{
  const handle = async ({{ data, attempt }}) => {{
    const body = JSON.stringify({{ topic: `${{TOPIC}}-requeued`, wait_ms: 10_000 }});
    if (data === 100) await fetch(`${{DIRECT_URL}}/queue/consume`, {{ method: "POST", body }});
    if (data !== "extra" && attempts.push(attempt) === {JOBS}) resolve();
  }};
  worker = sp.topic(TOPIC).worker(handle, {{ concurrency: 1, visibilityMs: 30_000 }});
}});
await worker.stop();
await sp.close();
console.log(attempts.join(" "));
"""


@pytest.fixture
def variables(node, shop) -> Iterator[dict[str, str]]:
    """Job 100 ends at the first requeue. That gets through only after a fetch, or else its messages time out."""
    topic = shop.topic.name
    shop.topic.publish_many(range(JOBS))

    def refuse_requeues_until_a_fetch(data: bytes) -> bytes:
        if data.startswith(b"POST /queue/undeliver"):
            since_first = proxy.requests[proxy.requests.index("/queue/undeliver") :]
            if "/queue/consume" not in since_first:
                node.ok("/queue/publish", topic=f"{topic}-requeued", data=1)
                node.ok("/queue/publish", topic=topic, data="extra")  # ends a long poll that is in flight
                raise ConnectionAbortedError
        return data

    with closing(Ways([node.port])) as proxy:
        proxy.rewrite = refuse_requeues_until_a_fetch
        yield {"TOPIC": topic, "SIMPUL_URL": proxy.urls[0], "DIRECT_URL": node.url}


def test_python_worker_fetches_while_its_requeue_is_retried(shop, variables):
    shop.start(PYTHON, "", **variables)
    wait_until(lambda: len(shop.ledger()) == JOBS, "all jobs", START_MOST_S)
    assert shop.ledger() == ["1"] * JOBS


def test_typescript_worker_fetches_while_its_requeue_is_retried(javascript, variables):
    done = javascript.run(JAVASCRIPT, **variables)
    assert done.stdout.split() == ["1"] * JOBS, done.stderr
