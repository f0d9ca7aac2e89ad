"""System checks for settings that Simpul's backends would ignore."""

from __future__ import annotations

from collections.abc import Iterator
from difflib import get_close_matches
from typing import Any

from django.conf import settings
from django.core import checks

from simpul.django.connection import OF_REDIS

_KNOWN = {
    "CACHES": (
        "BACKEND",
        "LOCATION",
        "OPTIONS",
        "TIMEOUT",
        "KEY_PREFIX",
        "KEY_FUNCTION",
        "VERSION",
        "REVERSE_KEY_FUNCTION",
    ),
    "TASKS": ("BACKEND", "LOCATION", "OPTIONS", "QUEUES", "ENQUEUE_ON_COMMIT"),
}


def check_settings(**_: Any) -> list[Any]:
    return [*_unknown_settings(), *_django_redis_settings()]


def _unknown_settings() -> Iterator[Any]:
    for setting, known in _KNOWN.items():
        for alias, params in getattr(settings, setting, {}).items():
            if not str(params.get("BACKEND")).startswith("simpul."):
                continue
            for name in sorted(map(str, params.keys() - known)):
                similar = get_close_matches(name.upper(), known, 1)
                yield checks.Warning(
                    f"Simpul ignores {setting}[{alias!r}][{name!r}].",
                    hint=f"Did you mean {similar[0]}?" if similar else "Remove it, or move it into OPTIONS.",
                    id="simpul.W001",
                )
            for name in params.get("OPTIONS") or ():
                if hint := OF_REDIS.get(name.lower()):
                    yield checks.Warning(
                        f"Simpul ignores {setting}[{alias!r}]['OPTIONS'][{name!r}].",
                        hint=f"It is an option for Redis. {hint}",
                        id="simpul.W001",
                    )


def _django_redis_settings() -> Iterator[Any]:
    backends = {str(params.get("BACKEND")).partition(".")[0] for params in settings.CACHES.values()}
    is_left_over = "simpul" in backends and "django_redis" not in backends
    if is_left_over and getattr(settings, "DJANGO_REDIS_IGNORE_EXCEPTIONS", False):
        yield checks.Warning(
            "Simpul ignores DJANGO_REDIS_IGNORE_EXCEPTIONS.",
            hint="Set IGNORE_EXCEPTIONS in the OPTIONS of the cache instead.",
            id="simpul.W002",
        )
