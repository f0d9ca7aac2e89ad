"""The manual's restores on real files of Redis. `make pods-test` and `make hosts-test` run them on pods and hosts."""

import re
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml

from simpul_server.cli.host.volume_lock import locked_for_restore
from simpul_server.cli.host.volume_marks import why_blocked
from tests.docs.procedures.terminal import FLAVOUR, NAME, Terminal, block, contents, prepare_hosts, stored_keys
from tests.harness.manual_pages import page
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import redis_server

pytestmark = [pytest.mark.slow, pytest.mark.needs_server(FLAVOUR)]

RESTORE = block("kubernetes-backup.md", "restore-redis $NAME backup/")


def replicas(terminal: Terminal) -> int:
    return int((terminal.site / "replicas").read_text())


def created_pods(terminal: Terminal) -> list[dict]:
    return list(filter(None, yaml.safe_load_all((terminal.site / "created.yaml").read_text())))


@pytest.fixture
def valkey_and_newer_snapshot(terminal: Terminal, tmp_path: Path) -> None:
    """Valkey's checker accepts this snapshot, but its server does not."""
    with redis_server(tmp_path / "newer", "redis-8") as server:
        server.kept_client().save()
    shutil.copy(server.folder / "dump.rdb", terminal.folder / "backup/redis.rdb")
    terminal.use_server("valkey-9")


def undo(terminal: Terminal, volume: Path) -> None:
    terminal.succeed(block("kubernetes-backup.md", "$BEFORE"), BEFORE=min(volume.glob("before-restore-*")).name)


@pytest.mark.parametrize("count", [1, pytest.param(3, marks=pytest.mark.release)])
def test_chart_restore_is_repeated_after_each_failed_step_and_then_undone(
    terminal: Terminal, volume: Path, count: int
) -> None:
    servers = [f"{NAME}-redis-{number}" for number in range(count)]
    terminal.env["REDIS_HOSTS"] = ",".join(servers)
    volumes = [volume, *(shutil.copytree(volume, volume.with_name(f"data-{server}")) for server in servers[1:])]
    before = contents(volume)
    for failed in terminal.fail_each_step(RESTORE, optional="cluster export"):
        assert "The restore failed" in failed.output
        if any(call.startswith("kubectl exec -i pod/data-") for call in failed.calls):
            assert re.search("may already be replaced.*before-restore|All volumes are restored", failed.output)
        if "Nothing was changed" in failed.output:
            assert (replicas(terminal), contents(volume)) == (1, before)
    assert replicas(terminal) == count
    assert list(map(stored_keys, volumes)) == count * [[b"saved"]]
    undo(terminal, volume)
    assert list(map(stored_keys, volumes)) == count * [[b"later"]]


@pytest.fixture
def group_volumes(terminal: Terminal, volume: Path) -> list[Path]:
    """Those of a replication group. The last is the primary's: no server runs that the script could ask."""
    servers = [f"{NAME}-redis-{number}" for number in range(3)]
    terminal.env.update(REDIS_HOSTS=",".join(servers), REDIS_FAILOVER="simpul")
    terminal.stand_in_for("simpul", "sleep")
    volumes = [volume, *(shutil.copytree(volume, volume.with_name(f"data-{server}")) for server in servers[1:])]
    (volumes[2] / "was-primary").touch()
    return volumes


def test_group_restore_gives_one_server_the_snapshot_and_is_undone_from_the_primary(
    terminal: Terminal, group_volumes: list[Path]
) -> None:
    assert f"simpul redis failover {NAME}-redis-0 --accept-loss --wait 5" in terminal.succeed(RESTORE).calls
    assert list(map(stored_keys, group_volumes)) == [[b"saved"], [], []]
    server, before = terminal.succeed(block("kubernetes-backup.md", "was-primary")).output.split()
    assert server == f"{NAME}-redis-2"
    terminal.succeed(block("kubernetes-backup.md", "$BEFORE"), SERVER=server, BEFORE=before)
    assert list(map(stored_keys, group_volumes)) == [[b"later"], [], []]


def test_interrupted_group_restore_blocks_every_server_until_it_is_given_up(
    terminal: Terminal, group_volumes: list[Path]
) -> None:
    with locked_for_restore(group_volumes[1]):
        assert "redis-0: restored" in terminal.fail(RESTORE).output
    assert all(why_blocked(folder, is_group=True) for folder in group_volumes)
    assert terminal.succeed(block("kubernetes-backup.md", "was-primary")).output == ""
    terminal.succeed(block("kubernetes-backup.md", "restore-unfinished"))
    assert not any(why_blocked(folder, is_group=True) for folder in group_volumes)
    assert (replicas(terminal), stored_keys(group_volumes[2])) == (3, [b"later"])


