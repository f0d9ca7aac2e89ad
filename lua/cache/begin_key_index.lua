--- cache.begin_key_index: start maintaining an ordered index of the names of a partition's cache keys.
-- Promises: from now on, every script that writes a new key adds its name to the index. The version counter jumps: this
--   signals to the scripts that there is an index. Near caches treat the jump as lost messages and check their copies.
-- KEYS: fence names versions
-- ARGV:
--   build: id of this build of the index. The caller's search for existing keys begins after this call
-- Replies:
--   OK is_whole: 1 = the index is complete already; 0 = the caller must complete it with cache.index_keys
--   FENCE_MISSING: the version counter was lost
-- Complexity: O(log n) of n names; Redis frees the index of an earlier generation in the background
-- Retry: safe with the same build

-- The first step of building the index (see cache/lib/key_index). The node then scans Redis for the cache keys that already
-- exist, and adds them with cache.index_keys.
local KeyIndex = require("cache.lib.key_index")
local CounterLoss = require("lib.counter_loss")
local Fence = require("lib.fence")

local found = redis.call("MGET", KEYS.fence, KEYS.versions)
local installed, counter = found[1], found[2]
local refusal = Fence.refusal(installed, ARGV.fence) or CounterLoss.is_lost(counter, ARGV.fence) and { FENCE_MISSING }
if refusal then
  return refusal
end
local names = KEYS.names
if not KeyIndex.are_names_kept(counter) then
  redis.call("UNLINK", names)
  redis.call("INCRBY", KEYS.versions, string.format("%.0f", KeyIndex.names_mark))
elseif redis.call("ZSCORE", names, KeyIndex.complete_member) then
  return { OK, 1 }
end
redis.call("ZADD", names, 0, KeyIndex.build_prefix .. ARGV.build)
return { OK, 0 }
