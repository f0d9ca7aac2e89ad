"""The calls of the scripts in lua/cache."""

from collections.abc import Iterable, Mapping
from typing import Any

import msgspec

from simpul_server.api.names import RequestIdentity
from simpul_server.cache.near.reading import parsed
from tests.harness.in_process.script_replies import kept_commands_of
from tests.lua.runner.base import CHANNEL, CLUSTER, BaseRunner, Reply


class CacheCalls(BaseRunner):
    """Calls cache scripts."""

    def call_with_keys(
        self, script_name: str, key: str, repeated_keys: list[bytes], *, request_id: str = "", **args: Any
    ) -> Reply:
        """Like `call`, for a script whose repeated Redis keys do not have the name of the cache key."""
        script = self.scripts[script_name]
        identity = RequestIdentity(request_id.encode(), request_id.encode(), self.keep_ms)
        known = (self.partition, key.encode(), identity, CLUSTER, self.fence.encode())
        reply = self._send(script, kept_commands_of(script, script).make(*known, repeated_keys, (), **args))
        return Reply(reply[0].decode(), reply[1:])

    def put(self, key: str, value: bytes = b"1", ttl_ms: int = 0, if_version: int | str = "", **args: Any) -> Reply:
        return self.call("cache.put", key, value=value, ttl_ms=ttl_ms, if_version=if_version, **args)

    def get(self, key: str) -> tuple[int, bytes] | None:
        """Version and value. None also where it is known that there is no value."""
        _, stored, _ = self.read(key).fields
        if not stored or stored.startswith(b"0~"):
            return None
        entry = parsed(stored, 0.0, 0)
        return entry.version, entry.value

    def read(self, *keys: str, known: Iterable[int | str] = ()) -> Reply:
        items = [{"known": version} for version in (list(known) or [""] * len(keys))]
        return self.call("cache.get", keys[0], more_keys=keys[1:], items=items)

    def compare(self, **known: int) -> Reply:
        """Versions by key; none at all asks for the counter alone."""
        script = self.scripts["cache.find_stale"]
        keys = [self.partition.fence, self.partition.versions, *(self.key("entry", key) for key in known)]
        reply = self.evalsha(script, keys, [self.fence, *known.values()])
        return Reply(reply[0].decode(), reply[1:])

    def put_with_options(
        self,
        key: str,
        value: bytes = b"1",
        ttl_ms: int = 0,
        if_version: int | str = "",
        *,
        tags: Iterable[str] = (),
        stale_ms: int = 0,
        fill_token: str = "",
        keep_ttl: int = 0,
        guarded: int = 0,
        request_id: str = "",
        fingerprint: str | None = None,
    ) -> Reply:
        script, known = self.scripts["cache.put_with_options"], self.keys_of(key, request_id)
        keys = [known[declared.name] for declared in script.keys if not declared.repeats]
        of_request = (f"of-{request_id}" if request_id else "") if fingerprint is None else fingerprint
        given = {"fence": self.fence, "channel": CHANNEL, "value": value, "ttl_ms": ttl_ms, "if_version": if_version}
        given |= {"stale_ms": stale_ms, "fill_token": fill_token, "name": key, "keep_ttl": keep_ttl, "guarded": guarded}
        given |= {"fingerprint": of_request, "keep_ms": self.keep_ms}
        argv = [given.get(declared.name, declared.default or "") for declared in script.args]
        reply = self.evalsha(script, [*keys, *(self.key("tag", tag) for tag in tags)], argv)
        return Reply(reply[0].decode(), reply[1:])

    def put_many(self, **values: tuple[bytes, int, int | str]) -> Reply:
        """Value, ttl_ms and if_version by key."""
        return self._put_many(values, "")

    def _put_many(self, values: Mapping[str, tuple[bytes, int, int | str]], request_id: str) -> Reply:
        first, *more = values
        items = [dict(zip(("value", "ttl_ms", "if_version"), item, strict=True)) for item in values.values()]
        return self.call("cache.put_many", first, more_keys=more, items=items, request_id=request_id)

    def put_combined(self, *puts: tuple[str, bytes, int], request_id: str = "") -> Reply:
        """Key, value and ttl_ms of each put."""
        first, *more = (key for key, _, _ in puts)
        items = [{"value": value, "ttl_ms": ttl_ms} for _, value, ttl_ms in puts]
        return self.call("cache.put_combined", first, more_keys=more, items=items, request_id=request_id)

    def increment_combined(self, *calls: tuple[str, int | str, int], request_id: str = "") -> Reply:
        """Key, summand and ttl_ms of each increment."""
        first, *more = (key for key, _, _ in calls)
        items = [{"by": by, "ttl_ms": ttl_ms} for _, by, ttl_ms in calls]
        return self.call("cache.increment_combined", first, more_keys=more, items=items, request_id=request_id)

    def rate_limit_combined(self, *calls: tuple[str, int, int], per_ms: int, **args: Any) -> Reply:
        """Key, limit and cost of each call."""
        first, *more = (key for key, _, _ in calls)
        numbers = [number for _, limit, cost in calls for number in (limit, per_ms, cost)]
        packed = msgspec.msgpack.encode(numbers)
        return self.call("cache.rate_limit_combined", first, more_keys=more, calls=packed, **args)

    def get_or_lease(
        self, key: str, fill_ms: int = 5_000, stale_ms: int = 0, *, early: int = 0, nonce: str = "a1"
    ) -> Reply:
        return self.call("cache.get_or_lease", key, fill_ms=fill_ms, stale_ms=stale_ms, nonce=nonce, early=early)

    def granted_fill(self, key: str, **args: Any) -> str:
        """Take a fill lease that must be available, and return its token."""
        _, state, _, _, token = self.get_or_lease(key, **args).fields
        assert state == b"granted"
        return str(token.decode())

    def keys_with_tag(self, tag: str, most: int = 1_000) -> list[bytes]:
        """How many keys have the tag, and names of some."""
        return [b"%d" % found if isinstance(found, int) else found for found in self._tagged(tag, most)]

    def _tagged(self, tag: str, most: int) -> list[Any]:
        return self.call("cache.begin_tag_removal", tag, max=most).fields

    def remove_tagged(self, tag: str, *names: str, keeps_values: int = 0) -> Reply:
        keys = [self.partition.fence, self.key("tag", tag), self.partition.versions]
        keys += [self.key("entry", name) for name in names]
        reply = self.evalsha(self.scripts["cache.remove_tagged"], keys, [self.fence, CHANNEL, keeps_values, *names])
        return Reply(reply[0].decode(), reply[1:])

    def begin_key_index(self, build: str = "b1") -> Reply:
        return self.call("cache.begin_key_index", "", build=build)

    def index_keys(self, *names: str, build: str = "b1", is_last: int = 0) -> Reply:
        keys = [self.partition.fence, self.partition.names, *(self.key("entry", name) for name in names)]
        reply = self.evalsha(self.scripts["cache.index_keys"], keys, [self.fence, build, is_last])
        return Reply(reply[0].decode(), reply[1:])

    def keep_names(self, *there: str) -> None:
        """Build a complete key index that includes the given existing keys."""
        assert self.begin_key_index() == ("ok", [0])
        assert self.index_keys(*there, is_last=1) == ("ok", [1])

    def keys_with_prefix(self, prefix: str = "", after: str = "", most: int = 1_000) -> list[bytes]:
        is_whole, _, *names = self.call("cache.keys_with_prefix", "", prefix=prefix, after=after, max=most).fields
        assert is_whole, "the key index is complete"
        return names

    def counter(self) -> int:
        return int(self.call("cache.keys_with_prefix", "", prefix="", after="", max=1).fields[1])

    def remove_up_to_version(self, *names: str, up_to: int | None = None) -> Reply:
        up_to = self.counter() if up_to is None else up_to
        first, *more = names
        return self.call("cache.remove_up_to_version", first, more_keys=more, up_to=up_to)

    def invalidate(self, *keys: str, **args: Any) -> Reply:
        return self.call("cache.invalidate", keys[0], more_keys=keys[1:], **args)
