"""Counts the calls that do not fit, by their task and their problem."""

from __future__ import annotations

import re
from collections import Counter
from dataclasses import dataclass
from typing import Literal, NamedTuple

from simpul.common.output.wording import counted

Kind = Literal["job", "held cleanup", "dead letter"]

_GROUPS_MAX = 200
"""A reason may contain a job's own values, and then each job has another. Further groups are only counted."""
_REASON_CHARS_MAX = 500
_INVALID_ARGUMENT = re.compile(r"arguments of .+? do not fit: \w+(?=(\[\d+\])?: )")
"""The beginning of the reason for an invalid value, up to the name of its argument."""


class _Group(NamedTuple):
    kind: Kind
    task: str
    problem: str


@dataclass
class _Example:
    job_id: str
    reason: str
    count: int = 0


class MisfitCounts:
    def __init__(self) -> None:
        self.by_kind = Counter[Kind]()
        self._groups: dict[_Group, _Example] = {}
        self._ungrouped = Counter[Kind]()

    def add(self, kind: Kind, task: str | None, job_id: str, reason: str) -> None:
        self.by_kind[kind] += 1
        reason = " ".join(reason.split())[:_REASON_CHARS_MAX]
        argument = _INVALID_ARGUMENT.match(reason)
        group = _Group(kind, task or "no task", argument[0] if argument else reason)
        if group not in self._groups and len(self._groups) < _GROUPS_MAX:
            self._groups[group] = _Example(job_id, reason)
        if example := self._groups.get(group):
            example.count += 1
        else:
            self._ungrouped[kind] += 1

    def lines(self) -> list[str]:
        lines = []
        for group, example in self._groups.items():
            job = f"in the job {example.job_id}" if group.kind == "held cleanup" else example.job_id
            lines.append(f"{counted(example.count, group.kind)} of {group.task}, such as {job}: {example.reason}")
        lines += (f"{counted(count, kind)} with further problems" for kind, count in self._ungrouped.items())
        return lines
