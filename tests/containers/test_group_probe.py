"""The readiness probe of a server in the chart's replication group, on real servers and a real node."""

import subprocess
from pathlib import Path

from tests.containers.rendered_chart import HELM_MARKS, OWN_SECRETS, render
from tests.harness.redis.redis_servers import ask
from tests.harness.redis.replication_group import PATIENT, GroupMember, replication_group
from tests.harness.support import OWN_FLAVOUR, founders, running, wait_until

pytestmark = HELM_MARKS


def why_unready(server: GroupMember) -> str:
    """Runs the probe without its first part, which loads renewed certificates."""
    probe = render(OWN_SECRETS)["ConfigMap/shop-simpul-redis"]["data"]["redis-ready"]
    cli = f"{Path(server.binary).with_name('redis-cli')} -p {server.port}"
    script = probe[probe.index("replication=") :].replace("/scripts/redis-cli", cli)
    done = subprocess.run(["sh", "-ec", script], capture_output=True, text=True, check=False)
    return f"{done.stdout}{done.stderr}exit code {done.returncode}" if done.returncode else ""


def test_server_is_ready_only_while_it_is_linked_and_the_leader_lists_it(tmp_path: Path) -> None:
    with replication_group(tmp_path) as group:
        assert all("neither linked" in why_unready(server) for server in group.servers)
        with running(founders(tmp_path, group.url, 1, **PATIENT)) as (node,):
            primary, restarted, cut_off = group.wait_until_in_sync(node)
            wait_until(lambda: not any(map(why_unready, group.servers)), "three ready servers")

        restarted.kill()
        restarted.start()
        ask(restarted, "REPLICAOF", "127.0.0.1", primary.port)
        wait_until(lambda: restarted.info()["master_link_status"] == "up", "the link")
        assert "do not count this server" in why_unready(restarted)

        ask(cut_off, "REPLICAOF", "127.0.0.1", "0")
        assert "neither linked" in why_unready(cut_off)


def test_server_is_unready_until_it_has_written_its_full_copy_to_the_disk(tmp_path: Path) -> None:
    with (
        replication_group(tmp_path, (OWN_FLAVOUR,) * 3) as group,
        running(founders(tmp_path, group.url, 1, **PATIENT)) as (node,),
    ):
        primary, copying, _ = group.wait_until_in_sync(node)
        wait_until(lambda: not why_unready(copying), "a ready replica")
        ask(copying, "CONFIG", "SET", "rdb-key-save-delay", 600_000_000)
        ask(primary, "CONFIG", "SET", "repl-backlog-size", 16384)
        with primary.kept_client().pipeline() as overflow:
            overflow.client_kill_filter(_type="replica").set("overflow", bytes(1 << 20)).execute()
        wait_until(lambda: copying.info("persistence")["aof_rewrite_in_progress"], "the rewrite after the copy")
        wait_until(lambda: "do not count this server" in why_unready(copying), "the probe to fail")

        # Turning the file off ends the slow rewrite.
        ask(copying, "CONFIG", "SET", "rdb-key-save-delay", 0)
        ask(copying, "CONFIG", "SET", "appendonly", "no")
        ask(copying, "CONFIG", "SET", "appendonly", "yes")
        wait_until(lambda: not why_unready(copying), "the probe to pass")