@pytest.mark.release
@pytest.mark.timeout(1200)
def test_group_restore_lets_no_newer_data_start_beside_the_snapshot_after_any_failed_step(
    terminal: Terminal, group_volumes: list[Path], redis_files: Path
) -> None:
    newer = contents(redis_files / "appendonlydir")
    for failed in terminal.fail_each_step(RESTORE, optional="cluster export|was-primary|simpul redis"):
        assert "The restore failed" in failed.output
        with_newer_data = [folder for folder in group_volumes if contents(folder / "appendonlydir") == newer]
        if with_newer_data != group_volumes:
            assert all(why_blocked(folder, is_group=True) for folder in with_newer_data)
    assert not any(why_blocked(folder, is_group=True) for folder in group_volumes)
    assert list(map(stored_keys, group_volumes)) == [[b"saved"], [], []]


@pytest.mark.parametrize("file", ["redis.rdb", "cluster.json"])
def test_chart_restore_refuses_a_wrong_file_before_redis_stops(
    terminal: Terminal, volume: Path, backup: Path, file: str
) -> None:
    (terminal.folder / "backup/redis.rdb").write_bytes((backup / file).read_bytes()[:-12])
    before = contents(volume)
    assert "redis-check-rdb" in terminal.fail(RESTORE).output
    assert (replicas(terminal), contents(volume)) == (1, before)
    (pod,) = created_pods(terminal)
    assert pod["spec"]["volumes"] == [{"name": "data", "emptyDir": {}}]


def test_chart_restore_refuses_a_truncated_file_without_room_for_a_temporary_pod(
    terminal: Terminal, volume: Path, backup: Path
) -> None:
    (terminal.folder / "backup/redis.rdb").write_bytes((backup / "redis.rdb").read_bytes()[:-12])
    assert "RDB ERROR" in terminal.fail(RESTORE, FULL="quota").output
    assert replicas(terminal) == 1


@pytest.mark.parametrize("obstacle", [{}, {"FULL": "quota"}, {"UNPULLABLE": "redis-pods"}], ids=str)
@pytest.mark.usefixtures("valkey_and_newer_snapshot")
def test_chart_restore_refuses_a_format_that_the_server_cannot_load(
    terminal: Terminal, volume: Path, obstacle: dict[str, str]
) -> None:
    before = contents(volume)
    assert re.search(r"format REDIS00\d\d. Nothing was changed", terminal.fail(RESTORE, **obstacle).output)
    assert (replicas(terminal), contents(volume)) == (1, before)


def test_chart_restore_onto_valkey_tries_the_format_in_the_image_of_the_servers(
    terminal: Terminal, volume: Path
) -> None:
    terminal.use_server("valkey-9")
    assert "adopt" not in terminal.succeed(RESTORE).output
    images = [pod["spec"]["containers"][0]["image"] for pod in created_pods(terminal)]
    assert images == ["simpul:1", "registry.example.org/redis-pods:1", "simpul:1"]


@pytest.mark.usefixtures("volume")
def test_chart_restore_says_before_the_swap_that_the_snapshot_needs_an_adoption(terminal: Terminal) -> None:
    output = terminal.succeed(RESTORE, CLUSTER_ID="new").output
    assert output.index("simpul adopt c0ffee") < output.index("restored")
    (terminal.folder / "backup/cluster.json").unlink()
    assert "Cannot tell whose snapshot this is" in terminal.succeed(RESTORE).output


@pytest.mark.parametrize("moment", ["before the swap", "during the swap"])
def test_chart_restore_fails_if_redis_is_scaled_up_meanwhile(terminal: Terminal, volume: Path, moment: str) -> None:
    before = contents(volume)
    output = terminal.fail(RESTORE, START_REDIS=moment).output
    assert "Redis was started meanwhile" in output
    assert "restored" not in output
    assert (contents(volume) == before) == (moment == "before the swap")


@pytest.mark.release
def test_chart_restore_works_with_the_image_of_0_12_0_and_stops_nothing_with_that_of_0_11_0(
    terminal: Terminal, volume: Path, tmp_path: Path
) -> None:
    terminal.env["PYTHONPATH"] = Release(COMMITS["0.11.0"], tmp_path).python_path
    assert "0.12.0 or later. Nothing was changed" in terminal.fail(RESTORE).output
    assert replicas(terminal) == 1
    terminal.env["PYTHONPATH"] = Release(COMMITS["0.12.0"], tmp_path).python_path
    terminal.succeed(RESTORE)
    assert stored_keys(volume) == [b"saved"]
    undo(terminal, volume)
    assert stored_keys(volume) == [b"later"]


