"""Reads all messages of a topic, by exporting or by consuming them."""

import io
import json


def exported(topic, **options) -> bytes:
    file = io.BytesIO()
    topic.export_to(file, **options)
    return file.getvalue()


def messages_in(text: bytes) -> list[dict]:
    return [line["message"] for line in map(json.loads, text.splitlines()) if "message" in line]


def drained(topic) -> list[str]:
    ids = []
    while taken := topic.consume(100):
        ids += (one.id for one in taken)
        topic.ack_many(taken)
    return ids
