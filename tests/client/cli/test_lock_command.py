"""`simpul lock` behind wrapper scripts and supervisors, and beside `flock`."""

import os
import pty
import shutil
import signal
import subprocess
import sys
from contextlib import contextmanager, suppress
from pathlib import Path

import pytest

from tests.client.cli.processes import PROGRAM, pids, run, running
from tests.harness.clients.client_clock import LEASE_S
from tests.harness.process_state import is_running
from tests.harness.support import DEADLINE_S, wait_until

pytestmark = pytest.mark.slow

SERVICE = """
import os, signal, sys
handled = {signal.SIGTERM, signal.SIGHUP, signal.SIGUSR2, signal.SIGWINCH}
signal.pthread_sigmask(signal.SIG_BLOCK, handled)
print(os.getpid(), os.getppid(), sep="\\n", flush=True)
while (received := signal.sigtimedwait(handled, 600)) and received.si_signo != signal.SIGUSR2:
    print(signal.Signals(received.si_signo).name, flush=True)
sys.exit(7)
"""
"""Prints its id, its parent's id and each signal. SIGUSR2 stands for the end of its graceful shutdown."""


@pytest.fixture(autouse=True)
def _environment(urls, monkeypatch, tmp_path):
    monkeypatch.setenv("SIMPUL_URL", ",".join(urls))
    monkeypatch.chdir(tmp_path)
    for file, text in (("service", f"#!{sys.executable}{SERVICE}"), ("no-shebang", 'echo "ran $1"\n')):
        Path(file).write_text(text)
        Path(file).chmod(0o755)


def descendants(pid):
    for children in Path(f"/proc/{pid}/task").glob("*/children"):
        for child in map(int, children.read_text().split()):
            yield from descendants(child)
            yield child


def assert_held_until_service_ends(lock, process, service):
    try:
        wait_until(lambda: process.poll() is not None or f"{service} (service)" in read_now(process.stderr), "the log")
        assert lock.locked()
        assert process.poll() is None
    finally:
        os.kill(service, signal.SIGUSR2)
    process.wait(DEADLINE_S)
    assert not lock.locked()


def read_now(pipe):
    os.set_blocking(pipe.fileno(), False)
    with suppress(BlockingIOError):
        return os.read(pipe.fileno(), 65536).decode()
    return ""


@pytest.mark.parametrize(
    ("wrapper", "number", "code"),
    [
        ("./service; true", signal.SIGTERM, 143),
        ("./service; true", signal.SIGHUP, 129),
        ("trap 'exit 0' TERM; ./service & wait", signal.SIGTERM, 0),
        ("trap : HUP; ./service & wait", signal.SIGHUP, 129),
        ("timeout 600 ./service; true", signal.SIGTERM, 143),
        ("set -m; ./service & wait", signal.SIGTERM, 143),
    ],
)
@pytest.mark.first_cases(2)
def test_lock_is_held_until_the_service_of_a_stopped_wrapper_has_ended(sp, name, wrapper, number, code):
    lock = name()
    with running("lock", lock, "--", "bash", "-c", wrapper) as process:
        service, _ = pids(process, 2)
        process.send_signal(number)
        wait_until(lambda: process.poll() is not None or number.name in read_now(process.stdout), "the signal")
        assert_held_until_service_ends(sp.lock(lock), process, service)
        assert process.returncode == code


@pytest.mark.parametrize("prompt", ["true", "read line"], ids=["terminal kept", "terminal lent"])
def test_lock_is_held_until_the_service_has_ended_after_a_trapped_ctrl_c(sp, name, prompt):
    lock = name()
    script = f"{prompt}; trap 'exit 130' INT; ./service & wait"
    terminal, device = pty.openpty()
    # A session leader gets the first terminal that it opens.
    on_terminal = "setsid", "sh", "-c", f'exec "$0" "$@" < {os.ttyname(device)}', PROGRAM
    with (
        open(terminal, "wb", buffering=0) as keyboard,
        open(device),
        running("lock", lock, "--", "sh", "-c", script, program=on_terminal) as process,
    ):
        keyboard.write(b"yes\n")
        service, _ = pids(process, 2)
        keyboard.write(b"\x03")
        assert_held_until_service_ends(sp.lock(lock), process, service)
        assert process.returncode == 130


def test_lock_is_held_until_the_service_of_a_killed_wrapper_has_ended(sp, name):
    lock = name()
    with running("lock", lock, "--", "sh", "-c", "./service; true") as process:
        service, wrapper = pids(process, 2)
        os.kill(wrapper, signal.SIGKILL)
        assert_held_until_service_ends(sp.lock(lock), process, service)


