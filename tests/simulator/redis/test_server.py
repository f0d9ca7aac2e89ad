"""Tests of the deterministic Valkey: its clock, its faults, and that equal calls get equal replies."""

import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import hiredis
import pytest

from simpul_server.store.connection.incarnation import parse
from simpul_server.store.lua_build import bundle
from tests.harness.forking import forks_with_threads
from tests.harness.support import wait_until
from tests.simulator.forks import in_fork
from tests.simulator.redis import determinism
from tests.simulator.redis.connection import StuckError
from tests.simulator.redis.identity import Identity
from tests.simulator.redis.server import Chunks, DeterministicValkey, Refusal

NOW_MS = 1_800_000_000_000

pytestmark = pytest.mark.skipif(bool(determinism.skip_reason()), reason=determinism.skip_reason() or "it can run")


@pytest.fixture(scope="module")
def process() -> Iterator[DeterministicValkey]:
    made = DeterministicValkey()
    made.start()
    yield made
    made.stop()


@pytest.fixture
def valkey(process: DeterministicValkey) -> DeterministicValkey:
    process.reset()
    process.set_time_ms(NOW_MS)
    for name in ("a", "b", "c"):
        process.open_connection(name)
    return process


def call(*words: str | int) -> bytes:
    packed: bytes = hiredis.pack_command(words)  # type: ignore[arg-type]
    return packed


def test_the_redis_clock_stays_at_the_time_that_was_set(valkey: DeterministicValkey) -> None:
    before = valkey.exchange("a", call("SET", "key", "value", "PX", 100) + call("TIME"))
    assert before == [("a", b"+OK\r\n*2\r\n$10\r\n1800000000\r\n$1\r\n0\r\n")]
    valkey.set_time_ms(NOW_MS + 99)
    assert valkey.exchange("a", call("PTTL", "key")) == [("a", b":1\r\n")]
    valkey.set_time_ms(NOW_MS + 101)
    assert valkey.exchange("a", call("GET", "key")) == [("a", b"$-1\r\n")]


def test_a_script_reads_the_time_that_was_set(valkey: DeterministicValkey) -> None:
    valkey.set_time_ms(NOW_MS + 7_012)
    answer = valkey.exchange("a", call("EVAL", "return redis.call('TIME')", 0))
    assert answer == [("a", b"*2\r\n$10\r\n1800000007\r\n$5\r\n12000\r\n")]


def test_publications_come_with_the_exchange_that_caused_them(valkey: DeterministicValkey) -> None:
    valkey.exchange("b", call("SUBSCRIBE", "news"))
    valkey.exchange("c", call("SUBSCRIBE", "news"))
    script = call("EVAL", "return redis.call('PUBLISH', 'news', ARGV[1])", 0, "x")
    read_publications = b"*3\r\n$7\r\nmessage\r\n$4\r\nnews\r\n$1\r\nx\r\n"
    for _ in range(2_000):
        assert valkey.exchange("a", script) == [("a", b":2\r\n"), ("b", read_publications), ("c", read_publications)]


def test_publications_come_also_behind_many_commands_and_long_answers(valkey: DeterministicValkey) -> None:
    valkey.exchange("b", call("SUBSCRIBE", "news"))
    commands = call("SET", "long", "x" * 100_000) + 500 * call("GET", "none") + call("GET", "long")
    for _ in range(100):
        received = valkey.exchange("a", commands + call("PUBLISH", "news", "x"))
        assert [id for id, _ in received] == ["a", "b"]


def test_a_subscriber_that_has_left_counts_no_more(valkey: DeterministicValkey) -> None:
    for _ in range(200):
        valkey.open_connection("short")
        valkey.exchange("short", call("SUBSCRIBE", "news"))
        assert valkey.exchange("a", call("PUBLISH", "news", ""))[0] == ("a", b":1\r\n")
        valkey.close_connection("short")
        assert valkey.exchange("a", call("PUBLISH", "news", "")) == [("a", b":0\r\n")]


