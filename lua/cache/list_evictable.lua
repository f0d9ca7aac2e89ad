--- cache.list_evictable: list a page of a partition's eviction index, least recently used first.
-- Promises: changes nothing. A key may be used, written or removed after the reply, so cache.evict checks again.
-- KEYS: fence evictable evictable_tags
-- ARGV:
--   offset=0: number of members to skip
--   max: maximum number of members in the reply, at most 1000
--   only_streams?: 1 = ignore the offset, and begin at the first job stream
-- Replies:
--   OK members[member:bytes used_ms size_bytes tags:bytes]: see cache/lib/evictable. The tags are separated by newlines
-- Complexity: O(log n + max) of n members
-- Retry: read-only
local Evictable = require("cache.lib.evictable")
local Clock = require("lib.clock")

local first = ARGV.only_streams == "1" and Evictable.cache_count(KEYS.evictable, Clock.now_ms()) or ARGV.offset
local page = redis.call("ZRANGE", KEYS.evictable, first, first + ARGV.max - 1, "WITHSCORES")
local has_tags = redis.call("EXISTS", KEYS.evictable_tags) == 1
local reply = { OK }
for at = 1, #page, 2 do
  local member, score = page[at], page[at + 1]
  local used_ms, size_bytes = Evictable.parse_score(score)
  reply[#reply + 1] = member
  reply[#reply + 1] = used_ms
  reply[#reply + 1] = size_bytes
  reply[#reply + 1] = has_tags and redis.call("HGET", KEYS.evictable_tags, member) or ""
end
return reply
