"""`make compose-test`: the Compose files and the manual's commands on the engine that DOCKER_HOST names.

The tests run in order on one cluster. It has its own project name and image tag, but publishes the usual ports.
"""

import csv
import json
import os
import re
import shlex
import shutil
import signal
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import httpx2
import pytest

from tests.containers.checkout import HANG_S, Checkout, example, procedure
from tests.harness.support import free_port, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.timeout(2 * HANG_S)]

COMPOSE = "docker compose -f docker/docker-compose.yml"
UP = f"{COMPOSE} up -d --wait"
NODES = ("n1", "n2", "n3")
ON_HOST = "--url http://127.0.0.1:8002"
REMOVE_BACKUPS = "docker volume rm -f simpul-test_backups"
REMOVE_IMAGE_AND_BACKUPS = f"docker image rm --force --no-prune simpul:test; {REMOVE_BACKUPS}"
BACKUP_PAGE = "docs/operate/backup.md"
BACK_UP = procedure(BACKUP_PAGE, "Docker Compose")[0].strip()
RESTORE = example(BACKUP_PAGE, "compose/restore-redis backup/").strip()
ADOPT = example(BACKUP_PAGE, "n1 simpul adopt")
WAITING_TASK = """
import pathlib, time
from simpul import Simpul

sp = Simpul()

@sp.task("waiting", keep=3600)
def wait_for_file() -> str:
    print("the job has begun")
    while not pathlib.Path("/tmp/finish").exists():
        time.sleep(0.1)
    return "finished"
"""


@contextmanager
def recording_logs(checkout: Checkout, folder: Path) -> Iterator[None]:
    """Streams a container's log into a new file at each start, because the engine deletes it with the container."""
    starts = "--filter event=start --filter label=com.docker.compose.project=$COMPOSE_PROJECT_NAME"
    fields = "{{.Actor.ID}} {{.Actor.Attributes.name}}.{{.TimeNano}}.log"
    script = f"""
        cd {shlex.quote(str(folder))}
        docker events --since {time.time()} {starts} --format '{fields}' | while read -r container file; do
            docker logs --follow --timestamps "$container" > "$file" 2>&1 &
        done
    """
    with checkout.start(script, sys.stderr) as recorder:
        yield
        assert recorder.poll() is None, "`docker events` has ended, so logs may be missing"


@pytest.fixture(scope="module")
def checkout(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Checkout]:
    assert os.environ.get("DOCKER_HOST"), "Set DOCKER_HOST to an engine on this machine."
    copy = Checkout(tmp_path_factory.mktemp("compose"), COMPOSE_PROJECT_NAME="simpul-test", SIMPUL_IMAGE="simpul:test")
    copy.run(f"{COMPOSE} down --volumes --remove-orphans; {REMOVE_IMAGE_AND_BACKUPS}")
    logs = tmp_path_factory.getbasetemp() / "logs"
    logs.mkdir(exist_ok=True)  # compose_group.py uses this fixture too
    with recording_logs(copy, logs):
        try:
            copy.run(example("README.md", UP))
            yield copy
        finally:
            print(copy.run(f"{COMPOSE} logs --tail 30; {COMPOSE} down --volumes --remove-orphans"))
            copy.run(REMOVE_IMAGE_AND_BACKUPS)


def call(node: str, path: str, **body: Any) -> dict[str, Any]:
    """The body of the response, or {} if there is none."""
    url = f"http://127.0.0.1:800{node[1]}{path}"
    try:
        return httpx2.request("POST" if body else "GET", url, json=body or None, trust_env=False, timeout=60).json()
    except httpx2.TransportError:
        return {}


def publish(node: str, topic: str) -> None:
    wait_until(lambda: call(node, "/queue/publish", topic=topic, data=topic, request_id=topic).get("ok"), "a publish")


def consume(node: str, topic: str) -> str:
    request = {"topic": topic, "consumer": "test", "request_id": f"consume-{topic}"}
    return wait_until(lambda: call(node, "/queue/consume", **request).get("message"), "a delivery")["data"]


def leader_of(node: str) -> str:
    return re.sub(r"http://|:\d+", "", call(node, "/raft/state").get("leader") or "")


