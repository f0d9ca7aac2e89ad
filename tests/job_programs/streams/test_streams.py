"""A reader's text equals the job's result, except for the items that a gap stands for."""

import itertools
import json
import os
import random
import signal
import subprocess
import sys
import uuid
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

import pytest
from simpul import Job, Simpul

from simpul_server.keys import Keys
from tests.harness.clients.stream_text import GAP, Item
from tests.harness.redis.redis_servers import redis_cluster
from tests.harness.suite.release_tier import cases
from tests.harness.support import DEADLINE_S, DEFAULT_FLAVOUR, ROOT, cluster, redis_server
from tests.job_programs.streams import plans
from tests.job_programs.streams.checker import wrong_steps
from tests.typescript.package import built, has_node, run

pytestmark = pytest.mark.slow


def node_command(program: str) -> tuple[str, ...]:
    built()
    return "node", str(Path(__file__).with_name(program))


_PYTHON = (sys.executable, "-m", "simpul", "worker", "tests.job_programs.streams.worker")
WORKERS: dict[str, Callable[[], tuple[tuple[str, ...], dict[str, str]]]] = {
    "async": lambda: (_PYTHON, {"ASYNC": "1"}),
    "blocking": lambda: (_PYTHON, {}),
    "processes": lambda: ((*_PYTHON, "--processes", "2"), {}),
    "typescript": lambda: (node_command("worker.mjs"), {}),
}
"""Each function returns the command of a worker, and its own variables."""
FAULTS = ("kill", "freeze", None, None, None, None)
"""One job for each. Of three workers, one stays."""


@pytest.fixture(scope="module")
def urls(tmp_path_factory: pytest.TempPathFactory) -> Iterator[list[str]]:
    folder = tmp_path_factory.mktemp("streams")
    with redis_server(folder / "redis") as redis, cluster(folder, redis.url) as nodes:
        yield [node.url for node in nodes]


@contextmanager
def started_workers(kind: str, urls: list[str], topic: str) -> Iterator[list[subprocess.Popen[bytes]]]:
    """Each has its own process group, so a signal also reaches its children."""
    command, variables = WORKERS[kind]()
    env = os.environ | variables | {"SIMPUL_URL": ",".join(urls), "TOPIC": topic}
    workers = [
        subprocess.Popen(command, cwd=ROOT, env=env | {"WORKER": str(number)}, start_new_session=True)
        for number in range(3)
    ]
    try:
        yield workers
    finally:
        for worker in workers:
            send(worker, signal.SIGKILL)
            worker.wait()


def send(worker: subprocess.Popen[bytes], number: int) -> None:
    with suppress(ProcessLookupError):
        os.killpg(worker.pid, number)


def follow(job: Job[Any], workers: list[subprocess.Popen[bytes]], seed: str, on_item: Callable[[], None]) -> list[Item]:
    """Reads like a browser that reconnects now and then, and strikes the workers that ask for it."""
    rng, items, after = random.Random(seed), list[Item](), None
    frozen: dict[str | None, subprocess.Popen[bytes]] = {}
    while True:
        for item in job.stream(after=after):
            after = item.id
            items.append(item[1:])
            on_item()
            if item.kind == "value" and item.value.startswith("!"):
                fault, number = item.value.split()
                send(workers[int(number)], signal.SIGKILL if fault == "!kill" else signal.SIGSTOP)
                frozen[item.step] = workers[int(number)]
            elif item.kind == "value" and item.step in frozen and item.value.startswith("2."):
                send(frozen.pop(item.step), signal.SIGCONT)  # it emits beside its successor
            if rng.random() < 0.05:
                break
        else:
            return items


def read_in_typescript(urls: list[str], topic: str, jobs: list[Job[Any]]) -> list[list[Item]]:
    printed = run(*node_command("reader.mjs"), ",".join(urls), topic, *(job.id for job in jobs), cwd=ROOT)
    return [[tuple(item) for item in json.loads(line)] for line in printed.splitlines()]


def check_jobs(urls: list[str], kind: str, seed: int, topic: str, on_item: Callable[[], None] = lambda: None) -> int:
    """Returns how many readers saw no gap."""
    rng = random.Random(seed)
    with Simpul(urls, timeout=DEADLINE_S) as sp, ThreadPoolExecutor(len(FAULTS)) as readers:
        sp.topic(topic).configure(keep=600, max_deliveries=100, backoff=0.01, backoff_max=0.01)
        jobs = [sp.enqueue(topic, "talk", [plans.generate(rng, fault)]) for fault in FAULTS]
        with started_workers(kind, urls, topic) as workers:
            reading = [readers.submit(follow, job, workers, f"{seed} {at}", on_item) for at, job in enumerate(jobs)]
            try:
                results = [job.result(4 * DEADLINE_S) for job in jobs]
            finally:
                for job in jobs:
                    job.cancel()  # ends the readers of jobs that hang
        stored = [[item[1:] for item in job.stream()] for job in jobs]
        if has_node():
            assert read_in_typescript(urls, topic, jobs) == stored
        without_gap = 0
        for later, result, future in zip(stored, results, reading, strict=True):
            expected = {None: "run "} | {
                plans.stored_name(name): text for name, text in result["texts"].items() if text
            }
            live = future.result()
            for items in (live, later):
                assert not wrong_steps(items, expected), (items, expected)
            without_gap += GAP not in live
    return without_gap


@pytest.mark.each_value
@pytest.mark.parametrize("seed", cases(range(1, 11), in_ci=[1, 2, 3]))
@pytest.mark.parametrize("kind", WORKERS)
def test_text_equals_result_under_retries_timeouts_and_replaced_workers(urls: list[str], kind: str, seed: int) -> None:
    assert check_jobs(urls, kind, seed, uuid.uuid4().hex) >= len(FAULTS) // 2


@pytest.mark.release
@pytest.mark.parametrize("seed", range(1, 4))
def test_text_equals_result_across_a_failover_of_redis_cluster(tmp_path: Path, seed: int) -> None:
    with redis_cluster(tmp_path / "redis", DEFAULT_FLAVOUR, replicas=1) as redis, cluster(tmp_path, redis.url) as nodes:
        primary, counts = redis.owner_of(Keys("simpul").partition_of(b"t")), itertools.count(1)

        def fail_over_once() -> None:
            if next(counts) == 60:
                primary.kill()

        check_jobs([node.url for node in nodes], "async", seed, "t", fail_over_once)
        assert next(counts) > 60
