"""Crashes of Redis and of whole hosts, each with a job that must survive it."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from tests.harness.support import wait_until
from tests.hosts.containers import Container
from tests.hosts.site import Site


@contextmanager
def surviving_job(site: Site, topic: str) -> Iterator[None]:
    """Publishes a job before the block. Afterwards the cluster must recover by itself, and have that job."""
    site.as_client(f"simpul queue publish {topic} 1")
    yield
    site.wait_until_healthy()
    assert site.as_client(f"simpul queue consume {topic}") == "1\n"


def redis_pid(host: Container) -> str:
    return host.run("systemctl show --value --property=MainPID simpul-redis").strip()


def start_script_log(host: Container) -> str:
    """What the script has logged since the unit's last start."""
    run_id = host.run("systemctl show --value --property=InvocationID simpul-redis").strip()
    lines = host.run(f"journalctl --sync; journalctl -o cat _SYSTEMD_INVOCATION_ID={run_id}").splitlines()
    return "\n".join(line for line in lines if line.startswith("start_redis:"))


def role(host: Container) -> str:
    return host.attempt("simpul-redis-cli role").stdout.partition("\n")[0]


def crash_primary(site: Site, *, loses_all_data: bool = False) -> None:
    """Kills Redis, whose append-only file then lacks the last job. systemd restarts it."""
    host = site.primary()
    files = "/var/lib/simpul-redis/appendonlydir"
    size, last_file = host.run(f"stat -c '%s %n' $(ls -t {files}/*.incr.aof | head -1)").split()
    damage = f"rm -r {files}" if loses_all_data else f"truncate -s {size} {last_file}"
    with surviving_job(site, "crash"):
        pid = redis_pid(host)
        host.run(f"kill -STOP {pid}; {damage}; kill -KILL {pid}")
        wait_until(lambda: role(host) in ("master", "slave"), "Redis to start again", 120)
    assert "Starting as a replica" in start_script_log(host)


def restart_primary(site: Site) -> None:
    host = site.primary()
    with surviving_job(site, "restart"):
        host.run("systemctl restart simpul-redis")
        wait_until(lambda: role(host) in ("master", "slave"), "Redis to start again")
    assert start_script_log(host) == ""


def cut_power_at_once(hosts: Sequence[Container]) -> None:
    for host in hosts:
        host.kill_init()
    for host in hosts:
        host.cut_power()


def power_on_in_order(hosts: Sequence[Container]) -> None:
    for host in hosts:
        host.power_on()
        host.wait_until_booted()
