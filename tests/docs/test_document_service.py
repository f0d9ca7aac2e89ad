"""The unchanged programs of the page on the document service, with worker processes of both languages."""

import runpy
import subprocess
import sys
import threading
from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from types import SimpleNamespace

import pytest
from simpul import JobFailed
from simpul.testing.server import server

from tests.harness.manual_pages import page
from tests.harness.network.scripted_server import Request, ScriptedServer, response
from tests.harness.support import DEADLINE_S, wait_until
from tests.typescript import package

pytestmark = pytest.mark.slow
GUIDE = page("docs/guide/document-service.md")
REDRIVE = "simpul queue redrive documents"
PAGE_COUNT = 30


class Backend(ScriptedServer):
    """The OCR service and the webhook. The test decides when the pages of a held document end."""

    def __init__(self) -> None:
        super().__init__(self._respond)
        self.held: set[str] = set()
        self.in_work: dict[tuple[str, int], threading.Event] = {}
        self.unreadable: set[tuple[str, int]] = set()
        self.webhook_failures = Counter[str]()
        self._mutex = threading.Lock()

    def _respond(self, request: Request) -> bytes:
        if request.method == "POST":
            document = request.fields["document"]
            self.webhook_failures[document] -= 1
            return response(b"", status="503 Unavailable" if self.webhook_failures[document] >= 0 else "200 OK")
        _, document, number = request.path.split("/")
        scan, may_end = (document, int(number)), threading.Event()
        with self._mutex:
            if document in self.held:
                self.in_work[scan] = may_end
            else:
                may_end.set()
        may_end.wait(DEADLINE_S)
        return response(b"", status="422 Unreadable") if scan in self.unreadable else response(number.encode())

    def pages_in_work(self, document: str) -> list[int]:
        with self._mutex:
            return sorted(number for name, number in self.in_work if name == document)

    def finish(self, document: str, number: int) -> None:
        with self._mutex:
            self.in_work.pop((document, number)).set()

    def finish_all(self) -> None:
        with self._mutex:
            self.held.clear()
            while self.in_work:
                self.in_work.popitem()[1].set()

    def pages_requested(self, document: str) -> list[int]:
        paths = [request.path.rpartition("/") for request in self.requests]
        return sorted(int(number) for folder, _, number in paths if folder == f"/{document}")

    def reports(self, document: str) -> list[str]:
        posts = [request.fields for request in self.requests if request.method == "POST"]
        return [post["text"] for post in posts if post["document"] == document]


@pytest.fixture(scope="module")
def backend() -> Iterator[Backend]:
    backend = Backend()
    with backend:
        yield backend


@pytest.fixture(scope="module")
def env(tmp_path_factory: pytest.TempPathFactory, backend: Backend) -> Iterator[dict[str, str]]:
    with server(tmp_path_factory.mktemp("node")) as url:
        yield {"PATH": package.PATH, "SIMPUL_URL": url, "OCR_URL": backend.url, "WEBHOOK_URL": backend.url}


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """test_examples.py checks the types of pages.ts, so here they are only stripped."""
    folder = tmp_path_factory.mktemp("service")
    for block in GUIDE.blocks:
        if block.file:
            (folder / block.file).write_text(block.text)
    package.install(folder)
    package.run(package.SOURCES / "node_modules/.bin/esbuild", "pages.ts", "--outfile=pages.js", cwd=folder)
    return folder


@pytest.fixture(scope="module")
def service(folder: Path, env: dict[str, str]) -> Iterator[SimpleNamespace]:
    """The names of documents.py, as its web application sees them, while both workers run."""
    with ExitStack() as stack:
        for command, launcher in {"node pages.js": [], "simpul worker documents": [sys.executable, "-m"]}.items():
            assert f"`{command}`" in GUIDE.prose
            worker = stack.enter_context(subprocess.Popen([*launcher, *command.split()], cwd=folder, env=env))
            stack.callback(worker.kill)
        stack.enter_context(pytest.MonkeyPatch.context()).setenv("SIMPUL_URL", env["SIMPUL_URL"])
        module = SimpleNamespace(**runpy.run_path(str(folder / "documents.py")))
        with module.sp:
            yield module


