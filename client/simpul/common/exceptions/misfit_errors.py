"""Marks the errors with which Simpul refuses a call that the program's code must change.

Such a refusal is no failure of a job's work, so it must not start the job's cleanups. See steps/replay/misfits.py.
"""

from __future__ import annotations

from typing import TypeVar

Error = TypeVar("Error", bound=Exception)


def as_misfit(error: Error) -> Error:
    """Marks one error, and returns it. A class marks all its errors with the attribute `is_misfit = True`."""
    vars(error)["is_misfit"] = True
    return error


def is_marked_as_misfit(error: BaseException) -> bool:
    """This calls no `__getattr__` of the error's class."""
    return vars(error).get("is_misfit", getattr(type(error), "is_misfit", False)) is True
