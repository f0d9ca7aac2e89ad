"""Keeps jobs from sharing a Flask application context, and with it `g` and the session of Flask-SQLAlchemy."""

from __future__ import annotations

import sys
from collections.abc import Callable
from typing import Any


def with_own_flask_context(hooks: list[Callable[..., Any]]) -> list[Callable[..., Any]]:
    """The hooks around a job. If it has inherited an application context, the outermost one pushes a new context."""
    inherited = getattr(sys.modules.get("flask.globals"), "app_ctx", None)
    return [lambda _job: inherited.app.app_context(), *hooks] if inherited else hooks
