"""Rolls three nodes from the latest release to the checkout under load: `python -m tests.upgrade.roll [COMMIT]`.

It fails on any failed request, lost or repeated message, repeated token, second holder, or error in a node's log. Each
release leads the other for a while, and gets a snapshot from it. One node goes back in between, and so do the scripts
if the layout is the same: once beside a node of the release, and once without.
"""

import asyncio
import re
import shutil
import sys
import tempfile
import threading
import time
import uuid
from contextlib import ExitStack
from functools import partial
from itertools import cycle
from pathlib import Path

from simpul import AsyncSimpul
from simpul.aio import combined_calls

from simpul_server.limits import SIGNALS_MAX
from simpul_server.store.lua_build.bundle import shipped
from tests.cluster.upgrade_load import Load
from tests.harness.clients.counting_client import CountingClient
from tests.harness.nodes.edited_releases import active, simpul
from tests.harness.nodes.releases import LATEST, Release
from tests.harness.support import DEADLINE_S, ROOT, NodeProcess, founders, redis_server, running, wait_until

ROUNDS = 15
"""Of each client, after each step."""
_SUBSCRIPTIONS = ("mail", "audit")


class FullLoad(Load):
    """Adds clients that compete and wait, and holds and deliveries that last through all steps."""

    def __init__(self, nodes: list[NodeProcess]) -> None:
        super().__init__(nodes)
        self.work |= {f"rival {name}": partial(self._compete, name) for name in "ab"}
        self.work |= {f"worker {name}": partial(self._consume, name) for name in _SUBSCRIPTIONS}
        self.work |= {"modes": self._modes, "keeper": self._keep, "publisher": self._publish, "counter": self._count}
        self.work |= {"durable job": self._run_durable_job, "batches": self._run_batch}
        self.work |= {"concurrent puts": self._put_concurrently}
        self.work |= {"concurrent rate limits": self._limit_concurrently}
        self.writer = CountingClient(nodes[0].url, timeout=3 * DEADLINE_S)  # it waits for a node that restarts
        self._addresses = cycle([AsyncSimpul(node.url)._nodes for node in nodes])
        self.limiter = CountingClient(nodes[0].url, timeout=3 * DEADLINE_S)
        self._limiter_addresses = cycle([AsyncSimpul(node.url)._nodes for node in nodes])
        self._limiter_loop = asyncio.new_event_loop()
        self._loop = asyncio.new_event_loop()
        self._holder = threading.Lock()
        self._last_token = 0
        self._sent: list[str] = []
        self._received: dict[str, list[str]] = {name: [] for name in _SUBSCRIPTIONS}
        for name in _SUBSCRIPTIONS:
            self.ask("/queue/subscribe", topic="news", subscription=name)
        self._kept = {"resource": "kept", "owner": "keeper"}
        self._kept["token"] = self.ask("/lock/acquire", **self._kept)["token"]
        self.ask("/queue/publish", topic="kept", data=1)
        self._receipt = self.ask("/queue/consume", topic="kept")["receipt"]

    def _compete(self, owner: str, _: dict[str, int]) -> None:
        token = self.ask("/lock/acquire", resource="contended", owner=owner, timeout=10)["token"]
        assert self._holder.acquire(blocking=False), "two holders"
        assert token > self._last_token, f"token {token} after {self._last_token}"
        self._last_token = token
        time.sleep(0.03)  # the work under the lock, during which the rival begins to wait
        self._holder.release()
        self.ask("/lock/release", resource="contended", owner=owner, token=token)

    def _modes(self, last: dict[str, int]) -> None:
        """A shared hold that is upgraded and downgraded, a re-entrant one, a semaphore, and several locks at once."""
        hold, several = {"resource": "{m}:one", "owner": "o"}, {"resources": ["{m}:two", "elsewhere"], "owner": "o"}
        tokens = [self.ask("/lock/acquire", **hold, mode="shared", timeout=0)["token"]]
        tokens.append(self.ask("/lock/upgrade", **hold, token=tokens[-1], timeout=0)["token"])
        self.ask("/lock/downgrade", **hold, token=tokens[-1])
        self.ask("/lock/release", **hold, token=tokens[-1])
        tokens.append(self.ask("/lock/acquire", **hold, reentrant=True, timeout=0)["token"])
        assert self.ask("/lock/acquire", **hold, reentrant=True, timeout=0)["holds"] == 2
        assert [self.ask("/lock/release", **hold)["holds"] for _ in range(2)] == [1, 0]
        tokens.append(self.ask("/lock/acquire", **hold, limit=3, permits=2, timeout=0)["token"])
        self.ask("/lock/release", **hold, token=tokens[-1])
        both = self.ask("/lock/acquire", **several, timeout=0)["tokens"]
        self.ask("/lock/renew", **several, tokens=both)
        self.ask("/lock/release", **several, tokens=both)
        tokens = [last.get("token", 0), *tokens, both["{m}:two"]]
        assert tokens == sorted(set(tokens)), f"tokens {tokens}"
        last["token"] = tokens[-1]

    def _keep(self, _: dict[str, int]) -> None:
        self.ask("/lock/renew", **self._kept)
        self.ask("/queue/extend", topic="kept", receipt=self._receipt, visibility_ms=60_000)

    def _publish(self, _: dict[str, int]) -> None:
        names = [uuid.uuid4().hex for _ in range(2)]
        self.ask("/queue/publish", topic="news", messages=[{"data": name, "key": "in order"} for name in names])
        self._sent += names
        time.sleep(0.05)  # so that the workers have to wait

    def _consume(self, subscription: str, _: dict[str, int]) -> None:
        got = self.ask("/queue/consume", topic="news", subscription=subscription, wait_ms=500)
        if "receipt" in got:
            self._received[subscription].append(got["message"]["data"])
            self.ask("/queue/ack", topic="news", subscription=subscription, receipt=got["receipt"])

    def _count(self, last: dict[str, int]) -> None:
        last["sum"] = last.get("sum", 0) + 1
        check = {"op": "lock.check", "resource": "kept", "token": self._kept["token"]}
        self.ask("/atomic", operations=[check, {"op": "cache.put", "key": "{kept}:last", "value": last["sum"]}])
        counted = self.ask("/cache/increment", key="sum")
        assert counted["value"] == last["sum"], f"{counted} after {last['sum']} increments"
        assert self.ask("/cache/get", key="sum", min_version=counted["version"])["value"] == last["sum"]

    def _put_concurrently(self, last: dict[str, int]) -> None:
        """The client changes its node after two rounds, as behind a load balancer. So a node of the release gets the
        combined puts that another node has offered."""
        number = last["rounds"] = last.get("rounds", 0) + 1
        if number % 2:
            self.writer._nodes = next(self._addresses)
        keys = [f"concurrent {position}" for position in range(5)]

        async def put_all() -> list[int]:
            return await asyncio.gather(*(self.writer.put(key, f"{key} {number}") for key in keys))

        for key, version in zip(keys, self._loop.run_until_complete(put_all()), strict=True):
            got = self.ask("/cache/get", key=key, min_version=version)
            assert (got["value"], got["version"]) == (f"{key} {number}", version)
        self._loop.run_until_complete(self._lock_concurrently(keys))

    def _limit_concurrently(self, last: dict[str, int]) -> None:
        """The client changes its node as in `_put_concurrently`. Each call must count once."""
        calls, limit = 5, 1_000_000
        number = last["rounds"] = last.get("rounds", 0) + 1
        if number % 2:
            self.limiter._nodes = next(self._limiter_addresses)

        async def limit_all() -> list[int]:
            pending = (self.limiter.rate_limit("concurrent", limit=limit, per=86_400) for _ in range(calls))
            return [limit - verdict.remaining for verdict in await asyncio.gather(*pending)]

        counts = sorted(self._limiter_loop.run_until_complete(limit_all()))
        assert counts == [calls * (number - 1) + count for count in range(1, calls + 1)], f"counts {counts}"

    async def _lock_concurrently(self, names: list[str]) -> None:
        async def hold(name: str) -> None:
            async with self.writer.lock(name, wait=10):
                pass

        await asyncio.gather(*map(hold, names))

    def _run_durable_job(self, last: dict[str, int]) -> None:
        """One attempt of a job that lasts through many steps of the roll: a step, and a wait that a signal ends."""
        number, count = divmod(last.get("attempts", 0), SIGNALS_MAX)
        job, last["attempts"] = {"topic": "durable", "id": f"job {number}"}, last.get("attempts", 0) + 1
        if not count:
            self.ask("/queue/publish", **job, data=number)
        delivery = {"topic": "durable", "receipt": self.ask("/queue/consume", topic="durable")["receipt"]}
        steps = self.ask("/queue/steps", **delivery)["steps"]
        assert [step.get("result", step["state"]) for step in steps] == [
            value for earlier in range(count) for value in (earlier, "received")
        ]
        self.ask("/queue/step", **delivery, name=f"step {count}", result=count)
        assert self.ask("/queue/step", **delivery, name="step 0", result="again")["result"] == 0
        if count == SIGNALS_MAX - 1:
            self.ask("/queue/ack", **delivery)
            return
        assert self.ask("/queue/suspend", **delivery, name=f"wait {count}", kind="wait")["suspended"]
        assert self.ask("/queue/signal", **job, name=f"wait {count}")["outcome"] == "stored"

    def _run_batch(self, _: dict[str, int]) -> None:
        batch = self.ask("/queue/batch", topic="batches", messages=[{"data": "first"}])["batch"]
        self.ask("/queue/batch", topic="batches", batch=batch, messages=[{"data": "second"}], then={"data": "then"})
        for expected in (["first", "second"], ["then"]):
            taken = self.ask("/queue/consume", topic="batches", max=9)["messages"]
            assert [delivery["message"]["data"] for delivery in taken] == expected
            self.ask("/queue/ack", topic="batches", receipts=[delivery["receipt"] for delivery in taken])

    def judge(self) -> None:
        """Call this when the clients have stopped."""
        assert not self.failures, self.failures
        self._loop.run_until_complete(self.writer.close())
        self._loop.close()
        # These come first, because nobody renews them any more.
        self.ask("/lock/release", **self._kept)
        self.ask("/queue/ack", topic="kept", receipt=self._receipt)
        self.judge_queue()
        for name, received in self._received.items():
            for _ in range(len(self._sent) - len(received) + 1):
                self._consume(name, {})
            assert received == self._sent, f"{name} lost, repeated or reordered messages"


