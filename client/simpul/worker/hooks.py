"""Functions of the program that run before each publish and around each job."""

from __future__ import annotations

import inspect
from collections.abc import Callable, Mapping
from contextlib import AbstractAsyncContextManager, AbstractContextManager
from typing import TYPE_CHECKING, Any, TypeVar

from simpul.common.arguments.decorator_order import registered_by
from simpul.common.arguments.function_checks import finished, has_yield

if TYPE_CHECKING:
    from simpul.steps.running_job import RunningJob

PublishHook = TypeVar("PublishHook", bound=Callable[[str, dict[str, str]], None])
JobHook = TypeVar("JobHook", bound="Callable[[RunningJob], AbstractContextManager[Any]]")
AsyncJobHook = TypeVar(
    "AsyncJobHook", bound="Callable[[RunningJob], AbstractContextManager[Any] | AbstractAsyncContextManager[Any]]"
)


class Hooks:
    """The hooks of one client, in the order of their registration. A hook that is registered twice runs once."""

    def __init__(self) -> None:
        self._before_publish: list[Callable[..., Any]] = []
        self._around_job: list[Callable[..., Any]] = []

    def add_before_publish(self, hook: Callable[..., Any]) -> None:
        _require_callable("before_publish", hook)
        if inspect.iscoroutinefunction(hook) or has_yield(hook):
            raise TypeError(f"before_publish: {hook!r} would never run. Use a plain function, without async or yield")
        if hook not in self._before_publish:
            self._before_publish.append(registered_by("before_publish", hook))

    def add_around_job(self, hook: Callable[..., Any]) -> None:
        _require_callable("around_job", hook)
        if inspect.iscoroutinefunction(hook) or has_yield(hook):
            raise TypeError(
                f"around_job: {hook!r} does not return a context manager. Put @contextmanager or "
                "@asynccontextmanager below @around_job, and yield where the job runs"
            )
        if hook not in self._around_job:
            self._around_job.append(registered_by("around_job", hook))

    def publish_headers(self, topic: str, headers: Mapping[str, str] | None) -> Mapping[str, str] | None:
        """The headers of one message after all hooks have run. The caller's mapping is not changed."""
        if not self._before_publish:
            return headers
        changed = dict(headers or {})
        for hook in self._before_publish:
            finished(hook, hook(topic, changed))
        return changed or None

    @property
    def before_publish(self) -> list[Callable[..., Any]]:
        return self._before_publish

    @property
    def around_job(self) -> list[Callable[..., Any]]:
        """The hooks for a job of this client, the outermost first."""
        return _process_hooks._around_job + self._around_job


_process_hooks = Hooks()


def around_every_job(hook: JobHook) -> JobHook:
    """Like `Simpul.around_job`, but for all clients of this process, outside their own hooks. It is meant for
    frameworks, which do not know the clients of a program.
    """
    _process_hooks.add_around_job(hook)
    return registered_by("around_every_job", hook)


def _require_callable(decorator: str, hook: object) -> None:
    if not callable(hook):
        raise TypeError(f"{decorator}: {hook!r} is not a function")