@pytest.mark.parametrize("before", ["", "before-restore-mistyped", "empty", "damaged"])
def test_undo_without_previous_data_stops_nothing(terminal: Terminal, volume: Path, before: str) -> None:
    (volume / "empty").mkdir()
    parts = shutil.copytree(volume / "appendonlydir", volume / "damaged/appendonlydir")
    next(parts.glob("*.rdb")).unlink()
    assert len(terminal.fail(block("kubernetes-backup.md", "$BEFORE"), BEFORE=before).calls) == 1


def test_snapshot_for_an_own_redis_replaces_the_previous_one_only_if_it_is_whole(
    terminal: Terminal, volume: Path
) -> None:
    take_snapshot = block("kubernetes.md", "--rdb")
    (dump := terminal.folder / "dump.rdb").write_bytes(b"previous")
    with redis_server(volume, FLAVOUR, "--appendonly", "yes", "--repl-diskless-sync-delay", "0") as server:
        terminal.env["REDIS_PORT"] = str(server.port)
        for _ in terminal.fail_each_step(take_snapshot):
            assert dump.read_bytes() == b"previous"
    assert b"later" in dump.read_bytes()


def test_hosts_stop_redis_only_for_a_checked_snapshot_and_can_go_back(terminal: Terminal, redis_files: Path) -> None:
    prepare, swap = block("backup.md", "for host in"), block("backup.md", "systemctl stop")
    folders = prepare_hosts(terminal, redis_files)
    swaps = [swap.replace("/var/lib/simpul-redis", str(folder)) for folder in folders]

    terminal.fail(prepare.replace("redis.rdb", "cluster.json"))
    assert terminal.fail(swaps[0]).calls == []
    assert contents(folders[0]) == contents(redis_files)
    assert len(list(terminal.fail_each_step(prepare))) == 3
    for folder, commands in zip(folders, swaps, strict=True):
        for _ in terminal.fail_each_step(commands):
            assert contents(folder / "appendonlydir") == contents(redis_files / "appendonlydir")
        assert terminal.fail(commands).calls == [], "a second run changes nothing"
        assert stored_keys(folder) == [b"saved"]

    (go_back,) = re.findall(r"`(mv .*?)`", page("docs/operate/backup.md").prose)
    terminal.succeed(f"cd {folders[0]} && {go_back.replace('~N~', '~1~')} && {swaps[0]}")
    assert stored_keys(folders[0]) == [b"later"]


@pytest.mark.parametrize("checksum", ["yes", "no"])
def test_hosts_restore_a_snapshot_that_redis_cli_wrote_to_a_pipe(
    terminal: Terminal, redis_files: Path, tmp_path: Path, checksum: str
) -> None:
    options = ("--repl-diskless-sync-delay", "0", "--rdbchecksum", checksum)
    with redis_server(tmp_path / "source", FLAVOUR, *options) as server:
        server.kept_client().set("piped", 1)
        command = ["redis-cli", "-p", str(server.port), "--rdb", "-"]
        (terminal.folder / "backup/redis.rdb").write_bytes(subprocess.check_output(command, env=terminal.env))
    folder, *_ = prepare_hosts(terminal, redis_files)
    terminal.succeed(block("backup.md", "for host in"))
    terminal.succeed(block("backup.md", "systemctl stop").replace("/var/lib/simpul-redis", str(folder)))
    assert stored_keys(folder) == [b"piped"]


@pytest.mark.usefixtures("valkey_and_newer_snapshot")
def test_hosts_refuse_a_format_that_the_server_cannot_load(terminal: Terminal, redis_files: Path) -> None:
    folder, *_ = prepare_hosts(terminal, redis_files)
    assert "Can't handle RDB format" in terminal.fail(block("backup.md", "for host in")).output
    assert contents(folder) == contents(redis_files)


@pytest.mark.parametrize("settings", ["appendonly no", "# appendonly yes", "appendonly yes\nAPPENDONLY no"])
def test_hosts_refuse_a_restore_that_redis_would_ignore_without_appendonly(
    terminal: Terminal, redis_files: Path, settings: str
) -> None:
    folder, *_ = prepare_hosts(terminal, redis_files)
    (folder / "redis.conf").write_text(f"{settings}\n")
    before = contents(folder)
    assert "lacks appendonly yes" in terminal.fail(block("backup.md", "for host in")).output
    assert contents(folder) == before
