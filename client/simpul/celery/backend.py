"""The result backend for simpul:// URLs. Results are values in the cache."""

from __future__ import annotations

import logging
import math
import time
from collections.abc import Callable, Collection, Iterator
from contextlib import suppress
from functools import partial
from itertools import islice
from typing import Any, TypeVar

from celery import states
from celery.backends.base import KeyValueStoreBackend
from celery.canvas import maybe_signature
from celery.exceptions import ChordError
from celery.exceptions import TimeoutError as ResultTimeout
from celery.result import GroupResult, ResultSet, allow_join_result, result_from_tuple
from kombu.exceptions import ContentDisallowed, DecodeError, EncodeError, OperationalError
from kombu.utils.encoding import bytes_to_str
from vine import promise

from simpul import SimpulError, VersionMismatch, old_pickles
from simpul.celery.address import address_of, client_at
from simpul.celery.chord import Chord, Part
from simpul.celery.large_values import get_chunks, put_chunks
from simpul.celery.outages import PAUSE_S, is_transient
from simpul.celery.read_ahead import ReadAhead
from simpul.celery.url_parts import with_key
from simpul.celery.values import Stored, key_part, payload_of, stored
from simpul.common.process import ProcessLocal
from simpul.common.seconds import to_seconds

Meta = dict[str, Any]
Response = TypeVar("Response")

_WATCHED_MAX = 100
"""How many results one request waits for."""
_WAIT_S = 60.0
_SHORT_WAIT_S = 1.0
"""How long one request waits if there is more to do: other results, or an `on_interval`."""
_OUTAGE_S = 120.0
"""For how many seconds a write or a wait is retried. A failover of Redis takes less."""
_CHORD_S = 7 * 24 * 3600.0
"""How much longer than a result the parts of an unfinished chord are kept. A short expiry must not end a long chord."""
_TTL_S_MAX = 365 * 24 * 3600.0
_BOOKKEEPING = ("children", "args", "kwargs")
"""The fields that Celery adds to a result, the last two with `result_extended`. They do not count towards its limit."""
_CHUNKS = "simpul_chunks"
"""In a stored result or in place of a value: the keys of the chunks with what did not fit."""
_log = logging.getLogger("simpul.celery")


