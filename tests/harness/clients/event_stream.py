"""A client of GET /events: reads server-sent events in a thread, and waits for those that a test expects."""

import abc
import contextlib
import http.client
import json
import queue
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlencode, urlsplit

from tests.harness.support import DEADLINE_S


@dataclass
class StreamEvent:
    """One event; `id` is empty where the stream sent none."""

    name: str
    data: dict[str, Any]
    id: str = ""

    @property
    def what(self) -> tuple[str, str]:
        return self.name, self.data.get("owner", "")


class Parser:
    """Parses the lines of a stream into events."""

    def __init__(self) -> None:
        self.comments = 0
        self._pending = StreamEvent("", {})

    def event_of(self, line: str) -> StreamEvent | None:
        """The event that this line ends, if it ends one."""
        word, _, rest = line.partition(": ")
        if word == "id":
            self._pending.id = rest
        elif word == "event":
            self._pending.name = rest
        elif word == "data":
            self._pending.data = json.loads(rest)
        elif not line and self._pending.name:
            event, self._pending = self._pending, StreamEvent("", {})
            return event
        elif line.startswith(":"):
            self.comments += 1
        return None


class BaseStream(abc.ABC):
    """An event stream. `seen` has the events received so far; `last_id` is what a reconnecting client sends."""

    def __init__(self, last_id: str) -> None:
        self.seen: list[StreamEvent] = []
        self.last_id = last_id
        self._parser = Parser()

    @property
    def comments(self) -> int:
        return self._parser.comments

    @abc.abstractmethod
    def _take(self, deadline_s: float) -> StreamEvent:
        """Wait for the next event and return it."""

    def next(self, deadline_s: float = DEADLINE_S) -> StreamEvent:
        event = self._take(deadline_s)
        self.seen.append(event)
        self.last_id = event.id or self.last_id
        return event

    def until(self, is_it: Callable[[StreamEvent], bool]) -> StreamEvent:
        while not is_it(event := self.next()):
            continue
        return event

    def names(self, number: int) -> list[tuple[str, str]]:
        """Return the event name and owner of the next `number` events."""
        return [self.next().what for _ in range(number)]


class Stream(BaseStream):
    """An event stream that a thread reads."""

    def __init__(self, connection: http.client.HTTPConnection, last_id: str = "") -> None:
        super().__init__(last_id)
        self.connection = connection
        self.is_over = threading.Event()
        self._pending: queue.Queue[StreamEvent] = queue.Queue()

    def _take(self, deadline_s: float) -> StreamEvent:
        try:
            return self._pending.get(timeout=deadline_s)
        except queue.Empty:
            raise AssertionError(f"no event within {deadline_s:g} s after {self.seen}") from None

    def _read(self, response: http.client.HTTPResponse) -> None:
        try:
            for raw in response:
                if event := self._parser.event_of(raw.decode().rstrip("\n")):
                    self._pending.put(event)
        except (OSError, ValueError, http.client.HTTPException):
            pass  # cut off, or closed by the test
        finally:
            self.is_over.set()


@contextmanager
def watching(url: str, last_id: str = "", **query: Any) -> Iterator[Stream]:
    """A stream that is open until the block ends; `lock` and the like may be lists."""
    address = urlsplit(url)
    connection = http.client.HTTPConnection(address.hostname or "", address.port, timeout=2 * DEADLINE_S)
    headers = {"Last-Event-ID": last_id} if last_id else {}
    connection.request("GET", "/events?" + urlencode(query, doseq=True), headers=headers)
    sock = connection.sock
    response = connection.getresponse()
    assert response.status == 200, response.read()
    stream = Stream(connection, last_id=last_id)
    reader = threading.Thread(target=stream._read, args=(response,), daemon=True)
    reader.start()
    try:
        yield stream
    finally:
        # The reader holds the response's lock while it waits for more: only the socket can be shut down from here.
        with contextlib.suppress(OSError):  # the node may have closed it
            sock.shutdown(2)
        reader.join(DEADLINE_S)
        response.close()
        connection.close()