@pytest.mark.parametrize("wrapper", ["./service; true", "timeout 600 ./service; true"])
def test_service_of_a_stopped_wrapper_is_killed_when_the_lock_is_lost(name, wrapper, client_clock):
    lock = name()
    with running("lock", f"--ttl={LEASE_S}", lock, "--", "sh", "-c", wrapper, program=client_clock.program) as process:
        service, _ = pids(process, 2)
        process.terminate()
        run("unlock", lock, "--reason", "a test")
        assert wait_until(lambda: client_clock.advance(LEASE_S / 100) or process.poll(), "an exit code of a failure")
        assert not is_running(service)


def test_sigterm_for_every_process_reaches_the_service_once_and_lets_it_finish(sp, name, monkeypatch):
    # A busy machine can exceed the real time limits.
    Path("sitecustomize.py").write_text(
        "from simpul.cli.under_lock import process_group as module\n"
        "module._BROADCAST_WAIT_S = module._BROADCAST_VALID_S = 600\n"
    )
    monkeypatch.setenv("PYTHONPATH", os.getcwd(), prepend=os.pathsep)
    lock = name()
    with running("lock", lock, "--", "./service") as process:
        service, _ = pids(process, 2)
        for pid in list(descendants(process.pid)):
            os.kill(pid, signal.SIGTERM)
        assert process.stdout.readline() == "SIGTERM\n"
        process.terminate()
        process.send_signal(signal.SIGWINCH)
        assert process.stdout.readline() == "SIGWINCH\n"
        assert sp.lock(lock).locked()
        os.kill(service, signal.SIGUSR2)
        assert process.wait(DEADLINE_S) == 7
        assert not sp.lock(lock).locked()
        assert (process.stdout.read(), process.stderr.read()) == ("", "")


def test_sigterm_for_the_processes_named_simpul_is_forwarded(name):
    with running("lock", name(), "--", "sh", "-c", "echo $$; exec sleep 600") as process:
        pids(process, 1)
        for pid in [*descendants(process.pid), process.pid]:
            if Path(f"/proc/{pid}/comm").read_text() == "simpul\n":
                os.kill(pid, signal.SIGTERM)
        assert process.wait(DEADLINE_S) == 143


@pytest.mark.parametrize(
    ("script", "number", "code"),
    [
        ("trap 'reloaded=1' HUP; ./service & until [ $reloaded ]; do sleep 0.01; done; true", signal.SIGHUP, 0),
        ("setsid ./service & wait", signal.SIGTERM, 143),
    ],
    ids=["normal end after a reload", "own session"],
)
def test_background_process_outlives_the_lock(sp, name, script, number, code):
    lock = name()
    with running("lock", lock, "--", "sh", "-c", script) as process:
        service, _ = pids(process, 2)
        process.send_signal(number)
        assert process.wait(DEADLINE_S) == code
        assert (is_running(service), sp.lock(lock).locked()) == (True, False)
        os.kill(service, signal.SIGUSR2)


def caller(setup):
    """Starts the program after a shell command, whichever signals the test run ignores."""
    return "env", "--default-signal", "sh", "-c", f'{setup}; exec "$0" "$@" < /dev/null', PROGRAM


def exits(start, code=143):
    """A script that starts a service in the background, and exits by itself. Its lock should be released."""
    return "bash", f"{start} & until [ -e started ]; do sleep 0.01; done; exit {code}", code


def is_killed(inner, number=signal.SIGTERM, interpreter="sh"):
    """A script whose inner wrapper is killed while it waits for its service. Its lock should stay held."""
    return "sh", f"{interpreter} -c 'echo $$ > wrapper; {inner}; true'; exit $?", 128 + number


