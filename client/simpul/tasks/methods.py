"""Recognizes a task that is made from a method without its object or class."""

from __future__ import annotations

import inspect
import sys
from collections.abc import Callable
from typing import Any


def is_unbound_method(function: Callable[..., Any], first_parameter: str) -> bool:
    """Only its class knows whether a method is static, so call this after the class is defined.

    A class that is local to a function cannot be looked up. There, only the parameter `self` identifies a method.
    """
    *scopes, name = getattr(function, "__qualname__", "").split(".")
    if not scopes or scopes[-1] == "<locals>":
        return False
    owner: object = sys.modules.get(function.__module__)
    for scope in scopes:
        owner = inspect.getattr_static(owner, scope, None)
    member = inspect.getattr_static(owner, name, None)
    return first_parameter == "self" if member is None else not isinstance(member, staticmethod)
