"""The manual's upgrades, on hosts that earlier releases have installed: `make hosts-test`."""

import zipfile
from pathlib import Path

import pytest

from simpul_server.cli.host.machine import REDIS_FOLDER
from tests.harness.support import wait_until
from tests.hosts.certificates import expire_certificates_and_renew
from tests.hosts.containers import Container
from tests.hosts.crashes import cut_power_at_once, power_on_in_order, redis_pid, surviving_job, unreachable_by_ssh
from tests.hosts.replacement import replace_last_host
from tests.hosts.site import Site, blocks, on

pytestmark = pytest.mark.timeout(3600)

BUILD, UPGRADE, ACTIVATE = blocks("hosts.md", "Upgrade three hosts")
INSTALL_BESIDE, UPGRADE_STOPPED = blocks("earlier-releases.md", "Stop and upgrade three hosts")
PREPARE_MOVE, MOVE, FINISH_MOVE = blocks("earlier-releases.md", "Move three hosts from Sentinel to a group")
STOP, START = blocks("nodes.md", "Take a host down")
OUTAGE_LEASE_S = 150
"""For a lock that must outlast the stop of all nodes."""
NEW = "/opt/simpul-releases/next/bin/simpul"


def node_processes(site: Site) -> list[str]:
    script = "systemctl show --value --property=MainPID simpul; readlink -f /opt/simpul"
    return [host.run(script) for host in site.hosts]


def setting(host: Container, name: str) -> str:
    return host.run(f"simpul-redis-cli config get {name}").splitlines()[1]


def build_new_release(site: Site, new: Path) -> None:
    site.check_out(new)
    site.type(BUILD)


def assert_hosts_are_as_if_installed_today(site: Site) -> None:
    """The sizes are those for the guide's `--maxmemory 2gb`."""
    site.wait_until_healthy()
    for host in site.hosts:
        assert ".post1," in host.run("simpul version")
        assert setting(host, "appendfsync") == "always"
        assert int(setting(host, "repl-backlog-size")) >= 64 << 20
        assert f" {682 << 20} 0 0 " in setting(host, "client-output-buffer-limit")
        assert "keep_overwritten.sh" in host.run("systemctl cat simpul-redis; cat /etc/simpul/keep_overwritten.sh")
        leftovers = "find /etc/simpul /etc/systemd /var/lib -name '*simpul-sentinel*' -o -name start_redis.py"
        assert host.run(leftovers) == ""
        assert ":26379" not in host.run("ss -Hltn")
        assert "simpul-backup.timer" in host.run("systemctl list-timers")
    assert list(site.folder.glob("simpul-cluster/*/*sentinel*")) == []


def reboot_primary_host(site: Site) -> None:
    """Its Redis then has only what the files say."""
    host = site.primary()
    with site.ledger("a reboot after the upgrade") as result:
        site.type(on(host, STOP))
        host.reboot()
        site.type(on(host, START))
    assert result["errors"] == 0
    wait_until(lambda: host.attempt(f"test -d {REDIS_FOLDER}/aof-links").returncode == 0, "the start script's links")
    assert_hosts_are_as_if_installed_today(site)


