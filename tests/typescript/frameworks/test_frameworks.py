"""The programs of the guide to Node frameworks, built for production; the client under Jest and OpenTelemetry."""

import json
import signal
import socket
from collections.abc import Iterator

import pytest
from simpul import JobCancelled, MessageUnknown, Simpul

from tests.harness.databases.postgres import pgbouncer, postgres_server
from tests.harness.manual_pages import table
from tests.harness.support import DEADLINE_S, call, free_port, redis_server, shared_cluster, wait_until
from tests.typescript.frameworks.projects import GUIDE, Project, project

pytestmark = [pytest.mark.release, pytest.mark.timeout(900)]  # one test may install and build everything

WORKER, RELOADING_WORKER = (row["command"] for row in table(GUIDE.section("Next.js")))
TSC = "tsc --strict --skipLibCheck --module nodenext --target es2023 --types node"


@pytest.fixture(scope="module")
def url(tmp_path_factory) -> Iterator[str]:
    folder = tmp_path_factory.mktemp("frameworks")
    with redis_server(folder / "redis") as redis, shared_cluster(folder, redis.url, 1) as (node,):
        yield node.url


@pytest.fixture(scope="module")
def sp(url) -> Iterator[Simpul]:
    with Simpul(url) as client:
        yield client


@pytest.fixture(scope="class")
def database_url() -> Iterator[str]:
    with postgres_server() as server_port, pgbouncer(server_port) as port:
        yield f"postgresql://postgres@127.0.0.1:{port}/postgres"


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def enqueue_welcome(sp: Simpul, to: str):
    return sp.enqueue("mails", "welcome", [to, "en"], keep=3600)


def is_published(job) -> bool:
    try:
        job.status()
    except MessageUnknown:
        return False
    return True


def sign_up(sp: Simpul, port: int, email: str, cookie: str = ""):
    """The job that a request to the application enqueues."""
    headers = {"content-type": "application/json", "cookie": cookie}
    response = call(f"http://127.0.0.1:{port}/signup", "POST", {"email": email}, headers)
    assert response.status in (200, 201), response
    job = sp.job("mails", response.json["id"])
    wait_until(lambda: is_published(job), "the job to be published")
    return job


class TestNext:
    @pytest.fixture(scope="class")
    @classmethod
    def app(cls, url, database_url) -> Iterator[Project]:
        with project("next", url) as app:
            app.add_examples("Next.js")
            app.variables["DATABASE_URL"] = database_url
            app.run("node --import tsx migrate.ts")
            yield app

    @pytest.fixture(scope="class")
    @classmethod
    def build(cls, app, sp) -> list[str]:
        """The states in which `next build` left the jobs that were queued."""
        jobs = [enqueue_welcome(sp, "queued") for _ in range(6)]
        app.run("next build")
        states = [job.status().state for job in jobs]
        sp.topic("mails").purge()
        return states

    def test_build_runs_no_queued_job(self, build) -> None:
        assert build == ["ready"] * 6

    @pytest.mark.usefixtures("build")
    def test_jobs_get_their_own_arguments_and_no_visitors_cookies(self, app, sp) -> None:
        port = free_port()
        with app.start(f"next start --hostname 127.0.0.1 --port {port}") as server, app.start(WORKER):
            server.wait_for("Ready")
            first = sign_up(sp, port, "sari", "language=id; session=secret")
            second = sign_up(sp, port, "ada")
            assert first.result(DEADLINE_S) == {"text": "welcome sari in id", "cookies": None}
            assert second.result(DEADLINE_S) == {"text": "welcome ada in en", "cookies": None}

    @pytest.mark.usefixtures("build")
    def test_proxy_limits_a_rate(self, app) -> None:
        port = free_port()
        with app.start(f"next start --hostname 127.0.0.1 --port {port}") as server:
            server.wait_for("Ready")
            statuses = [call(f"http://127.0.0.1:{port}/limited").status for _ in range(3)]
        assert statuses == [200, 200, 429]

    @pytest.mark.usefixtures("build")
    def test_either_of_two_instances_finds_a_job_right_after_its_commit(self, app, sp) -> None:
        def result_of(job_id: str, port: int):
            return call(f"http://127.0.0.1:{port}/signup/result?id={job_id}")

        start, ports = "next start --hostname 127.0.0.1 --port", (free_port(), free_port())
        with app.start(f"{start} {ports[0]}") as first, app.start(f"{start} {ports[1]}") as second, app.start(WORKER):
            first.wait_for("Ready")
            second.wait_for("Ready")
            sign_up(sp, ports[0], "ada").result(DEADLINE_S)  # the worker has started
            assert [result_of("absent", port).status for port in ports] == [404, 404]
            for port in ports * 10:  # the second instance never enqueues
                job_id = call(f"http://127.0.0.1:{ports[0]}/signup", "POST", {"email": "ada"}).json["id"]
                response = result_of(job_id, port)
                assert response.status == 200
                assert response.json["text"] == "welcome ada in en"

    def test_worker_runs_a_queued_job_without_a_request_and_finishes_it_after_sigterm(self, app, sp) -> None:
        job = enqueue_welcome(sp, "slow")
        with app.start(WORKER) as worker:
            worker.wait_for("sending slowly")
            assert worker.terminate() == 0
        assert job.result(0)["text"] == "welcome slow in en"

    def test_worker_survives_failing_mails_and_sends_them_later(self, app, sp) -> None:
        job = enqueue_welcome(sp, "during an outage")
        with app.start(WORKER):
            assert job.result(DEADLINE_S)["text"] == "welcome during an outage in en"
        assert job.status().attempts == 3

    def test_tsx_watch_replaces_the_worker_when_a_task_changes(self, app, sp) -> None:
        def greeting() -> str:
            return enqueue_welcome(sp, "ada").result(DEADLINE_S)["text"].split()[0]

        mailer = app.folder / "jobs/mailer.ts"
        original = mailer.read_text()
        try:
            with app.start(RELOADING_WORKER):
                assert greeting() == "welcome"
                mailer.write_text(original.replace("welcome", "hello"))
                wait_until(lambda: greeting() == "hello", "the new code to run")
                assert {greeting() for _ in range(10)} == {"hello"}
        finally:
            mailer.write_text(original)


