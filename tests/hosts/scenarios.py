"""The operator's guide on three hosts with systemd: `make hosts-test`.

The tests of a class share one cluster and run in order. The hosts' journals are saved in build/hosts/journals.
"""

import json
import re
import shutil
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from packaging.requirements import Requirement

from simpul_server.cli.host.machine import REDIS_FOLDER
from simpul_server.tls import private_authority
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import require, wait_until
from tests.hosts import image
from tests.hosts.containers import Container
from tests.hosts.crashes import (
    crash_primary,
    cut_power_at_once,
    power_on_in_order,
    redis_pid,
    restart_primary,
    role,
    start_script_log,
    surviving_job,
)
from tests.hosts.password import REDIS_PORT, SENTINEL_PORT, accepted_passwords, change_password, current_password
from tests.hosts.replacement import replace_last_host
from tests.hosts.site import Site, bare_site, blocks, copy_work_tree

pytestmark = pytest.mark.timeout(3600)

RELEASE_0_9_0 = COMMITS["0.9.0"]
"""The last one whose units start Redis directly."""
BUILD, UPGRADE, ACTIVATE = blocks("hosts.md", "Upgrade three hosts")
RENEW, INSTALL_CERTIFICATES = blocks("secure.md", "Renew certificates")
STOP, START = blocks("nodes.md", "Take a host down")
(BACK_UP,) = blocks("backup.md", "Back up three hosts")
COPY_SNAPSHOT, REPLACE_DATA, START_REDIS = blocks("backup.md", "Restore with Sentinel")
PREPARE, SWAP, START_RESTORED, NAME_RESTORED = blocks("backup.md", "Restore a group")
(UNDO,) = blocks("backup.md", "Undo the restore of a group")
(ACCEPT_LOSS,) = blocks("hosts.md", "When a server of a group fails")
(UPGRADE_REDIS,) = blocks("hosts.md", "Upgrade Redis on three hosts")
MAKE_PASSWORD, ADD_PASSWORD, USE_PASSWORD, REMOVE_OLD_PASSWORD = blocks("secure.md", "Change the password of Redis")
PREPARE_CONVERSION, CONVERT, FINISH_CONVERSION = blocks("nodes.md", "Move from Sentinel to a group")
OUTAGE_LEASE_S = 150
"""For a lock that must outlast an interrupted procedure. After a power cut, new locks would wait for as long."""


