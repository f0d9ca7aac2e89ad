--- cache.record_reads: record that evictable values were read, so that they are evicted last.
-- Promises: adds no member to the eviction index. Works when Redis is out of memory.
-- KEYS: fence evictable entry+
-- Replies:
--   OK: recorded
-- Complexity: O(n log m) with n entries, at most 1000, of m members
-- Retry: safe: a retry records a later time

-- A read does not update the eviction index (see cache/lib/evictable), and many reads never reach Redis. So each node collects
-- the cache keys that it has served, and reports them here in batches.
local Evictable = require("cache.lib.evictable")
local Clock = require("lib.clock")

local index, now_ms = KEYS.evictable, Clock.now_ms()
-- This write changes nothing, but lets the script run above maxmemory (see lib/memory).
redis.call("ZREM", index, "")
for at = FIRST.entry, #KEYS do
  local member = Evictable.member_of(KEYS[at], index)
  local score = redis.call("ZSCORE", index, member)
  if score then
    redis.call("ZADD", index, Evictable.score_after_use(score, now_ms), member)
  end
end
return { OK }
