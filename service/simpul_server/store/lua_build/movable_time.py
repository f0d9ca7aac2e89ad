"""A clock that tests can move: this implements `advance` of the Python client's fixture in Redis.

The clock of Redis cannot be changed. So scripts add the time that tests have added, and keys expire earlier by that
time.
"""

import os

IS_ON = os.environ.get("SIMPUL_MOVABLE_TIME") == "1"
"""Only for test servers: every client that reaches such a node can end all locks."""

MOVED_MS_MAX = 100 * 365 * 24 * 60 * 60 * 1000
"""How far all moves together may take the time."""

_MOVED = "simpul:moved_ms"

BEGINNING = f"""
local server = redis
local redis = setmetatable({{
  call = function(command, ...)
    if command == "TIME" then
      local clock = server.call("TIME")
      local now_ms = clock[1] * 1000 + math.floor(clock[2] / 1000) + (server.call("GET", "{_MOVED}") or 0)
      local us = now_ms % 1000 * 1000 + clock[2] % 1000
      return {{ string.format("%.0f", math.floor(now_ms / 1000)), string.format("%.0f", us) }}
    elseif command == "PEXPIREAT" then
      local key, at_ms = ...
      return server.call(command, key, at_ms - (server.call("GET", "{_MOVED}") or 0))
    end
    return server.call(command, ...)
  end,
}}, {{ __index = redis }})
"""
"""This code is put at the beginning of each script."""

MOVE = f"""
if math.abs((redis.call("GET", "{_MOVED}") or 0) + ARGV[1]) > {MOVED_MS_MAX} then
  return false
end
local moved_ms = redis.call("INCRBY", "{_MOVED}", ARGV[1])
for _, key in ipairs(redis.call("KEYS", ARGV[2])) do
  local left_ms = redis.call("PTTL", key)
  if left_ms >= 0 then
    redis.call("PEXPIRE", key, left_ms - ARGV[1])
  end
end
local clock = redis.call("TIME")
return clock[1] * 1000 + math.floor(clock[2] / 1000) + moved_ms
"""
"""Moves the time forward by some milliseconds, or back by a negative number of them, for the keys that match a
pattern. Returns what time it is then, or nil if that would be too far."""
