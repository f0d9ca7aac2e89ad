"""The decisions of the start script.

tests/cluster/redis/failovers/test_crashed_primary.py runs it with real servers.
"""

import subprocess
import sys
from pathlib import Path

import pytest

from simpul_server.cli.host import start_redis
from simpul_server.cli.host.redis_setup import START_SCRIPT
from simpul_server.cli.host.start_redis import Info, LocalRedis, Peers, Position, WaitRule, advanced

CONFIRMED = Position("ours", 100)


def replica(offset: int, **fields: str) -> Info:
    return {
        "role": "slave",
        "master_replid": "ours",
        "master_replid2": "0",
        "master_link_status": "down",
        "slave_repl_offset": str(offset),
        "slave_priority": "100",
        "loading": "0",
        **fields,
    }


def promoted(offset: int) -> Info:
    return {"role": "master", "master_replid": "new", "master_replid2": "ours", "master_repl_offset": str(offset)}


def local_redis(folder: Path, *lines: str) -> LocalRedis:
    (conf := folder / "redis.conf").write_text("\n".join(["# the operator's note", f'dir "{folder}"', *lines]))
    return LocalRedis(conf)


@pytest.mark.parametrize(
    ("servers", "waits"),
    [
        pytest.param([replica(100), replica(10)], True, id="one replica is current"),
        pytest.param([promoted(120), replica(10)], True, id="it is promoted already"),
        pytest.param([], False, id="no server responds"),
        pytest.param([replica(99)], False, id="the replica is stale"),
        pytest.param([replica(100), replica(500, master_replid="other")], False, id="another history would win"),
        pytest.param([replica(100, slave_priority="0"), replica(10)], False, id="the current one is never elected"),
        pytest.param([replica(100), replica(10, slave_priority="1")], False, id="the stale one is preferred"),
    ],
)
def test_crashed_primary_waits_only_if_the_likely_successor_has_its_writes(servers: list[Info], waits: bool) -> None:
    assert bool(WaitRule(CONFIRMED, has_data=True).reason(servers)) == waits


def test_wait_survives_missed_polls_and_ends_when_the_current_replica_stays_away() -> None:
    rule = WaitRule(CONFIRMED, has_data=True)
    polls = [[replica(100)], [], [], [replica(100)], [replica(10)], [replica(10)], [replica(10)]]
    assert [bool(rule.reason(servers)) for servers in polls] == [True] * 6 + [False]


@pytest.mark.parametrize("with_data", [replica(0, db3="keys=1"), replica(0, loading="1")])
def test_primary_without_data_waits_for_a_response_and_further_once_it_has_seen_data(with_data: Info) -> None:
    rule = WaitRule(Position(), has_data=False)
    polls = [[], [replica(0)], [with_data], [replica(0)]]
    assert [bool(rule.reason(servers)) for servers in polls] == [True, False, True, True]


@pytest.mark.parametrize(("votes", "successor", "waited_s"), [(1, None, 90), (2, "b:1", 0)])
def test_new_primary_is_followed_only_with_a_majority_of_all_sentinels(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, votes: int, successor: str | None, waited_s: int
) -> None:
    class Clock:
        now_s = 0.0

        def monotonic(self) -> float:
            return self.now_s

        def sleep(self, _: float) -> None:
            self.now_s += 10

    sentinels = ["s:1", "s:2", "s:3"]
    replies = dict.fromkeys(sentinels[:votes], "b:1")
    replies["b:1"] = "\r\n".join(map(":".join, promoted(100).items()))
    monkeypatch.setattr(start_redis, "time", clock := Clock())
    monkeypatch.setattr(Peers, "_ask", lambda _, address, __: replies.get(address, ""))
    peers = Peers(local_redis(tmp_path), ["b:1"], sentinels)
    assert start_redis.wait_for_successor(peers, WaitRule(CONFIRMED, has_data=True)) == successor
    assert clock.now_s == waited_s


@pytest.mark.parametrize(
    ("own", "position"),
    [
        ({"slave0": "state=online,offset=130,lag=0", "slave1": "state=online,offset=90,lag=3"}, ("ours", 130)),
        ({"slave0": "state=online,offset=90,lag=3"}, CONFIRMED),
        ({"master_replid": "new", "slave0": "state=wait_bgsave,offset=0,lag=0"}, CONFIRMED),
        ({"master_replid": "new", "slave0": "state=online,offset=14,lag=0"}, ("new", 14)),
        (replica(150, master_link_status="up"), ("ours", 150)),
        (replica(1, master_replid="restarted"), CONFIRMED),
    ],
)
def test_recorded_position_is_the_highest_that_a_replica_has_had(own: Info, position: tuple[str, int]) -> None:
    assert advanced(CONFIRMED, {"role": "master", "master_replid": "ours", **own}) == position


@pytest.mark.parametrize(
    ("appendonly", "file", "size", "has_data"),
    [
        ("yes", "appendonlydir/appendonly.aof.1.base.rdb", 89, False),
        ("yes", "appendonlydir/appendonly.aof.1.base.rdb", 500, True),
        ("yes", "appendonlydir/appendonly.aof.1.incr.aof", 30, True),
        ("yes", "appendonly.aof", 30, True),
        ("yes", "dump.rdb", 500, False),
        ("no", "dump.rdb", 500, True),
    ],
)
def test_only_files_that_redis_loads_count_as_data(
    tmp_path: Path, appendonly: str, file: str, size: int, has_data: bool
) -> None:
    (tmp_path / file).parent.mkdir(exist_ok=True)
    (tmp_path / file).write_bytes(bytes(size))
    assert local_redis(tmp_path, f"appendonly {appendonly}").has_data() == has_data


def test_damaged_position_file_counts_as_unknown_and_is_overwritten(tmp_path: Path) -> None:
    local = local_redis(tmp_path)
    (tmp_path / start_redis.POSITION_FILE).write_bytes(b"\xff\0" * 100)
    assert local.read_position() == Position()
    local.write_position(CONFIRMED)
    assert local.read_position() == CONFIRMED


def test_script_needs_no_package_and_starts_redis_although_its_check_fails(tmp_path: Path) -> None:
    conf, log = tmp_path / "missing.conf", tmp_path / "log"
    command = [sys.executable, "-IS", START_SCRIPT, "start", "/bin/echo", conf, "--port", "1"]
    with log.open("w") as output:
        subprocess.run(command, stdout=output, stderr=output, check=True)
    assert "FileNotFoundError" in log.read_text()
    assert f"{conf} --pidfile {tmp_path}/redis.pid --port 1\n" in log.read_text()
