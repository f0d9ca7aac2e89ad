"""A held lock outlasts a time in which no new connection can be opened, as in an outage of DNS.

Each program replaces the resolver of its own process, and moves its client's clock from one renewal to the next.
"""

import pytest

from tests.client.worker.program.shop import Shop, log_at_exit

pytestmark = pytest.mark.slow

PYTHON = """
import socket, sys, threading
from simpul.common import clock

URL = os.environ["SIMPUL_URL"].replace("127.0.0.1", "localhost")
TTL, ERROR, RENEWALS_BEFORE_OUTAGE = int(sys.argv[1]), getattr(socket, sys.argv[2]), int(sys.argv[3])
is_down = False

def getaddrinfo(host, port, *_, **__):
    if is_down:
        raise socket.gaierror(ERROR, "the name service is down")
    return [(socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP, "", ("127.0.0.1", port))]

socket.getaddrinfo = getaddrinfo

def is_listing_nodes():
    names = [thread.name for thread in threading.enumerate()] + [task.get_name() for task in asyncio.all_tasks()]
    return "simpul-nodes" in names or "simpul nodes" in names

async def work(held):
    global is_down
    for renewal in range(3):
        is_down = renewal >= RENEWALS_BEFORE_OUTAGE
        clock.moved_s += 10
        while held.left < TTL - 9 or is_listing_nodes():
            held.check()
            await asyncio.sleep(0.01)
        note("renewed")
    is_down = False
"""
BLOCKING = """
with Simpul(URL).lock(TOPIC, ttl=TTL) as held:
    asyncio.run(work(held))
"""
ASYNC = """
async def main():
    async with AsyncSimpul(URL) as sp, sp.lock(TOPIC, ttl=TTL) as held:
        await work(held)

asyncio.run(main())
"""
TYPESCRIPT = """
import dns from "node:dns";
import { setTimeout as sleep } from "node:timers/promises";
import { Simpul } from "simpul";

let [isDown, failedLookups, movedMs] = [false, 0, 0];
dns.lookup = (host, options, callback) => {
  failedLookups += isDown;
  if (isDown) setImmediate(callback, Object.assign(new Error("the name service is down"), { code: "EAI_AGAIN" }));
  else if (options.all) setImmediate(callback, null, [{ address: "127.0.0.1", family: 4 }]);
  else setImmediate(callback, null, "127.0.0.1", 4);
};
const realNow = performance.now.bind(performance);
performance.now = () => realNow() + movedMs;

const sp = new Simpul({ urls: process.env.SIMPUL_URL.replace("127.0.0.1", "localhost") });
await sp.withLock(process.env.TOPIC, {}, async (hold) => {
  isDown = true;
  for (let renewal = 0; renewal < 3; renewal++) {
    movedMs += 10_000;
    while (hold.leftMs < 21_000) await sleep(10, undefined, { signal: hold.signal });
    console.log("renewed");
  }
  isDown = false;
});
console.log("the list of nodes has failed:", failedLookups > 0);
await sp.close();
"""


@pytest.mark.parametrize("program", [BLOCKING, ASYNC], ids=["blocking", "async"])
def test_lock_with_a_long_lease_is_renewed_before_its_connection_expires(shop: Shop, program: str) -> None:
    """Up to 0.18.0, it was renewed after 20 s, and the async client lost it."""
    assert log_at_exit(shop.python(PYTHON + program, "shop.py", "60", "EAI_AGAIN", "0")) == ""
    assert shop.ledger() == ["renewed"] * 3


@pytest.mark.parametrize("program", [BLOCKING, ASYNC], ids=["blocking", "async"])
def test_lock_is_kept_if_the_request_for_the_list_of_nodes_cannot_connect(shop: Shop, program: str) -> None:
    """Up to 0.17.0, that failure closed the connection of the renewals."""
    assert log_at_exit(shop.python(PYTHON + program, "shop.py", "30", "EAI_NONAME", "0")) == ""
    assert shop.ledger() == ["renewed"] * 3


def test_typescript_lock_is_kept_if_the_request_for_the_list_of_nodes_cannot_connect(run_javascript) -> None:
    assert run_javascript(TYPESCRIPT).splitlines() == [*["renewed"] * 3, "the list of nodes has failed: true"]
