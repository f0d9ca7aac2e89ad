"""Python calls the tasks of a real Node worker, and the reverse. Values arrive equal."""

import shutil
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, date, datetime
from pathlib import Path
from typing import Any

import pytest
from simpul import JobFailed, Simpul, current_job

from tests.harness.support import DEADLINE_S
from tests.typescript.package import install

pytestmark = pytest.mark.slow
NODE_TOPIC = "node-tasks"
LARGE_ID = 2**60 + 1


@dataclass
class Invoice:
    due: datetime
    total: float
    id: int


@pytest.fixture(scope="module", autouse=True)
def _node_worker(tmp_path_factory: pytest.TempPathFactory, tls_env: dict[str, str]) -> Iterator[None]:
    folder = tmp_path_factory.mktemp("program")
    install(folder)
    program = shutil.copy(Path(__file__).with_name("remote-tasks.mjs"), folder)
    with subprocess.Popen(["node", program, NODE_TOPIC], cwd=folder, env=tls_env) as process:
        yield
        process.kill()


@pytest.fixture
def sp(tls_env: dict[str, str]) -> Iterator[Simpul]:
    with Simpul(tls_env["SIMPUL_URL"], tls=tls_env["SSL_CERT_FILE"], timeout=DEADLINE_S) as client:
        yield client


def in_node(sp: Simpul, task: str, /, *args: Any, **kwargs: Any) -> Any:
    return sp.remote_task(NODE_TOPIC, task, keep=3600).enqueue(*args, **kwargs).result(DEADLINE_S)


def test_plain_json_returns_equal_from_node(sp: Simpul) -> None:
    numbers = [LARGE_ID, -LARGE_ID, 2**53, 2**64 + 1, 2.0**53, 1e22, 0.1, 5e-324]
    for value in [*numbers, numbers, {"__proto__": {"a": None}, "": [True, "\0😀\u2028"]}]:
        assert in_node(sp, "echo", value) == value


def test_node_task_gets_keyword_arguments_as_one_last_object(sp: Simpul) -> None:
    assert in_node(sp, "show", "a.pdf", (1, 2), dpi=300, self=None) == "[ 'a.pdf', [ 1, 2 ], { dpi: 300, self: null } ]"
    assert in_node(sp, "show", LARGE_ID) == f"[ {LARGE_ID}n ]"


def test_python_parent_gets_typed_results_and_failures_of_node_children(sp: Simpul) -> None:
    invoice, reject = sp.remote_task(NODE_TOPIC, "invoice", Invoice), sp.remote_task(NODE_TOPIC, "reject")
    outcomes: list[Any] = []

    @sp.task("python-parents", keep=3600)
    def parent() -> None:
        outcomes[:] = current_job().children("both", [invoice.call(), reject.call()], return_failures=True)

    with sp.running_workers():
        parent.enqueue().result(DEADLINE_S)
    result, failure = outcomes
    assert result == Invoice(datetime(2031, 5, 1, 9, tzinfo=UTC), 3.0, LARGE_ID)
    assert (type(failure), failure.reason) == (JobFailed, "it is damaged")


def test_node_parent_passes_typed_and_keyword_arguments_to_a_python_child(sp: Simpul) -> None:
    @sp.task("python-children")
    def bill(day: date, *, id: int) -> Invoice:
        return Invoice(datetime(day.year, day.month, day.day, tzinfo=UTC), 1.5, id + 1)

    with sp.running_workers():
        result = in_node(sp, "delegate", bill.topic, "bill", ["2031-05-01"], {"id": LARGE_ID})
    assert result == {"due": "2031-05-01T00:00:00Z", "total": 1.5, "id": LARGE_ID + 1}