class Roll:
    def __init__(self, release: Release, nodes: list[NodeProcess], load: FullLoad) -> None:
        self._release, self._nodes, self._load = release, nodes, load
        self._began = time.monotonic()

    def leader(self) -> NodeProcess:
        def found() -> NodeProcess | None:
            return next((node for node in self._nodes if node.get("/raft/state").json["role"] == "leader"), None)

        return wait_until(found, "a leader")

    def restart(self, node: NodeProcess, *, is_new: bool) -> None:
        """It stays in rotation while it stops. Meanwhile the others decide so much that it needs a snapshot."""
        assert node.stop() == 0
        self._load.leave(node)
        for _ in range(40):
            self._load.ask("/cluster/settings", name="snapshot_entries", value=16)
        if is_new:
            node.command = NodeProcess.command
            node.install(ROOT)
        else:
            self._release.install(node)
        node.start()
        self._load.join(node)
        self._goes_on(f"{node.name} runs {'the checkout' if is_new else 'the release'}, {self.leader().name} leads")

    def scripts(self, command: str, version: str, *arguments: str) -> None:
        done = simpul(ROOT, "scripts", command, *arguments, "--url", self._nodes[0].url, "--wait", "10")
        assert done.returncode == 0, done.stderr
        self._goes_on(f"simpul scripts {command}")
        assert {active(node) for node in self._nodes} == {version}
        if command == "activate":
            self._wait_for_combined_request(self._load.writer, "combined puts")
            self._wait_for_combined_request(self._load.limiter, "combined rate limits")

    def _wait_for_combined_request(self, client: CountingClient, what: str) -> None:
        stored = client.combined_stored
        wait_until(lambda: self._load.failures or client.combined_stored > stored, what)

    def _goes_on(self, after: str) -> None:
        print(f"{time.monotonic() - self._began:5.1f} s  {after}", flush=True)
        self._load.goes_on(ROUNDS)

    def run(self) -> None:
        self._goes_on("all nodes run the release")
        old, leader = active(self._nodes[0]), self.leader()
        first, last = (node for node in self._nodes if node is not leader)
        for is_new in (True, False, True):
            self.restart(first, is_new=is_new)
        self.restart(leader, is_new=True)
        self.restart(last, is_new=False)  # so it follows a new leader, whoever led
        if first.get("/scripts").json["layout"] != shipped().layout:
            early = simpul(ROOT, "scripts", "activate", "--url", first.url, "--wait", "2")
            assert early.returncode != 0, "activated while a node cannot read the layout"
            assert active(first) == old
        elif old != shipped().version:
            staged = simpul(ROOT, "scripts", "stage", "--url", first.url)
            assert staged.returncode == 0, staged.stderr
            self.scripts("activate", shipped().version, shipped().version)  # with mixed nodes, it must be named
            self.scripts("rollback", old)
        self.restart(last, is_new=True)
        same_layout = first.get("/scripts").json["layout"] == shipped().layout
        self.scripts("activate", shipped().version)
        if old != shipped().version and same_layout:
            self.scripts("rollback", old)
            self.scripts("activate", shipped().version)
        elif not same_layout:
            assert simpul(ROOT, "scripts", "rollback", "--url", first.url).returncode != 0, "data would be stranded"
        self.restart(self.leader(), is_new=True)
        fence = first.get("/scripts").json["fence"]
        assert fence == f"1.{shipped().version}", f"the fence is {fence}: the cluster believed that Redis lost data"


