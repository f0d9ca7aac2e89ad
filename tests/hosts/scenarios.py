"""The operator's guide on three new hosts with systemd: `make hosts-test`."""

import json
import re
import shutil
from pathlib import Path

import pytest
from packaging.requirements import Requirement

from simpul_server.cli.host.machine import REDIS_FOLDER
from tests.harness.support import require, wait_until
from tests.hosts.certificates import INSTALL_CERTIFICATES, RENEW, issue_certificates
from tests.hosts.crashes import cut_power_at_once, power_on_in_order, redis_pid, role, surviving_job, unreachable_by_ssh
from tests.hosts.password import accepted_passwords, current_password
from tests.hosts.site import Site, blocks, on

pytestmark = pytest.mark.timeout(3600)

STOP, START = blocks("nodes.md", "Take a host down")
(BACK_UP,) = blocks("backup.md", "Back up three hosts")
(ACCEPT_LOSS,) = blocks("hosts.md", "When a Redis server fails")
(UPGRADE_REDIS,) = blocks("hosts.md", "Upgrade Redis on three hosts")
MAKE_PASSWORD, ADD_PASSWORD, USE_PASSWORD, REMOVE_OLD_PASSWORD = blocks("secure.md", "Change the password of Redis")


def wait_for_messages(site: Site, count: int) -> None:
    """Waits until the running ledger has published so many more."""
    log = site.folder / "ledger.log"
    wanted = log.read_text().count("\n") + count
    wait_until(lambda: log.read_text().count("\n") >= wanted, "further messages", 120)


class TestGroup:
    def test_guide_makes_a_cluster_with_tls_and_keys(self, site: Site, new: Path) -> None:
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
        assert "everysec" not in site.hosts[0].run("simpul-redis-cli config get appendfsync")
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
            assert accepted_passwords(host, "", old_password, new_password) == [new_password]
            host.run("systemctl start simpul-backup")
        site.type(f"! grep -r {old_password} simpul-cluster")

    def test_keys_of_the_backup_work_after_a_lost_majority(self, site: Site) -> None:
        site.as_client("simpul queue publish adopted 1")
        site.type(BACK_UP)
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