@pytest.fixture(scope="module")
def old(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return Release(COMMITS["0.5.0"], tmp_path_factory.mktemp("old")).tree


@pytest.fixture(scope="module")
def without_script(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return Release(RELEASE_0_9_0, tmp_path_factory.mktemp("without_script")).tree


@pytest.fixture(scope="module")
def last_without_group(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return Release(COMMITS["0.17.0"], tmp_path_factory.mktemp("last_without_group")).tree


@pytest.fixture(scope="module")
def new(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return copy_work_tree(tmp_path_factory.mktemp("new"))


@pytest.fixture(scope="class")
def site(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    image.prepare(map(request.getfixturevalue, ("old", "without_script", "last_without_group", "new")))
    folder = tmp_path_factory.mktemp("hosts")
    with bare_site(folder, image.FOLDER / "journals" / request.cls.__name__) as started:
        yield started
    shutil.rmtree(folder)


def on(host: Container, block: str) -> str:
    """An example for the first host, for this one."""
    return block.replace("10.0.0.1", host.address)


def node_process(host: Container) -> str:
    return host.run("systemctl show --value --property=MainPID simpul; readlink -f /opt/simpul")


@contextmanager
def unreachable_by_ssh(host: Container) -> Iterator[None]:
    """Makes the manual's loops fail at this host."""
    host.run("systemctl stop ssh")
    try:
        yield
    finally:
        host.run("systemctl reset-failed; systemctl start ssh")


def server_with_newest_data(site: Site) -> Container:
    def progress() -> dict[str, tuple[int, int]]:
        servers = site.status()["redis_group"]
        found = {server["address"]: (server["generation"], server["rounds"]) for server in servers}
        return found if all(generation for generation, _ in found.values()) else {}

    loaded = wait_until(progress, "every server to load its data")
    return max(site.hosts, key=lambda host: loaded[f"{host.address}:6379"])


def wait_for_messages(site: Site, count: int) -> None:
    """Waits until the running ledger has published so many more."""
    log = site.folder / "ledger.log"
    wanted = log.read_text().count("\n") + count
    wait_until(lambda: log.read_text().count("\n") >= wanted, "further messages", 120)


def assert_no_sentinel(site: Site) -> None:
    for host in site.hosts:
        assert (
            host.run("find /etc/simpul /etc/systemd /var/lib -name '*simpul-sentinel*' -o -name start_redis.py") == ""
        )
        assert ":26379" not in host.run("ss -Hltn")
    assert list(site.folder.glob("simpul-cluster/*/*sentinel*")) == []


def issue_certificates(site: Site, days: float) -> None:
    """Makes the hosts' certificates as old as if they had this many days left, on their disks and in simpul-cluster."""
    cluster = site.folder / "simpul-cluster"
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(private_authority, "_NODE_DAYS", days)
        for number, host in enumerate(site.hosts, 1):
            names = [f"n{number}", host.address, "simpul.example.org"]
            private_authority.make_for(names, cluster / names[0], *private_authority.authority_in(cluster), "node")
            for source, target in (("node", "node"), ("node-key", "node-key"), ("node-key", "redis-key")):
                text = (cluster / names[0] / f"{source}.pem").read_text()
                (host.root / f"etc/simpul/{target}.pem").write_text(text)


def expire_certificates_and_renew(site: Site) -> None:
    site.as_client("simpul queue publish expiry 1")
    issue_certificates(site, -0.01)
    for host in site.hosts:  # which ends the connections that were made before the expiry
        host.run("systemctl restart simpul simpul-redis" + ("" if site.is_group else " simpul-sentinel"))
    wait_until(lambda: "expired" in site.operate("! simpul status"), "the nodes to present expired certificates")
    site.operate(RENEW + INSTALL_CERTIFICATES)
    site.wait_until_healthy()
    assert site.as_client("simpul queue consume expiry") == "1\n"
    for host in site.hosts:
        assert host.run("find /root /etc/simpul -name 'ca-key*'") == ""


class InstalledHosts:
    """What works in the same way with Sentinel and with a replication group."""

    is_group: bool

    def test_guide_makes_a_cluster_with_tls_and_keys(self, site: Site, new: Path) -> None:
        site.is_group = self.is_group
        output = site.install(new)
        assert "The cluster is ready." in output
        assert output.count("vm.overcommit_memory cannot be set here") in (0, 3)  # 0 where this machine has it set
        assert output.endswith('{"order":1}\n')
        metrics_key = site.operate("simpul keys create metrics --allow cluster:read 2> /dev/null").strip()
        curl = "curl -s -o /dev/null -w '%{http_code} ' --cacert /etc/simpul/ca.pem"
        address = site.hosts[1].address
        statuses = site.hosts[0].run(
            f"{curl} --resolve simpul.example.org:8001:{address} https://simpul.example.org:8001/queues\n"
            f"{curl} -H 'Authorization: Bearer {metrics_key}' https://{address}:9001/metrics"
        )
        assert statuses == "401 200 "
        assert "has a node already" in site.type("! ssh root@10.0.0.2 sh n2/install.sh simpul-*.whl")

    def test_constraints_name_every_installed_package(self, site: Site, new: Path) -> None:
        installed = site.hosts[0].run("/opt/simpul/bin/pip freeze --exclude simpul").lower().replace("_", "-").split()
        pins = map(Requirement, (new / "constraints.txt").read_text().splitlines())
        applicable = {f"{pin.name}{pin.specifier}" for pin in pins if not pin.marker or pin.marker.evaluate()}
        assert set(installed) <= applicable

    def test_cluster_survives_power_loss_of_the_primary_host(self, site: Site) -> None:
        site.as_client("simpul queue publish power 1")
        lost = site.primary()
        other = next(host for host in site.hosts if host is not lost)
        lost.cut_power()
        site.as_client("for _ in $(seq 60); do simpul queue publish power 2 --id second && exit; done; exit 1")
        assert site.as_client("simpul queue consume power --max 5").split() == ["1", "2"]
        wait_until(lambda: '"is_heard":false' in site.get("/nodes", other), "the leader to miss the host")
        assert "is down or unreachable" in site.type(f"! {on(other, STOP)}")
        lost.power_on()
        lost.wait_until_booted()
        site.wait_until_healthy()

    def test_each_host_is_rebooted_without_a_failed_request(self, site: Site, new: Path) -> None:
        generation, first = site.status()["generation"], site.primary()
        with site.load(new / "client"):
            for host in sorted(site.hosts, key=lambda host: host is not first):
                output = site.type(on(host, STOP))
                assert host is not first or "Moving the Redis primary" in output
                host.reboot()
                assert "is back in the cluster" in site.type(on(host, START))
        assert [loss for loss in site.status()["data_losses"] if loss["generation"] > generation] == []

    def test_only_one_of_three_concurrent_stops_proceeds(self, site: Site) -> None:
        site.wait_until_healthy()
        output = site.type("".join(f"{on(host, STOP).strip()} &\n" for host in site.hosts) + "wait")
        assert (output.count("can be taken down"), output.count("must not stop now")) == (1, 2), output
        for host in sorted(site.hosts, key=lambda host: host.attempt("systemctl is-active simpul").returncode == 0):
            site.type(on(host, START))

    def test_expiring_certificates_are_reported_and_renewed_under_load(self, site: Site, new: Path) -> None:
        issue_certificates(site, 29)
        wait_until(lambda: len(site.warnings("certificate")) == 3, "a warning of each node")
        assert "The certificate of n1 expires on" in site.hosts[0].run("journalctl -u simpul -p warning")
        assert "listens on" not in site.hosts[0].run("journalctl -u simpul -p warning")
        with site.load(new / "client"):
            site.operate(RENEW + INSTALL_CERTIFICATES)
        wait_until(lambda: not site.warnings("certificate"), "the warnings to end")
        assert "not for this host" in site.type("! ssh root@10.0.0.2 sh < simpul-cluster/n1/install-certs.sh")

    def test_ca_is_replaced_without_a_failed_request(self, site: Site, new: Path) -> None:
        old_authority = (site.folder / "simpul-cluster/ca.pem").read_text()
        for step in ("--new-ca", "--renew", "--drop-old-ca"):
            with site.load(new / "client"):  # a client that has the ca.pem of the step before
                site.operate(f"simpul certs {step}\n{INSTALL_CERTIFICATES}")
        for host in site.hosts:
            assert old_authority not in (host.root / "etc/simpul/ca.pem").read_text()
        site.type(STOP + START)
        site.wait_until_healthy()

    def test_failed_backup_is_reported_and_keeps_the_earlier_ones(self, site: Site) -> None:
        host = site.hosts[0]
        assert "simpul-backup.timer" in host.run("systemctl list-timers")
        host.run("systemctl start simpul-backup; simpul host backup --keep 2; simpul host backup --keep 2")
        listing = "cd /var/backups/simpul; ls -A; sha256sum */*"
        before = host.run(listing)
        assert len(re.findall(r"Z/redis\.rdb", before)) == 2
        host.run("ln -s /bin/false /usr/local/bin/redis-check-rdb; ! systemctl start simpul-backup")
        assert host.run(listing) == before
        assert "the backup failed" in host.run("journalctl --sync; journalctl -u simpul-backup -p err")
        (warning,) = wait_until(lambda: site.warnings("backup"), "the warning at another node")
        assert warning.startswith("The last backup of n1 failed: `redis-check-rdb")
        assert 'simpul_node_warning{kind="backup"} 1.0' in site.get("/metrics", host)
        host.run("rm /usr/local/bin/redis-check-rdb; systemctl start simpul-backup")
        wait_until(lambda: not site.warnings("backup"), "the warning to end")


class TestInstalled(InstalledHosts):
    is_group = False

    @pytest.mark.parametrize("loses_all_data", [False, True])
    def test_crashed_primary_returns_as_a_replica(self, site: Site, loses_all_data: bool) -> None:
        crash_primary(site, loses_all_data=loses_all_data)

    def test_clean_restart_of_the_primary_does_not_wait(self, site: Site) -> None:
        restart_primary(site)

    @pytest.mark.parametrize("order", ["primary stale current", "stale primary current", "current primary stale"])
    def test_all_hosts_lose_power_while_a_replica_is_stale(self, site: Site, order: str) -> None:
        primary = site.primary()
        stale, current = (host for host in site.hosts if host is not primary)
        hosts = {"primary": primary, "stale": stale, "current": current}
        stale.run("systemctl stop simpul-redis")
        with surviving_job(site, "outage"):
            cut_power_at_once(site.hosts)
            power_on_in_order([hosts[name] for name in order.split()])
        assert "Starting as the primary: no replica" in start_script_log(primary)

    def test_all_hosts_lose_power_and_the_primary_returns_last(self, site: Site) -> None:
        primary = site.primary()
        replicas = [host for host in site.hosts if host is not primary]
        with surviving_job(site, "outage"):
            cut_power_at_once(site.hosts)
            power_on_in_order(replicas)
            wait_until(lambda: "master" in map(role, replicas), "an election", 180)
            power_on_in_order([primary])

    def test_restore_returns_to_the_backup(self, site: Site) -> None:
        site.as_client("simpul queue publish restored 1")
        assert re.search(r"API keys: [1-9]", site.type(BACK_UP))
        site.wait_until_healthy()  # which also shows that no sentinel has a third replica
        site.as_client("simpul queue publish restored 2")
        site.type(f"! {COPY_SNAPSHOT.replace('backup/redis.rdb', 'backup/cluster.json')}")
        assert site.hosts[0].attempt(REPLACE_DATA).returncode != 0
        site.hosts[0].run("systemctl is-active simpul-redis")
        site.type(COPY_SNAPSHOT)
        for block in (REPLACE_DATA, START_REDIS):
            for host in site.hosts:
                host.run(block)
        site.wait_until_healthy()
        assert site.as_client("simpul queue consume restored --max 5") == "1\n"
        assert [start_script_log(host) for host in site.hosts] == ["", "", ""]

    def test_keys_of_the_backup_work_after_a_lost_majority(self, site: Site) -> None:
        site.as_client("simpul queue publish adopted 1")
        old_id = json.loads((site.folder / "backup/cluster.json").read_text())["cluster_id"]
        for script in ("systemctl stop simpul; mkdir old; mv /var/lib/simpul/* old", "systemctl start simpul"):
            for host in site.hosts:
                host.run(script)
        wait_until(lambda: all("cluster_foreign" in site.get("/readyz", host) for host in site.hosts), "a new cluster")
        assert f"cluster: {old_id}" in site.type(BACK_UP)
        wait_until(lambda: site.warnings("backup"), "the warning of an incomplete backup")
        site.operate(f"simpul adopt {old_id} --quarantine-ms 0\nsimpul cluster import backup/cluster.json")
        site.wait_until_healthy()
        assert site.as_client("simpul queue consume adopted") == "1\n"

    def test_changed_redis_password_survives_a_power_loss_and_a_failover(self, site: Site, new: Path) -> None:
        old_password, new_password = current_password(site.hosts[0]), "new-password"
        with site.load(new / "client"):
            change_password(site, new_password)
        with surviving_job(site, "password"):
            cut_power_at_once(site.hosts)
            power_on_in_order(site.hosts)
        crash_primary(site)
        for host in site.hosts:
            for port in (REDIS_PORT, SENTINEL_PORT):
                assert accepted_passwords(host, port, "", old_password, new_password) == [new_password]
            host.run("systemctl start simpul-backup")


class TestGroup(InstalledHosts):
    is_group = True

    def test_hosts_have_no_sentinel_and_no_start_script(self, site: Site) -> None:
        assert_no_sentinel(site)

    @pytest.mark.parametrize("loses_all_data", [False, True])
    def test_crashed_primary_returns_as_a_replica(self, site: Site, loses_all_data: bool) -> None:
        host = site.primary()
        with site.ledger("a crash of the primary"):
            pid = redis_pid(host)
            damage = f"rm -r {REDIS_FOLDER}/appendonlydir; " if loses_all_data else ""
            host.run(f"kill -STOP {pid}; {damage}kill -KILL {pid}")
            wait_until(lambda: role(host) == "slave", "Redis to start again")
            site.wait_until_healthy()

    def test_stop_is_refused_while_a_replica_is_down(self, site: Site) -> None:
        primary = site.primary()
        replica = next(host for host in site.hosts if host is not primary)
        with site.ledger("a refused and a completed stop"):
            replica.run("systemctl stop simpul-redis")
            assert "without a replica that is in sync" in site.type(f"! {on(primary, STOP)}")
            site.type(on(replica, START) + on(primary, STOP) + on(primary, STOP) + on(primary, START))
        assert site.primary() is not primary

    def test_all_hosts_lose_power_and_a_stale_replica_returns_first(self, site: Site) -> None:
        primary = site.primary()
        stale, current = (host for host in site.hosts if host is not primary)
        stale.run("systemctl stop simpul-redis")
        with surviving_job(site, "outage"):
            cut_power_at_once(site.hosts)
            power_on_in_order([stale, current, primary])

    def test_two_hosts_serve_without_an_operator_after_a_power_cut(self, site: Site) -> None:
        dead = site.primary()
        others = [host for host in site.hosts if host is not dead]

        def has_primary() -> bool:
            return any(server["state"] == "primary" for server in site.status(others[0])["redis_group"])

        with surviving_job(site, "outage"):
            cut_power_at_once(site.hosts)
            power_on_in_order(others)
            wait_until(has_primary, "another primary", deadline_s=120)
            power_on_in_order([dead])

    def test_operator_chooses_a_primary_while_the_group_waits_for_a_dead_host(self, site: Site) -> None:
        dead = site.primary()
        others = [host for host in site.hosts if host is not dead]
        with surviving_job(site, "outage"):
            cut_power_at_once(site.hosts)
            power_on_in_order(others)
            wait_until(lambda: site.status(others[0])["leader"], "a leader")
            advice = f"{dead.address}:6379 may have a better copy"
            wait_until(lambda: advice in " ".join(site.operate("simpul status").split()), "the leader's advice")
            site.operate(on(others[0], ACCEPT_LOSS))
            power_on_in_order([dead])

    def test_changed_password_survives_a_failed_step_and_a_restart(self, site: Site) -> None:
        old_password, second = current_password(site.hosts[0]), site.hosts[1]
        new_password = site.type(f"{MAKE_PASSWORD}echo $NEW").strip()
        with site.ledger("a change of the password") as result:
            for skipped_ahead in (USE_PASSWORD, REMOVE_OLD_PASSWORD):
                site.type(f"NEW={new_password}\n! {{ {skipped_ahead} }}")
            for block in (ADD_PASSWORD, USE_PASSWORD, REMOVE_OLD_PASSWORD):
                with unreachable_by_ssh(second):
                    site.type(f"NEW={new_password}\n! {{ {block} }}")
                site.type(f"NEW={new_password}\n{block}")
                site.type(on(second, STOP + START))
        assert result["errors"] == 0
        with surviving_job(site, "password"):
            for host in site.hosts:
                host.run("systemctl restart simpul-redis && simpul host start")
        for host in site.hosts:
            assert accepted_passwords(host, REDIS_PORT, "", old_password, new_password) == [new_password]
            host.run("systemctl start simpul-backup")
        site.type(f"! grep -r {old_password} simpul-cluster")

    def test_interrupted_restore_returns_to_the_backup_and_can_be_undone(self, site: Site) -> None:
        first, _, last = site.hosts
        site.as_client("simpul queue publish restored 1")
        site.type(BACK_UP)
        site.operate("simpul redis failover && simpul redis wait")  # the snapshot is then of an earlier generation
        site.as_client("simpul queue publish restored 2")
        with site.ledger("a restore", lease_s=OUTAGE_LEASE_S, may_lose=True):
            assert "cannot load the snapshot" in site.type(f"! {PREPARE.replace('redis.rdb', 'cluster.json')}")
            assert "is not prepared" in site.type(f"! {SWAP}")
            site.type(PREPARE)
            with unreachable_by_ssh(last):
                site.type(f"! {SWAP}")
            assert f"the Redis of {last.address} still runs" in site.type(f"! {START_RESTORED}")
            first.reboot()
            last.reboot()
            assert [role(host) in ("master", "slave") for host in site.hosts] == [False, False, False]
            assert "still has its data" in last.run("! simpul host restore start")
            assert "restore of this host's Redis is unfinished" in last.run("! simpul host start")
            site.operate(SWAP + START_RESTORED + START_RESTORED + NAME_RESTORED)
        assert site.as_client("simpul queue consume restored --max 5") == "1\n"

        with unreachable_by_ssh(last):
            site.type(f"! {UNDO}")
        site.operate(UNDO + START_RESTORED)
        site.operate(on(server_with_newest_data(site), NAME_RESTORED))
        site.wait_until_healthy()
        assert site.as_client("simpul queue consume restored --max 5").split() == ["1", "2"]

    def test_restore_without_a_dead_host_is_not_undone_by_its_return(self, site: Site) -> None:
        dead = site.hosts[0]
        site.as_client("simpul queue publish dead-host 1")
        site.type(BACK_UP)
        site.operate("simpul redis failover 10.0.0.1:6379 && simpul redis wait")
        site.as_client("simpul queue publish dead-host 2")
        steps = PREPARE + SWAP + START_RESTORED + NAME_RESTORED.replace(" && simpul redis wait", "")
        with site.ledger("a restore without a dead host", lease_s=OUTAGE_LEASE_S, may_lose=True):
            dead.cut_power()
            site.operate(steps.replace("10.0.0.1 10.0.0.2", "10.0.0.2").replace("10.0.0.1", "10.0.0.2"))
        power_on_in_order([dead])
        site.wait_until_healthy()
        assert site.as_client("simpul queue consume dead-host --max 5") == "1\n"

    def test_new_nodes_adopt_a_restored_group(self, site: Site) -> None:
        site.as_client("simpul queue publish adopted 1")
        site.type(BACK_UP)
        site.as_client("simpul queue publish adopted 2")
        old_id = json.loads((site.folder / "backup/cluster.json").read_text())["cluster_id"]
        for script in ("systemctl stop simpul; mkdir old; mv /var/lib/simpul/* old", "systemctl start simpul"):
            for host in site.hosts:
                host.run(script)
        site.type(PREPARE + SWAP + START_RESTORED)
        wait_until(lambda: all("cluster_foreign" in site.get("/readyz", host) for host in site.hosts), "a new cluster")
        site.operate(f"simpul adopt {old_id} --quarantine-ms 0\nsimpul cluster import backup/cluster.json")
        site.wait_until_healthy()
        assert site.as_client("simpul queue consume adopted --max 5") == "1\n"

    def test_upgrade_of_the_nodes_is_repeated_after_a_failure_and_leaves_redis_alone(self, site: Site) -> None:
        def redis_of(host: Container) -> tuple[str, str]:
            return redis_pid(host), host.run("systemctl cat simpul-redis")

        before = list(map(redis_of, site.hosts))
        site.type(f"sed -i s/post1/post2/ service/simpul_server/__init__.py\n{BUILD}")
        with site.ledger("an upgrade of the nodes") as result:
            with unreachable_by_ssh(site.hosts[1]):
                site.type(f"! {UPGRADE}")
            site.type(f"{UPGRADE}. .venv/bin/activate\n{ACTIVATE}")
        assert result["errors"] == 0
        assert all(".post2," in host.run("simpul version") for host in site.hosts)
        assert list(map(redis_of, site.hosts)) == before
        assert_no_sentinel(site)

    def test_redis_is_upgraded_after_a_failed_attempt(self, site: Site) -> None:
        """The image has one version of Debian's package, so a stand-in for apt-get installs Redis 8."""
        newer = Path(require("redis-8")).parents[1]
        site.operate("simpul redis failover 10.0.0.3:6379 && simpul redis wait")
        for host in site.hosts:
            shutil.copytree(newer, host.root / "opt/redis-8", symlinks=True)
            host.run("ln -s /bin/false /usr/local/bin/apt-get")
        with site.ledger("an upgrade of Redis") as result:
            site.type(f"! {UPGRADE_REDIS}")
            site.type(START)
            for host in site.hosts:
                install = "#!/bin/sh\nln -sf /opt/redis-8/bin/redis-server /opt/redis-8/bin/redis-check-rdb /usr/bin"
                host.run(f"cd /usr/local/bin; rm apt-get; echo '{install}' > apt-get; chmod +x apt-get")
            site.type(UPGRADE_REDIS)
        assert result["errors"] == 0
        assert [server["version"][:8] for server in site.status()["redis_group"]] == 3 * ["redis 8."]
        for host in site.hosts:
            host.run("rm /usr/local/bin/apt-get")

    def test_power_cut_of_the_primary_host_loses_no_acknowledged_message(self, site: Site) -> None:
        for _ in range(3):
            site.wait_until_healthy()
            host = site.primary()
            with site.ledger(f"a power cut of the primary's host {host.address}"):
                wait_for_messages(site, 300)
                host.set_link("down")  # or this machine's kernel would close the connections, as no dead host can
                host.cut_power()
                wait_for_messages(site, 300)
            host.set_link("up")
            power_on_in_order([host])


class TestConvertedFrom0170:
    def test_hosts_with_sentinel_are_upgraded(self, site: Site, last_without_group: Path, new: Path) -> None:
        site.install(last_without_group)
        site.type(f"! {{ {PREPARE_CONVERSION} }}")
        site.check_out(new)
        site.type(BUILD + UPGRADE + ACTIVATE)
        site.wait_until_healthy()

    def test_prepared_hosts_survive_a_crash_under_sentinel(self, site: Site) -> None:
        assert "still runs" in site.hosts[0].run("! simpul host convert switch --failover simpul")
        with unreachable_by_ssh(site.hosts[2]):
            site.type(f"! {{ {PREPARE_CONVERSION} }}")
        site.type(PREPARE_CONVERSION)
        host = site.primary()
        with site.ledger("a crash of a prepared primary", lease_s=OUTAGE_LEASE_S):
            host.run(f"kill -KILL {redis_pid(host)}")
            wait_until(lambda: site.get("/cluster").count(f'"{host.address}:6379":{{') == 0, "a failover", 180)
            site.wait_until_healthy()

    def test_move_to_a_group_keeps_redis_running_with_messages_and_locks(self, site: Site) -> None:
        processes = list(map(redis_pid, site.hosts))
        with site.ledger("the move to a group", lease_s=OUTAGE_LEASE_S):
            site.operate(PREPARE_CONVERSION + CONVERT)
            site.is_group = True
            assert "was a primary before the cluster chose it" in site.get("/cluster")
            site.operate(FINISH_CONVERSION)
        assert list(map(redis_pid, site.hosts)) == processes
        assert "was a primary before the cluster chose it" not in site.get("/cluster")
        assert_no_sentinel(site)
        assert "has used a replication group" in site.hosts[1].run("! simpul host rollback")

    @pytest.mark.parametrize("address", ["10.77.0.3", "10.77.0.9"])
    def test_lost_host_is_replaced_from_the_converted_folder(self, site: Site, address: str) -> None:
        with site.ledger(f"a replacement at {address}"):
            replace_last_host(site, address)
        site.wait_until_healthy()

    def test_interrupted_move_back_to_sentinel_is_finished_and_survives_a_crash(self, site: Site) -> None:
        last = site.hosts[2]
        back = (PREPARE_CONVERSION + CONVERT).replace("=simpul", "=sentinel").replace("10.0.0.3", last.address)
        with site.ledger("an interrupted move back to Sentinel", lease_s=OUTAGE_LEASE_S):
            last.run("ln -s /bin/false /usr/local/bin/systemd-run")
            assert "systemd-run" in site.operate(f"! {{ {back} }}")
            last.run("rm /usr/local/bin/systemd-run")
            site.operate(back)
            site.is_group = False
            site.wait_until_healthy()
        crash_primary(site)

    def test_restored_sentinels_work_through_a_renewal_and_a_reboot(self, site: Site) -> None:
        host = site.primary()
        site.operate(RENEW + INSTALL_CERTIFICATES.replace("10.0.0.3", site.hosts[2].address).replace("n3", "n4"))
        site.wait_until_healthy()
        with site.ledger("a reboot with Sentinel"):
            site.type(on(host, STOP))
            host.reboot()
            site.type(on(host, START))


class TestUpgradedFrom050:
    def test_hosts_of_0_5_0_are_installed(self, site: Site, old: Path) -> None:
        for host in site.hosts:  # its install.sh aborts where sysctl is read-only
            host.run("ln -s /bin/true /usr/local/sbin/sysctl")
        assert "The cluster is ready." in site.install(old)

    def test_expired_certificates_are_renewed_before_the_upgrade(self, site: Site, new: Path) -> None:
        site.check_out(new)
        site.type(BUILD)
        expire_certificates_and_renew(site)

    def test_upgrade_is_refused_while_another_voter_is_down(self, site: Site) -> None:
        first, second, _ = site.hosts
        before = node_process(first)
        second.run("systemctl stop simpul")
        assert "n1 must not stop now: the voter n2" in site.type(f"! {UPGRADE}")
        assert node_process(first) == before
        assert first.run("ls /opt/simpul-releases") == ""
        second.run("systemctl start simpul")
        site.wait_until_healthy()

    def test_release_that_does_not_start_is_switched_back(self, site: Site, old: Path) -> None:
        (wheel,) = site.folder.glob("simpul-*.whl")
        (folder := site.hosts[0].root / "root/broken").mkdir()
        with zipfile.ZipFile(wheel) as good, zipfile.ZipFile(folder / wheel.name, "w") as broken:
            for name in good.namelist():
                broken.writestr(name, b"raise SystemExit(3)" if name == "simpul_server/node.py" else good.read(name))
        with site.load(old / "client"):
            output = site.hosts[0].run("! sh upgrade.sh -c constraints.txt broken/*.whl")
        assert "the node exited. The former release runs again" in output
        assert site.hosts[0].run("ls /opt/simpul-releases; simpul version").startswith("first\nsimpul 0.5.0,")

    def test_upgrade_under_load_fails_no_request(self, site: Site, old: Path) -> None:
        scripts = site.status()["script_set"]
        with site.load(old / "client"):
            output = site.type(UPGRADE)
            assert output.count(".post1, script set") == 3, output
            assert site.status()["script_set"] == scripts
            has_new_scripts = f"script set {scripts}" not in output
            assert output.count("simpul scripts activate") == has_new_scripts
            assert output.endswith("simpul scripts activate\n") == has_new_scripts

            first = site.hosts[0]
            assert "is ready with simpul 0.5.0," in first.run("simpul host rollback")
            first.run("systemctl start simpul-backup")
            assert ".post1, script set" in site.type(UPGRADE.replace(" 10.0.0.2 10.0.0.3", ""))
            assert len(first.run("ls /opt/simpul-releases").split()) == 3  # the former, the current, and `previous`
            site.type(f". .venv/bin/activate\n{ACTIVATE}")
        assert (site.status()["script_set"] != scripts) == has_new_scripts
        before = node_process(first)
        assert "there is no way back" in first.run("! simpul host rollback")
        assert node_process(first) == before
        assert "stop-writes-on-bgsave-error no" in first.run("cat /var/lib/simpul-redis/redis.conf")

    def test_upgraded_hosts_reboot_and_make_backups(self, site: Site, old: Path) -> None:
        host = site.primary()
        with site.load(old / "client"):
            site.type(on(host, STOP))
            host.reboot()
            site.type(on(host, START) + BACK_UP)
        assert "simpul-backup.timer" in host.run("systemctl list-timers")
        assert {path.name for path in (site.folder / "backup").iterdir()} == {"cluster.json", "redis.rdb"}


class TestUpgradedFrom090:
    def test_upgrade_keeps_redis_running_with_its_secrets_roles_and_data(
        self, site: Site, without_script: Path, new: Path
    ) -> None:
        def state() -> list[tuple[str, str, str]]:
            secrets = "sha256sum /etc/simpul/*.pem /etc/simpul/node.env; simpul-redis-cli config get masterauth"
            return [(redis_pid(host), role(host), host.run(secrets)) for host in site.hosts]

        site.install(without_script)
        site.check_out(new)
        site.type(BUILD)
        before = state()
        with surviving_job(site, "upgrade"):
            output = site.type(UPGRADE)
            assert output.count(".post1, script set") == 3, output
            assert "not up to date" not in output
        assert state() == before
        for host in site.hosts:
            assert "repl-diskless-sync-delay 0" in host.run("cat /var/lib/simpul-redis/redis.conf")

    def test_first_crash_after_the_upgrade_and_a_rollback_loses_nothing(self, site: Site) -> None:
        assert "is ready with simpul 0.9.0," in site.primary().run("simpul host rollback")
        crash_primary(site)

    def test_first_clean_restart_after_the_upgrade_does_not_wait(self, site: Site) -> None:
        host = site.primary()
        host.run("systemctl is-active simpul-redis-offset")
        restart_primary(site)
        host.run("! systemctl is-active simpul-redis-offset")
