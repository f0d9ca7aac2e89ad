"""The outbox of SQLAlchemy, for the Python interpreters. As a program it enqueues jobs, like `with_django`."""

import json
import os
import sys
from typing import Any

from simpul import Simpul, TaskCall
from simpul.sqlalchemy import Outbox
from sqlalchemy import MetaData, create_engine, event
from sqlalchemy.orm import Session

from tests.job_programs.workers.reporting import SETTINGS, history

engine, metadata = create_engine(f"sqlite:///{SETTINGS['database']}", connect_args={"timeout": 60}), MetaData()


def add_outbox(client: Any) -> Outbox[Any]:
    return Outbox(client, engine, metadata)


def main() -> None:
    outbox = add_outbox(Simpul(SETTINGS["url"], timeout=SETTINGS["timeout_s"]))
    metadata.create_all(engine)
    with Session(engine) as session:
        if "crash" in sys.argv:
            event.listen(session, "after_commit", lambda _: os._exit(0))
        for argument in json.loads(sys.argv[2]):
            job = outbox.enqueue(session, TaskCall(SETTINGS["task"], [argument]), topic=SETTINGS["topic"])
            history.add("enqueued", id=job.id, job=argument["name"], outbox=True)
        session.commit()
