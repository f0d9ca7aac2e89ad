"""What the models share: an emptied server, time that both sides pass together, and repeatable examples."""

from typing import Any, NamedTuple

import hypothesis
from hypothesis import HealthCheck, Phase, settings
from hypothesis.stateful import RuleBasedStateMachine, run_state_machine_as_test

from tests.harness.support import RedisServer
from tests.lua.runner import Runner, in_redis

MOMENT_MS = 100_000
"""Times in the models are multiples of this; the real milliseconds of a run never add up to one."""
LEASE_MOMENT_MS = in_redis(MOMENT_MS) + 1
"""What passes in a moment where there are locks: Redis then ends a lease with the moment in which its holder does."""


class Copy(NamedTuple):
    """Everything a replica had, and how far the models' time was then."""

    keys: dict[bytes, tuple[bytes, int]]
    travelled_ms: int


def batch_length(comes_alone: list[bool]) -> int:
    """Number of messages that a consumer gets. `comes_alone` has a value for each of the next messages."""
    return next((at or 1 for at, alone in enumerate(comes_alone) if alone), len(comes_alone))


class World(RuleBasedStateMachine):
    """A model beside a real server. What the model says, the scripts must do."""

    server: RedisServer
    runner: type[Runner] = Runner
    moment_ms = MOMENT_MS
    run: Runner

    def open(self) -> None:
        self.server.kept_client().flushall()
        self.run = self.runner(self.server)
        self.run.keep_ms = MOMENT_MS * 1_000_000
        self.now = 0
        self.travelled_ms = 0

    def pass_moments(self, moments: int, *, linger: bool) -> None:
        # One millisecond more: batches end within the millisecond after their time.
        passed_ms = moments * self.moment_ms + 1
        self.run.pass_time(passed_ms, linger=linger)
        self.travelled_ms += passed_ms
        self.now += moments

    def copy(self) -> Copy:
        redis = self.run.redis
        keys = {key: (redis.dump(key), redis.pttl(key)) for key in redis.keys("*")}
        return Copy(keys, self.travelled_ms)

    def bring_back(self, copy: Copy) -> None:
        """The copy as it is now: what ended since has ended in it, too."""
        redis = self.run.redis
        redis.flushall()
        for key, (value, left_ms) in copy.keys.items():
            redis.restore(key, max(left_ms, 0), value)
        # Also the real time that has gone by, which is much less than this and than a moment.
        self.run.pass_time(self.travelled_ms - copy.travelled_ms + MOMENT_MS // 50)


STEPS_PER_RUN = 40


def explore(
    machine: type[World],
    server: RedisServer,
    *,
    examples_max: int,
    seed: int | None = None,
) -> None:
    """Run that many examples: always the same ones, or those of a seed."""
    bounded = settings(
        max_examples=examples_max,
        stateful_step_count=STEPS_PER_RUN,
        derandomize=seed is None,
        database=None,
        deadline=None,
        phases=[Phase.generate, Phase.shrink],
        suppress_health_check=list(HealthCheck),
    )
    machine_class = type("Machine", (machine,), {"server": server})
    if seed is not None:
        machine_class = hypothesis.seed(seed)(machine_class)
    run_state_machine_as_test(machine_class, settings=bounded)


def is_left(reported_ms: int, moments: int) -> bool:
    """Whether that is the remaining lease, apart from the time that the calls take."""
    return moments * MOMENT_MS - MOMENT_MS // 10 < reported_ms <= moments * MOMENT_MS


def mark(request_id: str, contents: tuple[Any, ...]) -> str:
    """The fingerprint of a request."""
    return repr(contents).replace(" ", "") if request_id else ""
