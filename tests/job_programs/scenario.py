"""Generates the scenario of a seed. A program is a list of operations, and each has a name that is unique in the seed:

step    runs `body`, then creates `batch` or sends `signal`, and then has its effect. The first executions end as
        `failures` says. A `slow` step outlasts its siblings. `padding` is added to the stored result
sleep   for `ms`
wait    for the signal of its name, or for `any` of several, for at most `ms`. `signals` says when each is sent: `early`
        before the job runs, `racing` when it reaches the wait, `late` when it is suspended there
lock    runs `body` in the block of the lock `resource`
group   runs `branches` concurrently. `gather` raises the first error and leaves the others running, `task_group`
        cancels them where the language can, and `race` continues after the first branch and ignores all values
"""

import itertools
import random
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

Operation = dict[str, Any]
Program = list[Operation]

RELEASE = "3c2a413c"
"""0.5.0, whose workers run beside new ones."""
PYTHON_WORKERS = ("async", "threads", "processes", "async-processes")
FEATURES = frozenset({"group", "pause_in_lock", "batch", "wait_any", "typescript", "full"})
_OF_RELEASE = frozenset({"group", "pause_in_lock"})
"""What the workers of 0.5.0 can run. Its TypeScript client would have to be built first."""
_OF_MIXED = frozenset({"typescript"})
"""What avoids the known bugs of 0.5.0, so that its workers and new ones must pass together."""

STEP = "/step"
"""The request with which a step has its effect. The proxy responds to it."""
_OF_JOB = (STEP, STEP, STEP, "/queue/steps", "/queue/step", "/queue/step")
_SETTLING = ("/queue/suspend", "/queue/ack", "/queue/nack")
_OF_WORKER = ("/queue/consume", "/queue/batch", "/queue/signal", "/lock/acquire", "/lock/release")
FAULTS = {
    "kill": 3,
    "kill_child": 2,
    "stop": 1,
    "stall": 1,
    "long_step": 1,
    "hung_step": 1,
    "lose_response": 4,
    "cancel": 2,
    "export_import": 2,
    "flush": 2,
    "full": 2,
}
"""With their weights. Each is a method of `Trial`, except those that the proxy injects: a lost response, a step that
outlasts its lease, and one that outlasts the time limit."""


@dataclass(frozen=True)
class Job:
    name: str
    program: Program
    key: str | None = None
    coalesce: bool = False
    outbox: bool = False
    after: str | None = None
    """It is enqueued once the job of this name has begun."""

    @property
    def argument(self) -> dict[str, Any]:
        return {"name": self.name, "program": self.program}


@dataclass(frozen=True)
class Worker:
    kind: str
    is_old: bool = False
    """Whether it runs the client of a release."""


@dataclass(frozen=True)
class Fault:
    """It strikes at a request to `path` by a run of `job`, or by anybody, after `skip` such requests."""

    kind: str
    path: str
    job: str | None
    skip: int
    after_request: bool
    """Whether the node has executed the request by then."""
    percent: int = 0
    """How full Redis becomes."""


@dataclass(frozen=True)
class Scenario:
    seed: int
    jobs: list[Job]
    workers: list[Worker]
    faults: list[Fault]
    outbox: str | None = None
    """The ORM. The first worker runs its relay."""
    outbox_caller_crashes: bool = False

    @property
    def lease_s(self) -> float:
        """Of deliveries and locks. It is short where the run has to wait for one to expire, or to be extended."""
        return 1.5 if self.has_fault("kill", "kill_child", "stall", "long_step", "hung_step") else 20.0

    @property
    def time_limit_s(self) -> float | None:
        return 2.0 if self.has_fault("hung_step") else None

    def has_fault(self, *kinds: str) -> bool:
        return any(fault.kind in kinds for fault in self.faults)

    def operations(self) -> Iterator[Operation]:
        """Those of the members of batches, too."""
        for job in self.jobs:
            for operation in walk(job.program):
                yield operation
                for child in children_of(operation):
                    yield from child["program"]


def walk(program: Program) -> Iterator[Operation]:
    for operation in program:
        yield operation
        for inner in (operation.get("body", []), *operation.get("branches", ())):
            yield from walk(inner)


