"""One application in the real servers and pools that users run it in."""

import json
import re
import sys
from concurrent.futures import ThreadPoolExecutor
from urllib.request import urlopen

import pytest

from tests.client.process_hosts.hosts import HOSTS, Host, debian_uwsgi, newest_uwsgi
from tests.harness.suite.release_tier import cases
from tests.harness.support import DEADLINE_S, ROOT, wait_until

pytestmark = pytest.mark.slow

CALLS = 20
THREAD_WARNING = "Start uWSGI with --enable-threads"


def variables(urls, name, *, is_used=True, workers=2):
    return {
        "SIMPUL_URL": ",".join(urls),
        "PROBE_BROKER": f"{urls[0].replace('http', 'simpul')}/{name}",
        "PROBE_NAME": name,
        "PROBE_USES_CLIENT_AT_IMPORT": "yes" if is_used else "",
        "PROBE_WORKERS_IN_ALL": str(workers),
    }


def reports_of(host, folder, workers):
    def have_started():
        host.offer_work()
        return len([*folder.glob("*.started")]) >= workers

    wait_until(have_started, f"{workers} workers to start")
    wait_until(lambda: len([*folder.glob("*.report")]) >= workers, f"{workers} workers to report")
    return {file.stem: json.loads(file.read_text()) for file in folder.glob("*.report")}


@pytest.mark.parametrize(
    "history", cases(["only-imported", "used-before-fork", "replaced-workers"], in_ci=["used-before-fork"])
)
@pytest.mark.parametrize("make_host", HOSTS.values(), ids=HOSTS)
def test_each_worker_of_a_host_is_a_separate_client(make_host, history, *, sp, urls, name, tmp_path):
    subject = name()
    workers = 4 if history == "replaced-workers" else 2
    env = variables(urls, subject, is_used=history != "only-imported", workers=workers)
    with make_host().running(tmp_path, **env) as host:
        if history == "replaced-workers":
            host.replace(reports_of(host, tmp_path, 2))
        reports = reports_of(host, tmp_path, workers)

    assert [report for report in reports.values() if "error" in report] == []
    counts = [count for report in reports.values() for count in report["counts"]]
    assert sorted(counts) == [*range(1, workers * CALLS + 1)]
    assert sp.topic(subject).status().ready == workers * CALLS
    for worker, report in reports.items():
        assert report["values"] == [f"{worker}:{number}" for number in range(CALLS)]
    assert sum(report["has_lock"] for report in reports.values()) == workers / 2
    assert THREAD_WARNING not in host.log.read_text()


def test_uwsgi_master_without_threads_warns_when_the_client_starts_one(urls, name, tmp_path):
    with debian_uwsgi().running(tmp_path, **variables(urls, name())) as host:
        wait_until(lambda: "spawned uWSGI worker 2" in host.log.read_text(), "the workers")
    log = host.log.read_text()
    if "threads support is disabled" not in log:
        pytest.skip("this uWSGI enables threads by default")
    assert log.count(THREAD_WARNING) == 1


@pytest.mark.each_value
@pytest.mark.parametrize("option", ["--master", "--no-master", "--lazy-apps"])
@pytest.mark.parametrize("uwsgi", [debian_uwsgi, newest_uwsgi])
def test_read_at_import_starts_no_thread_before_uwsgi_forks(uwsgi, option, urls, name, tmp_path):
    """A worker hangs if it is forked while that thread runs."""
    host = uwsgi("--enable-threads", "--module=reads_at_import")
    if option == "--no-master":
        host.command = tuple(word for word in host.command if word != "--master")
    else:
        host.command += (option,)
    with host.running(tmp_path, **variables(urls, name())):
        wait_until(lambda: "spawned uWSGI worker 2" in host.log.read_text(), "the workers")
        with urlopen(f"http://127.0.0.1:{host.port}/", timeout=DEADLINE_S) as response:
            at_import, in_request = json.load(response)
    assert (at_import, in_request) == ((["simpul-nodes"], []) if option == "--lazy-apps" else ([], ["simpul-nodes"]))


@pytest.mark.parametrize("uwsgi", [debian_uwsgi, newest_uwsgi])
def test_every_job_that_a_django_site_under_uwsgi_acknowledges_is_run(uwsgi, sp, urls, name, tmp_path):
    topic = name()
    program = re.search(r"# shop\.py\n(.*?)```", (ROOT / "README.md").read_text(), re.DOTALL)[1]
    program = re.sub(r'"http://localhost[^"]*"', repr(urls), program).replace('"reports"', repr(topic))
    (tmp_path / "shop.py").write_text(program)
    days, workers = [], set()

    def order(day):
        with urlopen(f"http://127.0.0.1:{site.port}/{day}", timeout=DEADLINE_S) as response:
            workers.add(response.read())
        days.append(day)

    def have_all_workers_served():
        list(threads.map(order, range(len(days), len(days) + 40)))
        return len(workers) == 4

    with uwsgi("--processes=4", "--module=shop_site").running(tmp_path) as site, ThreadPoolExecutor(8) as threads:
        wait_until(lambda: "spawned uWSGI worker 4" in site.log.read_text(), "the workers")
        wait_until(have_all_workers_served, "all workers to serve a request")
    assert sp.topic(topic).status().ready == len(days)

    with Host(sys.executable, "-u", "shop.py").running(tmp_path) as worker:
        wait_until(lambda: "2031-05-01" in worker.log.read_text(), "the last job, which shop.py enqueues itself")
    assert sorted(map(int, re.findall(r"report of (\d+) ", worker.log.read_text()))) == sorted(days)
