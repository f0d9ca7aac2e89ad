"""How `queue publish`, `queue signal` and `cache put` read their data, and when they warn."""

import json
import os
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest
from simpul import Simpul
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


def test_mistaken_arguments_are_sent_as_strings_with_the_right_form(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    forms = {
        "-": "publish TOPIC < FILE",
        f"@{__file__}": "publish TOPIC < FILE",
        "'{to:a}'": r'"{\"to\":\"a\"}" in cmd',
        "[a,b]": """'{"to":"a"}' in sh""",
        "False": "write false",
        "None": "write null",
    }
    warnings = warnings_of("queue", "publish", topic.name, *forms, "False").splitlines()
    for form, warning in zip(forms.values(), warnings, strict=True):
        assert form in warning
    assert [message.data for message in topic.peek()] == [*forms, "False"]
    assert "put KEY < FILE" in warnings_of("cache", "put", topic.name, f"@{__file__}")


def test_ordinary_text_gets_no_warning(name: Name) -> None:
    texts = ["@ada", "@" + "a" * 5000, __file__, "[INFO] started", "'tis true", "none", '"False"', "[1, 2]", ""]
    assert warnings_of("queue", "publish", name(), *texts, stdin="not for this command") == ""
    assert warnings_of("queue", "publish", name(), stdin="\n".join([*texts, "-", f"@{__file__}"])) == ""


def test_commit_hash_that_is_a_number_is_sent_with_one_warning(sp: Simpul, name: Name) -> None:
    key = name()
    for words, stdin in (
        (("cache", "put", key, "4207e51"), ""),
        (("cache", "put", key), "4207e51\n"),
        (("queue", "publish", key, "4207e51", "12345678901e2"), ""),
        (("queue", "publish", key), "4207e51\n1e00001\n"),
    ):
        (warning,) = warnings_of(*words, stdin=stdin).splitlines()
        assert "is sent as a number" in warning
    assert sp.get(key) == 4207e51


def test_other_numbers_and_hashes_get_no_warning(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    numbers = ["1e6", "207e51", "4.207e54", "4207e+51", "4207E51", "-4207e51", "4207051", "[4207e51]"]
    strings = ["0207e51", "4207f51", "42e7051"]  # no valid JSON, or too large for a number
    assert warnings_of("queue", "publish", topic.name, *numbers, '"4207e51"', *strings) == ""
    assert [message.data for message in topic.peek()][len(numbers) :] == ["4207e51", *strings]


def test_json_on_several_lines_is_published_by_line_with_one_warning(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    (warning,) = warnings_of("queue", "publish", topic.name, stdin="[\n  1,\n  2\n]\n[3,\n4]").splitlines()
    assert "jq -c ." in warning
    assert [message.data for message in topic.peek()] == ["[", "  1,", 2, "]", "[3,", "4]"]


@pytest.mark.parametrize("names", [".\0./a.log\0./é\0", "a\0a/b\0", "./a\0./b\0", "./line\nend\0"])
def test_names_from_find_print0_are_stored_unchanged_with_one_warning(sp: Simpul, name: Name, names: str) -> None:
    topic = sp.topic(name())
    (warning,) = warnings_of("queue", "publish", topic.name, stdin=names).splitlines()
    assert "xargs -0" in warning
    assert [message.data for message in topic.peek()] == names.split("\n")
    assert warnings_of("cache", "put", topic.name, stdin=names) == ""
    assert sp.get(topic.name) == names


@pytest.mark.slow
def test_advice_for_find_print0_publishes_each_name(sp: Simpul, name: Name, tmp_path: Path) -> None:
    topic = sp.topic(name())
    for file in ("a b", "line\nend"):
        (tmp_path / file).touch()
    advice = warnings_of("queue", "publish", name(), stdin="./a\0").strip().rpartition("write: ")[2]
    line = advice.replace("...", ". -type f").replace("TOPIC", topic.name)
    assert shell(f"cd {tmp_path} && {line}").stderr == ""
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
