"""Export and import of a whole topic, as a stream of JSON lines. Each line is an object with one of these fields:

    simpul_export   the version of the format; the first line
    queue           the settings of the topic or of a subscription; its messages follow
    message         as /queue/export shows it, in the order in which it must be stored
    schedule        as GET /schedules shows it
    end             the number of messages; without this line the file is cut off

Format 2 adds the `journal` of durable jobs and the `coalesce` of schedules. Format 3 adds waits for one of several
signals. Format 4 adds cleanups, failed steps and child jobs. Format 5 adds nested steps and the header `simpul-saga`.
Format 6 adds jobs that wait for several calls at once.
An export is a stream, so it may begin in format 1, and another line with `simpul_export` raises the format before the
first job that needs it. A file without them stays readable for earlier releases.

A payload with line breaks has spaces in their place, and `exact` has the whole line as it would be with them.
"""

from __future__ import annotations

import logging
import re
import time
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from tempfile import SpooledTemporaryFile
from typing import IO, Any, get_args

import msgspec

from simpul import api_types
from simpul.api_types import BODY_BYTES_MAX, ExportedPage, ExportRequest, ImportedMessage, ImportedPage, ImportRequest
from simpul.common.saved_text import NotUnicode, arriving_lines
from simpul.error import SimpulError
from simpul.errors import FieldUnknown, JournalFull, MessageUnknown, ScopeMissing, StoreNearlyFull, TopicUnknown
from simpul.queue import schedules, topic_admin, topic_settings, topic_status
from simpul.queue.hints import Hints
from simpul.queue.message import Source
from simpul.transport.call import Flow, call
from simpul.transport.earlier_attempts import restate_effect
from simpul.transport.request_id import new_request_id

_log = logging.getLogger("simpul")

FORMAT = 1
_FORMAT_WITH_JOURNALS = 2
_FORMAT_WITH_SIGNAL_LISTS = 3
_FORMAT_WITH_CLEANUPS = 4
_FORMAT_WITH_SAGAS = 5
LATEST_FORMAT = 6
_JOURNAL_WEIGHT = 8
"""A request may have only so many names and texts, and a journal has many for its size."""
_MESSAGES_MAX = 100
"""Number of messages in a request of an import."""
_GZIP_MARK = b"\x1f\x8b"
_READ_BYTES = 1 << 16
_LINE_BYTES_MAX = 16 * BODY_BYTES_MAX
_SPOOLED_BYTES = 1 << 20
_IDS_REPORTED = 10
_PARTLY_IMPORTED = "The import is incomplete: the topic may have settings and messages of the file, and be paused."
_ON_ONE_LINE = bytes.maketrans(b"\r\n", b"  ")
_POSITION = re.compile(r"messages\[(\d+)\]\.?")

Progress = Callable[[int], object]


class _Queue(msgspec.Struct, forbid_unknown_fields=True, omit_defaults=True):
    subscription: str | None
    settings: dict[str, Any]
    idle_ms: int | None = None


class _Message(ImportedMessage, forbid_unknown_fields=True):
    """A misspelt field must not be dropped silently."""


class _Line(msgspec.Struct, forbid_unknown_fields=True, omit_defaults=True):
    simpul_export: int | None = None
    queue: _Queue | None = None
    message: _Message | None = None
    schedule: api_types.Schedule | None = None
    end: int | None = None
    exact: str | None = None


@dataclass
class _QueueName:
    """A topic or a subscription."""

    name: str
    subscription: str | None


@dataclass
class Exported:
    """What was written."""

    messages: int = 0
    subscriptions: int = 0
    schedules: int = 0
    inflight: int = 0
    """Messages that workers had. They are imported as ready, so their work may be done twice."""
    cancelling: int = 0
    """Messages that were being cancelled. They are imported as dead letters."""
    in_batches: int = 0
    """Members of batches. They are imported without their batches."""
    after_batches: int = 0
    """Messages that waited for a batch to end. They are imported as dead letters."""
    was_paused: bool = True
    """Whether publishing and all deliveries were paused. If not, messages that moved meanwhile may be missing."""
    format: int = FORMAT
    """The version of the export format, which depends on the features that the topic uses."""
    streams = 0  # no field, because programs may unpack or compare all fields
    """Jobs whose streams are left out."""


