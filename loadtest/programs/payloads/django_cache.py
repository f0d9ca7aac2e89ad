"""Rows through Django's cache: Simpul's backend for the URL of a node, and RedisCache for that of Redis."""

import sys
from importlib import import_module
from typing import Any

from loadtest.programs.payloads.rounds import KEEP_S, rows_of, serve


def cache_at(url: str) -> Any:
    import_module("django.conf").settings.configure()
    if url.startswith("redis:"):
        return import_module("django.core.cache.backends.redis").RedisCache(url, {})
    return import_module("simpul.django.cache").SimpulCache(url, {})


def call(use: str, shape: str, size: int) -> object:
    key = f"{use}:{shape}:{size}"
    if use == "get":
        return cache.get(key) or cache.get_or_set(key, rows_of(shape, size), KEEP_S)
    cache.set(key, rows_of(shape, size), KEEP_S)
    return size


if __name__ == "__main__":
    cache = cache_at(sys.argv[1])
    serve(call)
