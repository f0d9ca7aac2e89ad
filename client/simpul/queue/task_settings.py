"""Warns of tasks that declare different settings for one topic, which can have only one value of each."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any
from weakref import WeakKeyDictionary

from simpul.api_types import TOPIC_DEFAULTS
from simpul.common.warn_once import warn_once
from simpul.queue.message import Source
from simpul.queue.topic_settings import FIELDS

_Fields = Mapping[str, Any]
"""Settings in the form of a request."""
_of_topic_objects: WeakKeyDictionary[Source, _Fields] = WeakKeyDictionary()
"""Kept outside the client, which must stay picklable."""


class TaskSettings:
    """A task declares the settings with which its topic object was made. Other declarations may be meant to override
    them, for example in a test."""

    def __init__(self) -> None:
        self._of_tasks: dict[tuple[str, str | None], dict[str, _Fields]] = {}
        """By topic and subscription, and then by task."""

    def add_topic(self, topic: Source, fields: _Fields) -> None:
        _of_topic_objects[topic] = fields

    def add_task(self, topic: Source, task: str, in_force: _Fields) -> None:
        fields = _of_topic_objects.get(topic, {})
        tasks = self._of_tasks.setdefault((topic.name, topic.subscription), {})
        tasks[task] = fields
        for other_task, other_fields in tasks.items():
            for setting in _conflicts(fields, other_fields):
                warn_once(
                    (topic.name, topic.subscription, setting),
                    "The tasks of %r share its settings, so all get %s, although %r declares %s and %r declares %s. "
                    "Give one of them a second topic, with another name.",
                    topic.name,
                    _as_argument(setting, in_force),
                    other_task,
                    _as_argument(setting, other_fields),
                    task,
                    _as_argument(setting, fields),
                )


def _conflicts(first: _Fields, second: _Fields) -> list[str]:
    if first == second:
        return []
    shared = [setting for setting, field in FIELDS.items() if field in first and field in second]
    return [setting for setting in shared if _as_argument(setting, first) != _as_argument(setting, second)]


def _as_argument(setting: str, fields: _Fields) -> str:
    """A setting as a program writes it, with its default in place of None."""
    field = FIELDS[setting]
    value: Any = TOPIC_DEFAULTS.get(field) if fields[field] is None else fields[field]
    if value is not None and field.endswith("_ms"):
        return f"{setting}={value / 1000:.15g}"
    return f"{setting}={value!r}"
