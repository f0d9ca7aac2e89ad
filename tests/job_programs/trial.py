"""Runs one scenario on real workers, and injects its faults."""

import asyncio
import io
import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

from simpul import AsyncSimpul

from tests.harness.metrics import metric
from tests.harness.nodes.releases import Release
from tests.harness.redis.memory_levels import used_bytes
from tests.harness.support import ROOT, NodeProcess, RedisServer, eventually, redis_server, running
from tests.job_programs import model
from tests.job_programs.driver import TASK, Driver
from tests.job_programs.history import Event, History
from tests.job_programs.proxy import Proxy
from tests.job_programs.scenario import STEP, Fault, Scenario, Worker
from tests.typescript.package import built

HANG_S = 120.0
"""A trial fails after this long without progress. After an import, a saga may await a missing child for a minute."""
_FAIL_FAST_S = 5.0
"""After this long without progress, a trial that has already broken a rule is not continued."""
_ABOVE_MAXMEMORY_S = 1.0
"""For how long Redis stays there. Jobs need not make progress meanwhile."""
_POLL_S = 0.05
_FILLER = "job-programs-filler"
_PACKAGE = "tests.job_programs.workers"
_SIMPUL_WORKER = (sys.executable, "-P", "-m", "simpul", "worker")
_WITH_ORM = {
    orm: (sys.executable, "-P", "-c", f"from {_PACKAGE}.with_{orm} import main; main()")
    for orm in ("django", "sqlalchemy")
}
COMMANDS = {
    "async": (*_SIMPUL_WORKER, f"{_PACKAGE}.aio"),
    "threads": (*_SIMPUL_WORKER, f"{_PACKAGE}.blocking"),
    "processes": (*_SIMPUL_WORKER, f"{_PACKAGE}.blocking", "--processes", "2"),
    "async-processes": (*_SIMPUL_WORKER, f"{_PACKAGE}.aio", "--processes", "2"),
    "django": (*_WITH_ORM["django"], "simpul_worker", "--concurrency", "3"),
    "django-processes": (*_WITH_ORM["django"], "simpul_worker", "--processes", "2"),
    "typescript": ("node", str(Path(__file__).parent / "workers" / "interpreter.mjs")),
}


@dataclass(frozen=True)
class Servers:
    """What trials share, one after the other."""

    redis: RedisServer
    node: NodeProcess
    release: Release


@contextmanager
def servers(folder: Path, commit: str, *, has_old_node: bool = False) -> Iterator[Servers]:
    release = Release(commit, folder)
    with redis_server(folder / "redis") as redis:
        node = NodeProcess(folder / "node", redis.url)
        with running([release.install(node) if has_old_node else node]):
            yield Servers(redis, node, release)