def inspect(checkout: Checkout, service: str) -> dict[str, Any]:
    return json.loads(checkout.run(f"docker inspect simpul-test-{service}-1"))[0]


def test_readme_program_runs_its_job(checkout: Checkout) -> None:
    (checkout.folder / "shop.py").write_text(example("README.md", "# shop.py"))
    with checkout.start("exec python3 -u shop.py") as program:
        assert program.stdout.readline().startswith("writing the report of 2031-05-01 with token")
        program.terminate()
        assert program.wait(HANG_S) == 0


def test_evalsha_takes_a_lock_while_redis_is_unpublished(checkout: Checkout) -> None:
    token = checkout.run(example("docs/operate/debug.md", "exec -T redis")).split()[-1]
    assert [(hold["owner"], hold["token"]) for hold in call("n2", "/lock/r1")["holders"]] == [("alice", int(token))]
    assert not inspect(checkout, "redis")["HostConfig"]["PortBindings"]


def assert_safe_redis(checkout: Checkout, *servers: str) -> None:
    """Each server fsyncs every write, and needs a password that neither its arguments nor its variables have."""
    for server in servers:
        in_server = f"docker exec simpul-test-{server}-1"
        assert checkout.run(f"{in_server} redis-cli config get appendfsync").split() == ["appendfsync", "always"]
        assert "NOAUTH" in checkout.run(f"{in_server} env -u PATH sh -c 'redis-cli ping'")
        password = checkout.run(f"{in_server} cat /login/password")
        assert re.fullmatch("[0-9a-f]{64}", password)
        assert password not in json.dumps([inspect(checkout, server), inspect(checkout, "n1")])


def test_redis_fsyncs_each_write_and_has_a_password_that_can_be_replaced(checkout: Checkout) -> None:
    assert "aof_enabled:1" in checkout.run(example("docs/operate/compose.md", "redis-cli info"))
    assert_safe_redis(checkout, "redis")
    read_password = f"{COMPOSE} exec -T n1 cat /login/password"
    first = checkout.run(read_password)
    publish("n1", "before-new-password")
    checkout.run(f"{COMPOSE} down; docker volume rm simpul-test_redis-login; {UP}")
    assert checkout.run(read_password) != first
    assert consume("n2", "before-new-password") == "before-new-password"


def test_worker_service_is_healthy_and_finishes_its_job_when_stopped(checkout: Checkout) -> None:
    compose = f"{COMPOSE} -f docker/worker.yml"
    python = "SIMPUL_URL=http://127.0.0.1:8001 python3 -c"
    (checkout.folder / "shop.py").write_text(WAITING_TASK)
    checkout.run(example("docs/operate/workers.md", "docker/worker.yml"))
    worker = inspect(checkout, "worker")
    assert (worker["State"]["Health"]["Status"], worker["Config"]["StopTimeout"]) == ("healthy", 330)
    job = checkout.run(f"{python} 'import shop; print(shop.wait_for_file.enqueue().id)'")
    wait_until(lambda: "the job has begun" in checkout.run(f"{compose} logs worker"), "the job", HANG_S)
    checkout.run(f"{compose} kill --signal TERM worker; {compose} exec -T worker touch /tmp/finish")
    assert checkout.run("docker wait simpul-test-worker-1") == "0"
    assert call("n1", "/queue/find", topic="waiting", id=job)["result"] == "finished"
    checkout.run(f"{compose} rm --stop --force --volumes worker")


@pytest.mark.parametrize("command", [f"cache audit {ON_HOST}", "check", "evalsha cache.get key=k"])
def test_command_that_fails_on_the_host_names_a_line_that_works(checkout: Checkout, command: str) -> None:
    message = checkout.run(f"! REDIS_URL=redis://127.0.0.1:{free_port()} simpul {command} 2>&1")
    (line,) = re.findall(r"^ +(docker compose .*)", message, re.MULTILINE)
    assert checkout.run(line)


def test_health_check_compiles_no_module(checkout: Checkout) -> None:
    _, python, *arguments = inspect(checkout, "n1")["Config"]["Healthcheck"]["Test"]
    printed = checkout.run(f"{COMPOSE} exec -T n1 {python} -v {' '.join(arguments)} 2>&1")
    assert set(re.findall(r"# code object from .*\.(pyc?)\b", printed)) == {"pyc"}