def test_a_subscriber_can_ping_and_unsubscribe(valkey: DeterministicValkey) -> None:
    valkey.exchange("b", call("SUBSCRIBE", "news"))
    assert valkey.exchange("b", b"PING\r\n") == [("b", b"*2\r\n$4\r\npong\r\n$0\r\n\r\n")]
    valkey.exchange("b", call("UNSUBSCRIBE", "news"))
    assert valkey.exchange("b", b"PING\r\n") == [("b", b"+PONG\r\n")]


def test_info_names_the_given_identity(valkey: DeterministicValkey) -> None:
    valkey.identity = Identity("1" * 40, "2" * 40, "3" * 40)
    _, answer = valkey.exchange("a", call("GET", "none") + call("INFO") + call("INFO", "replication"))[0]
    reader = hiredis.Reader()
    reader.feed(answer)
    assert reader.gets() is None
    whole, replication = reader.gets(), reader.gets()
    assert not reader.has_data()
    assert parse(whole)[:4] == ("1" * 40, "2" * 40, "3" * 40, "master")
    assert replication.endswith(b"master_replid2:%b\r\n" % (b"3" * 40)) or b"role:master" in replication


def test_a_blocking_call_is_detected(valkey: DeterministicValkey, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("tests.simulator.redis.connection.ANSWER_S_MAX", 0.1)
    valkey.open_connection("short of patience")
    with pytest.raises(StuckError, match="BLPOP"):
        valkey.exchange("short of patience", call("BLPOP", "list", 0))


def _run(valkey: DeterministicValkey) -> list[Chunks]:
    """Make calls whose replies would depend on hash seeds, randomness or background expiry."""
    valkey.open_connection("x")
    received = []
    for number in range(600):
        valkey.set_time_ms(NOW_MS + 10 * number)
        calls = call("SET", f"key-{number}", number, "PX", 1 + number % 7 * 100) + call("HSET", "hash", number, "v")
        received.append(valkey.exchange("x", calls + call("SADD", "set", f"m{number}")))
    for words in (
        ("SCAN", 0, "COUNT", 500),
        ("HGETALL", "hash"),
        ("SMEMBERS", "set"),
        ("INFO",),
        ("XADD", "s", "*", "a", "b"),
    ):
        received.append(valkey.exchange("x", call(*words)))
    return received


def test_equal_calls_get_equal_replies_after_a_reset_and_in_another_process(process: DeterministicValkey) -> None:
    process.reset()
    first = _run(process)
    process.reset()
    assert _run(process) == first
    other = DeterministicValkey()
    other.start()
    try:
        assert _run(other) == first
    finally:
        other.stop()


@pytest.mark.parametrize("refusal", ["READONLY", "NOREPLICAS", "OOM", "MISCONF"])
def test_writes_are_refused_for_a_while(valkey: DeterministicValkey, refusal: Refusal) -> None:
    before = valkey.exchange("a", call("SET", "key", "old") + call("INFO"))
    valkey.refuse_writes(refusal)
    sent = call("SET", "key", "new") + call("EVAL", "return redis.call('SET', KEYS[1], 'new')", 1, "key")
    set_answer, script_answer, got = _replies(valkey.exchange("a", sent + call("GET", "key")))
    assert str(set_answer).startswith(refusal)
    assert refusal in str(script_answer)
    assert got == b"old"
    valkey.accept_writes()
    assert valkey.exchange("a", call("SET", "key", "new")) == [("a", b"+OK\r\n")]
    assert (valkey.exchange("a", call("SET", "key", "old") + call("INFO")) == before) == (refusal != "READONLY")


@forks_with_threads
def test_a_reset_ends_what_a_fork_of_this_process_began(valkey: DeterministicValkey) -> None:
    in_fork(lambda: valkey.refuse_writes("READONLY"))
    valkey.reset()
    valkey.open_connection("a")
    assert valkey.exchange("a", call("SET", "key", "value")) == [("a", b"+OK\r\n")]


def _start_and_leave() -> tuple[int, Path]:
    valkey = DeterministicValkey()
    valkey.start()
    return valkey.pid, valkey.folder


@pytest.mark.slow
@forks_with_threads
def test_a_server_ends_with_the_process_that_started_it() -> None:
    pid, folder = in_fork(_start_and_leave)
    wait_until(lambda: not Path(f"/proc/{pid}").exists(), "the server to end")
    shutil.rmtree(folder)


def test_a_restart_cuts_connections_and_forgets_scripts_and_nothing_else(valkey: DeterministicValkey) -> None:
    (sha,) = _replies(valkey.exchange("a", call("SCRIPT", "LOAD", "return 1")))
    valkey.exchange("a", call("SET", "key", "value"))
    before = parse(_replies(valkey.exchange("a", call("INFO")))[0])
    assert valkey.restart() == ["a", "b", "c"]
    valkey.open_connection("a")
    got, ran, info = _replies(valkey.exchange("a", call("GET", "key") + call("EVALSHA", sha, 0) + call("INFO")))
    assert got == b"value"
    assert str(ran).startswith("NOSCRIPT")
    assert parse(info).run_id != before.run_id
    assert not parse(info).earlier_replication_id


def test_a_restart_can_lose_all_data_or_the_latest(valkey: DeterministicValkey) -> None:
    valkey.exchange("a", call("SET", "key", "old"))
    copy = valkey.copy()
    valkey.exchange("a", call("SET", "key", "new"))
    for data, left in ((copy, b"old"), (b"", None)):
        valkey.restart(data)
        valkey.open_connection("a")
        assert _replies(valkey.exchange("a", call("GET", "key"))) == [left]


def test_a_promoted_replica_reports_its_former_primary(valkey: DeterministicValkey) -> None:
    before = parse(_replies(valkey.exchange("a", call("INFO")))[0])
    valkey.fail_over(valkey.copy())
    valkey.open_connection("a")
    after = parse(_replies(valkey.exchange("a", call("INFO")))[0])
    assert after.earlier_replication_id == before.replication_id
    assert not after.is_same(before.run_id, before.replication_id)


def test_data_can_be_rolled_back_in_a_running_server(valkey: DeterministicValkey) -> None:
    valkey.exchange("a", call("SET", "key", "old") + call("SET", "short", "", "PX", 10))
    copy = valkey.copy()
    valkey.set_time_ms(NOW_MS + 20)
    before = valkey.exchange("a", call("INFO", "server"))
    valkey.exchange("a", call("SET", "key", "new"))
    valkey.go_back(copy)
    assert _replies(valkey.exchange("a", call("GET", "key") + call("EXISTS", "short"))) == [b"old", 0]
    assert valkey.exchange("a", call("INFO", "server")) == before


def test_two_primaries_go_on_from_the_same_data(valkey: DeterministicValkey) -> None:
    valkey.exchange("a", call("SET", "key", "old"))
    other = DeterministicValkey()
    other.start()
    try:
        other.set_time_ms(NOW_MS)
        other.identity = valkey.identity
        other.fail_over(valkey.copy())
        other.open_connection("a")
        valkey.exchange("a", call("APPEND", "key", "er"))
        assert _replies(other.exchange("a", call("GET", "key"))) == [b"old"]
    finally:
        other.stop()


def test_what_is_evicted_is_gone(valkey: DeterministicValkey) -> None:
    valkey.exchange("a", call("MSET", "b", 1, "a", 2))
    assert valkey.names() == [b"a", b"b"]
    valkey.evict([b"a"])
    assert valkey.names() == [b"b"]


def _replies(received: Chunks) -> list[Any]:
    ((_, answer),) = received
    reader = hiredis.Reader()
    reader.feed(answer)
    replies = []
    while reader.has_data():
        replies.append(reader.gets())
    return replies


def test_all_scripts_of_the_product_load(valkey: DeterministicValkey) -> None:
    for script in bundle.shipped().scripts.values():
        loaded = valkey.exchange("a", call("SCRIPT", "LOAD", script.source))
        assert loaded == [("a", b"$40\r\n%b\r\n" % script.sha.encode())]