NODE = """nohup node -e 'child_process.spawn("./service", { stdio: ["pipe", 1, 2] })'"""
TEE = "exec > >(tee log); nohup ./service"
PIPELINE = "nohup node app.js 2>&1 | cat"
SCRIPTS = {
    # The caller's setup, the script, and whether the lock stays held. 0.7.0 held it for all, and 0.8.0 for none.
    "nohup": ("true", exits("nohup ./service < service"), False),
    "ampersand": ("true", exits("./service"), False),
    "pipeline in a subshell": ("true", exits("cd . && true | ./service", 129), False),
    "child of node": ("true", exits(NODE), False),
    "timeout": ("true", exits("nohup timeout 600 ./service", 137), False),
    "caller ignores signals": ("trap '' INT QUIT", exits("./service"), False),
    "killed": ("true", is_killed("./service"), True),
    "killed, no input": ("true", is_killed("./service < /dev/null", signal.SIGKILL), True),
    "killed, service in Bash": ("true", is_killed("bash/service"), True),
    "killed, caller ignores signals": ("trap '' HUP INT QUIT", is_killed("./service"), True),
    # The scripts of each pair leave the same processes and the same exit code, so no rule is right for both.
    "tee": ("true", exits(TEE), True),
    "tee, killed": ("true", is_killed(f"{TEE} & wait", interpreter="bash"), True),
    "pipeline": ("true", exits(PIPELINE), True),
    "pipeline, killed": ("true", is_killed(f"{PIPELINE} & wait", interpreter="bash"), True),
    # What the manual recommends instead.
    "tee, with setsid": ("true", exits("exec > >(setsid tee log); setsid ./service"), False),
    "pipeline, with setsid": ("true", exits(f"setsid sh -c '{PIPELINE}'"), False),
}


@pytest.mark.parametrize("row", SCRIPTS)
@pytest.mark.first_cases(4)
def test_exit_code_above_128_holds_the_lock_only_for_foreground_processes(sp, name, row):
    setup, (shell, script, code), stays_held = SCRIPTS[row]
    lock, in_bash, wrapper = name(), Path("bash/service"), Path("wrapper")
    in_bash.parent.mkdir()
    in_bash.write_text("#!/bin/bash\nmkfifo idle; echo $$; read -t 600 <> idle\n")
    in_bash.chmod(0o755)
    Path("app.js").write_text("console.log(`${process.pid}`); setTimeout(() => {}, 600_000);")
    with running("lock", lock, "--", shell, "-c", script, program=caller(setup)) as process:
        (service,) = pids(process, 1)
        try:
            if wrapper.exists():
                os.kill(int(wrapper.read_text()), code - 128)
            Path("started").touch()
            wait_until(lambda: process.poll() or "is held until" in read_now(process.stderr), "the end of the script")
            assert (process.poll() is None, sp.lock(lock).locked(), is_running(service)) == (
                stays_held,
                stays_held,
                True,
            )
        finally:
            os.kill(service, signal.SIGUSR2)
        assert (process.wait(DEADLINE_S), sp.lock(lock).locked()) == (code, False)


def test_zombie_in_the_process_group_does_not_keep_the_lock(name):
    with running("lock", name(), "--", "sh", "-c", "echo $$; exec sleep 600") as process:
        zombie = subprocess.Popen(["true"], process_group=pids(process, 1)[0])
        process.terminate()
        assert process.wait(DEADLINE_S) == 143
        zombie.wait()


def test_stop_signal_ends_a_suspended_command(name):
    with running("lock", name(), "--", "sh", "-c", "echo $$; kill -STOP $$") as process:
        stat = Path(f"/proc/{pids(process, 1)[0]}/stat")
        wait_until(lambda: ") T " in stat.read_text(), "the suspension")
        process.terminate()
        assert process.wait(DEADLINE_S) == 143


def test_service_of_a_stopped_wrapper_in_a_nested_lock_ends_with_the_outer_lock(name):
    with running("lock", name(), "--", PROGRAM, "lock", name(), "--", "sh", "-c", "./service; true") as process:
        service, wrapper = pids(process, 2)
        process.terminate()
        wait_until(lambda: not is_running(wrapper), "the end of the wrapper")
        process.kill()
        wait_until(lambda: not is_running(service), "the end of the service")


@pytest.mark.parametrize(
    "line",
    [
        "timeout 600 sed 's/typed/received/;q'",
        f"{PROGRAM} lock $SIMPUL_LOCK_OWNER -- sed 's/typed/received/;q'",
        """sh -c 'trap "kill -STOP $$" TTIN; until read line; do :; done; echo received'""",
    ],
    ids=["ignores SIGTTIN", "nested", "suspends itself"],
)
def test_command_reads_from_the_terminal(name, line):
    terminal, device = os.openpty()
    command = ["setsid", "--ctty", PROGRAM, "lock", name(), "--", "sh", "-c", f"exec {line}"]
    with subprocess.Popen(command, stdin=device, stdout=subprocess.PIPE) as process:
        try:
            os.write(terminal, b"typed\n")
            assert process.communicate(timeout=DEADLINE_S)[0] == b"received\n"
            assert process.returncode == 0
        finally:
            process.kill()
            os.close(terminal)
            os.close(device)