@dataclass
class Imported:
    """The outcome of an import."""

    messages: int = 0
    """Messages that were stored."""
    present: int = 0
    """Messages that were there already."""
    expired: int = 0
    """Messages that were not stored because they have expired."""
    taken: int = 0
    """Messages that were not stored because other messages have their ids."""
    taken_ids: list[str] = field(default_factory=list)
    """The first ten of these ids."""
    subscriptions: int = 0
    schedules: int = 0
    is_paused: bool = False
    """Whether something is paused, because it was in the exported topic."""
    unreserved: int = 0
    """Imported messages that reserve no memory for their end, because Redis had no room for that."""
    signals: int = 0
    """Signals that were added to jobs which were there already."""


def _line(**content: Any) -> bytes:
    exact = msgspec.json.encode(content)
    flat = exact.translate(_ON_ONE_LINE)
    if flat != exact:
        flat = b'%b,"exact":%b}' % (flat[:-1], msgspec.json.encode(exact.decode()))
    return flat + b"\n"


def _state_of(place: _QueueName) -> Flow[dict[str, Any]]:
    state: dict[str, Any] = msgspec.json.decode((yield topic_settings.read_topic(place.name, place.subscription)).body)
    return state


def _require_whole(topic: Source) -> None:
    if topic.subscription is not None:
        raise ValueError(f"A topic is moved with all its subscriptions: name {topic.name} without {topic.subscription}")


def exporting(topic: Source, file: IO[bytes], progress: Progress | None) -> Flow[Exported]:
    _require_whole(topic)
    topic_state = yield from _state_of(_QueueName(topic.name, None))
    planned = yield from schedules.stored(topic.name)
    if not topic_state["exists"] and not planned:
        detail = f"{topic.name} has no messages, and nothing was set for it."
        raise TopicUnknown(detail, "Check its name.", {"topic": topic.name})
    summary = Exported(subscriptions=len(topic_state["subscriptions"]), schedules=len(planned))
    summary.was_paused = topic_state["settings"]["paused_in"]
    if any(schedule.coalesce for schedule in planned):
        summary.format = _FORMAT_WITH_JOURNALS
    file.write(_line(simpul_export=summary.format, topic=topic.name))
    for subscription in (None, *topic_state["subscriptions"]):
        place = _QueueName(topic.name, subscription)
        state = topic_state if subscription is None else (yield from _state_of(place))
        summary.was_paused &= state["settings"]["paused_out"]
        yield from _export_queue(place, state["settings"], file, summary, progress)
    file.writelines(_line(schedule=_without_none(schedule)) for schedule in planned)
    file.write(_line(end=summary.messages))
    if summary.streams:
        text = "The export of %s leaves out the streams of %d job(s). After an import, they lack their output so far."
        _log.warning(text, topic.name, summary.streams)
    return summary


def _without_none(record: msgspec.Struct) -> dict[str, Any]:
    fields = msgspec.structs.asdict(record)
    return {name: value for name, value in fields.items() if name == "next_ms" or value not in (None, msgspec.UNSET)}


