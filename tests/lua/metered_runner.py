"""A script runner that counts the bytes which each call reads and writes."""

import hashlib
from dataclasses import replace
from typing import Any

from simpul_server.store.lua_build.bundle import LuaScript
from tests.lua.runner import Runner

MIB = 1024 * 1024
READ_BYTES_MAX = 32 * MIB
"""A script needs 1 to 1.5 ms to read a MiB. This is the budget, plus one command that reads many records."""

_METER = """
local bytes_read, bytes_written, server = 0, 0, redis
local function size_of(value)
  local size = type(value) == "string" and #value or 0
  for _, item in ipairs(type(value) == "table" and value or {}) do size = size + size_of(item) end
  return size
end
local function call(command, ...)
  local reply = server.call(command, ...)
  bytes_read, bytes_written = bytes_read + size_of(reply), bytes_written + (command == "HSET" and size_of({ ... }) or 0)
  return reply
end
local redis = setmetatable({ call = call }, { __index = server })
local reply = (function() %s end)()
return { bytes_read, bytes_written, reply }
"""


class MeteredRunner(Runner):
    """Fails the test when a call reads more than READ_BYTES_MAX."""

    bytes_read = bytes_written = 0
    """What the last call has read, and has written to hashes."""

    def evalsha(self, script: LuaScript, keys: list[bytes], argv: list[Any]) -> list[Any]:
        source = _METER % script.source
        self._script_name = script.name
        sha = hashlib.sha1(source.encode(), usedforsecurity=False).hexdigest()
        return super().evalsha(replace(script, source=source, sha=sha), keys, argv)

    def _as_caller(self, keys: list[bytes], *command: Any) -> Any:
        self.bytes_read, self.bytes_written, reply = super()._as_caller(keys, *command)
        assert self.bytes_read <= READ_BYTES_MAX, f"{self._script_name} read {self.bytes_read // MIB} MiB"
        return reply
