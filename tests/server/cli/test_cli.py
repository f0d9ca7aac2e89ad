"""The commands, as an operator types them."""

import json
import re
import shlex
import socket
import subprocess
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace
from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from simpul_server import cli
from simpul_server.cli import node_requests
from simpul_server.development import evalsha
from simpul_server.keys import COUNTER_BITS, OF_OTHERS, Keys, key_form
from simpul_server.settings import config
from simpul_server.settings.definitions import SETTINGS
from simpul_server.store.lua_build.bundle import LuaScript, ScriptSet, shipped
from simpul_server.store.lua_build.lua_header import Argument
from tests.harness.support import ROOT

SCRIPTS = sorted(shipped().scripts)
OPERATIONS = 'operations=[{"op":"cache.invalidate","key":"k"}]'

pytestmark = pytest.mark.usefixtures("outside_the_checkout")


def simpul(*words: str, **env: str) -> Result:
    given = {"REDIS_URL": "", "CLUSTER_NAME": "", "SELF_URL": "", "HTTP_PORT": "", **env}
    return CliRunner().invoke(cli.cli, words, env=given)


def test_operator_command_without_the_service_says_what_to_install(monkeypatch: pytest.MonkeyPatch) -> None:
    assert "There is no command statsu. Did you mean status?" in simpul("statsu").output
    assert "There is no command frobnicate. There are adopt, cache, " in simpul("frobnicate").output
    main = sys.modules["simpul.cli.main"]
    own = tuple(one for one in main._installed() if one.module.startswith("simpul."))
    monkeypatch.setattr(main, "_installed", lambda: own)
    output = " ".join(simpul("status").output.split())
    assert re.search(r"There is no command status\..*service.*pip install \./client \./$", output)


def line(*words: str, **env: str) -> list[str]:
    """The words of the line that `simpul evalsha --offline` prints, as a shell takes them."""
    result = simpul("evalsha", *words, "--offline", **env)
    assert result.exit_code == 0, result.output
    return shlex.split(result.stdout)


def test_every_key_name_of_every_script_is_known_to_evalsha() -> None:
    assert all(key_form(key.name) for script in shipped().scripts.values() for key in script.keys)


def test_a_script_with_an_unknown_key_name_is_refused_by_name() -> None:
    script = shipped().scripts["cache.get"]
    odd = replace(script, keys=(*script.keys, Argument("tags", "keys by tag", repeats=False)))
    with pytest.raises(evalsha.EvalshaError, match=r"cache\.get has a key 'tags'"):
        evalsha.invocation(ScriptSet("v", {"cache.get": odd}, 1, (1,)), "cache.get", ["key=k"], config.load({}), None)


def words_for(script: LuaScript) -> Iterator[str]:
    """What its usage asks for."""
    place, *others = evalsha.usage(script).splitlines()
    field = place.strip().partition("=")[0]
    yield OPERATIONS if field == "operations" else f"{field}=3"
    yield from (f"{name}=1" for name in re.findall(r"^  (\w+)=…", "\n".join(others), re.MULTILINE) if name != "receipt")


def test_every_script_has_a_line_with_as_many_keys_and_arguments_as_its_header() -> None:
    for name, script in shipped().scripts.items():
        words = [word for word in line(name, *words_for(script)) if word != "--quoted-input"]
        words = [*words[:3], *(word.strip('"') for word in words[3:])]
        assert words[:5] == ["redis-cli", "-u", "redis://127.0.0.1:6379/0", "EVALSHA", script.sha]
        last = script.keys[-1]
        keys = sum(not key.name.startswith(OF_OTHERS) for key in script.keys)
        keys -= last.is_optional and last.name == "shared"
        keys -= last.repeats and last.name == "tag"  # none is given
        keys += last.name == "job_stream" and script.writes  # the eviction index follows the streams
        assert int(words[5]) == keys, name
        assert len(words) == 6 + keys + len(script.args), name


def test_evalsha_names_the_stream_of_the_given_job() -> None:
    call = evalsha.invocation(shipped(), "queue.read_stream", ["topic=t", "id=j"], config.load({}), None)
    assert call.keys[-1] == call.partition.job_stream + b"t\0j"


