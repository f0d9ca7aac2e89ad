"""Generates the scenario of a seed. A program is a list of operations, and each has a name that is unique in the seed:

step    runs `body`, then creates `batch` or sends `signal`, and then has its effect. The first executions end as
        `failures` says. A `slow` step outlasts its siblings. `padding` is added to the stored result. With
        `attempts` and `backoff_ms`, it is a step of `retrying`. In TypeScript, it may be one that `ignores_abort`.
        With `timeout_ms`, an attempt hangs instead of failing, in the interpreters that can cancel it
begin   stores a token that identifies the job until it is restarted
sleep   for `ms`
wait    for the signal of its name, or for `any` of several, for at most `ms`. `signals` says when each is sent: `early`
        before the job runs, `racing` when it reaches the wait, `late` when it is suspended there.
        With `queue`, it is a `receive` of that name, and its signal is sent with `send`
lock    runs `body` in the block of the lock `resource`. Around several steps, it `is_semaphore` with one permit,
        because a job may call only one step under an exclusive lock
group   runs `branches` concurrently. `gather` raises the first error and leaves the others running, `task_group`
        cancels them where the language can, and `race` continues after the first branch and ignores all values
children    runs `jobs`, on the second topic if `elsewhere`. It uses `child` if `single`, and may `return_failures`.
            A job may have `options`, and is called `copies` times
on_failure  stores a call of the only one of its `jobs`
catch       runs `body`, and after a stored failure `undo`. Then it raises that failure if `is_saga`, or continues.
            With `any_error` it catches the errors of plain steps instead. Only the Python interpreters have that
"""

import itertools
import random
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from tests.harness.nodes.releases import LATEST

Operation = dict[str, Any]
Program = list[Operation]

RELEASE = LATEST
"""Its workers run beside new ones."""
PYTHON_WORKERS = ("async", "threads", "processes", "async-processes")
FEATURES = frozenset({"group", "pause_in_lock", "batch", "wait_any", "typescript", "full", "sagas"})
_OF_RELEASE = frozenset({"group", "pause_in_lock"})
"""What the workers of 0.5.0 can run. Its TypeScript client would have to be built first."""
_OF_MIXED = frozenset({"typescript"})
"""What the workers of a release and new ones run together."""

STEP = "/step"
"""The request with which a step has its effect. The proxy responds to it."""
_OF_JOB = (STEP, STEP, STEP, "/queue/steps", "/queue/step", "/queue/step")
_SETTLING = ("/queue/suspend", "/queue/ack", "/queue/nack")
_OF_WORKER = ("/queue/consume", "/queue/batch", "/queue/signal", "/lock/acquire", "/lock/release")
OF_SAGAS = {"attempts": "/queue/fail-step", "children": "/queue/children", "on_failure": "/queue/on-failure"}
_ENDLESS_MS = 86_400_000
_STEP_TIMEOUT_MS = 300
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
    "stop_timeout": 0,  # `generate` adds it to fixed seeds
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
    restart: bool = False
    """Whether it is always redriven with `restart`, and not only when a plain redrive cannot help."""
    cancel_at: str | None = None
    """The driver cancels it during this endless sleep, which may be that of a child."""
    ttl: float | None = None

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
    step: str | None = None
    """Only the effect of this step triggers it."""
    target: str | None = None
    """The job of a command, or the version of a deploy."""


@dataclass(frozen=True)
class Scenario:
    seed: int
    jobs: list[Job]
    workers: list[Worker]
    faults: list[Fault]
    outbox: str | None = None
    """The ORM. The first worker runs its relay."""
    outbox_caller_crashes: bool = False
    keep_s: int | None = 3600

    @property
    def lease_s(self) -> float:
        """Of deliveries and locks. It is short where the run has to wait for one to expire, or to be extended."""
        return 1.5 if self.has_fault("kill", "kill_child", "stall", "long_step", "hung_step") else 20.0

    @property
    def time_limit_s(self) -> float | None:
        return 2.0 if self.has_fault("hung_step") else None

    def has_fault(self, *kinds: str) -> bool:
        return any(fault.kind in kinds for fault in self.faults)

    @property
    def has_second_topic(self) -> bool:
        return any("elsewhere" in operation for operation in self.operations())

    def programs(self) -> dict[str, Program]:
        """By the names of their jobs."""
        return {job["name"]: job["program"] for root in self.jobs for job in _family(root.argument)}

    def operations(self) -> Iterator[Operation]:
        return (operation for program in self.programs().values() for operation in walk(program))


def walk(program: Program) -> Iterator[Operation]:
    for operation in program:
        yield operation
        for inner in (operation.get("body", []), operation.get("undo", []), *operation.get("branches", ())):
            yield from walk(inner)