def roll(commit: str, folder: Path) -> None:
    release = Release(commit, folder)
    combined_calls.PAUSE_S = 0.0  # the real pause after a refusal would last through several steps
    with ExitStack() as stack:
        server = stack.enter_context(redis_server(folder / "redis"))
        nodes = stack.enter_context(running([release.install(node) for node in founders(folder, server.url)]))
        stack.callback(_show_errors, nodes)
        load = FullLoad(nodes)
        with load.running():
            Roll(release, nodes, load).run()
        load.judge()
    print(f"no request failed; rounds: {dict(load.done)}; asked another node: {dict(load.retried)}")
    for calls, client in (("puts", load.writer), ("rate limits", load.limiter)):
        print(f"requests with combined {calls}: {client.combined_sent} sent, {client.combined_stored} accepted")


def _show_errors(nodes: list[NodeProcess]) -> None:
    lines = [line for node in nodes for line in node.log.read_text().splitlines()]
    errors = [line for line in lines if re.search(r"^\S+ n\d (error|fatal) |Traceback", line)]
    assert not errors, "\n".join(errors)


if __name__ == "__main__":
    scratch = Path(tempfile.mkdtemp(prefix="simpul-upgrade-test."))
    try:
        roll(sys.argv[1] if len(sys.argv) > 1 else LATEST, scratch)
    except BaseException as error:
        error.add_note(f"The logs and data of the nodes are kept in {scratch}")
        raise
    shutil.rmtree(scratch)
