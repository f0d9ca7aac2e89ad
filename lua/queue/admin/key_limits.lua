--- queue.key_limits: list the ordering keys that have limits of their own or are paused, page by page.
-- Promises: changes nothing. A key that has limits all the time appears on at least one page. Pages have no order.
-- KEYS: fence flow
-- ARGV:
--   cursor=0: the cursor of the previous page, 0 = from the beginning
--   key?: the only ordering key to show, empty = all
-- Replies:
--   OK cursor:text now_ms? limits[key:text key_concurrency key_rate paused_until_ms?]: cursor is 0 after the last page. A limit is 0
--     if the queue's setting applies. paused_until_ms is 0 if the key is not paused, and -1 if it is until it is resumed
-- Complexity: O(1); examines about 1000 fields of `flow`
-- Retry: read-only
local Clock = require("lib.clock")
local KeyLimits = require("queue.lib.storage.key_limits")

local fields_per_page = 1000
local prefix = KeyLimits.key_limits_field
local cursor, fields
if ARGV.key == "" then
  cursor, fields = unpack(redis.call("HSCAN", KEYS.flow, ARGV.cursor, "MATCH", prefix .. "*", "COUNT", fields_per_page))
else
  local stored = redis.call("HGET", KEYS.flow, prefix .. ARGV.key)
  cursor, fields = "0", stored and { prefix .. ARGV.key, stored } or {}
end
local now_ms = Clock.now_ms()
local reply = { OK, cursor, now_ms }
for at = 1, #fields, 2 do
  local concurrency, rate, paused_until = KeyLimits.parse(fields[at + 1])
  local is_paused = paused_until and paused_until > now_ms
  if concurrency or rate or is_paused then
    reply[#reply + 1] = string.sub(fields[at], #prefix + 1)
    reply[#reply + 1] = concurrency or 0
    reply[#reply + 1] = rate or 0
    reply[#reply + 1] = paused_until == KeyLimits.until_resumed and -1 or is_paused and paused_until or 0
  end
end
return reply