def test_locust_drill_counts_failures_and_continues_on_other_nodes(checkout: Checkout) -> None:
    load, kill, restart = (
        example("docs/operate/runbook.md", text).strip() for text in ("make load", "kill n1", "up -d")
    )
    history, log = checkout.folder / "drill_stats_history.csv", checkout.folder / "drill.log"

    def totals() -> list[tuple[int, int]]:
        """The requests and failures so far, once a second."""
        rows = csv.DictReader(history.read_text().splitlines()[:-1] if history.exists() else ())
        return [(0, 0), *((int(row["Total Request Count"]), int(row["Total Failure Count"])) for row in rows)]

    def has_recovered() -> bool:
        *earlier, (requests, failures) = totals()
        return failures > 0 and any(failed == failures and sent < requests - 300 for sent, failed in earlier)

    command = f"LOCUST_CSV=drill {load} VENV={sys.prefix} --assume-old={sys.prefix}/.locust"
    with log.open("w") as output, checkout.start(command, output) as locust:
        wait_until(lambda: totals()[-1][0] > 300, f"requests in {log}", HANG_S)
        assert totals()[-1][1] == 0, log.read_text()
        checkout.run(kill)
        wait_until(has_recovered, f"failures, and then 300 requests without one, in {log}", HANG_S)
        assert "Traceback" not in log.read_text()
        os.killpg(locust.pid, signal.SIGINT)
        locust.wait(HANG_S)
    checkout.run(restart)


def test_killed_leader_is_replaced_and_rejoins(checkout: Checkout) -> None:
    leader = wait_until(lambda: leader_of("n1"), "a leader")
    others = [node for node in NODES if node != leader]
    checkout.run(f"{COMPOSE} kill {leader}")
    wait_until(lambda: leader_of(others[0]) in others, "another leader")
    publish(others[0], "during-failover")
    checkout.run(UP)
    assert consume(leader, "during-failover") == "during-failover"


def test_down_and_up_keep_the_data_also_with_a_proxy_configured(checkout: Checkout, tmp_path: Path) -> None:
    proxy = "http://127.0.0.1:9"  # closed in each container
    plugins = Path(os.environ.get("DOCKER_CONFIG", Path.home() / ".docker"), "cli-plugins")
    config = {"proxies": {"default": {"httpProxy": proxy, "httpsProxy": proxy}}, "cliPluginsExtraDirs": [str(plugins)]}
    (tmp_path / "config.json").write_text(json.dumps(config))
    publish("n1", "before-down")
    checkout.run(f"{COMPOSE} down; DOCKER_CONFIG={tmp_path} {UP}")
    assert f"http_proxy={proxy}" in inspect(checkout, "n1")["Config"]["Env"]
    assert consume("n2", "before-down") == "before-down"


def test_up_waits_for_a_node_with_a_lost_volume_until_it_is_repaired(checkout: Checkout) -> None:
    publish("n1", "before-loss")
    checkout.run(f"{COMPOSE} rm --stop --force n3; docker volume rm simpul-test_n3-data; {COMPOSE} up -d")
    failures = set()

    def has_failed_eight_probes() -> bool:
        log = inspect(checkout, "n3")["State"]["Health"]["Log"] or ()
        failures.update((probe["Start"], probe["Output"]) for probe in log if probe["ExitCode"])
        return len(failures) >= 8 and "replace-disk" in max(failures)[1]

    with checkout.start(UP) as up:
        wait_until(has_failed_eight_probes, "a slow start", HANG_S)
        assert up.poll() is None
        repair = json.loads(max(failures)[1])["action"].split("`")[1]
        checkout.run(f"{COMPOSE} exec -T n1 {repair}")
        _, errors = up.communicate(timeout=HANG_S)
        assert up.returncode == 0, errors
    assert consume("n3", "before-loss") == "before-loss"


def test_lock_keeps_its_holder_when_redis_loses_its_volume(checkout: Checkout) -> None:
    def acquire(node: str, owner: str) -> dict[str, Any]:
        return call(node, "/lock/acquire", resource="kept", owner=owner, ttl_ms=600_000, timeout=0, request_id=owner)

    wait_until(lambda: acquire("n1", "alice").get("granted"), "the lock")
    checkout.run(f"{COMPOSE} rm --stop --force redis; docker volume rm simpul-test_redis-data; {COMPOSE} up -d")
    wait_until(lambda: acquire("n2", "bob").get("code") == "lock_held", "the restored lock", HANG_S)
    assert [hold["owner"] for hold in call("n2", "/lock/kept")["holders"]] == ["alice"]


