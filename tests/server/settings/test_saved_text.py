"""Files, streams and times are read as people save and type them."""

from pathlib import Path

import click
import pytest
from simpul.cli.options import Seconds
from simpul.common.saved_text import NotUnicode, arriving_lines
from simpul.transport.api_key import find_key

from simpul_server.settings import cluster_secret, config

ENCODINGS = ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32"]


@pytest.mark.parametrize("encoding", ENCODINGS)
@pytest.mark.parametrize("end", ["\n", "\r\n", "\r"])
def test_lines_are_the_same_however_they_were_saved_and_cut(encoding: str, end: str) -> None:
    lines = ['{"a": 1}', " Köln 😀", "a\u2028b"]
    for last in ("", end, f"{end} {end}{end}"):
        data = (end.join(lines) + last).encode(encoding)
        for size in (1, 3, len(data)):
            chunks = (data[at : at + size] for at in range(0, len(data), size))
            assert [line for group in arriving_lines(chunks) for line in group] == lines


@pytest.mark.parametrize("size", [1, 100])
def test_a_lone_carriage_return_ends_no_line_in_input_with_a_line_feed(size: int) -> None:
    data = b"10%\r50%\r100%\na\r\nb\rc"
    chunks = (data[at : at + size] for at in range(0, len(data), size))
    assert [line for group in arriving_lines(chunks) for line in group] == ["10%\r50%\r100%", "a", "b\rc"]


def test_a_short_line_does_not_wait_for_the_next_one() -> None:
    chunks = iter([b"1\n", b"2\n", b"\xe4\n"])
    groups = arriving_lines(chunks)
    assert (next(groups), next(groups)) == (["1"], ["2"])
    with pytest.raises(NotUnicode, match=r"line 3 is not UTF-8 \(byte 0xE4\)"):
        next(groups)
    assert not list(arriving_lines([]))


@pytest.mark.parametrize("encoding", ENCODINGS)
def test_a_key_and_a_secret_are_read_from_any_such_file(
    encoding: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    text, path = "simpul_0123456789abcdef", tmp_path / "file"
    path.write_bytes(f"{text}\r\n".encode(encoding))
    monkeypatch.delenv("SIMPUL_KEY", raising=False)
    monkeypatch.setenv("SIMPUL_KEY_FILE", str(path))
    assert find_key(None) == text
    assert cluster_secret.of(config.load({"SIMPUL_CLUSTER_SECRET_FILE": str(path)})) == text


def test_a_time_may_have_units() -> None:
    typed = {"30": 30, "1.5": 1.5, "30s": 30, "250ms": 0.25, "2 min": 120, "1h30m": 5400, "7D": 604_800}
    assert {text: Seconds().convert(text, None, None) for text in typed} == typed


@pytest.mark.parametrize("text", ["", "s", "1,5", "1M", "1h30", "3 parsecs", "nan", "inf", "-1", "-1s"])
def test_invalid_or_ambiguous_time_is_refused(text: str) -> None:
    with pytest.raises(click.BadParameter):
        Seconds().convert(text, None, None)
