"""Logs a warning once for each of its subjects."""

from __future__ import annotations

import logging
from collections.abc import Hashable

_SUBJECTS_MAX = 1000
"""Subjects may contain ids. After this many, a warning is not logged any more."""
_log = logging.getLogger("simpul")
_subjects: dict[str, set[Hashable]] = {}


def has_warned(subject: Hashable, text: str) -> bool:
    known = _subjects.get(text, ())
    return subject in known or len(known) >= _SUBJECTS_MAX


def warn_once(subject: Hashable, text: str, *values: object) -> None:
    if not has_warned(subject, text):
        _subjects.setdefault(text, set()).add(subject)
        _log.warning(f"{text} This is logged once.", *values)