def test_the_keys_are_those_of_the_cluster_and_its_partition() -> None:
    partition = Keys("blue").partition_of(b"r1")
    words = line("lock.acquire", "resource=r1", "owner=alice", "request_id=once", CLUSTER_NAME="blue")
    names = (
        partition.fence,
        partition.tokens,
        partition.lock_events,
        partition.lock + b"r1",
        partition.waiters + b"r1",
        partition.readers + b"r1",
        partition.reader_holds + b"r1",
        partition.ended_holds,
        partition.outcome + b"once",
    )
    assert words[6:15] == [name.decode() for name in names]


def test_absent_arguments_have_the_defaults_of_the_api() -> None:
    words = line("lock.acquire", "resource=r1", "owner=alice")
    given = ["alice", "30000", str(1 << COUNTER_BITS), "", "", "", "0", "0", "", "600000", "0"]
    assert words[-12:] == [f"1.{shipped().version}", *given]


def test_several_locks_have_their_keys_one_lock_after_the_other() -> None:
    words = line("lock.release", "resource={c}a", "resource={c}b", "owner=alice", "tokens=1 2")
    partition = Keys("simpul").partition_of(b"{c}a")
    assert int(words[5]) == 12 + 5
    shown = [word for word in words if ":lock:" in word]
    assert shown == [(partition.lock + name).decode() for name in (b"{c}a", b"{c}b")]
    assert "1 2" in words


def test_a_batch_repeats_its_group_of_arguments() -> None:
    words = line("queue.ack", "topic=t", "receipt=1.1.17.a", "receipt=2.3.18.b.c")
    assert words[-6:] == ["a", "1.17", "1", "b.c", "3.18", "2"]


def test_several_keys_of_one_partition_go_into_one_line() -> None:
    words = line("cache.invalidate", "key=a{z}", "key=b{z}")
    assert words[5] == "5"
    assert [word.rpartition(":")[2] for word in words[9:11]] == ["a{z}", "b{z}"]


@pytest.mark.parametrize("name", ["it's", "a b", "$HOME", '"', "`id`", "größe", "a;b\\"])
def test_any_name_survives_the_shell(name: str) -> None:
    result = simpul("evalsha", "cache.get", f"key={name}", "--offline")
    printed = result.stdout.replace("redis-cli", "printf '%s\\n'", 1)
    echoed = subprocess.run(["sh", "-c", printed], capture_output=True, text=True, check=True)
    key = (Keys("simpul").partition_of(name.encode()).cache + name.encode()).decode()
    assert key in echoed.stdout.splitlines()


@pytest.mark.parametrize(
    ("words", "said"),
    [
        ("lock.aquire resource=r1", "there is no script 'lock.aquire'; there are atomic.apply"),
        ("lock.acquire owner=alice", "resource is missing"),
        ("lock.acquire resource=r1", "owner is missing"),
        ("lock.acquire resource=r1 owner=a ttl=5", "'ttl=5' is not understood"),
        ("lock.acquire resource=r1 owner=a owner=b", "owner is given twice"),
        ("lock.acquire resource= owner=a", "resource has 0 bytes"),
        ("cache.put key=k value=hello", "value=hello is not JSON"),
        ("cache.invalidate key=a key=c", "one call acts in one partition"),
        ("queue.ack topic=t receipt=1.1", "is not a receipt"),
        ("queue.ack topic=t receipt=1.1.17.a id=b", "receipt already says id"),
        ("queue.ack topic=t id=a delivery=1 delivery=2", "id of item 2 is missing"),
        ("fence.install partition=64", "partition=64 does not exist"),
        ("atomic.apply", "operations is missing"),
        ('atomic.apply operations=[{"op":"queue.publish","topic":"t","data":1}]', "the id of a message is missing"),
        ('atomic.apply operations=[{"op":"cache.get","key":"t"}]', "Invalid value 'cache.get'"),
    ],
)
def test_misuse_says_what_is_wrong_and_what_the_script_takes(words: str, said: str) -> None:
    result = simpul("evalsha", *words.split(), "--offline")
    assert result.exit_code == 2
    assert said in result.stderr
    assert result.stdout == ""
    if "there is no script" not in said:
        assert f"{words.partition(' ')[0]} takes:\n" in result.stderr


