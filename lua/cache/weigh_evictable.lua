--- cache.weigh_evictable: estimate how much memory the keys of a partition's eviction index take.
-- Promises: changes nothing. A small index is added up, and a large one is sampled at evenly spaced ranks. Members whose keys
--   have expired count until cache.evict removes them.
-- KEYS: fence evictable
-- Replies:
--   OK members size_bytes stream_bytes?: the number and total size of the cache's members, and the total size of job streams
-- Complexity: O(log n) of n members
-- Retry: read-only
local Evictable = require("cache.lib.evictable")
local Clock = require("lib.clock")

local index, samples_max, samples_at_once = KEYS.evictable, 32, 8

-- Estimates the total size of the members with ranks from `from` to `to` - 1. Their scores include their sizes (see
-- cache/lib/evictable), so no value is read.
local function weigh(from, to)
  local stride = math.max(math.ceil((to - from) * samples_at_once / samples_max), samples_at_once)
  local samples, sampled_bytes = 0, 0
  for first = from, to - 1, stride do
    local page = redis.call("ZRANGE", index, first, math.min(first + samples_at_once, to) - 1, "WITHSCORES")
    for at = 2, #page, 2 do
      local _, size_bytes = Evictable.parse_score(page[at])
      samples, sampled_bytes = samples + 1, sampled_bytes + size_bytes
    end
  end
  return math.floor((to - from) * sampled_bytes / math.max(samples, 1))
end

local members = Evictable.cache_count(index, Clock.now_ms())
return { OK, members, weigh(0, members), weigh(members, redis.call("ZCARD", index)) }
