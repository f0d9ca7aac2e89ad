"""A blocking connection to Valkey. The simulation waits for each reply, so a command takes no virtual time."""

import socket
import struct

ANSWER_S_MAX = 10.0
_READ_BYTES = 1 << 18

_FIRST, _FIRST_ANSWER = b"ECHO 1\r\n", b"$1\r\n1\r\n"
_END_WORD = b"end-of-exchange-7f3a9c"
_END = b"ECHO %b\r\n" % _END_WORD
"""A sentinel command whose reply marks the end of an exchange. PING would not work: it is refused when writes are."""
_ENDED = b"$%d\r\n%b\r\n" % (len(_END_WORD), _END_WORD)
_ENDED_SUBSCRIBED = (
    b"-ERR Can't execute 'echo': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this "
    b"context\r\n"
)
"""The reply to the sentinel on a connection that has subscriptions."""


class StuckError(Exception):
    """Valkey did not answer, because a command blocks or the process ended."""


class Connection:
    __slots__ = ("_socket", "is_subscribed")

    def __init__(self, address: str) -> None:
        self.is_subscribed = False
        """Whether the connection is subscribed to a channel."""
        self._socket = socket.socket(socket.AF_UNIX)
        # Unlike Python's socket timeout, SO_RCVTIMEO costs no extra system call.
        timeout = struct.pack("ll", *divmod(int(ANSWER_S_MAX * 1e6), 1_000_000))
        self._socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, timeout)
        self._socket.connect(address)

    def ask(self, commands: bytes) -> bytes:
        """Send complete commands and return their replies. Raises StuckError.

        Valkey flushes last the connection that it began to answer first. The leading ECHO makes this connection the
        first. Publications to other connections have therefore been sent when the replies arrive.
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
        """Read the publications that have arrived. This blocks if there are none."""
        return self._socket.recv(_READ_BYTES)

    @property
    def number(self) -> int:
        """The file descriptor, for select.poll."""
        return self._socket.fileno()

    def close(self) -> None:
        """Close the connection and wait until Valkey has noticed, because PUBLISH returns the number of receivers."""
        self._socket.shutdown(socket.SHUT_WR)
        while self._socket.recv(_READ_BYTES):
            pass
        self._socket.close()
