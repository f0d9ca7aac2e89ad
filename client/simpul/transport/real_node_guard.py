"""Keeps tests away from the nodes that their program names, unless they are allowed to use them."""

from __future__ import annotations

import os
import sys
from collections.abc import Sequence
from contextvars import ContextVar
from pathlib import PurePath
from typing import TYPE_CHECKING, Any

from simpul.error import SimpulError
from simpul.transport.environment import environment_reader

if TYPE_CHECKING:
    from simpul.transport.nodes import Nodes

GUARD = "SIMPUL_ONLY_WITH_FIXTURE"
"""Programs that tests start inherit this variable. It is ALLOWED, or says which kind of test may send nothing."""
ALLOWED = "0"
redirected_to: ContextVar[Nodes | None] = ContextVar("simpul_redirected_to", default=None)
"""The test server to which the current request is redirected. The guard does not apply to it."""
_DJANGO = "django"
_DJANGO_PROGRAMS = ("manage", "django-admin", "django")
_INTEGRATIONS = ("simpul.django", "simpul.celery")
_DJANGO_ADVICE = (
    'Set TEST_RUNNER = "simpul.django.testing.Runner", or let the test inherit from SimpulMixin of that module. '
    f"With {GUARD}={ALLOWED}, tests may use these nodes."
)
_read_guard = environment_reader(GUARD)


def require_fixture(urls: Sequence[str]) -> None:
    """Raises SimpulError in a test without a test server, and while the modules of tests are imported.

    A Django project that uses neither integration has no test server, so its tests may use its own nodes.
    """
    guard = _read_guard()
    if not guard and (_IS_DJANGO_TEST_COMMAND or _is_django_set_up_for_tests()) and _uses_integration():
        guard = _DJANGO
    if not guard or guard == ALLOWED or urls == getattr(redirected_to.get(), "urls", None):
        return
    raise SimpulError(
        f"Nothing was sent to {', '.join(urls)}: this is a test, or a module that a test imports.",
        _DJANGO_ADVICE
        if guard == _DJANGO
        else "Let the test take the fixture `simpul`, or mark it with simpul_real if it may use these nodes.",
    )


def _uses_integration() -> bool:
    """Whether an integration is imported, or is named in the settings: Django imports backends only at first use."""
    if any(name in sys.modules for name in _INTEGRATIONS):
        return True
    settings: Any = getattr(sys.modules.get("django.conf"), "settings", None)
    if settings is None or not settings.configured:
        return False
    backends = [*settings.CACHES.values(), *getattr(settings, "TASKS", {}).values()]
    names = [*settings.INSTALLED_APPS, *(params.get("BACKEND") for params in backends)]
    names += [getattr(settings, name, "") for name in ("CELERY_BROKER_URL", "CELERY_RESULT_BACKEND")]
    return any(str(name).startswith((*_INTEGRATIONS, "simpul://", "simpuls://")) for name in names)


def _is_django_set_up_for_tests() -> bool:
    """Every test runner of Django calls `setup_test_environment`, which leaves this mark."""
    utils = sys.modules.get("django.test.utils")
    return utils is not None and hasattr(getattr(utils, "_TestState", None), "saved_data")


def _is_django_test_command() -> bool:
    """This is known before the settings and the apps are imported."""
    if sys.argv[1:2] != ["test"] or "django" not in sys.modules:
        return False
    program = PurePath(sys.argv[0])
    return (program.parent.name if program.stem == "__main__" else program.stem) in _DJANGO_PROGRAMS


class _ImportWatcher:
    """Sets GUARD when an integration is imported, so that the programs that tests start inherit it. Finds nothing."""

    def find_spec(self, name: str, *_: object) -> None:
        if name in _INTEGRATIONS:
            os.environ.setdefault(GUARD, _DJANGO)


_IS_DJANGO_TEST_COMMAND = _is_django_test_command()
if _IS_DJANGO_TEST_COMMAND:
    if _uses_integration():
        os.environ.setdefault(GUARD, _DJANGO)
    else:
        sys.meta_path.insert(0, _ImportWatcher())
