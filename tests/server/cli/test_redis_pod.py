"""The decisions of a Redis pod of the Helm chart. tests/containers/chart_pods.py runs real pods."""

from pathlib import Path
from typing import Any

import pytest

from simpul_server.cli.host import redis_pod
from simpul_server.cli.host.redis_setup import KEEP_SCRIPT, conf_text
from simpul_server.cli.host.start_redis import Info

PRIMARY = {"role": "master", "loading": "0", "db0": "keys=1"}
REPLICA = PRIMARY | {"role": "slave"}
EMPTY_REPLICA = {"role": "slave", "loading": "0"}


ENVIRONMENT = {
    "REDIS_HOSTS": "a,b,c",
    "POD_NAME": "b",
    "REDIS_PASSWORD": "new",
    "REDIS_SETTINGS": '{"maxmemory": "1gb", "hz": 20}',
}


@pytest.fixture
def pod(monkeypatch: pytest.MonkeyPatch) -> redis_pod.Pod:
    monkeypatch.setattr(redis_pod.shutil, "which", lambda name: f"/usr/bin/{name}")
    return redis_pod.pod_of(ENVIRONMENT)


class ScriptedPeers:
    """Each vote of the sentinels is given once, so a decision that comes too early leaves some over."""

    def __init__(self, votes: list[str | None], servers: dict[str, Info]) -> None:
        self.votes, self._servers = list(votes), servers

    def elected_primary(self) -> str | None:
        return self.votes.pop(0)

    def poll_servers(self) -> dict[str, Info]:
        return self._servers


@pytest.mark.parametrize(
    ("conf", "has_data", "votes", "servers", "primary"),
    [
        pytest.param("", False, [None, "c:1"], {}, "c:1", id="an emptied replica waits for a majority"),
        pytest.param("", False, ["b:1", "b:1", "c:1"], {"c:1": REPLICA}, "c:1", id="an emptied primary is replaced"),
        pytest.param("hz 10", False, ["b:1", "c:1"], {}, "c:1", id="silence never starts an empty primary"),
        pytest.param("", False, ["b:1"], {"c:1": EMPTY_REPLICA}, None, id="the first start"),
        pytest.param("hz 10", True, ["c:1"], {"c:1": PRIMARY}, "c:1", id="a primary has handed over"),
        pytest.param("replicaof a 1", True, ["c:1"], {"c:1": PRIMARY}, "c:1", id="a replica has missed a failover"),
        pytest.param("replicaof a 1", True, [], {}, "a:1", id="a replica keeps its role"),
        pytest.param("replicaof b 1", True, [], {}, None, id="a primary has the snapshot of its replica's volume"),
        pytest.param("hz 10", True, [], {"c:1": REPLICA}, None, id="a primary with data is left to the start script"),
    ],
)
def test_role_at_the_start_of_a_pod(
    monkeypatch: pytest.MonkeyPatch,
    *,
    conf: str,
    has_data: bool,
    votes: list[str | None],
    servers: dict[str, Info],
    primary: str | None,
) -> None:
    monkeypatch.setattr(redis_pod, "POLL_EVERY_S", 0)
    peers: Any = ScriptedPeers(votes, servers)
    assert redis_pod.choose_primary("b:1", peers, conf, has_data=has_data) == primary
    assert not peers.votes


def test_redis_has_the_settings_of_simpul_init_with_the_charts_values_and_its_role(pod: redis_pod.Pod) -> None:
    changes = {"bind": "0.0.0.0", "maxmemory": "1gb", "hz": "20", "replicaof": "c 6379"}  # noqa: S104
    expected = conf_text(pod.setup.redis_settings(pod.server) | changes)
    assert sorted(pod.redis_conf("c:6379").splitlines()) == sorted(expected.splitlines())
    assert "replicaof" not in pod.redis_conf(None)


def test_rewritten_sentinel_keeps_its_epochs_and_primary_but_no_old_id_or_setting(pod: redis_pod.Pod) -> None:
    state = ["config-epoch simpul 4", "leader-epoch simpul 5", "current-epoch 5", "monitor simpul c 6379 2"]
    previous = "".join(f"sentinel {line}\n" for line in [*state, "myid 123", "auth-pass simpul old"])
    primary = redis_pod.saved_address(previous, "sentinel monitor simpul")
    assert primary
    lines = pod.sentinel_conf(primary, previous).splitlines()
    assert {f"sentinel {line}" for line in [*state, "known-replica simpul a 6379"]} <= set(lines)
    assert [line for line in lines if "auth-pass" in line] == ["sentinel auth-pass simpul new"]
    assert [line for line in lines if "myid" in line] == [f"sentinel myid {redis_pod.sentinel_id(pod.sentinel)}"]


@pytest.fixture
def group_pod(pod: redis_pod.Pod, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> redis_pod.Pod:
    """It shares its volume with `pod`."""
    monkeypatch.setattr(redis_pod.volume_lock, "lock_for_server", lambda _: None)
    created = redis_pod.pod_of(ENVIRONMENT, is_group=True)
    created.folder = pod.folder = tmp_path
    return created


def test_group_server_starts_unassigned_and_its_volume_then_refuses_sentinel(
    pod: redis_pod.Pod, group_pod: redis_pod.Pod, monkeypatch: pytest.MonkeyPatch
) -> None:
    commands = []
    monkeypatch.setattr(redis_pod.os, "execv", lambda _, command: commands.append(command))
    (pod.folder / "redis.conf").write_text("replicaof a 6379\n")
    (pod.folder / "sentinel.conf").write_text("sentinel monitor simpul a 6379 2\n")
    redis_pod.run_group_server(group_pod)
    (conf,) = pod.folder.iterdir()
    launcher = ["/bin/sh", str(KEEP_SCRIPT), str(pod.folder)]
    assert commands == [[*launcher, "/usr/bin/redis-server", str(conf), "--replicaof", "127.0.0.1", "0"]]
    assert {"replica-announce-ip b", "hz 20", "client-output-buffer-limit replica 341mb 0 0"} <= set(
        conf.read_text().splitlines()
    )
    with pytest.raises(SystemExit, match="of a replication group"):
        redis_pod.claim_volume(pod)


def test_no_server_starts_on_a_volume_with_an_unfinished_restore(pod: redis_pod.Pod, group_pod: redis_pod.Pod) -> None:
    (pod.folder / "restore-unfinished").touch()
    for each_form in (pod, group_pod):
        with pytest.raises(SystemExit, match="has not finished"):
            redis_pod.claim_volume(each_form)
