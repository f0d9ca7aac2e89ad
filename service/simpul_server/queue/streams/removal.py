"""Deletes the streams of purged jobs. The purge itself cannot, because it does not know their keys in advance."""

import logging

from simpul_server.errors import SimpulError
from simpul_server.queue.streams.entries import stream_key
from simpul_server.queue.topics import Topic, Topics
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply

log = logging.getLogger("simpul.queue")

DROP_STREAMS = Script("queue.drop_streams")


async def drop_streams(topics: Topics, topic: Topic, purged: Reply) -> None:
    """`purged` is a reply of queue.purge. A failure is only logged, because the purge has taken effect."""
    if not purged.is_ok or not purged.with_streams:
        return
    keys = [stream_key(topic, job_id) for job_id in purged.with_streams]
    try:
        await topics.call(DROP_STREAMS, topic, keys=keys, items=purged.with_streams)
    except SimpulError as error:
        log.warning("The streams of %d purged jobs of %s stay until they expire: %s", len(keys), topic.name, error)
