"""Warns of jobs that share a Flask application context, and with it `g` and the session of Flask-SQLAlchemy."""

from __future__ import annotations

import logging
import sys
from collections.abc import Iterator
from itertools import count
from weakref import WeakKeyDictionary

_log = logging.getLogger("simpul")
_job_counts: WeakKeyDictionary[object, Iterator[int]] = WeakKeyDictionary()


def warn_of_shared_flask_context() -> None:
    """Call this once for each job, inside its hooks. It logs at the second job of an application context."""
    proxy = getattr(sys.modules.get("flask.globals"), "app_ctx", None)
    if proxy and next(_job_counts.setdefault(proxy._get_current_object(), count(1))) == 2:
        _log.warning(
            "Jobs share the Flask application context that was active when the workers started, and with it `g` and "
            "`db.session`: one job's rollback can drop another's rows. Give each job its own context with "
            "sp.around_job(lambda job: app.app_context()). This is logged once."
        )
