"""Refuses tasks that declare different settings for one topic, which can have only one value of each."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any
from weakref import WeakKeyDictionary

from simpul.api_types import TOPIC_DEFAULTS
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
        self._declared: dict[tuple[str, str | None], dict[str, dict[str, str]]] = {}
        """By topic and subscription, and then by setting: the argument that each task declares."""

    def add_topic(self, topic: Source, fields: _Fields) -> None:
        _of_topic_objects[topic] = fields

    def add_task(self, topic: Source, task: str) -> None:
        """Raises ValueError if another task of the topic has declared another value for a setting."""
        fields = _of_topic_objects.get(topic, {})
        own = {setting: _as_argument(setting, fields) for setting, field in FIELDS.items() if field in fields}
        by_setting = self._declared.setdefault((topic.name, topic.subscription), {})
        for setting, argument in own.items():
            # The other tasks agree, so the first stands for all.
            others = (item for item in by_setting.get(setting, {}).items() if item[0] != task)
            other_task, other_argument = next(others, (task, argument))
            if other_argument != argument:
                raise ValueError(
                    f"The tasks of {topic.name!r} share its settings, but {other_task!r} declares {other_argument} and "
                    f"{task!r} declares {argument}. {_advice(setting)}, or declare the same value for both."
                )
        for arguments in by_setting.values():
            arguments.pop(task, None)  # a notebook may define a task again
        for setting, argument in own.items():
            by_setting.setdefault(setting, {})[task] = argument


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
