"""Stores a backlog of messages in PostgreSQL, with one statement and one commit for each call of the worker.

Prints the seconds from the start of the worker until all messages are acknowledged.
"""

import sys
import threading
import time
from queue import SimpleQueue

import psycopg
from simpul import Message, Simpul

_INSERT_ONE = b"INSERT INTO events VALUES (%s, %s) ON CONFLICT DO NOTHING"
_INSERT_MANY = b"INSERT INTO events SELECT * FROM unnest(%b::text[], %b::int[]) ON CONFLICT DO NOTHING"
_POLL_S = 0.002
_TIMEOUT_S = 300


def main(kind: str, url: str, name: str, *, port: int, connections: int, count: int) -> None:
    address = f"host=127.0.0.1 port={port} user=postgres"
    admin = psycopg.connect(address, autocommit=True)
    admin.execute("DROP TABLE IF EXISTS events; CREATE TABLE events (id text PRIMARY KEY, number int)")
    pool: SimpleQueue[psycopg.Connection] = SimpleQueue()
    for _ in range(connections):
        pool.put(psycopg.connect(address, autocommit=True))
    has_reached_last = threading.Event()

    def commit(statement: bytes, values: tuple[object, object], last: Message) -> None:
        connection = pool.get()
        try:
            connection.execute(statement, values)
        finally:
            pool.put(connection)
        if last.data == count - 1:
            has_reached_last.set()

    def insert_one(message: Message) -> None:
        commit(_INSERT_ONE, (message.id, message.data), message)

    def insert_many(messages: list[Message]) -> None:
        ids = [message.id for message in messages]
        numbers = [message.data for message in messages]
        commit(_INSERT_MANY, (ids, numbers), messages[-1])

    with Simpul(url) as sp:
        topic = sp.topic(name)
        topic.publish_many(range(count))
        if kind == "bulk":
            topic.bulk_worker(concurrency=connections)(insert_many)
        else:
            topic.worker(concurrency=connections)(insert_one)
        with sp.running_workers():
            began_at = time.perf_counter()
            if not has_reached_last.wait(_TIMEOUT_S):
                sys.exit(f"the backlog was not stored in {_TIMEOUT_S} s")
            while topic.status().inflight:
                time.sleep(_POLL_S)
            took_s = time.perf_counter() - began_at
    if admin.execute("SELECT count(*) FROM events").fetchone() != (count,):
        sys.exit("rows are missing")
    print(took_s)


if __name__ == "__main__":
    kind, url, name, port, connections, count = sys.argv[1:]
    main(kind, url, name, port=int(port), connections=int(connections), count=int(count))
