--- cache.begin_tag_removal: record that a tag is being invalidated, and list its cache keys, the earliest tagged first.
-- Promises: a caller that got its fill lease before this call cannot store a value with this tag. A key may be written or removed
--   after the reply, so cache.remove_tagged checks again.
-- KEYS: fence tag versions
-- ARGV:
--   max: maximum number of names in the reply
-- Replies:
--   OK count names:bytes[]: how many keys have the tag, and some of their names
--   FENCE_MISSING: the version counter was lost
-- Complexity: O(max + log n) with n keys that have the tag
-- Retry: safe: a retry does the same

-- The first step of an invalidation by tag. A script may only touch Redis keys that its caller names, so this one lists the cache
-- keys, and the node passes them to cache.remove_tagged. A value that is still being computed is not in the tag yet. So the tag
-- also records the version of this removal, and cache.put_with_options refuses fills that began before it.
local Entry = require("cache.lib.entry")
local CounterLoss = require("lib.counter_loss")
local Fence = require("lib.fence")
local Limits = require("limits")

local found = redis.call("MGET", KEYS.fence, KEYS.versions)
local installed, counter = found[1], found[2]
local refusal = Fence.refusal(installed, ARGV.fence) or CounterLoss.is_lost(counter, ARGV.fence) and { FENCE_MISSING }
if refusal then
  return refusal
end
-- ZREM must be the first write, so that the script also runs above maxmemory (see lib/memory).
redis.call("ZREM", KEYS.tag, Entry.tag_removed)
local reply = { OK, redis.call("ZCARD", KEYS.tag) }
for _, name in ipairs(redis.call("ZRANGE", KEYS.tag, 0, ARGV.max - 1)) do
  reply[#reply + 1] = name
end
local _, numeral = Entry.next_version(KEYS.versions)
Entry.give_tag(KEYS.tag, Entry.tag_removed, numeral, Limits.fill_ms_max)
-- The nodes' near caches treat a gap in the versions as a lost message, so this version is published too.
redis.pcall("PUBLISH", ARGV.channel, numeral .. Entry.notice_separator .. KEYS.tag)
return reply
