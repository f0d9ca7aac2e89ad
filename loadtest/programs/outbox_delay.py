"""Prints the milliseconds from each commit to the start of its job, in a worker of the same process.

Arguments: the ORM, which is SQLAlchemy, a node's URL, the port of PostgreSQL, and the number of jobs.
"""

import queue
import random
import sys
import time

from simpul import Simpul
from simpul.sqlalchemy import Outbox
from sqlalchemy import MetaData, create_engine
from sqlalchemy.orm import Session

PAUSE_S_MAX = 0.5
TIMEOUT_S = 60


def main(_orm: str, url: str, port: str, count: str) -> None:
    sp, engine = Simpul(url), create_engine(f"postgresql+psycopg://postgres@127.0.0.1:{port}/postgres")
    outbox, starts = Outbox(sp, engine, MetaData()), queue.Queue[float]()
    outbox.table.create(engine, checkfirst=True)

    @sp.task("python")
    def start() -> None:
        starts.put(time.perf_counter())

    with sp, sp.running_workers(), Session(engine) as session:
        for _ in range(int(count)):
            time.sleep(random.uniform(0, PAUSE_S_MAX))
            outbox.enqueue(session, start.call())
            session.flush()
            began = time.perf_counter()
            session.commit()
            print(1000 * (starts.get(timeout=TIMEOUT_S) - began))


if __name__ == "__main__":
    main(*sys.argv[1:])
