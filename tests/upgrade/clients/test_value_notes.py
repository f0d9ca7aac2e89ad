"""Workers of 0.19.0 run beside new ones. They read a value with new notes rightly, or leave its job waiting."""

from pathlib import Path
from uuid import UUID

from simpul import Simpul

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import DEADLINE_S, PATIENT, NodeProcess, RedisServer, running

ID = UUID(int=7)
WORKER = """
import sys, time
from uuid import UUID
from simpul import Simpul

sp = Simpul(sys.argv[1], timeout=60)

@sp.task("users", keep=3600)
def as_text(user: str):
    return repr(user)

@sp.task("users", keep=3600)
def as_uuid(user: UUID):
    return repr(user)

@sp.task("users", keep=3600)
def unannotated(user):
    return repr(user)

with sp.running_workers():
    print(sp.job("users", "as_text").result(60), sp.job("users", "as_uuid").result(60))
    while not (status := sp.job("users", "unannotated").status()).error:
        assert status.state != "done", status
        time.sleep(0.02)
    print(status.state, status.attempts)
"""


def test_worker_of_0_19_0_reads_a_uuid_by_name_as_it_declares_or_leaves_the_job(
    tmp_path: Path, server: RedisServer
) -> None:
    with running([NodeProcess(tmp_path, server.url, **PATIENT)]) as (node,), Simpul(node.url, timeout=60) as sp:
        jobs = {
            name: sp.enqueue("users", name, [ID], id=name, keep=3600) for name in ("as_text", "as_uuid", "unannotated")
        }

        output = Release(COMMITS["0.19.0"], tmp_path).run(WORKER, node.url)
        assert output.decode().splitlines() == [f"{str(ID)!r} {ID!r}", "delayed 0"]

        @sp.task("users", keep=3600)
        def unannotated(user):
            return repr(user)

        assert sp.topic("users").kick(["unannotated"]) == 1
        with sp.running_workers():
            assert jobs["unannotated"].result(DEADLINE_S) == repr(ID)
