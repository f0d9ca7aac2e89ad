"""The programs of a scenario: the README's, a publisher in each client, cache writers, rate limits and lock holders."""

import asyncio
import itertools
import re
import runpy
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from simpul import AsyncSimpul, Simpul, SimpulError

from tests.chaos.second_faults.concurrent_locks import ConcurrentLocks
from tests.chaos.second_faults.concurrent_puts import ConcurrentPuts, effects_of_puts
from tests.chaos.second_faults.concurrent_rate_limits import ConcurrentRateLimits
from tests.chaos.second_faults.deployment import Deployment
from tests.chaos.second_faults.verdict import OK
from tests.harness.support import ROOT, wait_until

TIMEOUT_S = 3
"""Shorter than most faults, so that calls end with errors."""
PAUSE_S = 0.15
HOLDERS = 5
JOBS_S_MAX = 150
"""A job may have to wait for its visibility timeout, for a lease, and for several backoffs."""

Outcomes = dict[str, str]


class Workload:
    def __init__(self, site: Deployment, folder: Path) -> None:
        self.publishes: Outcomes = {}
        self.increments: Outcomes = {}
        self.jobs: Outcomes = {}
        self.puts = ConcurrentPuts(site.url, TIMEOUT_S)
        self.rate_limits = ConcurrentRateLimits(site.url, TIMEOUT_S)
        self.locks = ConcurrentLocks(site.url, TIMEOUT_S)
        self.http_errors: list[str] = []
        """The codes that a client without retries got."""
        self.grants: list[tuple[float, int]] = []
        """When a free lock was granted, and its token."""
        self._node = site.nodes["follower1"]
        self._client = Simpul(site.url, timeout=TIMEOUT_S)
        self._patient_client = Simpul(site.url)
        self._holds = [self._patient_client.lock(f"held {number}").acquire() for number in range(HOLDERS)]
        self._loop = asyncio.new_event_loop()
        threading.Thread(target=self._loop.run_forever, daemon=True).start()
        self._async_topic = AsyncSimpul(site.url, timeout=TIMEOUT_S).topic("numbers")
        command = ["node", Path(__file__).with_name("publisher.cjs"), ROOT / "client" / "js", site.url, str(TIMEOUT_S)]
        self._typescript = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self._start_readme_program(site, folder)

        callers = {
            "blocking": (self._publish, self.publishes),
            "asyncio": (self._publish_async, self.publishes),
            "asyncio-concurrent": (self._publish_async, self.publishes),
            "typescript": (self._publish_typescript, self.publishes),
            "http": (self._publish_http, self.publishes),
            "counter": (self._increment, self.increments),
            "puts": (self._put_concurrently, {}),
            "limits": (self._limit_concurrently, {}),
            "locks": (self._lock_concurrently, {}),
            "day": (self._enqueue, self.jobs),
            "free": (self._lock, {}),
        }
        self._successes = dict.fromkeys(callers, 0)
        self._is_over = threading.Event()
        threads = ThreadPoolExecutor(len(callers))
        self._callers = [threads.submit(self._repeat, name, *caller) for name, caller in callers.items()]

    def _start_readme_program(self, site: Deployment, folder: Path) -> None:
        (source,) = re.findall(r"```python\n(# shop\.py\n.*?)```", (ROOT / "README.md").read_text(), re.DOTALL)
        if site.has_old_nodes:  # they refuse this client's declaration of settings
            source = source.replace(", max_deliveries=10, backoff=10", "")
            self._node.ok("/queue/settings", topic="reports", max_deliveries=10, backoff_ms=10_000)
        program = folder / "shop.py"
        program.write_text(re.sub(r'"http://[^"]*"', repr(site.url), source))
        self._write_report = runpy.run_path(str(program), run_name="shop")["write_report"]
        self._shop_output = folder / "shop.out"
        with self._shop_output.open("w") as output, (folder / "shop.log").open("w") as log:
            self._shop = subprocess.Popen([sys.executable, "-u", program], stdout=output, stderr=log)
        wait_until(self._shop_output.read_text, "the README's program")

    def _repeat(self, caller: str, call: Callable[[str], str | None], outcomes: Outcomes) -> None:
        for number in itertools.count():
            name = f"{caller}-{number}"
            try:
                outcomes[name] = call(name) or OK
            except SimpulError as error:
                outcomes[name] = error.retry
            self._successes[caller] += outcomes[name] == OK
            if self._is_over.wait(PAUSE_S):
                return

    def _publish(self, name: str) -> None:
        self._client.topic("numbers").publish(name)

    def _publish_async(self, name: str) -> None:
        asyncio.run_coroutine_threadsafe(self._async_topic.publish(name), self._loop).result()

    def _publish_typescript(self, name: str) -> str:
        print(name, file=self._typescript.stdin, flush=True)
        return next(self._typescript.stdout).strip()

    def _publish_http(self, name: str) -> str:
        response = self._node.post("/queue/publish", {"topic": "numbers", "data": name})
        if response.status == 200:
            return OK
        self.http_errors.append(response.json["code"])
        return response.json["retry"]

    def _increment(self, name: str) -> None:
        self._client.increment(name)

    def _put_concurrently(self, name: str) -> str:
        return asyncio.run_coroutine_threadsafe(self.puts.put_several(name), self._loop).result()

    def _limit_concurrently(self, name: str) -> str:
        return asyncio.run_coroutine_threadsafe(self.rate_limits.limit_several(name), self._loop).result()

    def _lock_concurrently(self, name: str) -> None:
        asyncio.run_coroutine_threadsafe(self.locks.hold_several(name), self._loop).result()

    def _enqueue(self, name: str) -> None:
        self._write_report.enqueue(name)

    def _lock(self, name: str) -> None:
        with self._client.lock(f"{{free}} {name}", wait=0) as held:
            self.grants.append((time.monotonic(), held.token))

    def wait_for_progress(self, what: str) -> None:
        """Wait until every caller has succeeded several times."""
        before = dict(self._successes)

        def has_progressed() -> bool:
            for caller in self._callers:
                if caller.done():
                    caller.result()
            return all(count >= before[name] + 5 for name, count in self._successes.items())

        wait_until(has_progressed, what, JOBS_S_MAX)

    def stop(self) -> None:
        self._is_over.set()
        for caller in self._callers:
            caller.result()

    def completed_calls(self) -> set[str]:
        """The names of the calls that have returned so far."""
        rival_puts = map(_rival_put, self.puts.overwritten.copy())
        concurrent_calls = {*self.puts.outcomes, *self.rate_limits.outcomes}
        return {*self.publishes, *self.increments, *self.jobs, *concurrent_calls, *rival_puts}

    def counted(self) -> list[str]:
        """The name of each increment, as often as it took effect."""
        values = self._patient_client.get_many(list(self.increments), strong=True)
        return [name for name, value in values.items() for _ in range(value)]

    def counted_rate_limits(self) -> list[str]:
        return asyncio.run_coroutine_threadsafe(self.rate_limits.counted(), self._loop).result()

    def stored_puts(self, may_be_lost: set[str]) -> list[str]:
        """The key of each put, as often as it is known to have taken effect. A loss may undo the rival's puts."""
        values = self._patient_client.get_many(list(self.puts.outcomes), strong=True)
        return effects_of_puts(values, {key for key in self.puts.overwritten if _rival_put(key) not in may_be_lost})

    def finished_jobs(self) -> set[str]:
        """Wait until the README's program has emptied its topic, and return the reports that it wrote."""

        def is_empty() -> bool:
            assert self._shop.poll() is None, "the README's program has exited"
            topic = self._node.get("/queue/reports").json
            return all(topic.get(state) == 0 for state in ("ready", "inflight", "delayed"))

        wait_until(lambda: self._reports() >= self.jobs.keys() or is_empty(), "the README's jobs", JOBS_S_MAX)
        return self._reports()

    def _reports(self) -> set[str]:
        return set(re.findall(r"day-\d+", self._shop_output.read_text()))

    def lost_locks(self) -> int:
        return sum(map(is_lost, self._holds))


def _rival_put(key: str) -> str:
    return f"rival of {key}"


def is_lost(held) -> bool:
    """A release is refused unless Redis has the hold."""
    try:
        held.check()
        held.release()
    except SimpulError:
        return True
    return False