class TestGroupOfPreviousRelease:
    release = "0.19.0"

    def test_group_is_installed(self, site: Site, old: Path, new: Path) -> None:
        site.install(old)
        site.hosts[1].run("simpul-redis-cli config rewrite")  # which writes the default limits of the buffers
        site.hosts[2].run(f"""
            simpul-redis-cli config set repl-backlog-size 100mb
            echo repl-backlog-size 100mb >> {REDIS_FOLDER}/redis.conf""")
        build_new_release(site, new)

    def test_upgrade_is_refused_while_another_voter_is_down(self, site: Site) -> None:
        first, second, _ = site.hosts
        second.run("systemctl stop simpul")
        before = node_processes(site)
        assert "n1 must not stop now: the voter n2" in site.type(f"! {UPGRADE}")
        assert node_processes(site) == before
        assert first.run("ls /opt/simpul-releases") == ""
        second.run("systemctl start simpul")
        site.wait_until_healthy()

    def test_no_node_stops_while_the_redis_of_another_host_has_a_risk(self, site: Site) -> None:
        before = node_processes(site)
        site.hosts[2].run("simpul-redis-cli config set maxmemory-policy allkeys-lru")
        assert "SIMPUL_ACCEPT_RISKS=eviction" in site.type(f"! {UPGRADE}")
        assert node_processes(site) == before
        site.hosts[2].run("simpul-redis-cli config set maxmemory-policy noeviction")

    def test_release_that_does_not_start_is_switched_back(self, site: Site, old: Path) -> None:
        (wheel,) = site.folder.glob("simpul-*.whl")
        (folder := site.hosts[0].root / "root/broken").mkdir()
        with zipfile.ZipFile(wheel) as good, zipfile.ZipFile(folder / wheel.name, "w") as broken:
            for name in good.namelist():
                broken.writestr(name, b"raise SystemExit(3)" if name == "simpul_server/node.py" else good.read(name))
        with site.load(old / "client"):
            output = site.hosts[0].run("! sh upgrade.sh -c constraints.txt broken/*.whl")
        assert "the node exited. The former release runs again" in output
        assert site.hosts[0].run("ls /opt/simpul-releases; simpul version").startswith("first\nsimpul 0.19.0,")

    def test_upgrade_and_rollback_fail_no_request_and_keep_redis_running(self, site: Site, old: Path) -> None:
        processes = list(map(redis_pid, site.hosts))
        with site.ledger("an upgrade from 0.19.0", client_source=old / "client") as result:
            with unreachable_by_ssh(site.hosts[1]):
                site.type(f"! {UPGRADE}")
            assert "is ready with simpul 0.19.0," in site.hosts[0].run("simpul host rollback")
            assert site.type(UPGRADE).count(".post1, script set") == 3
            site.type(f". .venv/bin/activate\n{ACTIVATE}")
        assert result["errors"] == 0
        assert list(map(redis_pid, site.hosts)) == processes
        assert int(setting(site.hosts[2], "repl-backlog-size")) == 100 << 20
        assert_hosts_are_as_if_installed_today(site)

    def test_settings_survive_a_reboot(self, site: Site) -> None:
        reboot_primary_host(site)


class TestSentinelOfOlderRelease:
    release = "0.18.0"

    def test_upgrade_is_refused_and_names_the_conversion(self, site: Site, old: Path, new: Path) -> None:
        site.install(old, has_sentinel=True)
        site.type(STOP + START)  # a failover, in which Sentinel rewrites each redis.conf
        site.wait_until_healthy()
        build_new_release(site, new)
        before = node_processes(site)
        assert "simpul host convert" in site.type(f"! {UPGRADE}")
        assert node_processes(site) == before
        assert (site.hosts[0].run("ls /opt/simpul-releases"), setting(site.hosts[0], "appendfsync")) == ("", "everysec")

    def test_steps_refuse_a_missing_replica_and_running_nodes(self, site: Site) -> None:
        site.type(INSTALL_BESIDE)
        before = node_processes(site)
        replica = next(host for host in site.hosts if host is not site.primary())
        replica.run("systemctl stop simpul-redis")
        assert "must not be converted now" in site.type(f"! {PREPARE_MOVE}")
        replica.run("systemctl start simpul-redis")
        assert "still runs" in replica.run(f"! {NEW} host convert switch")
        assert "is not switched" in replica.run(f"! {NEW} host convert finish")
        assert "simpul host convert" in site.type(f"! {{ {UPGRADE_STOPPED} }}")
        assert node_processes(site) == before
        site.wait_until_healthy()

    def test_move_keeps_redis_running_with_messages_and_locks(self, site: Site, old: Path) -> None:
        processes = list(map(redis_pid, site.hosts))
        with site.ledger("the move to a group", client_source=old / "client", lease_s=OUTAGE_LEASE_S):
            site.type(PREPARE_MOVE + MOVE)
            site.has_sentinel = False
            assert "was a primary before the cluster chose it" in site.get("/cluster")
            site.operate(FINISH_MOVE)
        assert list(map(redis_pid, site.hosts)) == processes
        assert "was a primary before the cluster chose it" not in site.get("/cluster")
        assert_hosts_are_as_if_installed_today(site)

    def test_finished_move_can_be_repeated(self, site: Site) -> None:
        with surviving_job(site, "repeated"):
            site.operate(PREPARE_MOVE + MOVE + FINISH_MOVE)
        assert site.hosts[0].run("readlink /opt/simpul-releases/previous") == "/opt/simpul-releases/first\n"

    def test_settings_survive_a_reboot(self, site: Site) -> None:
        reboot_primary_host(site)

    @pytest.mark.parametrize("address", ["10.77.0.3", "10.77.0.9"])
    def test_lost_host_is_replaced_from_the_converted_folder(self, site: Site, address: str) -> None:
        with site.ledger(f"a replacement at {address}"):
            replace_last_host(site, address)
        assert_hosts_are_as_if_installed_today(site)