def text_of(page_count: int) -> str:
    return "\n".join(str(number) for number in range(1, page_count + 1))


def test_changed_plans_apply_to_the_backlogs_of_both_customers(service: SimpleNamespace, backend: Backend) -> None:
    def expect(*, acme: list[int], zeta: list[int], waiting: int) -> None:
        """With these counts at the node, no further page can start."""

        def is_reached() -> bool:
            status = service.pages.status()
            in_work = backend.pages_in_work("acme.pdf"), backend.pages_in_work("zeta.pdf")
            return (in_work, status.ready, status.waiting) == ((acme, zeta), 0, waiting)

        wait_until(is_reached, f"the pages {acme} and {zeta} to be in work, and {waiting} to wait")
        assert service.pages.status().inflight == len(acme) + len(zeta)

    backend.held |= {"acme.pdf", "zeta.pdf"}
    service.set_plan("acme", "gold")
    jobs = [service.upload(customer, f"{customer}.pdf", PAGE_COUNT) for customer in ("acme", "zeta")]
    expect(acme=[1, 2, 3, 4], zeta=[1], waiting=2 * PAGE_COUNT - 5)

    service.set_plan("acme", "free")
    service.set_plan("zeta", "gold")
    expect(acme=[1, 2, 3, 4], zeta=[1, 2, 3, 4], waiting=2 * PAGE_COUNT - 8)

    for number in (1, 2, 3):
        backend.finish("acme.pdf", number)
    backend.finish("zeta.pdf", 1)
    wait_until(lambda: service.pages.status().inflight == 5 and 5 in backend.pages_in_work("zeta.pdf"), "four ends")
    expect(acme=[4], zeta=[2, 3, 4, 5], waiting=2 * PAGE_COUNT - 9)
    backend.finish("acme.pdf", 4)
    expect(acme=[5], zeta=[2, 3, 4, 5], waiting=2 * PAGE_COUNT - 10)

    backend.finish_all()
    assert [job.result(DEADLINE_S) for job in jobs] == [text_of(PAGE_COUNT)] * 2
    assert backend.pages_requested("acme.pdf") == backend.pages_requested("zeta.pdf") == [*range(1, PAGE_COUNT + 1)]


def test_webhook_gets_more_attempts_than_its_topic(service: SimpleNamespace, backend: Backend) -> None:
    backend.webhook_failures["late.pdf"] = 7
    assert service.upload("acme", "late.pdf", 2).result(DEADLINE_S) == text_of(2)
    report = service.sp.job("documents", "notify:late.pdf")

    def has_ended() -> bool:
        service.documents.kick([report.id])  # skips the backoff
        return report.status().state in ("done", "dead")

    wait_until(has_ended, "the webhook")
    assert (report.status().state, backend.reports("late.pdf")) == ("done", [text_of(2)] * 8)
    assert service.documents.status().settings["max_deliveries"] == 5


def test_one_redrive_repairs_a_failed_page(
    service: SimpleNamespace, backend: Backend, folder: Path, env: dict[str, str]
) -> None:
    backend.unreadable.add(("torn.pdf", 2))
    job = service.upload("acme", "torn.pdf", 3)
    with pytest.raises(JobFailed) as failure:
        job.result(DEADLINE_S)
    assert "page 2 is unreadable" in failure.value.reason
    assert backend.reports("torn.pdf") == []

    backend.unreadable.clear()
    assert f"{REDRIVE}\n" in [block.text for block in GUIDE.blocks]
    package.run(sys.executable, "-m", *REDRIVE.split(), cwd=folder, env=env)
    assert job.result(DEADLINE_S) == text_of(3)
    service.sp.job("documents", "notify:torn.pdf").result(DEADLINE_S)
    assert (backend.pages_requested("torn.pdf"), backend.reports("torn.pdf")) == ([1, 2, 2, 3], [text_of(3)])
    assert (service.documents.status().dead, service.pages.status().dead) == (0, 0)
