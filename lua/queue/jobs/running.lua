--- queue.running: list the deliveries of a queue that have not timed out, with their consumers.
-- Promises: changes nothing.
-- KEYS: fence messages inflight
-- Replies:
--   OK deliveries[id:text consumer:text attempt since_ms:digits]: up to 1000 deliveries, in the order in which they time out.
--     since_ms is the time of the delivery
-- Complexity: O(log f + n) with f in flight and n listed
-- Retry: read-only
local Clock = require("lib.clock")
local Limits = require("limits")
local Record = require("queue.lib.storage.record")

local ids = redis.call("ZRANGEBYSCORE", KEYS.inflight, "(" .. Clock.now_ms(), "+inf", "LIMIT", 0, Limits.consume_batch_max)
local reply, fields = { OK }, {}
for at, id in ipairs(ids) do
  fields[at] = Record.delivery_field .. id
end
for at, delivered in ipairs(ids[1] and redis.call("HMGET", KEYS.messages, unpack(fields)) or {}) do
  if delivered then
    local to = #reply
    reply[to + 1], reply[to + 2] = ids[at], Record.consumer_of(delivered)
    reply[to + 3], reply[to + 4] = Record.attempt_of(delivered), Record.delivered_ms(delivered) or ""
  end
end
return reply
