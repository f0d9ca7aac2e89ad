"""Finds the entries of CACHES that share their keys, as after a move from several databases of one Redis."""

from __future__ import annotations

import logging
from collections.abc import Mapping
from functools import cache
from typing import Any

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.utils.module_loading import import_string

from simpul import Simpul
from simpul.django.cache_keys import scope_of
from simpul.django.connection import client_at, options_of

_log = logging.getLogger("simpul")


def warn_if_shared(backend: type, client: Simpul, scope: str) -> None:
    """Logs once that `clear()` of this scope empties several aliases of `backend` or its subclasses."""
    entries = settings.CACHES if settings.configured else {}
    aliases = tuple(
        alias
        for alias, params in entries.items()
        if scope_of(params.get("KEY_PREFIX", "")) == scope and _uses_cluster(params, backend, client)
    )
    if len(aliases) > 1:
        _warn_once(aliases)


def _uses_cluster(params: Mapping[str, Any], backend: type, client: Simpul) -> bool:
    """Whether an entry has an address in common with the client. This sends nothing."""
    try:
        if backend not in getattr(import_string(params.get("BACKEND", "")), "__mro__", ()):
            return False
        other = client_at(params.get("LOCATION"), options_of(None, {}))
    except (ImportError, ImproperlyConfigured):
        return False  # the program cannot use this alias, and gets the error if it tries
    return not set(other._nodes.urls).isdisjoint(client._nodes.urls)


@cache
def _warn_once(aliases: tuple[str, ...]) -> None:
    _log.warning(
        "clear() has removed the values of all these caches, with any sessions in them: %s. They have the same nodes "
        "and KEY_PREFIX, so they share their keys. Give each its own KEY_PREFIX in CACHES. If they are meant to share "
        'them, call delete_pattern("*") for each version in place of clear(). This is logged once.',
        ", ".join(map(repr, aliases)),
    )
