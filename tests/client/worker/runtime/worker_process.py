"""Processes with a worker that are ended by signals while they are busy, and what became of their messages.

    python -m tests.client.worker.runtime.worker_process --trials 1000
    python -m tests.client.worker.runtime.worker_process --trials 100 --kill

After SIGTERM no message may be lost or handled twice. After SIGKILL those may come again that had been fetched and not
acknowledged. Each trial has a seed, which runs it again.
"""

import argparse
import multiprocessing
import os
import random
import signal
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from multiprocessing.process import BaseProcess
from pathlib import Path

from rich.console import Console
from rich.progress import track
from simpul import Simpul
from simpul.transport import retry_policy

from tests.harness.clients.client_clock import LEASE_S
from tests.harness.clients.leases import expire_deliveries
from tests.harness.support import NodeProcess, RedisServer, cluster, redis_server, wait_until

_processes = multiprocessing.get_context("forkserver")
_processes.set_forkserver_preload(["simpul.blocking.workers", "tests.harness.support"])
MESSAGES = 100
AT_ONCE = 4
"""Trials that run at the same time."""
END_MOST_S = 60.0


def work(urls: Sequence[str], topic: str, notes: str, visibility: float, seed: int) -> None:
    """What a program with a worker does. It notes each message when its work begins and when it ends."""
    retry_policy.RESPONSE_TIMEOUT_S = retry_policy._CONNECT_S = END_MOST_S / 2
    sp, chance = Simpul(urls, timeout=END_MOST_S), random.Random(seed)
    file = os.open(notes, os.O_WRONLY | os.O_APPEND | os.O_CREAT)

    @sp.topic(topic).worker(concurrency=4, visibility=visibility)
    def handle(message) -> None:  # type: ignore[no-untyped-def]
        os.write(file, f"begin {message.id} {message.attempt}\n".encode())
        time.sleep(chance.choice([0, 0, 0.001, 0.02]))
        os.write(file, f"end {message.id}\n".encode())

    sp.run_workers()