def children_of(operation: Operation) -> list[dict[str, Any]]:
    """The jobs of the batch that a step creates. The last one is its `then`."""
    return [*batch["members"], batch["then"]] if (batch := operation.get("batch")) else []


def generate(seed: int, *, on_release: bool = False) -> Scenario:
    """Of eight seeds, one has an old worker beside a new one, and one each outbox. With `on_release`, all are old."""
    is_mixed = not on_release and seed % 8 == 0
    generator = _Generator(seed, _OF_RELEASE if on_release else _OF_MIXED if is_mixed else FEATURES)
    outbox = {3: "django", 6: "django" if on_release else "sqlalchemy"}.get(seed % 8)
    workers = [Worker(kind, on_release) for kind in generator.worker_kinds(outbox)]
    if is_mixed:
        workers[1:] = [Worker(generator.random.choice(PYTHON_WORKERS), is_old=True)]
    jobs = generator.jobs(has_outbox=outbox is not None)
    scenario = Scenario(seed, jobs, workers, generator.faults(jobs, workers), outbox, generator.chance(0.3))
    if scenario.has_fault("export_import"):
        # An import ends a batch and keeps its `then`. A repeat of the batch would be refused for that taken id.
        for *_, then in filter(None, map(children_of, scenario.operations())):
            then.pop("id", None)
    return scenario


def replay_command(seed: int, release: str | None = None) -> str:
    return f"python -m tests.job_programs --seed {seed}" + (f" --release {release}" if release else "")


