"""Generates the families of a seed.

A job that has cleanups stores one before any effect or child, so all its descendants are in its saga. No family can
deadlock by its own fault: each level has its own ordering keys, and no job of the second topic calls the first.
"""

import itertools
import random
from dataclasses import dataclass, field
from typing import Any

from tests.harness.nodes.releases import LATEST
from tests.job_programs.scenario import OF_SAGAS, STEP, Fault, Job, Operation, Program, Scenario, Worker, walk

RELEASE = LATEST
"""Its workers run on new nodes."""
TTL_S = 2.0
WORKERS = ("threads", "typescript", "async", "threads", "typescript", "processes", "async")
CONDITIONS = ("plain", "time_limit", "max_length", "deploy", "faults", "wide", "old_workers", "move")
"""Seeds cycle through both, so 56 of them have every pair."""
DEPLOYS = ("renamed_task", "new_argument", "new_result_field")
_LEVELS = ("order", "child", "grandchild")
_WIDE_COPIES = 1000
"""More children than a node cancels at once."""


@dataclass(frozen=True)
class DeadLetterPlan:
    """What the operator does, one command each time that the job is found dead. After the last, it is purged."""

    commands: tuple[str, ...]
    is_early: bool
    """Whether the first command comes at once. All others wait until the topics have only dead letters."""
    rank: float
    """Orders the dead letters of a family."""


@dataclass(frozen=True)
class FamilyScenario(Scenario):
    topic_settings: dict[str, int] = field(default_factory=lambda: {"max_deliveries": 3})
    plans: dict[str, DeadLetterPlan] = field(default_factory=dict)
    """By the name of the job."""


@dataclass
class _Member:
    name: str
    ancestors: list["_Member"]
    options: dict[str, Any] = field(default_factory=dict)
    program: Program = field(default_factory=list)
    cleanups: list[dict[str, Any]] = field(default_factory=list)

    @property
    def steps(self) -> list[Operation]:
        return [operation for operation in walk(self.program) if operation["op"] == "step"]


def family_of(name: str) -> str:
    """The names of jobs and operations begin with the letter of their family."""
    return name[0]


def generate(seed: int, *, on_release: bool = False) -> FamilyScenario:
    condition, kind = CONDITIONS[seed % len(CONDITIONS)], WORKERS[seed % len(WORKERS)]
    is_old = on_release or condition == "old_workers"
    if is_old and kind == "typescript":  # the client of a release would have to be built first
        kind = "threads"
    generator = _Generator(seed, condition)
    # Beside a wide family, other orders would delay its cleanup until all children are cancelled.
    jobs = [generator.family(letter) for letter in ("a" if condition == "wide" else "abcd")]
    workers = [Worker(kind, is_old)]
    if generator.chance(0.2):
        workers.append(Worker(generator.random.choice(("async", "threads")), on_release))
    settings = {"max_deliveries": 1 if condition == "time_limit" else 3}
    if condition == "max_length":
        settings["max_length"] = len(jobs)
    keep_s = generator.random.choice((None, 3600))
    return FamilyScenario(
        seed, jobs, workers, generator.faults, keep_s=keep_s, topic_settings=settings, plans=generator.plans
    )


