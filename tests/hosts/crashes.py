"""Faults of Redis and of whole hosts, and a job that must survive them."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager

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


@contextmanager
def unreachable_by_ssh(host: Container) -> Iterator[None]:
    """Makes the manual's loops fail at this host."""
    host.run("systemctl stop ssh")
    try:
        yield
    finally:
        host.run("systemctl reset-failed; systemctl start ssh")


def role(host: Container) -> str:
    return host.attempt("simpul-redis-cli role").stdout.partition("\n")[0]


def cut_power_at_once(hosts: Sequence[Container]) -> None:
    for host in hosts:
        host.kill_init()
    for host in hosts:
        host.cut_power()


def power_on_in_order(hosts: Sequence[Container]) -> None:
    for host in hosts:
        host.power_on()
        host.wait_until_booted()