def _export_queue(
    place: _QueueName, settings: dict[str, Any], file: IO[bytes], summary: Exported, progress: Progress | None
) -> Flow[None]:
    """Waiting and new delayed messages are read before the ready ones, which they may join meanwhile. They are written
    after them, because that is the order of their keys.
    """
    with SpooledTemporaryFile(_SPOOLED_BYTES) as waiting, SpooledTemporaryFile(_SPOOLED_BYTES) as delayed:
        cursor: str | None = ""
        while cursor is not None:
            request = ExportRequest(topic=place.name, subscription=place.subscription, cursor=cursor)
            page = msgspec.json.decode((yield call(request)).body, type=ExportedPage)
            if not cursor:
                file.write(_line(queue=_Queue(place.subscription, settings, page.idle_ms)))
            for message in page.messages:
                if summary.format < (needed := _format_of(message)):
                    summary.format = needed
                    file.write(_line(simpul_export=summary.format))
                if needed >= _FORMAT_WITH_CLEANUPS and message.headers and message.headers.pop("simpul-journal", None):
                    message.headers = message.headers or None  # that header repeats the journal for older clients
                is_new = message.state == "delayed" and message.delivered_ms is None
                (waiting if message.state == "waiting" else delayed if is_new else file).write(_line(message=message))
                summary.inflight += message.state == "inflight" and not message.cancelling
                summary.cancelling += bool(message.cancelling)
                summary.in_batches += bool(message.in_batch)
                summary.after_batches += bool(message.follows_batch)
            summary.messages += len(page.messages)
            if page.streams:  # otherwise `vars(summary)` has only the fields
                summary.streams += page.streams
            cursor = page.cursor
            if progress:
                progress(summary.messages)
        for later in (waiting, delayed):
            later.seek(0)
            file.writelines(later)


def _format_of(message: api_types.ExportedMessage) -> int:
    journal = message.journal
    if journal and journal.concurrent_waits:
        return LATEST_FORMAT
    if "simpul-saga" in (message.headers or ()) or (journal and any(step.nested for step in journal.steps)):
        return _FORMAT_WITH_SAGAS
    if "cleanup-cause" in (message.headers or ()):  # earlier releases would run the cleanups of a job all at once
        return _FORMAT_WITH_CLEANUPS
    if journal is None:
        return FORMAT
    if journal.cleanups or any(step.failed_attempts or step.children for step in journal.steps):
        return _FORMAT_WITH_CLEANUPS
    return _FORMAT_WITH_SIGNAL_LISTS if any(step.signals for step in journal.steps) else _FORMAT_WITH_JOURNALS


def _chunks(file: IO[bytes]) -> Iterator[bytes]:
    unbroken, is_first = 0, True
    while chunk := getattr(file, "read1", file.read)(_READ_BYTES):
        if isinstance(chunk, str):
            raise TypeError('file: open it for bytes, as with open(path, "rb")')
        if is_first and chunk.startswith(_GZIP_MARK):
            raise ValueError("the file is compressed: pass it through `gunzip -c`")
        is_first = False
        unbroken = 0 if b"\n" in chunk else unbroken + len(chunk)
        if unbroken > _LINE_BYTES_MAX:
            raise ValueError(f"a line has more than {_LINE_BYTES_MAX} bytes, which no line of an export has")
        yield chunk


def _numbered(file: IO[bytes]) -> Iterator[tuple[int, str]]:
    lines = (line for some in arriving_lines(_chunks(file), keeps_blank=True) for line in some)
    try:
        yield from ((number, line) for number, line in enumerate(lines, 1) if line.strip())
    except NotUnicode as error:
        raise ValueError(f"{error}: save the file as UTF-8") from None


def _check_format(number: int, text: str) -> None:
    try:
        version = msgspec.json.decode(text)["simpul_export"]
    except (ValueError, TypeError, KeyError, RecursionError):
        raise ValueError(
            f"line {number} is not the beginning of an export. To publish lines of data, use `simpul queue publish`"
        ) from None
    if version not in range(FORMAT, LATEST_FORMAT + 1):
        raise ValueError(
            f"line {number}: the file has format {version}, and this release reads up to {LATEST_FORMAT}. "
            "Use a newer one"
        )


def _read(number: int, text: str) -> _Line:
    try:
        line = msgspec.json.decode(text, type=_Line)
        if line.exact is not None:
            exact, given = (msgspec.json.decode(source) for source in (line.exact, text))
            # Somebody may have edited the line.
            if given == {**exact, "exact": line.exact}:
                line = msgspec.json.decode(line.exact, type=_Line)
    except (ValueError, TypeError, RecursionError) as error:
        raise ValueError(f"line {number} is not a valid export line: {error}") from None
    if sum(part is not None for part in (line.simpul_export, line.queue, line.message, line.schedule, line.end)) != 1:
        raise ValueError(f"line {number} must have exactly one of queue, message, schedule and end")
    if line.message is not None and line.message.state not in get_args(topic_admin.State):
        states = ", ".join(get_args(topic_admin.State))
        raise ValueError(f"line {number}: the state {line.message.state!r} is none of {states}")
    return line


