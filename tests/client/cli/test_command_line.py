"""The program `simpul`, as people and scripts call it."""

import json
import os
import pty
import re
import signal
import subprocess
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path

import pytest
from simpul import Deadlock, LockHeld, LockLost, NoAnswer, Simpul, SimpulError
from simpul.cli.under_lock.lock_exits import exit_code_for
from simpul.errors import FieldInvalid, StoreUnavailable

from tests.client.cli.processes import PROGRAM, pids, run, running
from tests.harness.clients.client_clock import LEASE_S
from tests.harness.forking import forks_with_threads
from tests.harness.process_state import is_running
from tests.harness.support import DEADLINE_S, wait_until

Name = Callable[[], str]
STUBBORN = (
    "sleep 600 & first=$!; trap '' TERM; setsid sh -c 'echo $$; sleep 600 & wait' & echo $$; sleep 600 & echo $!; "
    "wait $first 2> /dev/null; echo terminated; wait"
)
"""Prints the ids of three processes that ignore SIGTERM, and a line at SIGTERM. One is in a session of its own."""


@pytest.fixture(autouse=True)
def _url(urls: list[str], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SIMPUL_URL", ",".join(urls))


# -- simpul lock


@pytest.mark.slow
def test_a_command_runs_with_the_lock_and_gives_its_exit_code(sp: Simpul, name: Name) -> None:
    lock = name()
    within = run("lock", lock, "--", PROGRAM, "lock", lock, "--", "true")
    assert (within.returncode, within.stdout) == (75, "")
    assert f"simpul: {lock} is held by" in within.stderr
    assert run("lock", lock, "--", "sh", "-c", "cat; exit 7", said="through a pipe").returncode == 7
    assert run("lock", lock, "--", "cat", said="through a pipe").stdout == "through a pipe"
    assert run("lock", lock, "--", "no-such-program").returncode == 127
    assert f"simpul lock {lock} -- sh -c 'echo hi | cat'" in run("lock", lock, "--", "echo hi | cat").stderr
    sp.lock(lock, wait=0).acquire().release()


def test_options_end_where_the_command_begins(name: Name) -> None:
    script = 'echo "$0 $1 $2"'
    for before in ([], ["--"]):
        done = run("lock", name(), "--wait", "1", *before, "sh", "-c", script, "--wait", "-x", "--")
        assert (done.returncode, done.stdout) == (0, "--wait -x --\n")
    assert "Missing argument 'COMMAND" in run("lock", name(), "--wait", "1").stderr
    assert "Run COMMAND while" in run("lock", "--help").stdout


@pytest.mark.parametrize(
    ("error", "code"),
    [(LockHeld(), 75), (Deadlock(), 75), (NoAnswer(), 69), (StoreUnavailable(), 69), (FieldInvalid(), 2)],
)
def test_exit_code_distinguishes_a_held_lock_from_an_unreachable_cluster(error: SimpulError, code: int) -> None:
    assert exit_code_for(error) == code


@pytest.mark.slow
def test_as_many_commands_run_at_a_time_as_the_limit_allows(name: Name) -> None:
    lock = name()
    with_lock = ["lock", lock, "--limit", "2", "--"]
    third = run(*with_lock, PROGRAM, *with_lock, PROGRAM, *with_lock, "true")
    assert (third.returncode, third.stderr.count(f"{lock} is held by")) == (75, 1)
    assert run(*with_lock, PROGRAM, *with_lock, "echo", "two").stdout == "two\n"
    assert run("lock", lock, "--limit", "2", "--shared", "--", "true").returncode == 2


@pytest.mark.slow
def test_a_command_runs_once_in_a_period_on_however_many_hosts(name: Name, tmp_path: Path) -> None:
    lock, notes = name(), tmp_path / "notes"
    notes.touch()
    once = ["lock", lock, "--once", "2031-05", "--wait", "30", "--", "sh", "-c"]
    assert run(*once, f"echo failed >> {notes}; exit 3").returncode == 3
    with ExitStack() as stack:
        hosts = [stack.enter_context(running(*once, f"echo done >> {notes}")) for _ in range(3)]
        assert [(host.wait(30), *host.communicate()) for host in hosts] == [(0, "", "")] * 3
    assert notes.read_text().split() == ["failed", "done"]
    run("lock", lock, "--once", "2031-06", "--", "sh", "-c", f"echo next >> {notes}")
    assert notes.read_text().split() == ["failed", "done", "next"]


def pass_grace_period(process, started, client_clock) -> None:
    assert process.stdout.readline() == "terminated\n"
    assert all(map(is_running, started))
    client_clock.advance(LEASE_S / 10)
    wait_until(lambda: not any(map(is_running, started)), "the end of the processes")
    assert process.wait(DEADLINE_S) != 0


@pytest.mark.slow
def test_a_command_and_all_it_started_are_gone_before_the_lease_of_a_lost_lock_ends(hung, name, client_clock) -> None:
    words = "lock", f"--ttl={LEASE_S}", name(), "--", "sh", "-c", STUBBORN
    with running(*words, program=client_clock.program) as process:
        started = pids(process, 3)
        hung()
        client_clock.advance(LEASE_S * 4 / 5)
        pass_grace_period(process, started, client_clock)
        assert "is lost" in process.stderr.read()


def test_a_signal_is_passed_on_to_the_command(name: Name) -> None:
    script = "trap 'echo caught; exit 3' TERM; echo $$; while :; do sleep 0.01; done"
    with running("lock", name(), "--", "sh", "-c", script) as process:
        pids(process, 1)
        process.send_signal(signal.SIGTERM)
        assert process.communicate(timeout=DEADLINE_S)[0] == "caught\n"
        assert process.returncode == 3


def test_only_the_main_thread_receives_the_signals_for_the_command(name: Name) -> None:
    """Python runs handlers in the main thread, which stays in waitpid if another thread takes the signal."""
    with running("lock", name(), "--", "sh", "-c", "echo $$; exec sleep 60") as process:
        pids(process, 1)
        threads = Path(f"/proc/{process.pid}/task")
        (other,) = wait_until(lambda: {path.name for path in threads.iterdir()} - {str(process.pid)}, "the thread")
        process.send_signal(signal.SIGWINCH)
        blocked = re.findall(r"SigBlk:\s*(\w+)", (threads / other / "status").read_text())[0]
        process.send_signal(signal.SIGTERM)
        assert int(blocked, 16) & 1 << (signal.SIGTERM - 1)
        assert process.wait(DEADLINE_S) == 128 + signal.SIGTERM


@pytest.mark.slow
@pytest.mark.parametrize("victim", ["the program", "the keeper of the lock"])
def test_a_command_ends_when_one_of_the_two_processes_that_guard_it_is_killed(sp, name, victim, client_clock) -> None:
    words = "lock", f"--ttl={LEASE_S}", (lock := name()), "--", "sh", "-c", STUBBORN
    with running(*words, program=client_clock.program) as process:
        started = pids(process, 3)
        children = Path(f"/proc/{process.pid}/task/{process.pid}/children").read_text().split()
        (keeper,) = {int(child) for child in children} - set(started)
        os.kill(process.pid if victim == "the program" else keeper, signal.SIGKILL)
        pass_grace_period(process, started, client_clock)
    if victim == "the program":
        sp.lock(lock, wait=DEADLINE_S).acquire().release()


@forks_with_threads
def test_a_command_has_the_terminal_when_it_asks_for_it(name: Name) -> None:
    script = "read line; echo got $line; read line"
    process, terminal = pty.fork()
    if process == 0:
        os.execv(PROGRAM, [PROGRAM, "lock", name(), "--", "sh", "-c", script])  # noqa: S606
    os.write(terminal, b"some words\n")
    printed = b""
    while b"got some words" not in printed:
        printed += os.read(terminal, 1000)
    os.write(terminal, b"\x03")
    _, status = os.waitpid(process, 0)
    os.close(terminal)
    assert os.waitstatus_to_exitcode(status) == 128 + signal.SIGINT


# -- simpul queue, simpul cache


def test_messages_go_in_and_out_by_lines(name: Name) -> None:
    topic = name()
    published = run("queue", "publish", topic, said='{"id":7}\nplain text\n')
    assert len(published.stdout.splitlines()) == 2
    assert [json.loads(line)["data"] for line in run("queue", "peek", topic, "--json").stdout.splitlines()] == [
        {"id": 7},
        "plain text",
    ]
    assert run("queue", "consume", topic, "--max", "5").stdout == '{"id":7}\nplain text\n'
    nothing = run("queue", "consume", topic)
    assert (nothing.returncode, nothing.stdout) == (1, "")
    assert nothing.stderr == f"simpul: {topic} has no message that is ready\n"


def fed(data: bytes, *words: str) -> subprocess.CompletedProcess[bytes]:
    return subprocess.run([PROGRAM, *words], input=data, capture_output=True, check=False, timeout=60)


def test_input_that_windows_saved_gives_the_same_messages_and_values(sp: Simpul, name: Name) -> None:
    topic = name()
    assert fed('{"a":"ö"}\r\nNaN\r\n\r\n'.encode("utf-8-sig"), "queue", "publish", topic).returncode == 0
    assert [one.data for one in sp.topic(topic).peek()] == [{"a": "ö"}, "NaN"]
    assert fed("Köln\r\n".encode("utf-8-sig"), "cache", "put", topic, "--ttl", "5m").returncode == 0
    assert sp.get(topic) == "Köln"


def test_input_in_a_code_page_is_refused_in_one_line(sp: Simpul, name: Name) -> None:
    topic = name()
    done = fed("1\nKöln\n".encode("cp1252"), "queue", "publish", topic)
    assert (done.returncode, done.stderr.count(b"\n")) == (1, 1)
    assert b"line 2 is not UTF-8 (byte 0xF6). Nothing was published" in done.stderr
    assert not sp.topic(topic).peek()
    done = fed(b"", "cache", "get", os.fsdecode("Köln".encode("cp1252")))
    assert (done.returncode, done.stderr.count(b"\n"), b"not UTF-8" in done.stderr) == (1, 1, True)


def test_a_message_with_an_id_is_stored_once(sp: Simpul, name: Name) -> None:
    topic = name()
    first, second = (run("queue", "publish", topic, "7", "--id", "order-7") for _ in range(2))
    assert (first.stdout, first.stderr) == ("order-7\n", "")
    assert second.stderr == "simpul: nothing was stored, because a message has the id order-7\n"
    assert sp.topic(topic).status().ready == 1
    assert "--id names one message" in run("queue", "publish", topic, "7", "8", "--id", "order-7").stderr


def test_unknown_topic_gets_a_hint_to_check_its_name(sp: Simpul, name: Name) -> None:
    for words in (["peek"], ["redrive"], ["purge", "--yes"], ["pause"]):
        wrong = name()
        assert f"simpul: {wrong} has no messages and no settings" in run("queue", *words, wrong).stderr
    topic = sp.topic(name(), max_length=3)
    topic.publish(1)
    for words in (["redrive"], ["pause"], ["resume"]):
        assert run("queue", *words, topic.name).stderr == ""


def test_topic_whose_messages_are_in_subscriptions_gets_a_hint(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    topic.subscribe("mail")
    topic.publish(1)
    hints = dict.fromkeys(("status", "peek"), "you select with --subscription: mail\n")
    hints |= {repair: f"simpul queue {repair} {topic.name} --subscription mail\n" for repair in ("redrive", "pause")}
    for command, hint in hints.items():
        assert hint in run("queue", command, topic.name).stderr
        assert run("queue", command, topic.name, "--subscription", "mail").stderr == ""


def test_a_message_that_nobody_could_read_is_not_acknowledged(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    for number in range(3):
        topic.publish(number)
    reader, writer = os.pipe()
    os.close(reader)
    done = subprocess.run([PROGRAM, "queue", "consume", topic.name, "--max", "3"], stdout=writer, check=False)
    os.close(writer)
    assert done.returncode != 0
    assert [message.data for message in topic.consume(3)] == [0, 1, 2]


def test_dead_letters_are_seen_redriven_and_purged(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    topic.publish("bad")
    topic.consume()[0].bury("no such customer")
    topic.configure(max_deliveries=1)
    published = topic.publish("printed")
    topic.consume()[0].nack(error="OSError: no\npaper")
    rejected, failed = run("queue", "peek", topic.name, "--state", "dead").stdout.splitlines()
    assert "no such customer" in rejected
    assert re.fullmatch(
        rf"{published.id}, attempts 1, died 20.* UTC, max_deliveries, OSError: no paper: printed", failed
    )
    status = run("queue", "status", topic.name).stdout
    assert "dead        2\n" in status
    assert "dead_retention 14 days" in status
    assert run("queue", "redrive", topic.name, "--id", published.id).stdout == "1\n"
    asked = run("queue", "purge", topic.name)
    assert asked.returncode != 0, "nobody has said yes"
    assert run("queue", "purge", topic.name, "--yes", "--id", published.id).stdout == "1\n"
    assert json.loads(run("queue", "status", topic.name, "--json").stdout)["dead"] == 1


def test_an_operator_sees_which_topic_is_full(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name(), max_length=1)
    topic.publish(1)
    assert run("queue", "list", topic.name).stdout.startswith(f"{topic.name}: full, 1 ready")
    topic.configure(max_length=2)
    assert run("queue", "list", topic.name).stdout.startswith(f"{topic.name}: 1 ready")


def test_an_operator_sees_who_has_a_message_and_since_when(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    published = topic.publish(1)
    (message,) = topic.consume()
    shown = run("queue", "peek", topic.name, "--state", "inflight").stdout
    since = r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d UTC"
    assert re.fullmatch(rf"{re.escape(published.id)}, attempts 1, last taken by .+ at {since}: 1\n", shown)
    message.ack()


def test_an_operator_sees_who_holds_a_lock_and_takes_it_away(sp: Simpul, name: Name) -> None:
    lock = name()
    held = sp.lock(lock, owner="alice").acquire()
    assert re.fullmatch(
        rf"{lock}: exclusive, held by alice for at least \d+ s, lease ends in \d+ s\n", run("locks", lock).stdout
    )
    assert json.loads(run("locks", lock, "--json").stdout)["token"] == held.token
    assert run("unlock", lock).returncode == 2, "a reason for the holder is required"
    assert run("unlock", lock, "--reason", "host-7 is gone").stdout == "alice\n"
    with pytest.raises(LockLost, match="host-7 is gone"):
        held.release()
    assert "`simpul locks` shows who" in run("unlock", lock, "--reason", "again").stderr


def test_without_an_address_the_cluster_of_this_folder_is_asked(
    urls: list[str], name: Name, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("SIMPUL_URL")
    monkeypatch.chdir(tmp_path)
    (tmp_path / ".simpul").mkdir()
    (tmp_path / ".simpul" / "node-url").write_text(urls[0])
    assert subprocess.run([PROGRAM, "queue", "publish", name(), "1"], timeout=60, check=False).returncode == 0


def test_values_are_stored_read_and_removed(name: Name) -> None:
    key = name()
    assert run("cache", "put", key, '{"price":3}', "--tag", key).returncode == 0
    assert run("cache", "get", key).stdout == '{"price":3}\n'
    assert json.loads(run("cache", "get", key, "--json").stdout)["value"] == {"price": 3}
    assert run("cache", "invalidate", "--tag", key).stdout == "1\n"
    missing = run("cache", "get", key)
    assert (missing.returncode, missing.stdout, missing.stderr) == (1, "", f"simpul: {key} has no value\n")
