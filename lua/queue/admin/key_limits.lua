--- queue.key_limits: list the ordering keys that have limits of their own or a pause, page by page.
-- Promises: changes nothing. A key that has limits all the time appears on at least one page. Pages have no order.
-- KEYS: fence flow
-- ARGV:
--   cursor=0: the cursor of the previous page, 0 = from the beginning
--   key?: the only ordering key to show, empty = all
-- Replies:
--   OK cursor:text limits[key:text key_concurrency key_rate]: cursor is 0 after the last page. A limit is 0 if the queue's
--     setting applies. Both are 0 if the key has only a pause (see queue.key_pauses)
-- Complexity: O(1); examines about 1000 fields of `flow`
-- Retry: read-only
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
local reply = { OK, cursor }
for at = 1, #fields, 2 do
  local concurrency, rate = KeyLimits.parse(fields[at + 1])
  reply[#reply + 1] = string.sub(fields[at], #prefix + 1)
  reply[#reply + 1] = concurrency or 0
  reply[#reply + 1] = rate or 0
end
return reply
