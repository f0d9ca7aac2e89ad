"""How a sent record names a message, and the reply that it keeps for it. Both are stored formats.

Headers identify a message that has no id, because they may name its tenant. Its trace, delay and priority do not,
because they may differ in each run.
"""

from __future__ import annotations

import hashlib
from base64 import urlsafe_b64encode
from collections.abc import Collection

import msgspec

from simpul.api_types import OutgoingMessage
from simpul.queue.publishing import Published
from simpul.queue.shared_headers import is_tracing_header
from simpul.steps.replay.earlier_replies import DIGEST_CHARS, Reply


def digest_of(*content: object) -> str:
    return urlsafe_b64encode(hashlib.sha256(msgspec.json.encode(content)).digest())[:DIGEST_CHARS].decode()


def identity_of(message: OutgoingMessage, generated: Collection[str] = ()) -> object:
    if message.id is not None and "id" not in generated:
        return message.id, message.key, message.data
    headers = message.headers or {}
    names = sorted(name for name in headers if name not in generated and not is_tracing_header(name))
    return {name: headers[name] for name in names}, message.key, message.data


def reply_of(result: Published) -> Reply:
    return [result.id, result.dead] if result.duplicate else result.id


def published_in(reply: Reply) -> Published:
    if isinstance(reply, str):
        return Published(reply, duplicate=False)
    message_id, is_dead = reply
    return Published(message_id, duplicate=True, dead=is_dead)
