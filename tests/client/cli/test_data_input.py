"""How `queue publish`, `queue signal` and `cache put` read their data."""

import json
import os
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest
from simpul import Simpul
from simpul.cli.data_input import line_values
from simpul.cli.options import Unreadable
from simpul.common.arguments.spelling import is_typo_of

from tests.harness.nodes import forked_nodes

Name = Callable[[], str]


@pytest.fixture(autouse=True)
def _environment(urls: list[str], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SIMPUL_URL", ",".join(urls))
    monkeypatch.setenv("PATH", str(Path(sys.executable).parent), prepend=os.pathsep)


def warnings_of(*words: str, stdin: str = "") -> str:
    done = forked_nodes.run(os.environ, *words, said=stdin, timeout_s=60)
    assert done.returncode == 0, done.stderr
    return done.stderr


def shell(line: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(["sh", "-c", line], capture_output=True, text=True, timeout=120, check=False)


def test_json_is_sent_as_it_is_and_other_text_as_a_string(sp: Simpul, name: Name) -> None:
    strings = ["-", f"@{__file__}", "'{to:a}'", "[a,b]", "{name}", "False", "0207e51", "42e7051", "4207e51", "NaN"]
    documents = ['"False"', "[1, 2]", "9.90", "1e6", "4207e+51"]
    texts = [*strings, *documents]
    for arguments, stdin in ((texts, "not for this command"), ([], "\n".join(texts))):
        topic = sp.topic(name())
        assert warnings_of("queue", "publish", topic.name, *arguments, stdin=stdin) == ""
        assert [message.data for message in topic.peek(max=20)] == [*strings, *map(json.loads, documents)]


@pytest.mark.parametrize(
    "record",
    [
        *('{"id": NaN}', '{"id": 2,}', '{"id": 2', "{'id': 2}", "  {"),
        *('[{"id": 2},', '["a", NaN]', "[2, 3,]", "[", "[null, NaN]", "[1e-05, NaN]", "[-Infinity, 1]", "[NaN]"),
    ],
)
def test_broken_record_in_a_file_is_named_before_anything_is_published(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, record: str
) -> None:
    lines = [json.dumps({"text": "a" * 1000})] * 100 + ["", record, '{"id": 3}']  # more than one read
    (path := tmp_path / "orders.jsonl").write_text("\n".join(lines))
    with path.open() as file:
        monkeypatch.setattr(sys, "stdin", file)
        with pytest.raises(Unreadable, match=r"line 102 begins like JSON.* Nothing was published"):
            next(line_values())


def test_indented_array_is_refused_with_its_cure(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    done = forked_nodes.run(os.environ, "queue", "publish", topic.name, said=json.dumps([{}], indent=2), timeout_s=60)
    assert (done.returncode, topic.peek()) == (1, [])
    assert "line 1 begins like JSON" in done.stderr
    assert "jq -c '.[]'" in done.stderr


@pytest.mark.parametrize("first", ["[INFO] started", "[2031-05-01 12:00:00,123] started", "[1] 4711", "{name}"])
def test_lines_after_plain_text_are_never_refused(sp: Simpul, name: Name, first: str) -> None:
    topic = sp.topic(name())
    assert warnings_of("queue", "publish", topic.name, stdin=f'{{"id": 1}}\n{first}\n{{"id": NaN}}\n[\n') == ""
    assert [message.data for message in topic.peek()] == [{"id": 1}, first, '{"id": NaN}', "["]


@pytest.mark.parametrize("command", ["queue publish {} 1 DATA", "cache put {} DATA", "cache put {}"])
def test_broken_document_is_refused(sp: Simpul, name: Name, command: str) -> None:
    topic, broken = sp.topic(name()), '{\n  "id": 2,\n}'
    words = [broken if word == "DATA" else word for word in command.format(topic.name).split()]
    done = forked_nodes.run(os.environ, *words, said=broken, timeout_s=60)
    assert (done.returncode, topic.peek(), sp.get(topic.name)) == (1, [], None)
    assert "begins like JSON, but is not valid JSON. Nothing was sent" in done.stderr


def test_json_lines_are_stored_as_one_text(sp: Simpul, name: Name) -> None:
    key, text = name(), '{"id": 1}\n{"id": 2}'
    assert warnings_of("cache", "put", key, stdin=text) == ""
    assert sp.get(key) == text


def test_publish_refuses_a_dash_in_place_of_the_standard_input(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    done = forked_nodes.run(os.environ, "queue", "publish", topic.name, "-", said="1\n", timeout_s=60)
    assert (done.returncode, topic.peek()) == (2, [])
    assert "leave DATA out" in done.stderr


def test_names_from_find_print0_are_stored_unchanged(sp: Simpul, name: Name) -> None:
    topic, names = sp.topic(name()), "/\0/bin\0/etc\0"
    assert warnings_of("queue", "publish", topic.name, stdin=names) == ""
    assert warnings_of("cache", "put", topic.name, stdin=names) == ""
    assert [topic.peek()[0].data, sp.get(topic.name)] == [names, names]


@pytest.mark.parametrize("command", ["queue publish {}", "cache put {}", "queue signal {} j approved -"])
def test_utf_16_on_the_standard_input_is_refused_by_name(sp: Simpul, name: Name, command: str) -> None:
    topic = sp.topic(name())
    stdin = "ab\n".encode("utf-16-le").decode()  # also valid UTF-8
    done = forked_nodes.run(os.environ, *command.format(topic.name).split(), said=stdin, timeout_s=60)
    assert (done.returncode, topic.peek(), sp.get(topic.name)) == (1, [], None)
    assert "standard input: the text is UTF-16-LE, not UTF-8. Nothing was" in done.stderr


@pytest.mark.slow
@pytest.mark.parametrize("command", ["cache put k", "queue import t", "cluster import -", "queue purge t"])
def test_closed_standard_input_is_refused_in_one_line(command: str) -> None:
    done = shell(f"simpul {command} <&-")
    assert (done.returncode, done.stderr) == (1, "simpul: the standard input is closed\n")


@pytest.mark.slow
def test_recipe_for_find_print0_publishes_each_name(sp: Simpul, name: Name, tmp_path: Path) -> None:
    topic = sp.topic(name())
    for file in ("a b", "line\nend"):
        (tmp_path / file).touch()
    assert (
        shell(f"cd {tmp_path} && find . -type f -print0 | xargs -0 simpul queue publish {topic.name} --").stderr == ""
    )
    assert sorted(message.data for message in topic.peek()) == ["./a b", "./line\nend"]


@pytest.mark.slow
def test_signal_warns_of_pending_input_and_leaves_it_unread(sp: Simpul, name: Name) -> None:
    job = sp.enqueue(name(), "approve")
    signal = f"simpul queue signal {job.topic} {job.id}"
    piped = shell(f"printf 'a\\nb\\n' | {{ read first; {signal} piped > /dev/null; cat; }}")
    assert piped.stdout == "b\n"
    assert "Give - as DATA" in piped.stderr
    assert "Give - as DATA" in shell(f"{signal} file < {__file__}").stderr
    assert shell(f"true | {signal} empty; {{ read first; {signal} loop; }} < {__file__}").stderr == ""


@pytest.mark.slow
@pytest.mark.parametrize("command", ["queue publish", "cache put"])
@pytest.mark.parametrize("character", ["x", " "])
@pytest.mark.each_value
def test_endless_line_is_refused_with_the_limit(name: Name, command: str, character: str) -> None:
    done = shell(f"ulimit -v 400000 && tr '\\0' '{character}' < /dev/zero | simpul {command} {name()}")
    assert done.returncode == 1
    assert "1 MiB (1048576 bytes). Nothing was" in done.stderr


@pytest.mark.slow
def test_json_that_fits_only_without_white_space_is_stored(sp: Simpul, name: Name) -> None:
    key, value = name(), [0] * 100_000
    assert warnings_of("cache", "put", key, stdin=json.dumps(value, indent=400)) == ""
    assert sp.get(key) == value


def test_signal_typos_are_distinguished_from_related_names() -> None:
    for typo in ("Approved", "approved ", "aproved", "approve", "apporved", "approvedd", "appruved", "'approved'"):
        assert is_typo_of(typo, "approved")
    assert is_typo_of("paymentReceived", "payment_received")
    for pair in ("part1 part2", "vote_a vote_b", "ok-1001 ok-1002", "unpaid paid", "ok_by_ops ok_by_cfo", "paid paid2"):
        assert not is_typo_of(*pair.split())
