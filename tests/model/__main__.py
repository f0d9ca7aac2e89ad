"""Long random runs against the models of locks, queues, groups and cache keys: python -m tests.model --steps 100000"""

import argparse
import sys
import tempfile
from pathlib import Path

from tests.harness.support import redis_server
from tests.model.atomic_machine import AtomicMachine
from tests.model.cache_machine import CacheMachine
from tests.model.fan_machine import FanMachine
from tests.model.lock_machine import LockMachine
from tests.model.modes_machine import ModesMachine
from tests.model.queue_machine import QueueMachine
from tests.model.requeue_machine import RequeueMachine
from tests.model.several_machine import SeveralMachine
from tests.model.topic_machine import TopicMachine
from tests.model.world import STEPS_PER_RUN, World, explore

MACHINES: dict[str, type[World]] = {
    "atomic": AtomicMachine,
    "modes": ModesMachine,
    "lock": LockMachine,
    "several": SeveralMachine,
    "queue": QueueMachine,
    "requeue": RequeueMachine,
    "topic": TopicMachine,
    "fan": FanMachine,
    "cache": CacheMachine,
}
RUNS_PER_SEED = 100


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.model", description=__doc__)
    parser.add_argument("--steps", type=int, default=100_000, help="steps of each model")
    parser.add_argument("--only", choices=MACHINES, action="append", help="which models")
    parser.add_argument(
        "--seed", type=int, default=1, help="seed of the first hundred runs; each further hundred has the next seed"
    )
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="simpul-model-") as folder, redis_server(Path(folder)) as server:
        for name in options.only or MACHINES:
            hundreds = -(-options.steps // (STEPS_PER_RUN * RUNS_PER_SEED))
            for number in range(options.seed, options.seed + hundreds):
                done = (number - options.seed) * STEPS_PER_RUN * RUNS_PER_SEED
                print(f"\r{name}: {done:,} of {options.steps:,} steps", end="", file=sys.stderr, flush=True)
                try:
                    explore(MACHINES[name], server, examples_max=RUNS_PER_SEED, seed=number)
                except BaseException:
                    again = f"python -m tests.model --only {name} --seed {number} --steps 1"
                    print(f"\n{name} failed; again: {again}", file=sys.stderr)
                    raise
            print(f"\r{name}: {hundreds * STEPS_PER_RUN * RUNS_PER_SEED:,} steps hold", file=sys.stderr)
    return 0


if __name__ == "__main__":
    sys.exit(main())