def batch_of(operation: Operation) -> list[dict[str, Any]]:
    """The jobs of the batch that a step creates. The last one is its `then`."""
    return [*batch["members"], batch["then"]] if (batch := operation.get("batch")) else []


def _family(job: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """The job, and all that descend from it: members of batches, children and cleanups."""
    yield job
    for operation in walk(job["program"]):
        for other in (*batch_of(operation), *operation.get("jobs", ())):
            yield from _family(other)


def generate(seed: int, *, on_release: bool = False) -> Scenario:
    """Of eight seeds, one has an old worker beside a new one, and one each outbox. With `on_release`, all are old."""
    is_mixed = not on_release and seed % 8 == 0
    generator = _Generator(seed, _OF_RELEASE if on_release else _OF_MIXED if is_mixed else FEATURES)
    outbox = {3: "django", 6: "django" if on_release else "sqlalchemy"}.get(seed % 8)
    workers = [Worker(kind, on_release) for kind in generator.worker_kinds(outbox)]
    if is_mixed:
        workers[1:] = [Worker(generator.random.choice(PYTHON_WORKERS), is_old=True)]
    jobs = generator.jobs(has_outbox=outbox is not None)
    if not on_release and not is_mixed:
        additions = random.Random(f"additions {seed}")
        for job in jobs:
            _add_queues_and_timeouts(job.program, additions)
    scenario = Scenario(seed, jobs, workers, generator.faults(jobs, workers), outbox, generator.chance(0.3))
    if not on_release and not is_mixed and seed % 5 == 0:
        scenario.faults.append(generator.fault("stop_timeout", generator.random.choice(jobs)))
    if scenario.has_fault("export_import"):
        # An import ends a batch and keeps its `then`. A repeat of the batch would be refused for that taken id.
        for *_, then in filter(None, map(batch_of, scenario.operations())):
            then.pop("id", None)
    if outbox == "django":  # its worker has one queue
        for operation in scenario.operations():
            operation.pop("elsewhere", None)
    return scenario


def _add_queues_and_timeouts(program: Program, choices: random.Random) -> None:
    """Turns some waits into several calls of `receive`, which cannot be inside a step, and limits some attempts."""
    for operation in list(program):
        for inner in [operation["body"]] if operation["op"] in ("lock", "catch") else operation.get("branches", ()):
            _add_queues_and_timeouts(inner, choices)
        name = operation["name"]
        if "attempts" in operation and "body" not in operation and choices.random() < 0.5:
            operation["timeout_ms"] = _STEP_TIMEOUT_MS
        if "ms" not in operation and (when := operation.get("signals", {}).get(name)) and choices.random() < 0.6:
            position = program.index(operation)
            program[position : position + 1] = [
                {"op": "wait", "name": f"{name}-{number}", "queue": name, "signals": {f"{name} #{number}": when}}
                for number in range(1, choices.randint(2, 3) + 1)
            ]


def replay_command(seed: int, release: str | None = None, *, families: bool = False) -> str:
    command = f"python -m tests.job_programs{' --families' * families} --seed {seed}"
    return f"{command} --release {release}" if release else command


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
                jobs.append(self._job(outbox=True))
            elif self.chance(0.15):
                # The second may replace the first, and the third finds one that has been delivered.
                for is_last in (False, False, True):
                    program = self._program(batches=False)
                    jobs.append(Job(self._name("job"), program, "k1", True, after=jobs[-1].name if is_last else after))
            else:
                key = self.random.choice((None, "k1", "k1", "k2"))
                jobs.append(self._job(key=key, after=after))
        return jobs

    def _job(self, **fields: Any) -> Job:
        """One that may be restarted has no batch, whose id would keep its `then` from signalling again."""
        name = self._name("job")
        if not (self._has("sagas") and self.chance(0.5)):
            return Job(name, self._program(), **fields)
        program = [self._on_failure() for _ in range(self.random.choice((0, 0, 1, 2)))]
        program += self._program(batches=False, sagas=True)
        if self.chance(0.2):
            sleep = self._operation("sleep", ms=_ENDLESS_MS)
            program.append(sleep if self.chance(0.5) else self._children([[self._on_failure(), sleep]]))
            program[-1].pop("return_failures", None)  # the job must not complete
            fields["cancel_at"] = sleep["name"]
        return Job(name, program, restart=self.chance(0.3), **fields)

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
            faults.append(self.fault(kind, self.random.choice(jobs)))
        return faults

    def fault(self, kind: str, job: Job) -> Fault:
        paths = {
            "kill_child": (STEP,),
            "long_step": (STEP,),
            "hung_step": (STEP,),
            "stop_timeout": (STEP, STEP, *_OF_JOB),
            "cancel": (*_OF_JOB, *_SETTLING),
            "full": (STEP, "/queue/consume"),
            "lose_response": ("/queue/steps", "/queue/step", "/queue/step", *_SETTLING, *_OF_WORKER),
        }
        path = self.random.choice(paths.get(kind, (*_OF_JOB, *_SETTLING) * 2 + _OF_WORKER))
        target = job.argument
        spawned = [other for other in _family(target) if other["name"].startswith(("child", "cleanup"))]
        if spawned and self.chance(0.3):
            target = self.random.choice(spawned)
        used = {name for operation in walk(target["program"]) for name in (operation["op"], *operation)}
        of_sagas = [OF_SAGAS[name] for name in OF_SAGAS if name in used]
        if of_sagas and paths.get(kind) != (STEP,) and self.chance(0.7):
            path = self.random.choice(of_sagas)
        is_of_job = kind == "cancel" or (path in (*_OF_JOB, *of_sagas) and kind != "full")
        skip = self.random.choice((0, 0, 1)) if is_of_job else self.random.choice((0, 0, 1, 2, 3))
        after_request = kind == "lose_response" or (path != STEP and self.chance(0.5))
        percent = self.random.choice((88, 92, 97, 97, 102)) if kind == "full" else 0
        return Fault(kind, path, target["name"] if is_of_job else None, skip, after_request, percent)

    def _name(self, prefix: str) -> str:
        return f"{prefix}{next(self._numbers)}"

    def _operation(self, kind: str, **fields: Any) -> Operation:
        return {"op": kind, "name": self._name(kind), **{name: value for name, value in fields.items() if value}}

    def _program(
        self, depth: int = 0, *, locks: bool = True, pauses: bool = True, batches: bool = True, sagas: bool = False
    ) -> Program:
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
            "saga": 10 * (sagas and pauses),
        }
        program: Program = []
        inner = {"depth": depth + 1, "locks": locks, "pauses": pauses, "batches": batches, "sagas": sagas}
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
                    program.append(self._lock(self.random.choice("ab"), body))
                case "leaf_lock":
                    program.append(self._operation("lock", resource="c", body=[self._step(is_concurrent=True)]))
                case "group":
                    program.append(self._group(inner))
                case "nested":
                    program.append(self._step(body=self._program(**inner | {"locks": False})))
                case "batch":
                    program += self._fan_out()
                case "saga":
                    program.append(self._saga_operation())
        return program

    def _lock(self, resource: str, body: Program) -> Operation:
        if sum(operation["op"] in ("step", "children") for operation in walk(body)) > 1:
            return self._operation("lock", resource=f"semaphore-{resource}", body=body, is_semaphore=True)
        return self._operation("lock", resource=resource, body=body)

    def _has(self, feature: str) -> bool:
        return feature in self._features

    def _step(self, *, is_concurrent: bool = False, **fields: Any) -> Operation:
        failures = self.random.choices(([], ["fail"], ["fail", "fail"], ["reject"]), (14, 4, 1, 1))[0]
        slow = is_concurrent and not failures and self.chance(0.4)
        return self._operation("step", failures=failures, slow=slow, padding=self.random.choice((0, 0, 1500)), **fields)

    def _saga_operation(self, generation: int = 0) -> Operation:
        if self.chance(0.15):
            return self._on_failure()
        if generation < 2 and self.chance(0.4):
            programs = [
                [self._saga_operation(generation + 1)] * self.chance(0.3) + [self._spawned_step()]
                for _ in range(self.random.choice((1, 1, 2, 3)))
            ]
            operation = self._children(programs)
        else:
            operation = self._retrying()
        if self.chance(0.5):
            return operation
        return self._operation("catch", body=[operation], undo=[self._step()], is_saga=self.chance(0.7))

    def _retrying(self) -> Operation:
        """A backoff above a second suspends the job."""
        attempts, backoff_ms = self.random.choice(((1, 1), (2, 1), (2, 1), (3, 1), (3, 30), (2, 1300)))
        failures = self.random.choice((["fail"], ["fail"], ["fail"] * attempts, ["fail", "reject"], ["reject"]))
        body = [self._step()] * self.chance(0.2)
        return self._operation("step", attempts=attempts, backoff_ms=backoff_ms, failures=failures, body=body)

    def _spawned_step(self) -> Operation:
        return self._step(is_concurrent=True) | ({"failures": ["reject"]} if self.chance(0.15) else {})

    def _children(self, programs: list[Program]) -> Operation:
        """The driver redrives dead children after their parent has got the failure, or at once if `redrive_early`."""
        jobs = [{"name": self._name("child"), "program": program} for program in programs]
        options = {name: self.chance(0.3) for name in ("elsewhere", "return_failures", "redrive_early")}
        return self._operation(
            "children", jobs=jobs, single=len(jobs) == 1 and not options["return_failures"], **options
        )

    def _on_failure(self) -> Operation:
        return self._operation("on_failure", jobs=[{"name": self._name("cleanup"), "program": [self._spawned_step()]}])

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
