"""Deciding from INFO whether a Redis is still the same incarnation."""

from simpul_server.store.connection import incarnation
from simpul_server.store.connection.incarnation import UNKNOWN, Incarnation

NEVER = "0" * 40


def info(run_id: str = "run", replid: str = "a", replid2: str = NEVER, role: str = "master") -> bytes:
    lines = ("# Server", "redis_version:7.0.0", f"run_id:{run_id}", "loading:0", f"role:{role}")
    return "\r\n".join((*lines, f"master_replid:{replid}", f"master_replid2:{replid2}")).encode()


def parsed(**fields: str) -> Incarnation:
    return incarnation.parse(info(**fields))


def test_another_process_is_another_incarnation() -> None:
    assert parsed().is_same("run", "a")
    assert not parsed(run_id="other").is_same("run", "a")


def test_a_primary_that_got_its_first_replica_or_lost_its_last_is_the_same() -> None:
    assert parsed(replid="b").is_same("run", "a")
    assert incarnation.is_still(parsed(), info(replid="b"))


def test_primary_that_was_a_replica_meanwhile_is_another_incarnation() -> None:
    assert not parsed(replid="b", replid2="theirs").is_same("run", "a")
    assert not incarnation.is_still(parsed(), info(replid="b", replid2="theirs"))


def test_a_replica_is_not_still_a_primary() -> None:
    assert not incarnation.is_still(parsed(), info(role="slave"))


def test_changed_replid_without_replid2_is_another_incarnation() -> None:
    silent = info(replid="b").replace(b"master_replid2", b"hidden")
    assert not incarnation.parse(silent).is_same("run", "a")
    assert incarnation.parse(silent).is_same("run", "b")


def test_missing_id_is_unknown_and_the_other_id_still_distinguishes_servers() -> None:
    without_replid = parsed(replid="", replid2="")
    assert (without_replid.replication_id, without_replid.has_both_ids) == (UNKNOWN, False)
    assert without_replid.is_same("run", UNKNOWN)
    assert not without_replid.is_same("other", UNKNOWN)
    assert parsed(run_id="").is_same(UNKNOWN, "a")
    assert not parsed(run_id="", replid="b").is_same(UNKNOWN, "a")


def test_other_process_behind_a_proxy_is_another_incarnation() -> None:
    assert not incarnation.is_still(parsed(), info(run_id="other", replid="b"))
