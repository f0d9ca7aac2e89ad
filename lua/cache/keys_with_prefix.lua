--- cache.keys_with_prefix: list the names of a partition's cache keys that begin with a prefix, in order.
-- Promises: changes nothing. A key may be written or removed after the reply, so cache.remove_up_to_version checks again.
-- KEYS: fence names versions
-- ARGV:
--   prefix?: empty = list all names
--   after?: the last name of the previous reply, empty = from the beginning
--   max: maximum number of names in the reply
-- Replies:
--   OK is_whole counter:digits names:bytes[]: is_whole = 0 if the index is incomplete, and then no names are listed (see
--     cache.begin_key_index). counter is the version of the last write before this call
--   FENCE_MISSING: the version counter was lost
-- Complexity: O(log n + max) of n names
-- Retry: read-only
local KeyIndex = require("cache.lib.key_index")
local CounterLoss = require("lib.counter_loss")
local Fence = require("lib.fence")

local found = redis.call("MGET", KEYS.fence, KEYS.versions)
local installed, counter = found[1], found[2]
local refusal = Fence.refusal(installed, ARGV.fence) or CounterLoss.is_lost(counter, ARGV.fence) and { FENCE_MISSING }
if refusal then
  return refusal
end
local names, prefix, after = KEYS.names, ARGV.prefix, ARGV.after
if not (KeyIndex.are_names_kept(counter) and redis.call("ZSCORE", names, KeyIndex.complete_member)) then
  return { OK, 0, counter }
end
-- Without a prefix, the range starts at the space, which skips the index's special members (see cache/lib/key_index). It ends at
-- the prefix plus byte 255, which sorts after every name with that prefix, because UTF-8 never has that byte.
local from = after ~= "" and "(" .. after or "[" .. (prefix ~= "" and prefix or " ")
local reply = { OK, 1, counter }
for _, name in ipairs(redis.call("ZRANGEBYLEX", names, from, "(" .. prefix .. "\255", "LIMIT", 0, ARGV.max)) do
  reply[#reply + 1] = name
end
return reply
