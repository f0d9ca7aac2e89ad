"""Deletes the streams of removed jobs. The script that removes them cannot: it does not know these keys in advance."""

import logging

from simpul_server.errors import SimpulError
from simpul_server.queue.streams.entries import stream_key
from simpul_server.queue.topics import Topic, Topics
from simpul_server.store.scripts.script_call import Script
from simpul_server.store.scripts.script_reply import Reply

log = logging.getLogger("simpul.queue")

DROP_STREAMS = Script("queue.drop_streams")


async def drop_streams(topics: Topics, topic: Topic, removal: Reply) -> None:
    """`removal` is a reply of queue.purge or queue.process_due. A failure is only logged, because the jobs are gone."""
    if not removal.is_ok or not removal.with_streams:
        return
    keys = [stream_key(topic, job_id) for job_id in removal.with_streams]
    try:
        await topics.call(DROP_STREAMS, topic, keys=[*keys, topic.partition.evictable], items=removal.with_streams)
    except SimpulError as error:
        log.warning("The streams of %d removed jobs of %s stay until they expire: %s", len(keys), topic.name, error)