def in_a_file(folder: Path, url: str) -> str:
    """As an option takes a URL with a password in it."""
    (folder / "url").write_text(url)
    return f"@{folder / 'url'}"


def test_a_password_stays_out_of_the_line(tmp_path: Path) -> None:
    url = "redis://bob:s3cret@db:7000/1?socket_timeout=5"
    refused = simpul("evalsha", "cache.get", "key=k", "--offline", "--redis-url", url)
    assert refused.exit_code == 2
    assert "s3cret" not in refused.output
    result = simpul("evalsha", "cache.get", "key=k", "--offline", "--redis-url", in_a_file(tmp_path, url))
    assert shlex.split(result.stdout)[:5] == ["redis-cli", "-u", "redis://db:7000/1", "--user", "bob"]
    assert "REDISCLI_AUTH" in result.stderr
    assert "s3cret" not in result.output


@pytest.mark.parametrize(
    ("url", "words"),
    [
        ("redis+cluster://a:7000,b:7001", "redis-cli -c -h a -p 7000"),
        ("rediss+cluster://bob:s3cret@[::1]:7000", "redis-cli -c -h ::1 -p 7000 --user bob --tls"),
        ("redis+sentinel://s:26379/orders?db=2", "redis-cli -h <primary> -p <port> -n 2"),
        (
            "rediss+sentinel://:s3cret@s/orders?ssl_ca_certs=/ca.pem&sentinel_password=s3cret",
            "redis-cli -h <primary> -p <port> --tls --cacert /ca.pem",
        ),
    ],
)
def test_the_line_reaches_every_topology(tmp_path: Path, url: str, words: str) -> None:
    result = simpul("evalsha", "cache.get", "key=k", "--offline", "--redis-url", in_a_file(tmp_path, url))
    assert " ".join(shlex.split(result.stdout)).startswith(f"{words} EVALSHA ")
    assert ("SENTINEL GET-MASTER-ADDR-BY-NAME orders" in result.stderr) == ("sentinel" in url)
    assert "s3cret" not in result.output


def test_the_redis_of_a_running_up_is_found_by_its_folder(tmp_path: Path) -> None:
    (tmp_path / "redis-url").write_text("redis://127.0.0.1:7777/0\n")
    result = simpul("evalsha", "cache.get", "key=k", "--offline", "--data", str(tmp_path))
    assert shlex.split(result.stdout)[2] == "redis://127.0.0.1:7777/0"


def test_a_redis_that_is_not_there_is_named() -> None:
    result = simpul("evalsha", "cache.get", "key=k", "--redis-url", "redis://127.0.0.1:1/0")
    assert result.exit_code == 1
    assert "redis://127.0.0.1:1/0" in result.stderr
    assert "--offline" in result.stderr


def test_scripts_lists_names_and_hashes_for_people_and_for_programs() -> None:
    nowhere = ("--url", "http://127.0.0.1:1")
    shown = simpul("scripts", *nowhere).stdout
    listed = json.loads(simpul("scripts", "--json", *nowhere).stdout)
    assert listed["script_set"] == shipped().version
    for name, script in shipped().scripts.items():
        assert f"{script.sha}  {script.summary}" in shown
        assert listed["scripts"][name]["sha"] == script.sha


def test_scripts_of_this_installation_are_listed_where_no_node_answers() -> None:
    result = simpul("scripts", "--url", "http://127.0.0.1:1")
    assert result.exit_code == 0
    assert result.stdout.splitlines()[-1] == f"script set {shipped().version}"
    assert "no node responds at http://127.0.0.1:1" in result.stderr
    assert json.loads(simpul("scripts", "--json", "--url", "http://127.0.0.1:1").stdout)["cluster"] is None


@pytest.mark.parametrize(
    "words",
    [
        "status",
        "waits",
        "cache audit",
        "adopt c1 --quarantine-ms 0",
        "scripts stage",
        "scripts activate v",
        "scripts rollback",
        "scripts diff",
    ],
)
def test_a_command_for_nodes_says_which_one_does_not_answer_and_what_to_check(words: str) -> None:
    result = simpul(*words.split(), "--url", "http://127.0.0.1:1/")
    assert (result.exit_code, result.stdout) == (1, "")
    assert result.stderr == (
        "simpul: no node responds at http://127.0.0.1:1 (Connection refused). Is it running, and is this its address? "
        "Choose another node with --url\n"
    )


