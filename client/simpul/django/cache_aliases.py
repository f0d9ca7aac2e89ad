"""Protects sessions where entries of CACHES share their keys, as after a move from several databases of one Redis."""

from __future__ import annotations

from django.conf import settings
from django.core import cache as django_cache
from django.core.cache.backends.base import BaseCache

from simpul.django.cache_keys import are_sessions_only_cached, scope_of


def has_sessions_of_other_alias(cache: BaseCache) -> bool:
    """Whether another alias, with the KEY_PREFIX of this cache, has the only copy of the sessions.

    A backend does not know its alias, so this is false for one that Django has not given to the current thread.
    """
    caches = django_cache.caches
    if not settings.configured or cache not in caches.all(initialized_only=True):
        return False
    alias = settings.SESSION_CACHE_ALIAS
    sessions = settings.CACHES.get(alias)
    if sessions is None or scope_of(sessions.get("KEY_PREFIX", "")) != scope_of(cache.key_prefix):
        return False
    return cache is not caches[alias] and are_sessions_only_cached()