class TestSentinelOfFirstRelease:
    release = "0.5.0"

    def test_expired_certificates_are_renewed_before_the_move(self, site: Site, old: Path, new: Path) -> None:
        for host in site.hosts:  # its install.sh aborts where sysctl is read-only
            host.run("ln -s /bin/true /usr/local/sbin/sysctl")
        site.install(old, has_sentinel=True)
        site.as_client("simpul queue publish old-data 1")
        build_new_release(site, new)
        expire_certificates_and_renew(site)

    def test_move_is_finished_by_repeating_it_after_a_power_cut_between_two_switches(self, site: Site) -> None:
        site.type(INSTALL_BESIDE + PREPARE_MOVE)
        for host in site.hosts:
            host.run("systemctl stop simpul")
        for host in site.hosts[:2]:
            host.run(f"{NEW} host convert switch")
        cut_power_at_once(site.hosts)
        power_on_in_order(site.hosts[::-1])
        site.operate(MOVE + FINISH_MOVE)
        site.has_sentinel = False
        assert_hosts_are_as_if_installed_today(site)
        assert site.as_client("simpul queue consume old-data") == "1\n"
        assert "there is no way back" in site.hosts[0].run("! simpul host rollback")


class TestSentinelWithStartScript:
    release = "0.17.0"

    def test_move_is_finished_by_repeating_it_after_a_power_cut_before_its_last_step(
        self, site: Site, old: Path, new: Path
    ) -> None:
        site.install(old, has_sentinel=True)
        site.as_client("simpul queue publish old-data 1")
        build_new_release(site, new)
        site.type(INSTALL_BESIDE + PREPARE_MOVE + MOVE.replace("$new host convert finish", "simpul host start"))
        site.has_sentinel = False
        assert "has not finished its move" in site.type(f"! {UPGRADE}")
        cut_power_at_once(site.hosts)
        power_on_in_order(site.hosts)
        site.operate(MOVE + FINISH_MOVE)
        assert_hosts_are_as_if_installed_today(site)
        assert site.as_client("simpul queue consume old-data") == "1\n"


class TestOwnRedisOfOlderRelease:
    """The operator's machine has the Redis."""

    release = "0.16.0"

    def test_upgrade_node_by_node_is_refused(self, site: Site, old: Path, new: Path) -> None:
        site.workstation.run("""
            apt-get update; apt-get install -y redis-server
            printf 'bind 0.0.0.0\\nprotected-mode no\\nappendonly yes\\nmaxmemory 1gb\\n' >> /etc/redis/redis.conf
            systemctl stop redis-server
            systemd-run --uid=redis redis-server /etc/redis/redis.conf --daemonize no --pidfile ''""")
        site.install(old, redis_url=f"redis://{site.workstation.address}")
        build_new_release(site, new)
        before = node_processes(site)
        assert "#stop-and-upgrade-three-hosts" in site.type(f"! {UPGRADE}")
        assert node_processes(site) == before

    def test_no_node_stops_while_redis_has_a_risk(self, site: Site) -> None:
        before = node_processes(site)
        assert "SIMPUL_ACCEPT_RISKS=crash" in site.type(f"{INSTALL_BESIDE}! {{ {UPGRADE_STOPPED} }}")
        assert node_processes(site) == before
        site.workstation.run("redis-cli config set appendfsync always")

    def test_interrupted_upgrade_keeps_messages_and_locks_and_replaces_the_scripts(self, site: Site, old: Path) -> None:
        scripts = site.status()["script_set"]
        with site.ledger("an upgrade with all nodes stopped", client_source=old / "client", lease_s=OUTAGE_LEASE_S):
            site.hosts[2].run("mkdir /opt/simpul.new")  # which makes the switch of this host fail
            assert "repeat it" in site.type(f"! {{ {UPGRADE_STOPPED} }}")
            site.hosts[2].run("rmdir /opt/simpul.new")
            site.type(UPGRADE_STOPPED)
        assert site.status()["script_set"] != scripts
        site.type(f". .venv/bin/activate\n{ACTIVATE}")
        assert all(".post1," in host.run("simpul version") for host in site.hosts)
        site.wait_until_healthy()