def ready_count(topic: str) -> int:
    return wait_until(lambda: call("n2", f"/queue/{topic}").get("ready"), f"messages in {topic}", HANG_S)


def wait_until_healthy(checkout: Checkout) -> None:
    """`up --wait` fails at once for a node that has been healthy, and has not yet noticed the end of a fault."""
    names = " ".join(f"simpul-test-{node}-1" for node in NODES)
    command = f"docker inspect --format '{{{{.State.Health.Status}}}}' {names}"
    wait_until(lambda: set(checkout.run(command).split()) == {"healthy"}, "healthy nodes", HANG_S)


def add_job(topic: str, name: str) -> None:
    wait_until(lambda: call("n1", "/queue/publish", topic=topic, data=1, request_id=name).get("ok"), name, HANG_S)


def test_cron_line_rotates_downloads_only_after_a_successful_backup(checkout: Checkout, tmp_path: Path) -> None:
    (tmp_path / "simpul").symlink_to(checkout.folder)
    downloads = tmp_path / "simpul-backups"
    command = example(BACKUP_PAGE, "0 3 * * *").split(maxsplit=5)[-1]
    variables = 'PATH="$PATH" DOCKER_HOST="$DOCKER_HOST" DOCKER_CONFIG="${DOCKER_CONFIG:-$HOME/.docker}"'

    def cron_job(project: str) -> str:
        environment = f"{variables} HOME={tmp_path} COMPOSE_PROJECT_NAME={project}"
        return f"(cd {tmp_path} && env -i {environment} sh -c {shlex.quote(command)})"

    checkout.run(cron_job("simpul-test"))
    for name, age_days in (("backup.1", 14), ("backup.2", 13), ("notes", 30)):
        modified_at_s = time.time() - age_days * 86_400
        os.utime(shutil.copytree(downloads / "backup", downloads / name), (modified_at_s, modified_at_s))
    checkout.run(f"! {cron_job('simpul-test-absent')}")
    assert (downloads / "backup.1").exists()
    checkout.run(cron_job("simpul-test"))
    assert sorted(os.listdir(downloads)) == ["backup", "backup.2", "backup.3", "notes"]


def test_backup_beside_an_unrelated_folder_is_made_but_not_downloaded(checkout: Checkout, tmp_path: Path) -> None:
    (tmp_path / "backup/photos").mkdir(parents=True)
    output = checkout.run(f"cd {tmp_path}; ! {checkout.folder}/{BACK_UP} 2>&1")
    assert (tmp_path / "backup/photos").exists()
    (made,) = re.findall(r"(?m)^/data/backups/(.*)", output)
    assert f"time: {made}" in checkout.run(f"{BACK_UP} latest 2>&1")


def test_restore_brings_back_a_lost_volume_of_redis(checkout: Checkout) -> None:
    add_job("lost-volume", "lost-volume")
    checkout.run(BACK_UP)
    checkout.run(f"{COMPOSE} rm --stop --force redis; docker volume rm simpul-test_redis-data; {COMPOSE} up -d")
    checkout.run(RESTORE)
    assert ready_count("lost-volume") == 1


