"""Files, streams and times are read as people save and type them."""

from pathlib import Path

import click
import pytest
from simpul.cli.options import Seconds
from simpul.common.saved_text import NotUnicode, file_lines, utf8_lines, utf8_text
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
            assert [line for line in file_lines(chunks) if line.strip()] == lines


@pytest.mark.parametrize("size", [1, 100])
def test_a_lone_carriage_return_ends_no_line_in_input_with_a_line_feed(size: int) -> None:
    data = b"10%\r50%\r100%\na\r\nb\rc"
    chunks = (data[at : at + size] for at in range(0, len(data), size))
    assert [line for group in utf8_lines(chunks) for line in group] == ["10%\r50%\r100%", "a", "b\rc"]


def test_a_short_line_does_not_wait_for_the_next_one() -> None:
    chunks = iter([b"1\n", b"2\n", b"\xe4\n"])
    groups = utf8_lines(chunks)
    assert (next(groups), next(groups)) == (["1"], ["2"])
    with pytest.raises(NotUnicode, match=r"line 3 is not UTF-8 \(byte 0xE4\)"):
        next(groups)
    assert not any(line for group in utf8_lines([]) for line in group)


@pytest.mark.parametrize("encoding", ["utf-16", "utf-16-le", "utf-16-be", "utf-32", "utf-32-le", "utf-32-be"])
@pytest.mark.parametrize("text", ["7", '{"a":1}', "/是\n", "Köln\r\nBonn\r\n"])
def test_standard_input_in_utf_16_or_utf_32_is_refused_by_name(encoding: str, text: str) -> None:
    data, cause = text.encode(encoding), f"is {encoding.upper()}, not UTF-8"
    with pytest.raises(NotUnicode, match=cause):
        utf8_text(data)
    with pytest.raises(NotUnicode, match=cause):
        next(utf8_lines([data]))


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig"])
@pytest.mark.parametrize("text", ["/\0/bin\0/etc\0", ".\0./é\0", "a\0b.log\0", "7\0seven", "\0name"])
def test_standard_input_with_nul_bytes_stays_as_it_is(encoding: str, text: str) -> None:
    data = text.encode(encoding)
    assert (utf8_text(data), list(utf8_lines([data]))) == (text, [[text]])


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