class _Import:
    """Deliveries are paused until the whole file is stored. So a second run finds all that the first run stored."""

    def __init__(self, topic: str, progress: Progress | None, hints: Hints) -> None:
        self.summary = Imported()
        self._hints = hints
        self._topic_before: dict[str, Any] = {}
        """The state of the topic when the import began."""
        self._topic = topic
        self._progress = progress
        self._queues: list[tuple[_QueueName, dict[str, Any]]] = []
        self._pending: list[tuple[int, ImportedMessage]] = []
        """Messages that are not sent yet, with their lines."""
        self._pending_bytes = 0
        self._count = 0
        self._previous_settings: list[tuple[_QueueName, dict[str, Any]]] = []

    def take(self, number: int, line: _Line, size_bytes: int) -> Flow[None]:
        if (
            line.message is None
            or len(self._pending) == _MESSAGES_MAX
            or self._pending_bytes + size_bytes > BODY_BYTES_MAX // 2
        ):
            yield from self.send()
        try:
            if line.queue is not None:
                yield from self._begin(line.queue)
            elif line.schedule is not None:
                yield from self._schedule(line.schedule)
            elif line.message is not None and self._queues:
                self._pending.append((number, line.message))
                self._pending_bytes += size_bytes
            elif line.message is not None:
                raise ValueError(f"line {number}: a line with `queue` must come before the first message")
        except SimpulError as error:
            raise _at_line(number, error) from None

    def _begin(self, queue: _Queue) -> Flow[None]:
        place = _QueueName(self._topic, queue.subscription)
        if queue.subscription is not None:
            yield from topic_admin.subscribe(self._topic, queue.subscription, queue.idle_ms and queue.idle_ms / 1000)
            self.summary.subscriptions += 1
        state = yield from _state_of(place)
        if queue.subscription is None:
            self._topic_before = state
        self._warn_of_ending_pause(place, state["settings"], queue.settings)
        self._previous_settings.append((place, state["settings"]))
        yield topic_status.pause(place, None, True)
        self._queues.append((place, queue.settings))
        # Only an explicit value turns key_hold off, and a topic that never had the setting exports it as null.
        settings = {name: value for name, value in queue.settings.items() if value is not None or name != "key_hold"}
        yield from _configure(place, settings)

    @property
    def has_changed_topic(self) -> bool:
        return bool(self._queues or self.summary.subscriptions or self.summary.schedules)

    def _warn_of_ending_pause(self, place: _QueueName, present: dict[str, Any], exported: dict[str, Any]) -> None:
        sides = {"paused_in": "publishing", "paused_out": "deliveries"}
        ending = [side for setting, side in sides.items() if present[setting] and not exported.get(setting)]
        if ending:
            where = f"the subscription {place.subscription!r} of " if place.subscription else ""
            effect = ", so the held jobs will run" if "deliveries" in ending else ""
            self._hints.warning(
                f"When this import finishes, it ends the pause of {' and '.join(ending)} in {where}{place.name!r}"
                f"{effect}. If you need that pause, stop the workers now, and pause again after the import."
            )

    def _warn_of_subscriptions(self) -> None:
        """Each message returns to the queue from which it was exported, and is not copied as a publish would be."""
        existing = self._topic_before.get("subscriptions", ())
        imported = {place.subscription for place, _ in self._queues}
        missed = [name for name in existing if name not in imported]
        if missed and self._count:
            self._hints.warning(
                f"These subscriptions of {self._topic!r} get nothing from the import, because the file does not have "
                f"them: {', '.join(map(repr, missed))}. Consume its messages from the topic itself, or from the "
                "subscription from which they were exported."
            )
        if self.summary.subscriptions and self._topic_before.get("exists") and not existing:
            self._hints.warning(
                f"{self._topic!r} now has the subscriptions of the file, so consumers without a subscription get no "
                "new messages."
            )

    def _schedule(self, schedule: api_types.Schedule) -> Flow[None]:
        fields = _without_none(schedule)
        next_ms = fields.pop("next_ms")
        is_paused = next_ms is None
        if "headers" in fields:
            fields["headers"] = msgspec.json.decode(fields["headers"])
        request = api_types.ScheduleRequest(topic=self._topic, paused=is_paused, request_id=new_request_id(), **fields)
        # A topic that was not paused goes on publishing its own ticks.
        if any(settings.get("paused_in") for _, settings in self._queues[:1]):
            request.catch_up_from_ms = next_ms
        try:
            is_planned = yield from schedules.declare(self._topic, request)
        except FieldUnknown as error:
            if error.fields.get("field") != "catch_up_from_ms":
                raise
            request = msgspec.structs.replace(request, catch_up_from_ms=None, request_id=new_request_id())
            is_planned = yield from schedules.declare(self._topic, request)
            if not is_planned or round(is_planned[0].timestamp() * 1000) > next_ms:
                _log.warning(
                    "The schedule %s skips the ticks that came due during the pause, because the nodes are older than "
                    "0.7.0. Publish them with `simpul queue run-schedule`.",
                    schedule.name,
                )
        catches_up = request.catch_up_from_ms and schedule.missed != "skip"
        if catches_up and is_planned and is_planned[0].timestamp() < time.time():
            _log.warning(
                "The schedule %s has missed ticks since %s, and publishes %s when the topic is resumed. If the "
                "exported topic has published them already, first remove the schedule here and declare it again.",
                schedule.name,
                is_planned[0],
                "all of them" if schedule.missed == "all" else "the last one",
            )
        self.summary.schedules += bool(is_planned or is_paused)

    def send(self) -> Flow[None]:
        pending, self._pending, self._pending_bytes = self._pending, [], 0
        if not pending:
            return
        request = ImportRequest(
            topic=self._topic,
            subscription=self._queues[-1][0].subscription,
            messages=[message for _, message in pending],
            request_id=new_request_id(),
        )
        try:
            page = msgspec.json.decode((yield call(request)).body, type=ImportedPage)
        except SimpulError as error:
            position = _POSITION.match(str(error.fields.get("field", "")))
            raise _at_line(pending[int(position[1]) if position else 0][0], error) from None
        summary = self.summary
        summary.messages += page.stored
        summary.present += page.present
        summary.expired += page.expired
        summary.unreserved += page.unreserved or 0
        summary.taken += len(page.taken)
        summary.taken_ids = [*summary.taken_ids, *page.taken][:_IDS_REPORTED]
        if page.present:
            for _, message in pending:
                if message.journal and message.id not in page.taken:
                    yield from self._add_signals(message.id, message.journal.signals)
        self._count += len(pending)
        if self._progress:
            self._progress(self._count)

    def _add_signals(self, id: str, signals: Iterable[api_types.ImportedSignal]) -> Flow[None]:
        """The job may have come with an earlier export. It ignores the signals that it has already."""
        place = self._queues[-1][0]
        for signal in signals:
            request = api_types.SignalRequest(
                topic=place.name,
                subscription=place.subscription,
                id=id,
                name=signal.name,
                data=signal.data,
                request_id=new_request_id(),
            )
            try:
                outcome = msgspec.json.decode((yield call(request)).body, type=api_types.Signalled).outcome
            except MessageUnknown:
                return  # it has expired
            except (JournalFull, ScopeMissing, StoreNearlyFull) as error:
                _log.warning("The job %s may lack the signal %s: %s", id, signal.name, error.detail)
                continue
            self.summary.signals += outcome == "stored"
            if outcome == "late":
                _log.warning("The job %s does not get the signal %s, because its wait has timed out.", id, signal.name)

    def finish(self) -> Flow[None]:
        self._warn_of_subscriptions()
        for place, settings in self._queues:
            publish, consume = bool(settings.get("paused_in")), bool(settings.get("paused_out"))
            yield topic_status.pause(place, publish, consume)
            self.summary.is_paused |= publish or consume

    def abort(self) -> Flow[str]:
        """Restores settings and pauses, unless the topic has messages of the file. Returns what the user must know."""
        if stored := self.summary.messages + self.summary.present:
            return (
                f"{stored} messages are stored, and deliveries stay paused. Correct the file and repeat the import, "
                "which skips them."
            )
        for place, settings in self._previous_settings:
            yield from _configure(place, settings)
            yield topic_status.pause(place, None, bool(settings["paused_out"]))
        if self.summary.subscriptions or self.summary.schedules:
            return "No message was stored, but the subscriptions and schedules before that line were."
        return "No message was stored, and the topic has its previous settings."