class Trial:
    """A topic with messages, the processes that work on it one after the other, and what they noted."""

    def __init__(self, nodes: Sequence[NodeProcess], topic: str, folder: Path, seed: int) -> None:
        self.chance = random.Random(seed)
        self._nodes = nodes
        self.topic = topic
        self._seed = seed
        self._notes = folder / f"{topic}.txt"
        self._notes.touch()
        self._processes: list[BaseProcess] = []
        self.publish(*(f"m{number}" for number in range(MESSAGES)))

    def publish(self, *ids: str) -> None:
        request = {"topic": self.topic, "messages": [{"id": one, "data": one} for one in ids]}
        wait_until(lambda: self._nodes[0].post("/queue/publish", request).status == 200, "a publish", END_MOST_S)

    def begin(self, visibility: float = LEASE_S) -> BaseProcess:
        urls = [node.url for node in self._nodes]
        work_args = (urls, self.topic, str(self._notes), visibility, self._seed)
        process = _processes.Process(target=work, args=work_args, daemon=True)
        process.start()
        self._processes.append(process)
        return process

    def close(self) -> None:
        """Of a trial that failed, a process may be left."""
        for process in self._processes:
            process.kill()

    def begin_busy(self) -> BaseProcess:
        """A process that has handled some of the messages."""
        process, count = self.begin(), self.chance.randrange(1, MESSAGES * 2 // 3)
        wait_until(lambda: self._notes.read_bytes().count(b"end") >= count, f"{count} messages", END_MOST_S)
        time.sleep(self.chance.random() / 100)
        return process

    def noted(self, what: str) -> Counter[str]:
        """How often the work on each message was begun, or ended."""
        lines = self._notes.read_text().splitlines()
        return Counter(line.split()[1] for line in lines if line.startswith(what))

    def attempts(self) -> set[str]:
        return {line.split()[2] for line in self._notes.read_text().splitlines() if line.startswith("begin")}

    def ids(self, state: str) -> set[str]:
        """Of the messages in this state."""
        page = {"topic": self.topic, "state": state, "max": MESSAGES}
        return {one["id"] for one in self._nodes[0].post("/queue/peek", page).json["messages"]}

    def left(self) -> dict[str, int]:
        """How many messages are in each state."""
        state = self._nodes[0].get(f"/queue/{self.topic}").json
        return {name: state[name] for name in ("ready", "delayed", "inflight", "dead")}


def end(process: BaseProcess, number: int) -> int | None:
    """Send it a signal; returns its exit code."""
    assert process.pid
    os.kill(process.pid, number)
    process.join(END_MOST_S)
    return process.exitcode


def terminate(trial: Trial) -> int:
    """A busy process is asked to end. Returns how many messages it could not requeue: they wait for the end of their
    visibility, since no node answered in time."""
    process = trial.begin_busy()
    assert end(process, signal.SIGTERM) == 0, process
    begun = trial.noted("begin")
    assert begun == trial.noted("end"), "what was begun is finished"
    assert max(begun.values()) == 1, "nothing is handled twice"
    assert trial.attempts() == {"1"}, "what was only fetched does not count as an attempt"
    # In this order: a node may still carry out what it could not answer in time.
    kept = trial.ids("inflight")
    given_back = trial.ids("ready")
    left = {f"m{number}" for number in range(MESSAGES)} - set(begun)
    assert kept | given_back == left, f"lost: {left - kept - given_back}, again: {(kept | given_back) - left}"
    return len(kept - given_back)


def kill(trial: Trial, redis: RedisServer) -> int:
    """A busy process is killed, and another one goes on. Returns how many messages were handled again."""
    end(trial.begin_busy(), signal.SIGKILL)
    unacknowledged = trial.ids("inflight")
    process = trial.begin(2 * LEASE_S)
    trial.publish(f"m{MESSAGES}")  # The first process may have handled all others.

    def has_handled_all() -> bool:
        expire_deliveries(redis, trial.topic, LEASE_S)  # only those of the killed process
        return len(trial.noted("end")) == MESSAGES + 1 and not any(trial.left().values())

    wait_until(has_handled_all, "all of them", END_MOST_S)
    assert end(process, signal.SIGTERM) == 0, process
    repeated = {one for one, times in trial.noted("begin").items() if times > 1}
    assert repeated <= unacknowledged, f"{repeated - unacknowledged} were acknowledged and came again"
    return len(repeated)


def outcome(
    nodes: Sequence[NodeProcess], redis: RedisServer, folder: Path, is_kill: bool, seed: int
) -> int | AssertionError:
    """Of one trial: the count that `terminate` or `kill` returns, or what was wrong."""
    trial = Trial(nodes, f"jobs-{seed}", folder, seed)
    try:
        return kill(trial, redis) if is_kill else terminate(trial)
    except AssertionError as error:
        return error
    finally:
        trial.close()


def main() -> int:
    """Exit status 1 if a trial failed."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--trials", type=int, default=1000)
    parser.add_argument("--kill", action="store_true", help="end them by SIGKILL")
    parser.add_argument("--seed", type=int, help="run this trial only")
    options = parser.parse_args()
    seeds = range(options.trials) if options.seed is None else [options.seed]
    console, failed, counted = Console(soft_wrap=True), 0, 0
    with tempfile.TemporaryDirectory() as name, redis_server(Path(name) / "redis") as server:
        folder = Path(name)
        with cluster(folder, server.url) as nodes, ThreadPoolExecutor(AT_ONCE) as pool:
            outcomes = pool.map(partial(outcome, nodes, server, folder, options.kill), seeds)
            for seed, one in zip(seeds, track(outcomes, "trials", total=len(seeds), console=console), strict=True):
                if isinstance(one, AssertionError):
                    failed += 1
                    console.print(f"--seed {seed}: {one}", markup=False)
                else:
                    counted += one
    what = "handled again, none of them acknowledged before" if options.kill else "not given back in time"
    console.print(f"{len(seeds)} trials, {failed} failed; {counted} messages were {what}")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