@pytest.mark.parametrize("answer", [b"HTTP/1.0 404 Not Found\r\n\r\nnothing here", b"HTTP/1.0 500 Oops\r\n\r\n{}"])
def test_server_that_is_not_a_node_is_reported_as_such(answer: bytes) -> None:
    with answering(answer) as url:
        result = simpul("status", "--url", url)
    assert result.exit_code == 1
    assert f"{url} responded with status {int(answer.split()[1])} and is not a Simpul node" in result.stderr


@pytest.mark.parametrize("answer", [b"HTTP/1.0 200 OK\r\n\r\n<html>", b"+PONG\r\n", b""])
def test_garbage_response_is_an_error(answer: bytes) -> None:
    with answering(answer) as url:
        result = simpul("status", "--url", url)
    assert result.exit_code == 1
    assert f"no node responds at {url} (" in result.stderr


@contextmanager
def answering(answer: bytes) -> Iterator[str]:
    """A server that says the same to its one caller, whatever is asked."""
    with socket.create_server(("127.0.0.1", 0)) as listening:

        def serve() -> None:
            caller, _ = listening.accept()
            with caller:
                caller.recv(65536)
                caller.sendall(answer)
                # To close with a part of the request unread would reset the connection.
                caller.shutdown(socket.SHUT_WR)
                with suppress(ConnectionError):
                    while caller.recv(65536):
                        continue

        thread = threading.Thread(target=serve)
        thread.start()
        yield f"http://127.0.0.1:{listening.getsockname()[1]}"
        thread.join()


def test_node_address_comes_from_the_option_then_the_environment_then_a_running_up(tmp_path: Path) -> None:
    asked = ("status", "--data", str(tmp_path))
    (tmp_path / "node-url").write_text("http://127.0.0.1:2\n")
    assert "at http://127.0.0.1:2 (" in simpul(*asked).stderr
    assert "at http://127.0.0.1:3 (" in simpul(*asked, HTTP_PORT="3").stderr
    assert "at http://127.0.0.1:4 (" in simpul(*asked, SELF_URL="http://127.0.0.1:4", HTTP_PORT="3").stderr
    assert "at http://127.0.0.1:5 (" in simpul(*asked, "--url", "http://127.0.0.1:5", HTTP_PORT="3").stderr


def test_an_address_needs_no_scheme() -> None:
    assert "at http://127.0.0.1:5 (" in simpul("status", SIMPUL_URL="127.0.0.1:5").stderr


def test_invalid_address_is_reported_with_its_source() -> None:
    for result, source in (
        (simpul("status", "--url", "ftp://n1:8001"), "--url"),
        (simpul("status", SIMPUL_URL="http://n2:8001,ftp://n1:8001"), "SIMPUL_URL"),
    ):
        assert (result.exit_code, result.stderr) == (
            2,
            f"simpul: {source}: ftp://n1:8001 does not begin with http:// or https://\n",
        )


def test_the_next_node_in_the_environment_is_asked_if_one_does_not_answer() -> None:
    with answering(b'HTTP/1.0 200 OK\r\n\r\n{"cluster_id":"c1"}') as url:
        result = simpul("adopt", "c1", "--quarantine-ms", "0", SIMPUL_URL=f"http://127.0.0.1:1, {url}")
    assert result.exit_code == 0, result.stderr
    assert result.stdout == "the data of cluster c1 is adopted\n"
    assert result.stderr == f"simpul: no node responds at http://127.0.0.1:1 (Connection refused). Trying {url}\n"