def _configure(place: _QueueName, settings: dict[str, Any]) -> Flow[None]:
    """Sends the settings that differ, other than pauses."""
    present = (yield from _state_of(place))["settings"]
    differing = {
        name: value
        for name, value in settings.items()
        if name not in ("paused_in", "paused_out", "topic", "subscription") and present.get(name) != value
    }
    if differing:
        yield topic_settings.change(place.name, place.subscription, differing)


def _at_line(number: int, error: SimpulError) -> SimpulError:
    error._reword(f"line {number}: {_POSITION.sub('', error.detail)}")
    return error


def _lines(file: IO[bytes], topic: str = "") -> Iterator[tuple[int, _Line, int]]:
    """Each line after the first, with its number and size. Raises ValueError unless the file is one whole export.

    Children of the exported topic move to `topic` with their parents.
    """
    lines = _numbered(file)
    number, text = next(lines, (0, ""))
    if not text:
        raise ValueError("the file is empty")
    _check_format(number, text)
    exported_topic = msgspec.json.decode(text).get("topic")
    for number, text in lines:
        line = _read(number, text)
        if line.simpul_export is not None:
            _check_format(number, text)
            continue
        for step in line.message.journal.steps if line.message and line.message.journal else ():
            if step.children and step.children.topic == exported_topic:
                step.children.topic = topic
        yield number, line, len(text.encode()) * (_JOURNAL_WEIGHT if line.message and line.message.journal else 1)
        if line.end is not None:
            if (more := next(lines, None)) is not None:
                raise ValueError(f"line {more[0]} follows the end of the export. Import one file at a time")
            return
    raise ValueError(f"the file is cut off after line {number}: the last line of an export has `end`. Export it again")


