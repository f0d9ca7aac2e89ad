"""Separate names for each test: every request of every client in the process gets a prefix, which is removed from the
responses.
"""

from __future__ import annotations

import secrets
import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from typing import Any
from urllib.parse import parse_qsl

import msgspec

from simpul import blocking
from simpul.aio.base_client import AsyncBaseClient
from simpul.aio.base_client import clients as async_clients
from simpul.api_types import DeleteRequest, InvalidateRequest, UnscheduleRequest, UnsubscribeRequest
from simpul.blocking.base_client import BaseClient, clients
from simpul.cache.local_cache import clear_local_caches
from simpul.common.process import ProcessLocal
from simpul.error import SimpulError
from simpul.errors import TopicUnknown
from simpul.queue.topic_settings import read_topic
from simpul.transport.call import Call, Flow, Reply, call, read
from simpul.transport.nodes import Nodes, addresses
from simpul.transport.real_node_guard import redirected_to

_TOPICS = frozenset({"topic", "to", "children_topic", "dead_letter_topic", "publisher_topic", "waiter_topic"})
_NAMES = frozenset({"resource", "prefix", "tag"})
_LISTS = frozenset({"resources", "tags", "topics"})
_ITEMS = frozenset({"operations", "items", "known", "registered_tasks", "task_reports", "unapplied_settings"})
_NULL = msgspec.Raw(b"null")
_KEYS_AT_ONCE = 1000
_REMOVAL_S = 5.0
_Fields = dict[str, msgspec.Raw]

moving_time = ProcessLocal(threading.RLock)
"""Held while the time moves, first for the server and then for this process. Replies wait for the end of that, so that
a client sees how much of a lease is left."""
_active: list[Callable[[], Namespace | None]] = []
"""What provides the namespace of a request. The last one that returns a namespace wins."""
_own_nodes: list[tuple[Any, Nodes]] = []
"""Redirected clients, with the nodes that they had before."""
_blocking_call, _async_call = BaseClient._call, AsyncBaseClient._call


@contextmanager
def namespace(url: str) -> Iterator[None]:
    """In this context, all clients use the node at `url`, whatever their own addresses."""
    names = Namespace(url)
    try:
        with redirected(lambda: names):
            yield
    finally:
        names.remove()


@contextmanager
def redirected(provide: Callable[[], Namespace | None]) -> Iterator[None]:
    """In this context, each request uses the namespace that `provide` returns. Contexts may end in any order."""
    _active.append(provide)
    _reset_clients()
    try:
        yield
    finally:
        _active.remove(provide)
        _reset_clients()


def _reset_clients() -> None:
    calls = (_call_blocking, _call_async) if _active else (_blocking_call, _async_call)
    BaseClient._call, AsyncBaseClient._call = calls  # type: ignore[method-assign]
    while _own_nodes:
        client, nodes = _own_nodes.pop()
        client._nodes = nodes
    # With other names, topics have no settings yet, so clients must send the declared ones again.
    for declared in [client._declared for client in clients] + [client._declared for client in async_clients]:
        declared.forget_sent()
    clear_local_caches()


def _current() -> Namespace | None:
    return next(filter(None, (provide() for provide in _active[::-1])), None)


def _call_blocking(self: BaseClient, call: Call, *, timeout_s: float | None = None) -> Reply:
    if (names := _current()) is None:
        return _blocking_call(self, call, timeout_s=timeout_s)
    with names.used_by(self):
        reply = _blocking_call(self, names.added(call), timeout_s=timeout_s)
    with moving_time.get():
        return names.without(reply)


async def _call_async(self: AsyncBaseClient, call: Call, *, timeout_s: float | None = None) -> Reply:
    if (names := _current()) is None:
        return await _async_call(self, call, timeout_s=timeout_s)
    with names.used_by(self):
        reply = await _async_call(self, names.added(call), timeout_s=timeout_s)
    with moving_time.get():
        return names.without(reply)


class _DirectClient(blocking.Simpul):
    """A client that no namespace redirects."""

    _call = _blocking_call