def test_worker_that_a_route_starts_takes_no_job_during_next_build(url, sp) -> None:
    route = """
        import { Simpul } from "simpul";
        new Simpul().tasks("in-route").worker({ send() {} });
        export const POST = () => new Response();
    """
    with project("next", url) as app:
        app.write("app/route.js", route)
        topic = sp.topic("in-route")
        topic.publish({"task": "send"})
        app.run("next build")
        assert [message.attempts for message in topic.peek()] == [0]


class TestNest:
    @pytest.fixture(scope="class")
    @classmethod
    def app(cls, url, database_url) -> Iterator[Project]:
        with project("nest", url) as app:
            app.add_examples("NestJS")
            app.run(f"{TSC} --experimentalDecorators --emitDecoratorMetadata --outDir dist src/main.ts src/migrate.ts")
            app.variables["DATABASE_URL"] = database_url
            app.run("node dist/migrate.js")
            yield app

    def test_controller_commits_a_job_that_the_worker_of_another_provider_runs(self, app, sp) -> None:
        port = free_port()
        with app.start("node dist/main.js", PORT=str(port)):
            wait_until(lambda: is_listening(port), "Nest to listen")
            assert sign_up(sp, port, "sari").result(DEADLINE_S) == "welcome sari"

    def test_application_survives_failing_mails_and_sends_them_later(self, app, sp) -> None:
        port = free_port()
        with app.start("node dist/main.js", PORT=str(port)):
            wait_until(lambda: is_listening(port), "Nest to listen")
            job = sign_up(sp, port, "during an outage")
            assert job.result(DEADLINE_S) == "welcome during an outage"
        assert job.status().attempts == 3

    def test_queued_job_runs_without_a_request_and_ends_before_sigterm_closes_its_provider(self, app, sp) -> None:
        job = enqueue_welcome(sp, "slow")
        with app.start("node dist/main.js", PORT=str(free_port())) as server:
            server.wait_for("sending slowly")
            assert server.terminate() == -signal.SIGTERM  # Nest raises it again after its hooks
            server.wait_for("mailer closed")
        assert job.result(0) == "welcome slow"


def test_piscina_worker_cancels_a_blocked_thread_and_runs_the_next_job(url, sp) -> None:
    with project("piscina", url) as app:
        app.add_examples("CPU-bound jobs with Piscina")
        app.run(f"{TSC} render-worker.mts")
        endless = sp.enqueue("reports", "render", ["endless"], keep=3600)
        with app.start("node render-worker.mjs") as worker:
            worker.wait_for("rendering endless")
            assert endless.cancel()
            with pytest.raises(JobCancelled):
                endless.result(DEADLINE_S)
            assert sp.enqueue("reports", "render", ["may"], keep=3600).result(DEADLINE_S) == "may.pdf"
            assert worker.terminate() == 0


def test_jest_with_jsdom_runs_a_worker_and_can_mock_exports(url) -> None:
    with project("jest", url) as app:
        log = app.run("jest --env=jsdom --runInBand --no-watchman --cacheDirectory=cache")
    assert "3 passed" in log
    assert "TypeError" not in log


def test_opentelemetry_trace_has_the_publish_and_gains_no_span_after_its_request(url) -> None:
    with project("tracing", url) as app:
        at_end, two_polls_later = json.loads(app.run("node request.js"))
    assert "/queue/publish" in at_end
    assert two_polls_later == at_end