@contextmanager
def running_as_pid_1(*words):
    unshare = ["unshare", "--map-root-user", "--pid", "--kill-child"]
    if not shutil.which("unshare") or subprocess.run([*unshare, "true"], check=False).returncode:
        pytest.skip("unshare cannot create a PID namespace")
    with subprocess.Popen([*unshare, PROGRAM, *words], stdout=subprocess.PIPE, text=True) as process:
        try:
            children = Path(f"/proc/{process.pid}/task/{process.pid}/children")
            yield process, int(wait_until(children.read_text, "the namespace"))
        finally:
            process.kill()


def test_pid_1_reaps_orphans_while_the_command_runs_and_after_a_stop(name):
    script = "id=$(sleep 0.1 & echo $!); while kill -0 $id; do sleep 0.01; done; sh -c 'echo; exec sleep 600'; true"
    with running_as_pid_1("lock", name(), "--", "sh", "-c", script) as (process, pid):
        wait_until(lambda: read_now(process.stdout), "the end of the orphan")
        os.kill(pid, signal.SIGTERM)
        assert process.wait(DEADLINE_S) == 143


def test_pid_1_stops_waiting_for_the_lock_on_sigterm(sp, name):
    lock = name()
    with sp.lock(lock), running_as_pid_1("lock", lock, "--wait", "600", "--", "true") as (process, pid):
        wait_until(lambda: list(descendants(pid)), "the keeper")
        os.kill(pid, signal.SIGTERM)
        assert process.wait(DEADLINE_S) == 143


def test_once_warns_when_a_stopped_command_exits_with_0(name):
    once = ("lock", name(), "--once", "2031", "--")
    with running(*once, "sh", "-c", "trap 'exit 0' TERM; echo $$; while :; do sleep 0.01; done") as process:
        pids(process, 1)
        process.terminate()
        assert "counts as done" in process.communicate(timeout=DEADLINE_S)[1]
        assert process.returncode == 0
    assert run(*once, "echo", "again").stdout == ""


@pytest.mark.parametrize("period", ['"$UNSET"', "$UNSET", "'$(date +%F)'"])
def test_once_refuses_a_period_that_never_changes(name, period):
    line = f"{PROGRAM} lock {name()} --once {period} -- echo ran"
    done = subprocess.run(["sh", "-c", line], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stdout) == (2, "")
    assert "every later run would be skipped" in done.stderr


def test_command_has_the_fencing_token_in_its_environment(name):
    lock = name()
    script = f'echo "$SIMPUL_LOCK_TOKEN"; {PROGRAM} locks {lock} --json'
    token, listed = run("lock", lock, "--", "sh", "-c", script).stdout.splitlines()
    assert f'"token":{int(token)}' in listed


@pytest.mark.skipif(not shutil.which("flock"), reason="flock is not installed")
@pytest.mark.parametrize(
    "line",
    [
        "echo in | $LOCK sh -c 'cat; echo error >&2; exit 7'",
        "$LOCK printf '[%s]' '' 'a b' '*' --wait -- $'\\xff'",
        "$LOCK cat <(echo substituted)",
        "$LOCK sh -c 'echo logged >&5' 5>&1",
        "$LOCK ./no-shebang 'a b'",
        "PATH=$PWD:$PATH $LOCK no-shebang",
        "$LOCK yes | head -1; echo ${PIPESTATUS[0]}",
        "$LOCK sh -c 'kill -9 $$'",
        "$LOCK echo closed <&- 2>&-",
        "printf '1\\n2\\n' | { $LOCK true; cat; }",
        "nohup $LOCK grep -E 'Sig(Ign|Blk)' /proc/self/status & wait",
        "umask 27; ulimit -Sn 99; A=$'\\xff' nice $LOCK sh -c 'umask; ulimit -n; nice; pwd; echo $A'",
        "trap '' CHLD; exec $LOCK sh -c 'exit 3'",
        "export PYTHONWARNINGS=error; $LOCK true; $LOCK false",
        "$LOCK false || $LOCK echo retried",
    ],
)
@pytest.mark.first_cases(4)
def test_shell_line_behaves_as_under_flock(name, line):
    def outcome(lock):
        env = {**os.environ, "LOCK": lock}
        done = subprocess.run(["bash", "-c", line], env=env, input=b"", capture_output=True, check=False)
        return done.returncode, done.stdout, done.stderr

    assert outcome(f"{PROGRAM} lock {name()} --") == outcome("flock -n lock-file")
