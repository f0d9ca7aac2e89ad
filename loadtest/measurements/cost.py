"""What each main operation costs the node and Redis. With --against, beside what it costs in another tree.

This is made for comparing two versions of the code, so it keeps the scheduler out of the result: all processes share
one core, and requests come in waves (loadtest/operations.py). A whole wave shares one round trip to Redis, so size a
cluster by `endpoints` instead, which measures continuous load. A row with two requests shows their sum.

CPU time is taken in many short rounds, and over five starts, because two processes of one program differ by a few per
cent. The quartiles of a ratio are those of the starts. `--against HEAD` in a clean checkout shows a machine's noise.

Judge a script by its instructions, which do not depend on the machine's load. Virtual machines seldom have hardware
counters, so callgrind counts them: inside EVALSHA, in the cheapest wave, without Lua's garbage collection. The figure
is the mean of eight such counts, each with new topics or keys.
"""

import re
import subprocess
from collections import defaultdict
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from statistics import mean, median

from loadtest.cpu import Cost
from loadtest.operations import OPERATIONS, Crowd, Operation, costs_in_turns, near_get
from loadtest.rounds import figure, ratio, spread, table
from loadtest.stage import BenchError, Stage, new_name, program
from tests.harness.support import DEADLINE_S, ROOT, RedisServer

STARTS = 5
COUNTED_WAVES = 20
COUNTED_NAMES = 8
"""With the same scripts, the counts for two topics or keys differ by up to 5 %."""
LONGEST_TIMEOUTS = {"SIMPUL_STORE_WAIT_MS": "60000", "SIMPUL_STORE_TIMEOUT_MS": "60000"}
"""Under callgrind on a busy machine, Redis needs many seconds for a wave of batches, or to compile the scripts."""


class CountedRedis(RedisServer):
    """A server under callgrind. Each ECHO makes it write how many instructions scripts have taken since the last.

    Lua's garbage collection is not counted, because it runs in one call of fifty.
    """

    def command(self, *options: str) -> list[str]:
        counting = ["--toggle-collect=evalShaCommand", "--toggle-collect=lua_gc", "--dump-before=echoCommand"]
        output = [f"--callgrind-out-file={self.folder}/count", "--dump-line=no"]
        return [program("valgrind"), "--tool=callgrind", *counting, *output, *super().command(*options)]

    def instructions(self) -> int:
        with self.client(socket_timeout=DEADLINE_S) as client:
            client.echo("")
        dumps = list(self.folder.glob("count.*"))
        if not dumps:
            raise BenchError(f"callgrind finds no symbols in {self.binary}: install a server with `make servers`")
        (total,) = re.findall(r"^totals: (\d+)", dumps[0].read_text(), re.MULTILINE)
        dumps[0].unlink()
        return int(total)


def tree_of(stage: Stage, against: str) -> Path:
    if (Path(against) / "service" / "simpul_server").is_dir():
        return Path(against).resolve()
    archive = subprocess.run(
        ["git", "archive", "--end-of-options", against], cwd=ROOT, capture_output=True, check=False
    )
    if archive.returncode:
        raise BenchError(f"{against!r} is neither a checkout of Simpul 0.2.0 or later nor a commit")
    folder = stage.folder()
    subprocess.run(["tar", "-x", "-C", folder], input=archive.stdout, check=True)
    return folder


def crowds_of(stage: Stage, trees: dict[str, Path]) -> dict[str, Crowd]:
    servers = {side: stage.redis() for side in trees}
    return {side: Crowd(stage, stage.node(redis, trees[side]), redis) for side, redis in servers.items()}


def cpu_times(stage: Stage, trees: dict[str, Path]) -> dict[str, list[dict[str, list[Cost]]]]:
    """By operation: for each start, the rounds of each tree."""
    costs = defaultdict(list)
    for _ in range(stage.size(STARTS, 1)):
        with Stage(stage.options) as start:
            crowds = crowds_of(start, trees)
            for title, operation in OPERATIONS.items():
                costs[title].append(costs_in_turns(start, crowds, operation, new_name()))
    return costs


def cpu_ratio(starts: list[dict[str, list[Cost]]], part: Callable[[Cost], float]) -> str:
    """Each start gives the median of its rounds' ratios. The quartiles are those of the starts."""
    pairs = [zip(start["here"], start["there"], strict=True) for start in starts]
    return spread([median(part(here) / part(there) for here, there in rounds) for rounds in pairs], 3)


def instructions(crowd: Crowd, operation: Operation, name: str) -> float:
    """In the cheapest wave. Dearer ones include background calls of the node, which are many after its start."""
    assert isinstance(crowd.redis, CountedRedis)
    wave, counts = operation(crowd, name, COUNTED_WAVES), []
    crowd.redis.instructions()
    for _ in range(COUNTED_WAVES):
        done = wave()
        counts.append(crowd.redis.instructions() / done)
    return min(counts)


def counted(stage: Stage, trees: dict[str, Path]) -> dict[str, list[float]]:
    """By operation: the instructions in each tree."""
    titles = [title for title, operation in OPERATIONS.items() if operation is not near_get]
    names = {title: [new_name() for _ in range(COUNTED_NAMES)] for title in titles}

    def count(side: str) -> list[float]:
        with Stage(stage.options) as own:
            redis = own.redis(kind=CountedRedis)
            crowd = Crowd(own, own.node(redis, trees[side], **LONGEST_TIMEOUTS), redis)
            return [mean(instructions(crowd, OPERATIONS[title], name) for name in names[title]) for title in titles]

    with ThreadPoolExecutor() as pool:  # a count does not depend on what else runs
        return dict(zip(names, map(list, zip(*pool.map(count, trees), strict=True)), strict=True))


def measure(stage: Stage) -> Iterator[str]:
    against = stage.options.against
    trees = {"here": ROOT, **({"there": tree_of(stage, against)} if against else {})}
    costs, counts = cpu_times(stage, trees), {}
    if not stage.options.quick:
        with stage.if_installed():
            counts = counted(stage, trees)

    def row(title: str) -> list[str]:
        starts, count = costs[title], counts.get(title, [])
        times = zip(*(cost for start in starts for cost in start["here"]), strict=True)
        cells = [title, *map(figure, times), figure(count[:1]) if count else ""]
        if against:
            cells.append(cpu_ratio(starts, lambda cost: cost.node_us))
            cells.append("" if OPERATIONS[title] is near_get else cpu_ratio(starts, lambda cost: cost.redis_us))
            cells.append(ratio(count[:1], count[1:], 3) if count else "")
        return cells

    ratios = [f"{what}, of {against}" for what in ("node", "Redis", "instructions") if against]
    yield table(["", "node µs", "Redis µs", "instructions in scripts", *ratios], map(row, OPERATIONS))