class Trial:
    driver_class = Driver

    def __init__(self, scenario: Scenario, shared: Servers, history: History, sp: AsyncSimpul) -> None:
        self._scenario, self._servers, self._history, self._sp = scenario, shared, history, sp
        self._redis = shared.redis.kept_client()
        self._database = history.path.with_name("outbox.sqlite3")
        self._driver = self.driver_class(scenario, history, sp, shared.node, self._database)
        self._topic = self._driver.topic
        self._proxy = Proxy(scenario, history, shared.node.url, self._inject)
        self._workers: dict[int, tuple[Worker, subprocess.Popen[bytes]]] = {}
        """By their port at the proxy."""
        self._retired: set[int] = set()
        self._version: str | None = None
        """How a deploy has changed the code of the workers that start now."""

    def violations(self) -> list[model.Violation]:
        return model.check(self._scenario, self._history)

    async def run(self) -> None:
        try:
            await self._driver.configure()
            await self._fill_outbox()
            await self._driver.advance()
            for worker in self._scenario.workers:
                await self._start(worker)
            await self._drive()
        finally:
            await self._proxy.close()  # first, because a fault may start another worker
            for _, process in self._workers.values():
                process.kill()
                process.wait()
            await self._wait_for_room()
            for topic in self._driver.topics:
                self._servers.node.post("/queue/delete", {"topic": topic.name, "force": True})

    async def _drive(self) -> None:
        progress, progress_at = self._progress(), time.monotonic()
        while True:
            if self._proxy.errors:
                raise self._proxy.errors[0]
            for port, (worker, process) in self._workers.items():
                if process.poll() is not None and port not in self._retired:
                    return self._history.add("crash", worker=worker.kind)
            self._record_ended_processes()
            async with self._proxy.exclusive:
                await self._driver.advance()
                if await self._driver.is_drained() and not model.unreleased_locks(self._history):
                    return await self._driver.record_final_states()
            if self._needs_room():
                self._make_room()
            if progress != (progress := self._progress()):
                progress_at = time.monotonic()
            elif time.monotonic() - progress_at > HANG_S:
                return self._history.add("hang", pending=self._driver.unfinished())
            elif time.monotonic() - progress_at > _FAIL_FAST_S and self.violations():
                return None
            await self._until_next_event()

    def _progress(self) -> tuple[int, int]:
        """Counts the different events since the last fault. A job that is retried forever only repeats its events."""
        start = max((fault.index for fault in self._history.find("fault")), default=0)
        events = map(vars, self._history.events()[start:])
        return start, len({(event["kind"], event.get("name"), event.get("job")) for event in events})

    def _record_ended_processes(self) -> None:
        """A worker kills a child for a cancel or a time limit, and the child's locks then expire."""
        for lock in model.unreleased_locks(self._history):
            (run,) = self._history.find("run", receipt=lock.receipt)
            try:
                os.kill(run.pid, 0)
            except ProcessLookupError:
                self._history.add("exited", pid=run.pid)

    async def _until_next_event(self) -> None:
        """Some changes, such as a deleted row of the outbox, have none."""
        count = len(self._history.events())
        for _ in range(5):
            await asyncio.sleep(_POLL_S)
            if any(event.kind in ("run", "wait", "settled", "fault") for event in self._history.events()[count:]):
                return

    async def _start(self, worker: Worker, *command: str) -> int:
        port = await self._proxy.listen()
        settings = {
            "url": f"http://127.0.0.1:{port}",
            "worker": port,
            "kind": worker.kind,
            "time_limit_s": self._scenario.time_limit_s,
            "topic": self._topic.name,
            "topics": [topic.name for topic in self._driver.topics],
            "task": TASK,
            "version": self._version,
            "keep_s": self._scenario.keep_s,
            "lease_s": self._scenario.lease_s,
            "timeout_s": 2 * HANG_S,
            "history": str(self._history.path),
            "outbox": self._scenario.outbox,
            "database": str(self._database),
        }
        client = (self._servers.release.tree if worker.is_old else ROOT) / "client"
        env = {name: value for name, value in os.environ.items() if not name.startswith(("SIMPUL_", "DJANGO_"))}
        env |= {"JOB_PROGRAMS": json.dumps(settings), "PYTHONPATH": os.pathsep.join((str(client), str(ROOT)))}
        if self._scenario.has_fault("stop_timeout"):
            env["SIMPUL_WORKER_STOP_TIMEOUT"] = "0"
        with self._history.path.with_name(f"{worker.kind}-{port}.log").open("wb") as log:
            process = subprocess.Popen(command or COMMANDS[worker.kind], env=env, cwd=ROOT, stdout=log, stderr=log)
        self._workers[port] = worker, process
        return port

    async def _fill_outbox(self) -> None:
        if self._scenario.outbox:
            jobs = json.dumps([job.argument for job in self._scenario.jobs if job.outbox])
            crash = ["crash"] * self._scenario.outbox_caller_crashes
            command = (*_WITH_ORM[self._scenario.outbox], "enqueue", jobs, *crash)
            port = await self._start(self._scenario.workers[0], *command)
            self._retired.add(port)
            _, caller = self._workers[port]
            await eventually(lambda: caller.poll() is not None, "the caller of the outbox", HANG_S)
            assert caller.returncode == 0, f"the caller of the outbox has failed: see {self._history.path.parent}"
            self._driver.adopt_outbox_jobs()

    # -- faults

    async def _inject(self, fault: Fault, port: int, receipt: str | None) -> None:
        run = next(iter(self._history.find("run", receipt=receipt)), None)
        await getattr(self, f"_{fault.kind}")(fault, port, run)

    def _record(self, fault: Fault, run: Event | None, **details: object) -> None:
        at = f"{'after' if fault.after_request else 'before'} {fault.path}"
        self._history.add("fault", name=fault.kind, receipt=run and run.receipt, trigger=at, **details)

    async def _end_worker(self, port: int, number: signal.Signals) -> None:
        worker, process = self._workers[port]
        process.send_signal(number)
        if port not in self._retired:
            self._retired.add(port)
            await self._start(worker)

    async def _kill(self, fault: Fault, port: int, run: Event | None) -> None:
        self._record(fault, run, worker=port)
        await self._end_worker(port, signal.SIGKILL)

    async def _stop(self, fault: Fault, port: int, run: Event | None) -> None:
        """An orderly stop, which excuses nothing."""
        if port not in self._retired:  # a second signal would end it at once
            self._record(fault, run, worker=port)
            await self._end_worker(port, signal.SIGTERM)

    async def _stop_timeout(self, fault: Fault, port: int, run: Event | None) -> None:
        """A stop that does not wait for jobs. A step that triggers it lasts until its worker has exited."""
        await self._stop(fault, port, run)
        worker, process = self._workers[port]
        if fault.path == STEP and worker.kind != "typescript":  # Node would not exit while the step's request is open
            await eventually(lambda: process.poll() is not None, "the exit of the worker", HANG_S)

    async def _kill_child(self, fault: Fault, port: int, run: Event) -> None:
        if port not in self._retired and run.pid != self._workers[port][1].pid:
            self._record(fault, run, pid=run.pid)
            with suppress(ProcessLookupError):
                os.kill(run.pid, signal.SIGKILL)

    async def _stall(self, fault: Fault, port: int, run: Event | None) -> None:
        """The worker loses its deliveries and locks, and then continues its runs."""
        self._record(fault, run, worker=port)
        _, process = self._workers[port]
        process.send_signal(signal.SIGSTOP)
        await asyncio.sleep(1.2 * self._scenario.lease_s)
        process.send_signal(signal.SIGCONT)

    async def _cancel(self, fault: Fault, _port: int, run: Event) -> None:
        async with self._proxy.exclusive:
            self._record(fault, run, id=run.id)
            await self._sp.job(run.topic, run.id).cancel()

    async def _export_import(self, fault: Fault, _port: int, run: Event | None) -> None:
        """Moves the topic to its own name, without waiting for the workers."""
        async with self._proxy.exclusive:
            self._record(fault, run)
            await self._wait_for_room()
            await self._topic.pause()
            await self._topic.export_to(file := io.BytesIO())
            self._servers.node.ok("/queue/delete", topic=self._topic.name, force=True)
            file.seek(0)
            await self._topic.import_from(file)
            await self._topic.resume()

    async def _flush(self, fault: Fault, _port: int, run: Event | None) -> None:
        async with self._proxy.exclusive:
            await self._wait_for_room()
            self._record(fault, run)
            self._redis.flushall()
            await self._driver.on_flush()

    async def _full(self, fault: Fault, _port: int, run: Event | None) -> None:
        """The filler keeps the jobs from changing the share. The trigger's request waits until the node has noticed."""
        async with self._proxy.exclusive:
            self._record(fault, run, percent=fault.percent)
            self._driver.redis_percent = fault.percent
            self._redis.setrange(_FILLER, 20_000_000, "x")
            self._redis.config_set("maxmemory", used_bytes(self._servers.redis) * 100 // fault.percent)
        await eventually(lambda: self._knows_limit() or not self._driver.redis_percent, "a full Redis", HANG_S)
        if fault.percent >= 100:
            asyncio.get_running_loop().call_later(_ABOVE_MAXMEMORY_S, self._make_room)

    def _needs_room(self) -> bool:
        """Below `maxmemory`, jobs must end without more room, unless they wait for new work that was refused."""
        if not self._driver.redis_percent:
            return False
        (full,) = self._history.find("fault", name="full")
        refused = self._history.find("refused", path="/queue/publish")  # only a relay publishes outside of a step
        refused += self._history.find("refused", path="/queue/children")
        return not self._driver.pending or any(event.index > full.index for event in refused)

    def _make_room(self) -> None:
        if self._driver.redis_percent:
            self._redis.config_set("maxmemory", 0)
            self._redis.delete(_FILLER)
            self._driver.redis_percent = 0
            self._history.add("room")

    async def _wait_for_room(self) -> None:
        self._make_room()
        await eventually(lambda: not self._knows_limit(), "room in Redis", HANG_S)

    def _knows_limit(self) -> bool:
        return metric(self._servers.node, "simpul_store_memory_ratio") > 0


def run(
    scenario: Scenario, shared: Servers, folder: Path, trial_class: type[Trial] = Trial
) -> tuple[list[model.Violation], History]:
    """The history and the logs of the workers stay in `folder`."""
    if any(worker.kind == "typescript" for worker in scenario.workers):
        built()
    folder.mkdir(parents=True, exist_ok=True)
    history = History(folder / "history.jsonl")

    async def main() -> list[model.Violation]:
        async with AsyncSimpul(shared.node.url, timeout=HANG_S) as sp:
            trial = trial_class(scenario, shared, history, sp)
            await trial.run()
            return trial.violations()

    return asyncio.run(main()), history
