"""The names that modules had in earlier releases. Pickles name the module of each class, so these names stay."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from importlib import import_module
from importlib.machinery import ModuleSpec
from types import CodeType, ModuleType
from typing import TypeVar

Class = TypeVar("Class", bound=type)

_MOVED = {
    "simpul.aio.background_workers": "simpul.aio.workers",
    "simpul.aio.crew": "simpul.aio.workers",
    "simpul.aio.handler_pool": "simpul.worker.pipeline.handler_pool",
    "simpul.aio.health": "simpul.worker.reporting.health",
    "simpul.aio.heartbeat": "simpul.worker.reporting.heartbeat",
    "simpul.aio.worker": "simpul.worker.worker",
    "simpul.aio.worker_services": "simpul.worker.crew",
    "simpul.batching": "simpul.queue.publishing",
    "simpul.blocking.background_workers": "simpul.blocking.workers",
    "simpul.blocking.crew": "simpul.blocking.workers",
    "simpul.blocking.wire": "simpul.transport.blocking_connection",
    "simpul.cache_calls": "simpul.cache.cache_calls",
    "simpul.common.argument_names": "simpul.common.arguments.argument_names",
    "simpul.common.cancellation": "simpul.common.host.cancellation",
    "simpul.common.copyable_error": "simpul.common.exceptions.copyable_error",
    "simpul.common.decorator_order": "simpul.common.arguments.decorator_order",
    "simpul.common.error_chain": "simpul.common.exceptions.error_chain",
    "simpul.common.exception_groups": "simpul.common.exceptions.exception_groups",
    "simpul.common.frozen_errors": "simpul.common.exceptions.frozen_errors",
    "simpul.common.frozen_program": "simpul.common.host.frozen_program",
    "simpul.common.function_checks": "simpul.common.arguments.function_checks",
    "simpul.common.journal_priority": "simpul.common.output.journal_priority",
    "simpul.common.misread_flags": "simpul.common.arguments.misread_flags",
    "simpul.common.next_iteration": "simpul.common.host.next_iteration",
    "simpul.common.orm_rows": "simpul.common.payload.orm_rows",
    "simpul.common.own_random": "simpul.common.host.own_random",
    "simpul.common.own_threads": "simpul.common.host.own_threads",
    "simpul.common.process_table": "simpul.common.host.process_table",
    "simpul.common.require_list": "simpul.common.arguments.require_list",
    "simpul.common.shell_command": "simpul.common.output.shell_command",
    "simpul.common.spelling": "simpul.common.arguments.spelling",
    "simpul.common.terminal_text": "simpul.common.output.terminal_text",
    "simpul.common.tracebacks": "simpul.common.exceptions.tracebacks",
    "simpul.common.unfit_items": "simpul.common.payload.unfit_items",
    "simpul.common.value_changes": "simpul.common.payload.value_changes",
    "simpul.common.whole_number": "simpul.common.arguments.whole_number",
    "simpul.message": "simpul.queue.failure",
    "simpul.queue.argument_loss": "simpul.tasks.argument_loss",
    "simpul.queue.batching": "simpul.queue.publishing",
    "simpul.queue.execution": "simpul.worker.execution",
    "simpul.queue.flow": "simpul.steps.effects",
    "simpul.queue.hooks": "simpul.worker.hooks",
    "simpul.queue.jobs": "simpul.tasks.jobs",
    "simpul.queue.journal": "simpul.steps.journal",
    "simpul.queue.origin": "simpul.tasks.origin",
    "simpul.queue.pace": "simpul.worker.pipeline.pace",
    "simpul.queue.run": "simpul.steps.run",
    "simpul.queue.running_job": "simpul.steps.running_job",
    "simpul.queue.step_order": "simpul.steps.step_order",
    "simpul.queue.task_schedules": "simpul.worker.task_schedules",
    "simpul.queue.tasks": "simpul.tasks.functions",
    "simpul.queue.worker_options": "simpul.worker.registration",
    "simpul.schedules": "simpul.queue.schedules",
    "simpul.topic_admin": "simpul.queue.topic_admin",
    "simpul.topic_settings": "simpul.queue.topic_settings",
    "simpul.topic_status": "simpul.queue.topic_status",
    "simpul.worker.bulk": "simpul.worker.pipeline.bulk",
    "simpul.worker.burst": "simpul.worker.stopping.burst",
    "simpul.worker.busy_pools": "simpul.worker.pipeline.busy_pools",
    "simpul.worker.child": "simpul.worker_program.child",
    "simpul.worker.delivery": "simpul.worker.pipeline.delivery",
    "simpul.worker.dispatcher": "simpul.worker.pipeline.dispatcher",
    "simpul.worker.duplicate_ids": "simpul.worker.checks.duplicate_ids",
    "simpul.worker.exception_copy": "simpul.worker_program.exception_copy",
    "simpul.worker.fetcher": "simpul.worker.pipeline.fetcher",
    "simpul.worker.flask_context": "simpul.worker.checks.flask_context",
    "simpul.worker.frames": "simpul.worker_program.frames",
    "simpul.worker.guardian": "simpul.worker_program.guardian",
    "simpul.worker.handler_pool": "simpul.worker.pipeline.handler_pool",
    "simpul.worker.health": "simpul.worker.reporting.health",
    "simpul.worker.heartbeat": "simpul.worker.reporting.heartbeat",
    "simpul.worker.job_log": "simpul.worker.reporting.job_log",
    "simpul.worker.job_processes": "simpul.worker.stopping.job_processes",
    "simpul.worker.leases": "simpul.worker.pipeline.leases",
    "simpul.worker.loading": "simpul.worker_program.loading",
    "simpul.worker.log_setup": "simpul.worker_program.log_setup",
    "simpul.worker.pace": "simpul.worker.pipeline.pace",
    "simpul.worker.processes": "simpul.worker_program.processes",
    "simpul.worker.program": "simpul.worker_program.program",
    "simpul.worker.settler": "simpul.worker.pipeline.settler",
    "simpul.worker.start_checks": "simpul.worker.checks.start_checks",
    "simpul.worker.stop_options": "simpul.worker.stopping.stop_options",
    "simpul.worker.stop_timeout": "simpul.worker.stopping.stop_timeout",
    "simpul.worker.task_reports": "simpul.worker.reporting.task_reports",
    "simpul.worker.temporary_subscription": "simpul.worker.pipeline.temporary_subscription",
}


def pickled_by_former_name(kind: Class) -> Class:
    """Makes pickles of a moved class name its former module, so that 0.6.0 loads them during a deploy."""
    module = sys.modules[kind.__module__]
    first_line = vars(kind).get("__firstlineno__")
    (kind.__module__,) = (former for former, name in _MOVED.items() if name == module.__name__)
    if first_line is not None:  # `inspect.getsource` needs it since Python 3.13, and the assignment has deleted it
        kind.__firstlineno__ = first_line  # type: ignore[attr-defined]
    # Annotations are resolved in the module of that name. Importing it here could deadlock with another thread.
    package, _, name = kind.__module__.rpartition(".")
    setattr(import_module(package), name, module)
    sys.modules[kind.__module__] = module
    return kind


class FormerModules:
    """A finder and loader for `sys.meta_path`. It imports a module by its former name."""

    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        return ModuleSpec(name, self) if name in _MOVED else None  # type: ignore[arg-type] # the ABC is slow to import

    def create_module(self, spec: ModuleSpec) -> None:
        """Python makes an empty module."""

    def exec_module(self, module: ModuleType) -> None:
        sys.modules[module.__name__] = import_module(_MOVED[module.__name__])

    def get_code(self, name: str) -> CodeType:
        """For `python -m`: a worker that keeps running during an upgrade starts its children by the former name."""
        return compile(f"import runpy; runpy.run_module({_MOVED[name]!r}, run_name='__main__')", name, "exec")