def test_lost_majority_keeps_jobs_and_keys_and_a_restore_of_protected_asks_for_adopt(checkout: Checkout) -> None:
    replace_nodes = example("docs/operate/nodes.md", "compose stop")
    checkout.run(REMOVE_BACKUPS)  # `protected` stays at the first loss, which may be that of an earlier test
    add_job("majority", "majority-saved")
    checkout.run(f"{COMPOSE} exec -T n1 simpul keys create survivor --allow cluster:read")
    old_id = call("n1", "/access/export")["cluster_id"]
    checkout.run(f"{COMPOSE} rm --stop --force n1 n2; docker volume rm simpul-test_n1-data simpul-test_n2-data")
    checkout.run(BACK_UP)
    checkout.run(replace_nodes)
    checkout.run(ADOPT)
    wait_until_healthy(checkout)
    export = call("n3", "/access/export")
    assert export["cluster_id"] != old_id
    assert [key["name"] for key in export["keys"]] == ["survivor"]
    add_job("majority", "majority-later")
    assert ready_count("majority") == 2

    checkout.run(BACK_UP)  # a third cluster adopts the second, and so does not know the first
    checkout.run(replace_nodes)
    checkout.run(ADOPT)
    checkout.run(f"{BACK_UP} protected")
    output = checkout.run(f"{RESTORE} 2>&1")
    assert f"simpul adopt {old_id}" in output
    wait_until(lambda: call("n1", "/readyz").get("code") == "cluster_foreign", "the refusal of the data", HANG_S)
    checkout.run(ADOPT)
    wait_until_healthy(checkout)
    assert ready_count("majority") == 1


def restore_on_a_new_machine(checkout: Checkout, variables: str = "") -> str:
    """Backs up, deletes every volume, and runs the blocks of the manual. Returns their output."""
    files = "COMPOSE_FILE=${COMPOSE_FILE:-docker/docker-compose.yml}"
    checkout.run(f"{BACK_UP}; {files} docker compose down --volumes; {REMOVE_BACKUPS}")
    steps = procedure(BACKUP_PAGE, "Restore on a new machine", "Adopt the data")
    outputs = [checkout.run(f"exec 2>&1\n{variables}\n{step}") for step in steps]
    wait_until_healthy(checkout)
    return "\n".join(outputs)


def test_restore_on_a_new_machine_brings_back_jobs_and_keys(checkout: Checkout) -> None:
    add_job("new-machine", "new-machine")
    checkout.run(f"{COMPOSE} exec -T n1 simpul keys create moved --allow cluster:read")
    keys = call("n1", "/access/export")["keys"]
    assert "backup.md#adopt-the-data" in restore_on_a_new_machine(checkout)
    assert call("n1", "/access/export")["keys"] == keys
    assert ready_count("new-machine") == 1
    assert f"API keys: {len(keys)}" in checkout.run(f"{BACK_UP} 2>&1")


def network_header(checkout: Checkout) -> str:
    """The commands at the top of network.yml."""
    return "\n".join(re.findall(r"^#   (.*)", (checkout.folder / "docker/network.yml").read_text(), re.MULTILINE))


def test_network_header_adds_tls_and_keys_to_a_cluster_that_has_run(checkout: Checkout) -> None:
    publish("n1", "orders/old")
    checkout.run(network_header(checkout))
    key = checkout.run(f"{COMPOSE} exec -T n2 simpul keys create reader --allow queue:consume:orders/")
    consumer = "SSL_CERT_FILE=docker/certs/ca.pem SIMPUL_URL=https://localhost:8002 simpul queue consume orders/old"
    assert "key" in checkout.run(f"! {consumer} 2>&1")
    assert checkout.run(f"SIMPUL_KEY={key} {consumer}") == "orders/old"


def test_network_cluster_is_backed_up_and_restored_without_its_compose_files(checkout: Checkout) -> None:
    checkout.run(BACK_UP)
    assert '"reader"' in (checkout.folder / "backup/cluster.json").read_text()
    assert "adopt" not in checkout.run(f"{RESTORE} 2>&1")
    probe = "docker exec simpul-test-n1-1 python3 /opt/simpul/healthcheck.py >&2"
    wait_until(lambda: checkout.run(f"if {probe}; then echo ready; fi"), "a node on the restored Redis", HANG_S)


def test_network_cluster_accepts_its_old_key_on_a_new_machine(checkout: Checkout) -> None:
    scopes = "--allow queue:publish:orders/ --allow queue:consume:orders/"
    key = checkout.run(f"{COMPOSE} exec -T n1 simpul keys create mover {scopes}")
    queue = f"SIMPUL_KEY={key} SSL_CERT_FILE=docker/certs/ca.pem SIMPUL_URL=https://localhost:8001 simpul queue"
    checkout.run(f"{queue} publish orders/moved saved")
    restore_on_a_new_machine(checkout, "COMPOSE_FILE=docker/docker-compose.yml:docker/network.yml")
    assert checkout.run(f"{queue} consume orders/moved") == "saved"