class Namespace:
    """A new prefix for names on the test server at `url`."""

    def __init__(self, url: str) -> None:
        self._url = url
        self._prefix = f"{secrets.token_hex(5)}."
        self._nodes = Nodes(addresses(url))
        self._topics: set[str] = set()
        self._keys: set[str] = set()

    @contextmanager
    def used_by(self, client: Any) -> Iterator[None]:
        if client._nodes is not self._nodes:
            _own_nodes.append((client, client._nodes))
            client._nodes = self._nodes
        token = redirected_to.set(self._nodes)
        try:
            yield
        except SimpulError as error:
            fields = msgspec.json.decode(self._clean(msgspec.json.encode(error.fields)))
            detail, action = (text.replace(self._prefix, "") for text in (error.detail, error.action))
            error._reword(detail, action, fields)
            raise
        finally:
            with suppress(ValueError):  # an abandoned coroutine is closed in another context
                redirected_to.reset(token)

    def remove(self) -> None:
        """Removes what was left under these names, because others may use this server afterwards."""
        token = redirected_to.set(self._nodes)
        try:
            with suppress(SimpulError), _DirectClient(self._url, timeout=_REMOVAL_S) as client:
                client._run(self._removal())
        finally:
            redirected_to.reset(token)

    def added(self, call: Call) -> Call:
        if call.is_background:
            return call
        if not call.body:
            return msgspec.structs.replace(call, path=self._in_path(call.path))
        fields = msgspec.json.decode(call.body, type=_Fields)
        if call.path == "/queue/import":
            fields = self._with_topic_at(fields, "messages", "journal", "steps", "children")
        named = self._named(fields, is_cache=call.path.startswith("/cache/"))
        if (with_wait := call.with_wait) is not None:
            call = msgspec.structs.replace(call, with_wait=lambda wait_s: self.added(with_wait(wait_s)))
        return msgspec.structs.replace(call, body=msgspec.json.encode(named))

    def _in_path(self, path: str) -> str:
        """Adds the prefix to a path. The name is the last part of the path, or, for a list, the beginning of the
        names.
        """
        path, _, query = path.partition("?")
        for route in ("/queue/", "/lock/"):
            if path.startswith(route):
                return route + self._add(path.removeprefix(route)) + (f"?{query}" if query else "")
        fields = dict(parse_qsl(query))
        named = "topic" if "topic" in fields else "prefix"
        return read(path, **{**fields, named: self._add(fields.get(named, ""))}).path

    def _removal(self) -> Flow[None]:
        for topic in sorted(self._topics):
            yield from _without_topic(topic)
        keys = sorted(self._keys)
        for start in range(0, len(keys), _KEYS_AT_ONCE):
            yield call(InvalidateRequest(keys=keys[start : start + _KEYS_AT_ONCE]))

    def without(self, reply: Reply) -> Reply:
        return msgspec.structs.replace(reply, body=self._clean(reply.body))

    def _clean(self, body: bytes) -> bytes:
        return body.replace(self._prefix.encode(), b"")

    def _named(self, fields: _Fields, *, is_cache: bool) -> Mapping[str, msgspec.Raw]:
        """Adds the prefix to the names in a request. The key of a message stays, because it only orders messages within
        a topic. The key of a value is a name.
        """
        for name, value in fields.items():
            if value == _NULL:
                continue
            if name in _TOPICS:
                fields[name] = _changed(value, str, self._add_topic)
            elif name == "key" and is_cache:
                fields[name] = _changed(value, str, self._add_key)
            elif name == "keys":
                fields[name] = _changed(value, list[str], lambda keys: [self._add_key(key) for key in keys])
            elif name in _NAMES:
                fields[name] = _changed(value, str, self._add)
            elif name in _LISTS:
                fields[name] = _changed(value, list[str], lambda names: [self._add(name) for name in names])
            elif name == "tokens":
                fields[name] = _changed(
                    value, dict[str, int], lambda tokens: {self._add(lock): token for lock, token in tokens.items()}
                )
            elif name in _ITEMS:
                fields[name] = _changed(value, list[_Fields], self._named_items)
        return fields

    def _with_topic_at(self, value: Any, *path: str) -> Any:
        """Adds the prefix to the `topic` of the objects that this path leads to, through any lists."""
        if isinstance(value, list):
            return [self._with_topic_at(item, *path) for item in value]
        if not path:
            return self._named(value, is_cache=False)
        if (inner := value.get(path[0], _NULL)) != _NULL:
            value[path[0]] = _changed(inner, _Fields | list[_Fields], lambda part: self._with_topic_at(part, *path[1:]))
        return value

    def _named_items(self, items: list[_Fields]) -> list[Mapping[str, msgspec.Raw]]:
        return [self._named(item, is_cache="topic" not in item) for item in items]

    def _add(self, name: str) -> str:
        return self._prefix + name

    def _add_topic(self, name: str) -> str:
        self._topics.add(self._add(name))
        return self._add(name)

    def _add_key(self, name: str) -> str:
        self._keys.add(self._add(name))
        return self._add(name)


def _without_topic(topic: str) -> Flow[None]:
    """Removes a topic with its subscriptions and schedules."""
    for subscription in msgspec.json.decode((yield read_topic(topic)).body)["subscriptions"]:
        yield call(UnsubscribeRequest(topic=topic, subscription=subscription, force=True))
    for schedule in msgspec.json.decode((yield read("/schedules", topic=topic)).body)["schedules"]:
        yield call(UnscheduleRequest(topic=topic, name=schedule["name"]))
    with suppress(TopicUnknown):
        yield call(DeleteRequest(topic=topic, force=True))


def _changed(value: msgspec.Raw, kind: Any, change: Callable[[Any], Any]) -> msgspec.Raw:
    return msgspec.Raw(msgspec.json.encode(change(msgspec.json.decode(value, type=kind))))
