"""`make hosts-test`: the manual's restore and its undoing. tests/cluster/operating has the driver's own rules."""

import json
import re
from pathlib import Path

import pytest

from tests.harness.support import wait_until
from tests.hosts.crashes import power_on_in_order, role
from tests.hosts.site import Site, blocks

pytestmark = pytest.mark.timeout(3600)

(BACK_UP,) = blocks("backup.md", "Back up three hosts")
(RESTORE,) = blocks("backup.md", "Restore a group")
COMMAND = RESTORE.replace("backup/redis.rdb", "").strip()
BREAK_SSH_AFTER_SWAP = """
mkdir -p failing
printf '#!/bin/sh\\n/usr/bin/ssh "$@" || exit\\ncase "$*" in *swap*) exit 255; esac\\n' > failing/ssh
chmod +x failing/ssh
PATH=$PWD/failing:$PATH
"""


def messages_of(site: Site, topic: str) -> list[str]:
    return site.as_client(f"simpul queue consume {topic} --max 5").split()


class TestRestore:
    def test_wrong_file_and_a_forgotten_host_change_nothing(self, site: Site, new: Path) -> None:
        site.install(new)
        site.type(BACK_UP)
        assert "is not a snapshot" in site.operate(f"! {COMMAND} backup/cluster.json")
        assert "would overwrite the restored data" in site.operate(f"! {RESTORE.replace(',10.0.0.3', '')}")
        assert "name each host once" in site.operate(f"! {RESTORE.replace('10.0.0.3', '10.0.0.2')}")
        assert site.operate(f"{COMMAND} --list") == ""

    def test_interrupted_restore_survives_reboots_and_is_finished_and_undone(self, site: Site) -> None:
        first, _, last = site.hosts
        site.as_client("simpul queue publish restored 1")
        site.type(BACK_UP)
        site.operate("simpul redis failover 10.0.0.3:6379 && simpul redis wait")
        site.as_client("simpul queue publish restored 2")
        assert "repeat this command" in site.operate(f"{BREAK_SSH_AFTER_SWAP}! {RESTORE}")
        first.reboot()
        assert [role(host) in ("master", "slave") for host in site.hosts] == [False, False, False]
        assert "restore of this host's Redis is unfinished" in last.run("! simpul host start")
        site.operate(RESTORE)
        assert messages_of(site, "restored") == ["1"]

        (before,) = re.findall(r"(\S+) .*of the primary", site.operate(f"{COMMAND} --list"))
        assert before.startswith(last.address)
        site.operate(f"{COMMAND} --undo {before}")
        site.wait_until_healthy()
        assert messages_of(site, "restored") == ["1", "2"]

    def test_restore_without_a_dead_host_is_not_undone_by_its_return(self, site: Site) -> None:
        dead = site.hosts[0]
        site.as_client("simpul queue publish dead-host 1")
        site.type(BACK_UP)
        site.operate("simpul redis failover 10.0.0.1:6379 && simpul redis wait")
        site.as_client("simpul queue publish dead-host 2")
        dead.cut_power()
        site.operate(RESTORE.replace("10.0.0.1,", ""))
        power_on_in_order([dead])
        site.wait_until_healthy()
        assert messages_of(site, "dead-host") == ["1"]

    def test_new_nodes_adopt_a_restored_group(self, site: Site) -> None:
        site.as_client("simpul queue publish adopted 1")
        site.type(BACK_UP)
        site.as_client("simpul queue publish adopted 2")
        old_id = json.loads((site.folder / "backup/cluster.json").read_text())["cluster_id"]
        for script in ("systemctl stop simpul; mkdir old; mv /var/lib/simpul/* old", "systemctl start simpul"):
            for host in site.hosts:
                host.run(script)
        assert f"simpul adopt {old_id}" in site.operate(RESTORE)
        wait_until(lambda: all("cluster_foreign" in site.get("/readyz", host) for host in site.hosts), "a new cluster")
        site.operate(f"simpul adopt {old_id} --quarantine-ms 0\nsimpul cluster import backup/cluster.json")
        site.wait_until_healthy()
        assert messages_of(site, "adopted") == ["1"]