class _Generator:
    def __init__(self, seed: int, condition: str) -> None:
        self.random = random.Random(seed)
        self.faults: list[Fault] = []
        self.plans: dict[str, DeadLetterPlan] = {}
        self._condition = condition
        self._numbers = itertools.count(1)
        self._letter = ""
        self._members: list[_Member] = []
        """Of the family that is being generated. The first is its order."""

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def family(self, letter: str) -> Job:
        self._letter, self._members = letter, []
        if self._condition == "wide":
            return self._wide_family()
        order = self._member([])
        for _ in range(self.random.choice((1, 1, 2))):
            self._add_failure()
        self._add_faults()
        return Job(order.name, order.program, **order.options)

    # -- programs

    def _name(self, kind: str) -> str:
        return f"{self._letter}-{kind}{next(self._numbers)}"

    def _operation(self, kind: str, **fields: Any) -> Operation:
        return {"op": kind, "name": self._name(kind), **{name: value for name, value in fields.items() if value}}

    def _step(self, effect: str = "reserve", **fields: Any) -> Operation:
        return self._operation("step", name=self._name(effect), ignores_abort=self.chance(0.7), **fields)

    def _new_member(self, ancestors: list[_Member]) -> _Member:
        member = _Member(self._name(_LEVELS[len(ancestors)]), ancestors, program=[self._operation("begin")])
        self._members.append(member)
        self._plan(member.name, is_early=self.chance(0.4))
        return member

    def _member(self, ancestors: list[_Member]) -> _Member:
        member, level = self._new_member(ancestors), len(ancestors)
        if self.chance(0.3):
            member.options["key"] = f"{_LEVELS[level]}-key"
        if self.chance((0.9, 0.6, 0.5)[level]):
            member.program += [self._on_failure(member) for _ in range(self.random.choice((1, 1, 2)))]
        member.program.append(self._work())
        if self.chance((1, 0.6, 0)[level]):
            member.program += [self._call(member), self._step("ship")]
        return member

    def _work(self) -> Operation:
        shape = self.random.choice(("single", "single", "single", "nested", "gather", "race"))
        if shape == "single":
            return self._step()
        if shape == "nested":
            return self._step(body=[self._step()])
        return self._operation("group", how=shape, branches=[[self._step(slow=True)], [self._step()]])

    def _on_failure(self, member: _Member) -> Operation:
        step = self._step("release", slow=self.chance(0.5), failures=["reject"] * self.chance(0.25))
        cleanup: dict[str, Any] = {"name": self._name("cleanup"), "program": [step]}
        self._plan(cleanup["name"], is_early=self.chance(0.2))
        parent_key = member.ancestors[-1].options.get("key") if member.ancestors else None
        if parent_key and "key" not in member.options and self.chance(0.4):
            cleanup["options"] = {"key": parent_key}
            self._plan(member.name, is_early=False)  # a restart would wait for that key, and the parent for the restart
        member.cleanups.append(cleanup)
        return self._operation("on_failure", name=cleanup["name"], jobs=[cleanup])

    def _call(self, parent: _Member) -> Operation:
        shape = self.random.choice(("await", "await", "await", "timeout", "fallback"))
        children = [self._member([*parent.ancestors, parent]) for _ in range(self.random.choice((1, 1, 2)))]
        if shape == "timeout":
            self._during(children[0].steps[0], "linger")
            branches = [[self._children(children)], [self._operation("sleep", ms=100)]]
            return self._operation("group", how="race", branches=branches)
        if shape == "fallback":
            children[0].steps[-1]["failures"] = ["reject"]
            second = self._member([*parent.ancestors, parent])
            return self._operation("catch", body=[self._children(children)], undo=[self._children([second])])
        return self._children(children, return_failures=self.chance(0.2))

    def _children(self, children: list[_Member], **fields: Any) -> Operation:
        jobs = [{"name": child.name, "program": child.program, "options": child.options} for child in children]
        # A move takes one topic, and only the parents' own topic can be filled by them.
        elsewhere = self.chance({"move": 0, "max_length": 0.1}.get(self._condition, 0.4))
        return self._operation("children", jobs=jobs, elsewhere=elsewhere, **fields)

    def _wide_family(self) -> Job:
        order = self._new_member([])
        child = self._new_member([order])
        child.program += [self._step(slow=True), self._step("ship"), self._operation("sleep", ms=3_600_000)]
        # In the order's own topic, its cleanup would be last in the queue anyway.
        order.program += [self._on_failure(order), self._children([child], copies=_WIDE_COPIES) | {"elsewhere": True}]
        self._during(child.steps[-1], "cancel", order.name)
        return Job(order.name, order.program)

    # -- what goes wrong

    def _plan(self, name: str, *, is_early: bool) -> None:
        choices = (("redrive", "restart", "restart"), ("restart", "restart"), ("redrive",), ("cancel",), ("purge",))
        (commands,) = self.random.choices(choices, (5, 5, 2, 1, 1))
        self.plans[name] = DeadLetterPlan(commands, is_early, self.random.random())

    def _during(self, step: Operation, kind: str, target: str | None = None) -> None:
        self.faults.append(Fault(kind, STEP, None, 0, after_request=False, step=step["name"], target=target))

    def _add_failure(self) -> None:
        """A job ends early, mostly while one of its descendants has an effect."""
        member = self.random.choice(self._members[1:])
        step, target = self.random.choice(member.steps), self.random.choice([*member.ancestors * 3, member])
        (kind,) = self.random.choices(("cancel", "expire", "purge", "reject", "reject_late"), (5, 2, 1, 3, 3))
        if kind == "reject":
            step["failures"] = self.random.choice((["reject"], ["fail"] * 3))
            return
        if kind == "reject_late":
            target.steps[-1]["failures"] = ["reject"]
            return
        if kind == "expire":
            target.options["ttl"] = TTL_S
        self._during(step, kind, target.name)
        if target.cleanups and self.chance(0.4):
            self._during(step, self.random.choice(("cancel", "purge", "kick")), target.cleanups[-1]["name"])
        if self._condition == "move" and self.chance(0.5):
            self._during(step, "export_import")
        self._during(step, "linger")

    def _add_faults(self) -> None:
        member = self.random.choice(self._members)
        if self._condition == "time_limit":
            steps = member.steps * 2 + [cleanup["program"][0] for cleanup in member.cleanups]
            self._during(step := self.random.choice(steps), "hung_step")
            self._during(step, "linger")
        elif self._condition == "deploy" and self._letter == "a":
            self._during(self._members[1].steps[0], "deploy", self.random.choice(DEPLOYS))
        elif self._condition == "faults":
            kind = self.random.choice(("kill", "stop", "lose_response", "lose_response"))
            paths = (OF_SAGAS["children"], OF_SAGAS["on_failure"], "/queue/suspend", "/queue/bury", "/queue/ack")
            self.faults.append(Fault(kind, self.random.choice(paths), None, self.random.randrange(6), True))
