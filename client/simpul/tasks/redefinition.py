"""Recognizes a function that a notebook or REPL has defined again."""

from __future__ import annotations

import sys


def is_redefinition(known: object, new: object) -> bool:
    is_interactive = hasattr(sys, "ps1")  # the prompt, which IPython and Jupyter set too
    name = _full_name(known)
    return is_interactive and name is not None and name == _full_name(new)


def _full_name(function: object) -> tuple[str, str] | None:
    qualified_name = getattr(function, "__qualname__", None)
    return None if qualified_name is None else (function.__module__, qualified_name)
