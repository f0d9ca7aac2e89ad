"""The names in docs/reference/client.md, from the docstrings of the client, and the commands in
docs/reference/command-line.md, from their `--help` texts."""

import ast
import inspect
import textwrap
from collections.abc import Iterator
from functools import cached_property
from typing import Any

from simpul import error
from simpul.blocking import Batch, Held, Job, Lock, Message, Simpul, Task, Topic
from simpul.blocking.atomic import Atomic
from simpul.blocking.cached import Cached
from simpul.cache.cache_calls import Entry
from simpul.cache.rate_limit import RateLimit, RateLimitsVerdict, RateVerdict
from simpul.queue.failure import Reject, Retry, UnknownTask
from simpul.queue.key_limits import KeyLimits
from simpul.queue.publish_options import JobOptions, PublishOptions
from simpul.queue.publishing import Published
from simpul.queue.redrive import Skipped, SkippedJob
from simpul.queue.rerun import RerunJob
from simpul.queue.schedules import Schedule
from simpul.queue.topic_admin import DeadGroup, DeadGroups, Found, ListedTopic, ListedWorker, Peeked, RunningMessage
from simpul.queue.topic_settings import TopicSettings
from simpul.queue.topic_status import TopicStatus
from simpul.queue.transfer import Exported, Imported
from simpul.sqlalchemy import Outbox
from simpul.steps.running_job import BatchEnd, RunningJob, current_job
from simpul.steps.step_variants import PivotSteps, RetryingSteps
from simpul.steps.storage.journal import Signal
from simpul.tasks.functions import TaskCall
from simpul.tasks.jobs import BatchStatus, JobStatus
from simpul.worker.hooks import around_every_job
from simpul.worker_program.program import run_worker

from tools.generate.commands_page import commands_page
from tools.generate.page_parts import with_parts

_CLASSES: tuple[type[Any], ...] = (
    Simpul,
    Lock,
    Held,
    Topic,
    TopicSettings,
    KeyLimits,
    TopicStatus,
    Published,
    Message,
    Retry,
    Reject,
    UnknownTask,
    Task,
    TaskCall,
    JobOptions,
    Job,
    JobStatus,
    RunningJob,
    RetryingSteps,
    PivotSteps,
    Batch,
    BatchStatus,
    BatchEnd,
    Signal,
    Outbox,
    Atomic,
    Cached,
    Entry,
    RateVerdict,
    RateLimit,
    RateLimitsVerdict,
    Peeked,
    Found,
    DeadGroups,
    DeadGroup,
    Skipped,
    SkippedJob,
    RerunJob,
    ListedTopic,
    ListedWorker,
    RunningMessage,
    Exported,
    Imported,
    Schedule,
    error.SimpulError,
    error.JobFailed,
    error.StepFailed,
    error.JobCancelled,
    error.JobPending,
    error.TimeLimitExceeded,
)
_MADE_BY_USERS = (Simpul, Retry, Reject, Outbox)
_FUNCTIONS = (around_every_job, current_job, run_worker)


def _client_page() -> str:
    functions = [f"### {fn.__name__}\n\n**`{fn.__name__}{_signature(fn)}`**\n\n{_doc(fn)}\n" for fn in _FUNCTIONS]
    return with_parts("docs/reference/client.md", {"names": "\n".join([*map(_about, _CLASSES), *functions])})


def _about(kind: type[Any]) -> str:
    made_by_users = f"**`{kind.__name__}{_signature(kind.__init__)}`**\n\n" if kind in _MADE_BY_USERS else ""
    lines = [f"### {kind.__name__}\n\n{made_by_users}{_doc(kind)}\n\n"]
    described = {name: text for base in reversed(kind.__mro__) for name, text in _attributes(base)}
    if error.SimpulError in kind.__mro__[1:]:
        lines.append("It has the attributes of [SimpulError](#simpulerror).\n\n")
        for name, text in dict(_attributes(error.SimpulError)).items():
            if described[name] in ("", text):
                del described[name]
    lines += [f"* `{name}`{': ' * bool(text)}{text}\n" for name, text in described.items() if name[0] != "_"]
    lines += [
        f"\n**`{name}{_signature(member)}`**\n\n{_doc(member)}\n"
        for base in kind.__mro__
        for name, member in vars(base).items()
        if inspect.isfunction(member) and not name.startswith("_") and not issubclass(base, tuple)
    ]
    return "".join(lines)


def _signature(function: Any) -> str:
    signature = inspect.signature(function)
    shown = [
        param.replace(annotation=inspect.Parameter.empty)
        for name, param in signature.parameters.items()
        if name != "self"
    ]
    return str(signature.replace(parameters=shown, return_annotation=inspect.Signature.empty))


def _doc(described: Any) -> str:
    return inspect.getdoc(described) or ""


def _attributes(kind: type[Any]) -> Iterator[tuple[str, str]]:
    """Public fields and properties, with their descriptions."""
    if not kind.__module__.startswith("simpul"):
        return
    if kind is JobOptions:  # the base of a TypedDict is not in its `__mro__`
        yield from _attributes(PublishOptions)
    tree = ast.parse(textwrap.dedent(inspect.getsource(kind))).body[0]
    assert isinstance(tree, ast.ClassDef)  # noqa: S101 - what a class is made from
    begin = [node.body for node in tree.body if isinstance(node, ast.FunctionDef) and node.name == "__init__"]
    for body, kind_of_name in ((tree.body, ast.Name), *((body, ast.Attribute) for body in begin)):
        for node, following in zip(body, [*body[1:], ast.Pass()], strict=True):
            target = _target(node)
            if isinstance(target, ast.Name | ast.Attribute) and isinstance(target, kind_of_name):
                text = following.value if isinstance(following, ast.Expr) else None
                name = target.id if isinstance(target, ast.Name) else target.attr
                yield name, _line(text.value) if isinstance(text, ast.Constant) else ""
    for name, member in vars(kind).items():
        if isinstance(member, property | cached_property):
            yield name, _line(_doc(member))


def _target(statement: ast.stmt) -> ast.expr | None:
    """The name that a statement sets: `name` in a class, or `self.name` in a method."""
    if isinstance(statement, ast.Assign):
        return statement.targets[0]
    return statement.target if isinstance(statement, ast.AnnAssign) else None


def _line(text: object) -> str:
    return " ".join(str(text).split())


FILES = {"docs/reference/client.md": _client_page, "docs/reference/command-line.md": commands_page}
