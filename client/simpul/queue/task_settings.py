"""Warns of tasks that declare different settings for one topic, which can have only one value of each."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any
from weakref import WeakKeyDictionary

from simpul.api_types import TOPIC_DEFAULTS
from simpul.common.warn_once import warn_once
from simpul.queue.message import Source
from simpul.queue.task_retries import TaskRetries
from simpul.queue.topic_settings import FIELDS

_Fields = Mapping[str, Any]
"""Settings in the form of a request."""
_of_topic_objects: WeakKeyDictionary[Source, _Fields] = WeakKeyDictionary()
"""Kept outside the client, which must stay picklable."""


class TaskSettings:
    """A task declares the settings with which its topic object was made. Other declarations may be meant to override
    them, for example in a test."""

    def __init__(self) -> None:
        self._declared: dict[tuple[str, str | None, str], dict[str, str]] = {}
        """By topic, subscription and setting: the argument that each task declares."""

    def add_topic(self, topic: Source, fields: _Fields) -> None:
        _of_topic_objects[topic] = fields

    def add_task(self, topic: Source, task: str, in_force: _Fields) -> None:
        fields = _of_topic_objects.get(topic, {})
        for setting, field in FIELDS.items():
            subject = topic.name, topic.subscription, setting
            self._declared.get(subject, {}).pop(task, None)  # a notebook may define a task again
            if field not in fields:
                continue
            arguments = self._declared.setdefault(subject, {})
            argument = arguments[task] = _as_argument(setting, fields)
            # All tasks agree until the only warning is logged, so the first stands for the others.
            first_task, first_argument = next(iter(arguments.items()))
            if argument != first_argument:
                warn_once(
                    subject,
                    "The tasks of %r share its settings, so all get %s, although %r declares %s and %r declares %s. "
                    "%s, or declare the same value for both.",
                    topic.name,
                    _as_argument(setting, in_force),
                    first_task,
                    first_argument,
                    task,
                    argument,
                    _advice(setting),
                )


def _advice(setting: str) -> str:
    if FIELDS[setting] in TaskRetries._fields:
        return f"Pass it to the task, as in task(topic, {setting}=...)"
    return "Give one of them a second topic, with another name"


def _as_argument(setting: str, fields: _Fields) -> str:
    """A setting as a program writes it, with its default in place of None."""
    field = FIELDS[setting]
    value: Any = TOPIC_DEFAULTS.get(field) if fields[field] is None else fields[field]
    if value is not None and field.endswith("_ms"):
        return f"{setting}={value / 1000:.15g}"
    return f"{setting}={value!r}"