@pytest.mark.parametrize("words", ["adopt c1 --quarantine-ms 0", "status --json"], ids=["a change", "a read"])
def test_a_node_that_hangs_delays_a_command_only_for_a_short_while(words: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(node_requests, "LIVES_S", 0.1)
    answer = b'HTTP/1.0 200 OK\r\n\r\n{"cluster_id":"c1"}'
    with socket.create_server(("127.0.0.1", 0)) as hung, answering(answer) as url:
        hangs = f"http://127.0.0.1:{hung.getsockname()[1]}"
        result = simpul(*words.split(), SIMPUL_URL=f"{hangs},{url}")
        with hung.accept()[0] as connection:
            assert connection.recv(1_000).startswith(b"GET /livez "), "only the short probe waited for it"
    assert f"no node responds at {hangs} (timed out). Trying {url}\n" in result.stderr


def test_adopting_without_saying_for_how_long_locks_are_held_back_is_refused() -> None:
    result = simpul("adopt", "c1")
    assert result.exit_code == 2
    assert "--quarantine-ms" in result.stderr


def test_dump_writes_each_script_as_it_runs_in_redis(tmp_path: Path) -> None:
    assert simpul("scripts", "dump", str(tmp_path / "lua")).exit_code == 0
    for name, script in shipped().scripts.items():
        assert (tmp_path / "lua" / f"{name}.lua").read_text() == script.source


def test_show_describes_the_scripts_that_are_named_or_all() -> None:
    one, every = simpul("scripts", "show", "lock.acquire").stdout, simpul("scripts", "show").stdout
    script = shipped().scripts["lock.acquire"]
    assert all(part.about in one for part in (*script.keys, *script.args, *script.replies))
    assert one in every
    assert every.count("\nReplies:\n") == len(shipped().scripts)
    unknown = simpul("scripts", "show", "lock.acquire", "lock.nothing")
    assert (unknown.exit_code, unknown.stdout) == (2, "")
    assert "no script 'lock.nothing'" in unknown.stderr


def test_the_debugger_line_names_a_file_that_was_written(tmp_path: Path) -> None:
    words = line("lock.inspect", "resource=r1", "--ldb", str(tmp_path))
    assert words[3:6] == ["--ldb", "--eval", str(tmp_path / "lock.inspect.lua")]
    assert words[-4] == ","
    assert (tmp_path / "lock.inspect.lua").read_text() == shipped().scripts["lock.inspect"].source


def test_config_shows_every_setting_with_its_value_and_no_password() -> None:
    shown = simpul("config", REDIS_URL="redis://:s3cret@db:6379/0", NODE_ID="left").stdout
    assert all(f"{setting.env}=" in shown for setting in SETTINGS)
    assert "NODE_ID=left\n" in shown
    assert "HTTP_PORT=8001  (default)\n" in shown
    assert "s3cret" not in shown


@pytest.mark.parametrize("file", ["missing.pem", "", "text"], ids=["missing", "a folder", "of another kind"])
@pytest.mark.parametrize(
    ("setting", "words"),
    [
        ("SIMPUL_TLS_NODES_CA", "status --url https://127.0.0.1:1"),
        ("SIMPUL_KEY_FILE", "status"),
        ("SIMPUL_KEY_FILE", "queue list"),
    ],
)
def test_a_setting_that_names_an_unusable_file_ends_a_command_with_one_sentence_about_both(
    tmp_path: Path, setting: str, words: str, file: str
) -> None:
    (tmp_path / "text").write_bytes(b"\xff")
    result = simpul(*words.split(), **{setting: str(tmp_path / file)})
    assert result.exit_code == 2, result.exception
    assert f"{setting}: {tmp_path / file} " in result.stderr.splitlines()[-1]


def test_a_wrong_setting_is_one_line_and_exit_code_2() -> None:
    done = subprocess.run(
        [sys.executable, "-m", "simpul_server.cli", "node"],
        env={"HTTP_PORT": "high", "PYTHONPATH": str(ROOT / "service")}, capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert done.returncode == 2
    assert done.stderr.startswith("simpul: HTTP_PORT='high' cannot be used")
    assert done.stderr.count("\n") == 1


def test_version_names_the_script_set() -> None:
    assert shipped().version in simpul("version").stdout


def test_help_imports_nothing_heavy() -> None:
    heavy = {"redis", "starlette", "uvicorn"}
    code = f"import sys; from simpul_server import cli; sys.exit(bool({heavy} & sys.modules.keys()))"
    subprocess.run([sys.executable, "-c", code], env={"PYTHONPATH": str(ROOT / "service")}, check=True)


def test_a_script_for_several_requests_gets_all_items_and_the_request_id_of_the_first() -> None:
    words = line("queue.publish_each", "topic=t", "id=a", "data=1", "id=b", "data=2", "request_id=once")
    assert words[-10] == "1:redis-cli"
    assert words[-8:] == ["a", "0", "1", "", "b", "0", "2", ""]
