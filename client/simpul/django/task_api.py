"""Django's task API exists twice: as `django.tasks` in Django 6, and as the package django-tasks.

A project may use both at once. Each has its own signals, exceptions and instances of the backends in TASKS.
"""

from __future__ import annotations

import sys
import traceback
from functools import cache
from importlib import import_module
from typing import Any

import django
import msgspec

from simpul.common.payload.values import outer_classes

_BUILT_IN, _BACKPORT = "django.tasks", "django_tasks"


class TaskApi:
    """The names of one of the two packages."""

    def __init__(self, package: str) -> None:
        try:
            self.task_backends: Any = import_module(package).task_backends
        except ModuleNotFoundError as error:
            raise ModuleNotFoundError(
                f"Django {django.get_version()} has no tasks. Install the package django-tasks, or Django 6.",
                name=error.name,
            ) from error
        self.base: Any = import_module(f"{package}.base")
        self.exceptions: Any = import_module(f"{package}.exceptions")
        self.signals: Any = import_module(f"{package}.signals")
        self.BaseTaskBackend: Any = import_module(f"{package}.backends.base").BaseTaskBackend
        utils = import_module("django.utils.json" if package == _BUILT_IN else f"{package}.utils")
        self._normalize_json: Any = utils.normalize_json

    def normalize_json(self, value: Any) -> Any:
        """Copies the value as Django's function of this name does, but plain JSON without recursion in Python."""
        if outer_classes(value) <= {dict, list}:
            return msgspec.to_builtins(value)
        return self._normalize_json(value)


_api = cache(TaskApi)


def default_api() -> TaskApi:
    """Django's own API if it has one. Raises ModuleNotFoundError if neither package is installed."""
    return _api(_BUILT_IN if django.VERSION >= (6,) else _BACKPORT)


def calling_api() -> TaskApi:
    """The API that is creating a backend right now. It passes no argument that identifies it."""
    for frame, _ in traceback.walk_stack(sys._getframe()):
        if (module := frame.f_globals.get("__name__")) in (_BUILT_IN, _BACKPORT):
            return _api(module)
    return default_api()


def api_of(task: object) -> TaskApi | None:
    """The API whose decorator has made this task; None for any other object."""
    loaded = (_api(package) for package in (_BUILT_IN, _BACKPORT) if package in sys.modules)
    return next((api for api in loaded if isinstance(task, api.base.Task)), None)


def __getattr__(name: str) -> Any:
    """The names of the default API are also names of this module."""
    if name not in ("BaseTaskBackend", "base", "exceptions", "signals", "task_backends"):
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return getattr(default_api(), name)
