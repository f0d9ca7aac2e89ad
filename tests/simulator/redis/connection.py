"""A connection to a Valkey whose answers are waited for, as if they took no time."""

import socket
import struct
from typing import Any

import hiredis

ANSWER_S_MAX = 10.0
_READ_BYTES = 1 << 18

_FIRST, _FIRST_ANSWER = b"ECHO 1\r\n", b"$1\r\n1\r\n"
_END_WORD = b"end-of-exchange-7f3a9c"
_END = b"ECHO %b\r\n" % _END_WORD
"""Sent behind commands: its answer is the end of theirs. PING would not do, for it is refused when writes are."""
_ENDED = b"$%d\r\n%b\r\n" % (len(_END_WORD), _END_WORD)
_ENDED_SUBSCRIBED = (
    b"-ERR Can't execute 'echo': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this "
    b"context\r\n"
)
"""The same where channels are subscribed."""


class StuckError(Exception):
    """Valkey did not answer: a call that blocks, or a process that ended."""


class Connection:
    __slots__ = ("_partial", "_socket", "is_subscribed")

    def __init__(self, address: str) -> None:
        self.is_subscribed = False
        """It hears channels."""
        self._partial = b""
        """Commands of which the last is not whole yet."""
        self._socket = socket.socket(socket.AF_UNIX)
        # Unlike a timeout of Python's it costs no call of its own.
        timeout = struct.pack("ll", *divmod(int(ANSWER_S_MAX * 1e6), 1_000_000))
        self._socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, timeout)
        self._socket.connect(address)

    def complete_commands(self, data: bytes) -> bytes:
        """What can be sent of what a client sent up to now. Nothing, while the end of its last command is missing."""
        data = self._partial + data
        is_complete = read_commands(data).is_complete
        self._partial = b"" if is_complete else data
        return data if is_complete else b""

    def ask(self, commands: bytes) -> bytes:
        """The answers to whole commands. Raises StuckError.

        Valkey writes last of all to the connection that it began to answer first. The ECHO in front makes this one the
        first, so when its answers are here, so are the publications to others.
        """
        first, first_answer = (b"", b"") if self.is_subscribed else (_FIRST, _FIRST_ANSWER)
        self._socket.sendall(b"".join((first, commands, _END)))
        answer = self._until_end(commands)
        self.is_subscribed = answer.endswith(_ENDED_SUBSCRIBED)
        return answer[len(first_answer) : -len(_ENDED_SUBSCRIBED if self.is_subscribed else _ENDED)]

    def _until_end(self, commands: bytes) -> bytes:
        try:
            answer = self._socket.recv(_READ_BYTES)
            while not answer.endswith((_ENDED, _ENDED_SUBSCRIBED)):
                more = self._socket.recv(_READ_BYTES)
                if not more:
                    raise StuckError(f"Valkey closed the connection after {commands[:200]!r}")
                answer += more
        except BlockingIOError:
            raise StuckError(f"Valkey does not answer {commands[:200]!r}") from None
        return answer

    def read_publications(self) -> bytes:
        """Publications that have come: there are some."""
        return self._socket.recv(_READ_BYTES)

    @property
    def number(self) -> int:
        """For select.poll."""
        return self._socket.fileno()

    def close(self) -> None:
        """Returns when Valkey has noticed: a publication counts its receivers."""
        self._socket.shutdown(socket.SHUT_WR)
        while self._socket.recv(_READ_BYTES):
            pass
        self._socket.close()


class ParsedCommands:
    """What a client sent."""

    __slots__ = ("commands", "hashes", "is_complete", "names")

    def __init__(self, commands: list[Any], is_complete: bool) -> None:
        self.commands = commands
        self.is_complete = is_complete
        """Whether the last command is complete."""
        self.names = {command[0] for command in commands}
        self.hashes = tuple([command[1] for command in commands if command[0] == b"EVALSHA"])
        """The hashes of the scripts that are called."""


_last_read = b"", ParsedCommands([], is_complete=False)


def read_commands(data: bytes) -> ParsedCommands:
    """Parses the data. Several callers ask for the same data in a row, so the last result is kept."""
    global _last_read  # noqa: PLW0603 - lru_cache would hash a megabyte of scripts
    if data is not _last_read[0]:
        _last_read = data, _parse(data)
    return _last_read[1]


def _parse(data: bytes) -> ParsedCommands:
    """Commands have the form of replies. A number is appended, and is read as that number only if the last command is
    complete."""
    if not data.startswith(b"*"):
        # Only PING is sent as a word, and only by subscribers.
        return ParsedCommands([], data.endswith(b"PING\r\n"))
    reader = hiredis.Reader()
    reader.feed(data)
    reader.feed(b":7\r\n")
    found: list[Any] = []
    try:
        while (command := reader.gets()) is not False:
            if command == 7:
                return ParsedCommands(found, is_complete=True)
            found.append(command)
    except hiredis.ProtocolError:
        pass  # the number is in the middle of a command
    return ParsedCommands(found, is_complete=False)