def require_export(file: IO[bytes]) -> None:
    """Reads a file to its end and goes back. Raises ValueError if it is damaged. A pipe can be read only once, so it
    passes.
    """
    if file.seekable():
        start = file.tell()
        for _ in _lines(file):
            pass
        file.seek(start)


def is_file_error(error: Exception) -> bool:
    """Whether an import failed because of a line of its file. The error then says in which state the topic is."""
    return isinstance(error, ValueError) or (isinstance(error, SimpulError) and error.status in (400, 413, 422))


def importing(topic: Source, file: IO[bytes], progress: Progress | None, hints: Hints | None = None) -> Flow[Imported]:
    _require_whole(topic)
    run = _Import(topic.name, progress, hints or Hints("import_from"))
    try:
        yield from _import_file(run, file, topic.name)
    except SimpulError as error:
        if run.has_changed_topic:
            restate_effect(error, "" if is_file_error(error) else _PARTLY_IMPORTED)
        raise
    return run.summary


def _import_file(run: _Import, file: IO[bytes], topic: str) -> Flow[None]:
    try:
        for number, line, size_bytes in _lines(file, topic):
            yield from run.take(number, line, size_bytes)
    except ValueError as error:
        raise ValueError(f"{error}. {(yield from run.abort())}") from None
    except SimpulError as error:
        if is_file_error(error):  # the advice of the node is about one request, not about the file
            advice = yield from run.abort()
            error._reword(error.detail, advice)
        raise
    if run.summary.unreserved:
        _log.warning(
            "Redis had no room to reserve memory for the end of %d imported messages. If they fail or are kept, they "
            "may take Redis above maxmemory: raise it on every server by about 450 bytes for each, or let them drain "
            "in parts.",
            run.summary.unreserved,
        )
    yield from run.finish()
