"""Commands with the pipes and shells of Windows, imitated in this process. tests/systems/wine runs them under Wine."""

import errno
import io
import os
import sys
from collections.abc import Callable
from unittest.mock import Mock

import msgspec
import pytest
from click.testing import CliRunner, Result
from simpul import Simpul
from simpul.cli.main import cli, main
from simpul.queue.export_file import encode_line, read_lines, require_export

Name = Callable[[], str]
EMPTY_EXPORT = encode_line(simpul_export=1) + encode_line(end=0)


@pytest.fixture
def on_windows(urls: list[str], monkeypatch: pytest.MonkeyPatch) -> Callable[..., Result]:
    def invoke(*words: str) -> Result:
        cli.get_command(Mock(), words[0])  # its modules must not be imported for Windows
        with monkeypatch.context() as patch:
            patch.setattr(sys, "platform", "win32")
            return CliRunner().invoke(cli, words, env={"SIMPUL_URL": urls[0]}, prog_name="simpul")

    return invoke


class WindowsPipe(io.FileIO):
    """It claims to be seekable, and a seek has no effect."""

    def seekable(self) -> bool:
        return True

    def seek(self, *_: int) -> int:
        return 0

    def tell(self) -> int:
        return 0


def pipe_with(data: bytes) -> int:
    reader, writer = os.pipe()
    os.write(writer, data)
    os.close(writer)
    return reader


def test_check_of_an_export_does_not_consume_a_pipe_that_claims_to_be_seekable() -> None:
    with io.BufferedReader(WindowsPipe(pipe_with(EMPTY_EXPORT))) as pipe:
        require_export(pipe)
        assert pipe.read() == EMPTY_EXPORT


@pytest.mark.parametrize(
    "payload",
    ['"café → 😀\u2028"', '{"é":\r\n [1.10, "\\u00e9\\\\é"]}', f'"{"é" * (2**19 - 1)}"'],
    ids=["text", "line-breaks", "largest"],
)
def test_export_redirected_by_powershell_5_keeps_the_bytes_of_a_payload(
    sp: Simpul, name: Name, on_windows: Callable[..., Result], payload: str
) -> None:
    source, target = sp.topic(name()), sp.topic(name())
    source.publish(msgspec.Raw(payload), id="é", headers={"city": "Łódź"})
    exported = on_windows("queue", "export", source.name).stdout_bytes
    saved = exported.decode("cp437").replace("\n", "\r\n").encode("utf-16")
    target.import_from(io.BytesIO(saved))

    target.export_to(copy := io.BytesIO())
    copy.seek(0)
    (message,) = (line.message for _, line, _ in read_lines(copy) if line.message)
    assert (message.id, message.headers, bytes(message.data)) == ("é", {"city": "Łódź"}, payload.encode())


def test_cache_get_keeps_the_line_ends_of_a_value(sp: Simpul, name: Name, on_windows: Callable[..., Result]) -> None:
    sp.put(key := name(), "é\r\nb\nc")
    assert on_windows("cache", "get", key).stdout_bytes == "é\r\nb\nc\r\n".encode()


@pytest.mark.parametrize("line", ["up", "node", "host backup", "check redis://localhost", "init", "evalsha cache.get"])
def test_commands_that_need_unix_name_wsl(on_windows: Callable[..., Result], line: str) -> None:
    result = on_windows(*line.split())
    assert result.exit_code == 1
    assert "does not run on Windows. Run it in WSL" in result.stderr
    assert on_windows(*line.split(), "--help").exit_code == 0


@pytest.mark.parametrize(("filename", "raised"), [(None, SystemExit), ("a?.txt", OSError)])
def test_invalid_argument_counts_as_a_closed_pipe_only_without_a_file_name(
    monkeypatch: pytest.MonkeyPatch, filename: str | None, raised: type[BaseException]
) -> None:
    reader, writer = os.pipe()
    os.close(reader)
    with open(writer, "w", encoding="utf-8") as pipe, monkeypatch.context() as patch:
        patch.setattr(sys, "stdout", pipe)
        patch.setattr(sys, "platform", "win32")
        patch.setattr(cli, "main", Mock(side_effect=OSError(errno.EINVAL, "Invalid argument", filename)))
        with pytest.raises(raised):
            main()