class Backend(KeyValueStoreBackend):  # type: ignore[misc]
    supports_autoexpire = supports_native_join = supports_result_compression = supports_failure_expires = True
    is_async = True  # a group calls its `then` callbacks once its results have been read
    task_keyprefix, group_keyprefix = "result:", "group:"

    def __init__(self, app: Any, url: str | None = None, **options: Any) -> None:
        super().__init__(app=app, url=url or "simpul://", **options)
        old_pickles.register_modules()
        address = address_of(self.url, tls=app.conf.get("redis_backend_use_ssl"))
        self._client, self._prefix = client_at(address), address.prefix
        self._read_ahead = ProcessLocal(ReadAhead)
        self._ttl = self._ttl_of(self.expires)
        self._failure_ttl = self._ttl_of(app.conf.get("result_failure_expires"))
        self._chord_ttl = self._ttl_of(app.conf.get("result_chord_expires"), plus_s=_CHORD_S)

    def __reduce__(self, args: tuple[Any, ...] = (), kwargs: dict[str, Any] | None = None) -> Any:
        return super().__reduce__(args, {**(kwargs or {}), "url": self.url, "expires": self.expires})

    def as_uri(self, include_password: bool = False) -> str:
        return str(self.url) if include_password else with_key(self.url, "**")

    def exception_safe_to_retry(self, exc: BaseException) -> bool:
        return is_transient(exc)

    def _ttl_of(self, setting: Any, plus_s: float = 0) -> float | None:
        """None stands for `result_expires`, and 0 for no expiry."""
        seconds = float(self.prepare_expires(setting) or 0)
        return seconds + plus_s if 0 < seconds <= _TTL_S_MAX - plus_s else None

    # -- values

    def get(self, key: bytes) -> str | bytes | None:
        return self._payload(self._client.get(self._name(key), strong=True))

    def mget(self, keys: list[bytes]) -> list[str | bytes | None]:
        names = [self._name(key) for key in keys]
        found = self._client.get_many(names, strong=True)
        return [self._payload(found.get(name)) for name in names]

    def set(self, key: bytes, value: str | bytes) -> None:
        """Celery calls this to save a group."""
        self._put_any_size(partial(self._client.put, self._name(key), ttl=self._ttl), value, self._ttl)

    def delete(self, key: bytes) -> None:
        name = self._name(key)
        self._client.invalidate(name, *self._chunk_keys(self._client.get(name, strong=True)))

    def _forget(self, task_id: str) -> None:
        self._read_ahead.get().forget(task_id)
        super()._forget(task_id)

    def meta_from_decoded(self, meta: Meta) -> Any:
        if keys := meta.pop(_CHUNKS, None):
            if bookkeeping := _retry_during_outage(partial(get_chunks, self._client, keys)):
                meta.update(self.decode(bookkeeping))
            else:
                _log.warning("The children of task %s are no longer stored.", meta.get("task_id"))
        return super().meta_from_decoded(meta)

    def _name(self, key: bytes) -> str:
        return self._prefix + key_part(key.decode())

    def _store_result(
        self, task_id: str, result: Any, state: str, traceback: str | None = None, request: Any = None, **_: Any
    ) -> Any:
        meta = self._get_result_meta(result=result, state=state, traceback=traceback, request=request)
        meta["task_id"] = bytes_to_str(task_id)
        ttl = self._failure_ttl if state == states.FAILURE else self._ttl
        name = self._name(self.get_key_for_task(task_id))
        try:
            _retry_during_outage(partial(self._put_unless_succeeded, name, self.encode(meta), ttl))
        except EncodeError:
            if not any(meta.get(field) for field in _BOOKKEEPING):
                raise
            self._store_with_chunks(name, meta, ttl)
        return result

    def _store_with_chunks(self, name: str, meta: Meta, ttl: float | None) -> None:
        """The result itself stays in its usual place, and only the bookkeeping goes into chunks."""
        bookkeeping = self.encode({field: meta[field] for field in _BOOKKEEPING if field in meta})
        keys = _retry_during_outage(partial(put_chunks, self._client, self._prefix, bookkeeping, _outliving(ttl)))
        rest = {field: value for field, value in meta.items() if field not in _BOOKKEEPING}
        try:
            payload = self.encode({**rest, "children": [], _CHUNKS: keys})
            _retry_during_outage(partial(self._put_unless_succeeded, name, payload, ttl, keys))
        except EncodeError:
            self._client.invalidate(*keys)
            raise

    def _put_unless_succeeded(
        self, name: str, payload: str | bytes, ttl: float | None, chunk_keys: Collection[str] = ()
    ) -> None:
        """A success is final, as in Celery's own backends. The first state of a task needs only one request."""
        version, previous = 0, Meta()
        while previous.get("status") != states.SUCCESS:
            with suppress(VersionMismatch):
                self._client.put(name, stored(payload), ttl=ttl, if_version=version)
                kept = chunk_keys
                break
            entry = self._client.entry(name)
            version, previous = (entry.version, self.decode(payload_of(entry.value))) if entry else (0, {})
        else:
            kept = previous.get(_CHUNKS, ())
        if unused := {*previous.get(_CHUNKS, ()), *chunk_keys}.difference(kept):
            self._client.invalidate(*unused)

    def _put_any_size(self, put: Callable[[Any], object], payload: str | bytes, ttl: float | None) -> None:
        try:
            _retry_during_outage(partial(put, stored(payload)))
        except EncodeError:
            keys = _retry_during_outage(partial(put_chunks, self._client, self._prefix, payload, _outliving(ttl)))
            _retry_during_outage(partial(put, {_CHUNKS: keys}))

    def _payload(self, value: Any) -> str | bytes | None:
        if isinstance(value, dict) and _CHUNKS in value:
            return get_chunks(self._client, value[_CHUNKS])
        return None if value is None else payload_of(value)

    def _chunk_keys(self, value: Any) -> list[str]:
        if value is not None and not (isinstance(value, dict) and _CHUNKS in value):
            with suppress(DecodeError, ContentDisallowed):  # an unreadable result can still be deleted
                value = self.decode(payload_of(value))
        return value.get(_CHUNKS, []) if isinstance(value, dict) else []

    # -- waiting

    def wait_for_pending(
        self, result: Any, timeout: float | None = None, callback: Any = None, propagate: bool = True, **options: Any
    ) -> Any:
        result._maybe_set_cache(self.wait_for(result.id, timeout, **options))
        return result.maybe_throw(propagate=propagate, callback=callback)

    def on_task_call(self, producer: Any, task_id: str) -> None:
        self._read_ahead.get().sent(task_id)

    def wait_for(self, task_id: str, timeout: float | None = None, *_: Any, **options: Any) -> Meta:
        meta: Meta | None
        meta, ahead = self._read_ahead.get().ask(task_id)
        if meta is None:
            ((_id, meta),) = self.get_many([task_id], timeout, ahead=ahead, **options)
        elif on_message := options.get("on_message"):
            on_message(meta)
        return meta

    def iter_native(self, result: Any, timeout: float | None = None, **options: Any) -> Iterator[tuple[str, Any]]:
        pending: dict[str, list[Any]] = {}
        for member in result.results:
            if isinstance(member, ResultSet):
                yield member.id, member.results
            elif member._cache:
                yield member.id, member._cache
            else:
                pending.setdefault(member.id, []).append(member)
        for task_id, meta in self.get_many(pending, timeout, **options):
            for member in pending[task_id]:
                member._maybe_set_cache(meta)
                yield task_id, meta

    def get_many(
        self,
        task_ids: Collection[str],
        timeout: float | None = None,
        *,
        on_message: Callable[[Meta], object] | None = None,
        on_interval: Any = None,
        max_iterations: int | None = None,
        ahead: Collection[str] = (),
        **_: Any,
    ) -> Iterator[tuple[str, Meta]]:
        """Yields tasks as they end. `on_message` gets every state that is seen. Raises Celery's TimeoutError.

        The first request also reads the results of the tasks `ahead`.
        """
        self._ensure_not_eager()
        ends_at = math.inf if timeout is None else time.monotonic() + to_seconds(timeout)
        ids, extra = self._by_name(task_ids), self._by_name(ahead)
        on_interval, short_wait_s = _unless_idle(on_interval), _SHORT_WAIT_S
        pending = dict.fromkeys(ids, 0)
        """The versions that have been seen, in the order in which the results are waited for."""
        while pending:
            left_s = 0.0 if max_iterations else max(ends_at - time.monotonic(), 0.0)
            has_more_to_do = on_interval is not None or len(pending) > _WATCHED_MAX
            wait_s = min(left_s, short_wait_s if has_more_to_do else _WAIT_S)
            # The last request checks all results.
            watched = dict(islice(pending.items(), _WATCHED_MAX if left_s else None))
            changed = _retry_during_outage(
                partial(self._client.changes, watched | dict.fromkeys(extra, 0), wait=wait_s), ends_at
            )
            for name in extra.keys() - watched.keys():
                if entry := changed.pop(name, None):
                    self._keep_success(extra[name], entry.value)
            extra, left_before = {}, len(pending)
            if not changed:
                # Tasks mostly end in the order in which they were sent. If these have not, wait for the others next.
                for name in watched:
                    pending[name] = pending.pop(name)
            for name, entry in changed.items():
                pending[name] = entry.version if entry else 0
                if entry:
                    meta = self.decode_result(payload_of(entry.value))
                    if on_message:
                        on_message(meta)
                    if meta["status"] in states.READY_STATES:
                        del pending[name]
                        yield ids[name], meta
            if on_interval is not None:
                # It reads every parent, which may be thousands. It is called at the end, too: the error of a parent
                # is more informative than a ChordError.
                began_at = time.monotonic()
                on_interval()
                short_wait_s = max(_SHORT_WAIT_S, 10 * (time.monotonic() - began_at))
            if not pending or max_iterations:
                return
            if not left_s and len(pending) == left_before:  # one response may not have room for all results
                raise ResultTimeout("The operation timed out.")

    def _by_name(self, task_ids: Collection[str]) -> dict[str, str]:
        return {self._name(self.get_key_for_task(task_id)): task_id for task_id in task_ids}

    def _keep_success(self, task_id: str, value: Stored) -> None:
        with suppress(DecodeError):  # it is raised when this result is requested
            meta = self.decode(payload_of(value))
            if meta["status"] == states.SUCCESS and _CHUNKS not in meta:
                self._read_ahead.get().keep(task_id, meta)

    # -- chords

    def apply_chord(self, header_result_args: Any, body: Any, **_: Any) -> None:
        """Keeps the shape of a header with groups in it. A header that is a generator must not be run through here."""
        group_id, results = header_result_args
        if type(results) in (list, tuple) and any(isinstance(member, GroupResult) for member in results):
            shape = self.encode(self.app.GroupResult(group_id, results).as_tuple())
            self._put_any_size(self._chord(group_id).set_shape, shape, self._chord_ttl)

    def set_chord_size(self, group_id: str, chord_size: int) -> None:
        _retry_during_outage(partial(self._chord(group_id).set_size, chord_size))

    def add_to_chord(self, chord_id: str, result: Any) -> None:
        _retry_during_outage(partial(self._chord(chord_id).grow, result.id))

    def on_chord_part_return(self, request: Any, state: str, result: Any, **_: Any) -> None:
        if not request.id or not request.group:
            return
        chord = self._chord(request.group)
        part = Part(request.id, request.group_index, stored(self.encode([state, self.encode_result(result, state)])))
        if (
            not _retry_during_outage(partial(chord.record, part))
            or (parts := _retry_during_outage(chord.claim)) is None
        ):
            return
        body = maybe_signature(request.chord, app=self.app)
        shape = _retry_during_outage(chord.shape)
        try:
            self._call_body(body, shape, parts)
        except ChordError as error:
            _log.exception("Chord %r raised: %r", request.group, error)
            self.chord_error_from_stack(body, error)
        _retry_during_outage(partial(chord.finish, parts))
        if isinstance(shape, dict) and _CHUNKS in shape:
            _retry_during_outage(partial(self._client.invalidate, *shape[_CHUNKS]))

    def _call_body(self, body: Any, shape: Stored | None, parts: list[Part]) -> None:
        """Raises ChordError."""
        results = [self._result_of(part) for part in parts] if shape is None else self._join(shape)
        try:
            _retry_during_outage(partial(body.delay, results))
        except Exception as error:
            raise ChordError(f"Callback error: {error!r}") from error

    def _result_of(self, part: Part) -> Any:
        state, result = self.decode(payload_of(part.outcome))
        if state in states.EXCEPTION_STATES:
            result = self.exception_to_python(result)
        if state in states.PROPAGATE_STATES:
            raise ChordError(f"Dependency {part.task_id} raised {result!r}") from result
        return result

    def _join(self, shape: Stored) -> Any:
        try:
            header = result_from_tuple(self.decode(_retry_during_outage(partial(self._payload, shape))), self.app)
            with allow_join_result():
                return header.join_native(timeout=self.app.conf.result_chord_join_timeout, propagate=True)
        except Exception as error:
            raise ChordError(f"Join error: {error!r}") from None

    def _chord(self, group_id: str) -> Chord:
        return Chord(self._client, self._prefix, group_id, self._chord_ttl)


def _retry_during_outage(request: Callable[[], Response], ends_at: float = math.inf) -> Response:
    """Sends a request until the cluster is available. What is too large raises EncodeError, which fails its task."""
    gives_up_at = None
    while True:
        try:
            return request()
        except (SimpulError, OperationalError) as error:
            if isinstance(error, SimpulError) and error.status == 413 and not is_transient(error):
                raise EncodeError(f"The result is too large for Simpul. {error}") from error
            gives_up_at = gives_up_at or min(time.monotonic() + _OUTAGE_S, ends_at)
            if (isinstance(error, SimpulError) and not is_transient(error)) or time.monotonic() >= gives_up_at:
                raise
        time.sleep(PAUSE_S)


def _outliving(ttl: float | None) -> float | None:
    """The lifetime of chunks, which are written before the value that refers to them."""
    return ttl and min(ttl + _OUTAGE_S, _TTL_S_MAX)


def _unless_idle(on_interval: Any) -> Callable[[], object] | None:
    """`AsyncResult.get` passes a promise even if nothing depends on it."""
    is_idle = isinstance(on_interval, promise) and not on_interval.fun and not any(on_interval.listeners)
    return None if is_idle else on_interval
