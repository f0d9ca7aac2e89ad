"""Stores data that is too large for one value of the cache, in chunks.

This is for Celery's own bookkeeping, which grows with the number of tasks: the children of a task, and saved groups.
"""

from __future__ import annotations

import json
import zlib
from base64 import b64decode, b64encode
from uuid import uuid4

from simpul import Simpul
from simpul.celery.values import payload_of, stored

_CHUNK_CHARS = 512 * 1024


def put_chunks(client: Simpul, prefix: str, payload: str | bytes, ttl: float | None) -> list[str]:
    """Returns the keys of the chunks. They are new each time, so a reader never mixes two versions."""
    text = b64encode(zlib.compress(json.dumps(stored(payload)).encode())).decode()
    stem = f"{prefix}chunk:{uuid4().hex}:"
    chunks = {f"{stem}{start}": text[start : start + _CHUNK_CHARS] for start in range(0, len(text), _CHUNK_CHARS)}
    client.put_many(chunks, ttl=ttl)
    return list(chunks)


def get_chunks(client: Simpul, keys: list[str]) -> str | bytes | None:
    """None if they have expired or were removed."""
    chunks = client.get_many(keys, strong=True)
    if len(chunks) < len(keys):
        return None
    return payload_of(json.loads(zlib.decompress(b64decode("".join(chunks[key] for key in keys)))))