class _Generator:
    def __init__(self, seed: int, features: frozenset[str]) -> None:
        self.random = random.Random(seed)
        self._features = features
        self._numbers = itertools.count(1)

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def worker_kinds(self, outbox: str | None) -> list[str]:
        kinds = (*PYTHON_WORKERS, "async", *["typescript"] * 3 * self._has("typescript"))
        first = {"django": ("django", "django", "django-processes"), "sqlalchemy": PYTHON_WORKERS, None: kinds}[outbox]
        return [self.random.choice(first), *self.random.choices(kinds, k=self.random.choice((0, 0, 1)))]

    def jobs(self, *, has_outbox: bool) -> list[Job]:
        jobs: list[Job] = []
        for _ in range(self.random.randint(4, 7)):
            after = self.random.choice(jobs).name if jobs and self.chance(0.25) else None
            if has_outbox and self.chance(0.6):
                jobs.append(Job(self._name("job"), self._program(), outbox=True))
            elif self.chance(0.15):
                # The second may replace the first, and the third finds one that has been delivered.
                for is_last in (False, False, True):
                    program = self._program(batches=False)
                    jobs.append(Job(self._name("job"), program, "k1", True, after=jobs[-1].name if is_last else after))
            else:
                key = self.random.choice((None, "k1", "k1", "k2"))
                jobs.append(Job(self._name("job"), self._program(), key, after=after))
        return jobs

    def faults(self, jobs: list[Job], workers: list[Worker]) -> list[Fault]:
        weights = dict(FAULTS)
        weights["full"] *= self._has("full")
        weights["kill_child"] *= any(worker.kind.endswith("processes") for worker in workers)
        weights["flush"] *= 5 if any(job.outbox for job in jobs) else 1
        faults = []
        for _ in range(self.random.choice((0, 1, 2, 3, 3, 4, 4, 5))):
            (kind,) = self.random.choices(list(weights), list(weights.values()))
            if kind in ("flush", "full", "stall", "hung_step"):  # these take long
                weights[kind] = 0
            faults.append(self._fault(kind, self.random.choice(jobs)))
        return faults

    def _fault(self, kind: str, job: Job) -> Fault:
        paths = {
            "kill_child": (STEP,),
            "long_step": (STEP,),
            "hung_step": (STEP,),
            "cancel": (*_OF_JOB, *_SETTLING),
            "full": (STEP, "/queue/consume"),
            "lose_response": ("/queue/steps", "/queue/step", "/queue/step", *_SETTLING, *_OF_WORKER),
        }
        path = self.random.choice(paths.get(kind, (*_OF_JOB, *_SETTLING) * 2 + _OF_WORKER))
        is_of_job = kind == "cancel" or (path in _OF_JOB and kind != "full")
        skip = self.random.choice((0, 0, 1)) if is_of_job else self.random.choice((0, 0, 1, 2, 3))
        after_request = kind == "lose_response" or (path != STEP and self.chance(0.5))
        percent = self.random.choice((88, 92, 97, 97, 102)) if kind == "full" else 0
        return Fault(kind, path, job.name if is_of_job else None, skip, after_request, percent)

    def _name(self, prefix: str) -> str:
        return f"{prefix}{next(self._numbers)}"

    def _operation(self, kind: str, **fields: Any) -> Operation:
        return {"op": kind, "name": self._name(kind), **{name: value for name, value in fields.items() if value}}

    def _program(self, depth: int = 0, *, locks: bool = True, pauses: bool = True, batches: bool = True) -> Program:
        """Inside a lock or a step only one lock is taken, around a single step. So no program deadlocks."""
        weights = {
            "step": 6,
            "sleep": 1.5 * pauses,
            "wait": 2 * pauses,
            "lock": 2 * (locks and depth < 2),
            "leaf_lock": 0.7 * (not locks),
            "group": (5, 1, 0)[min(depth, 2)] * self._has("group"),
            "nested": 1 * (depth < 2),
            "batch": 0.7 * (batches and pauses and depth < 2 and self._has("batch")),
        }
        program: Program = []
        inner = {"depth": depth + 1, "locks": locks, "pauses": pauses, "batches": batches}
        length = self.random.randint(1, 2 if depth else 3)
        for kind in self.random.choices(list(weights), list(weights.values()), k=length):
            match kind:
                case "step":
                    program.append(self._step(is_concurrent=depth > 0))
                case "sleep":
                    program.append(self._operation("sleep", ms=self.random.choice((1, 20, 100))))
                case "wait":
                    program.append(self._wait())
                case "lock":
                    body = self._program(**inner | {"locks": False, "pauses": pauses and self._has("pause_in_lock")})
                    program.append(self._operation("lock", resource=self.random.choice("ab"), body=body))
                case "leaf_lock":
                    program.append(self._operation("lock", resource="c", body=[self._step(is_concurrent=True)]))
                case "group":
                    program.append(self._group(inner))
                case "nested":
                    program.append(self._step(body=self._program(**inner | {"locks": False})))
                case "batch":
                    program += self._fan_out()
        return program

    def _has(self, feature: str) -> bool:
        return feature in self._features

    def _step(self, *, is_concurrent: bool = False, **fields: Any) -> Operation:
        failures = self.random.choices(([], ["fail"], ["fail", "fail"], ["reject"]), (14, 4, 1, 1))[0]
        slow = is_concurrent and not failures and self.chance(0.4)
        return self._operation("step", failures=failures, slow=slow, padding=self.random.choice((0, 0, 1500)), **fields)

    def _wait(self) -> Operation:
        ms = self.random.choice((None, None, None, 50))
        wait = self._operation("wait", ms=ms)
        names = [wait["name"]]
        if self._has("wait_any") and self.chance(0.4):
            names = wait["any"] = [f"{wait['name']}{letter}" for letter in "abc"]
        sent = self.random.sample(names, self.random.randint(0 if ms else 1, len(names)))
        return wait | {"signals": {name: self.random.choice(("early", "racing", "late")) for name in sent}}

    def _group(self, inner: dict[str, Any]) -> Operation:
        how = self.random.choice(("gather", "gather", "gather", "task_group", "race"))
        if how == "race":
            branches = [[self._operation("step", slow=slow)] for slow in self.random.sample((True, False), 2)]
        else:
            branches = [self._program(**inner) for _ in range(self.random.randint(2, 3))]
        return self._operation("group", how=how, branches=branches)

    def _fan_out(self) -> Program:
        """A step creates a batch, and the job waits for a signal from its `then`."""
        wait = self._operation("wait") | {"signals": {}}
        members = [{"name": self._name("member"), "program": [self._step()]} for _ in range(self.random.randint(1, 3))]
        then = {"name": self._name("then"), "program": [self._step(signal=wait["name"])]}
        if self.chance(0.5):
            for child in (*members, then):
                child["id"] = child["name"]
        return [self._step(batch={"members": members, "then": then}), wait]
