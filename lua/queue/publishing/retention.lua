--- queue.retention: read how long each of several queues keeps an unhandled message.
-- Promises: changes nothing.
-- KEYS: fence part+
--   part: the Redis key `settings` of each topic or subscription
-- Replies:
--   OK now_ms retentions_ms[]: Redis time, and the setting retention_ms of each queue, 0 = not set
-- Complexity: O(s) with s queues, at most 500
-- Retry: read-only
local Clock = require("lib.clock")
local Limits = require("limits")

local reply = { OK, Clock.now_ms() }
for at = FIRST.part, math.min(#KEYS, FIRST.part + Limits.subscriptions_max - 1) do
  local packed = redis.call("GET", KEYS[at])
  local config = packed and cmsgpack.unpack(packed) or {}
  reply[#reply + 1] = config.retention_ms or 0
end
return reply
