--- cache.index_keys: add existing keys to the index of a partition's cache keys.
-- Promises: if the build of the index was started again after this caller's search began, no key is added, and the index is not
--   marked as complete.
-- KEYS: fence names entry+
-- ARGV:
--   build: the id given to cache.begin_key_index
--   is_last=0: 1 = the search is finished, so the index is complete; 0 = more keys follow
-- Replies:
--   OK is_known: 1 = the keys are added; 0 = the index was reset, so the caller must restart its build
-- Complexity: O(n log m) with n keys, at most 1000, of m names

-- After cache.begin_key_index, the node scans Redis for existing cache keys, and calls this with each page that it finds (see
-- cache/lib/key_index).
local KeyIndex = require("cache.lib.key_index")

local names, mark = KEYS.names, KeyIndex.build_prefix .. ARGV.build
if not redis.call("ZSCORE", names, mark) then
  return { OK, 0 }
end
for at = FIRST.entry, #KEYS do
  if redis.call("EXISTS", KEYS[at]) == 1 then
    redis.call("ZADD", names, 0, KeyIndex.name_of(KEYS[at], names))
  end
end
if ARGV.is_last == "1" then
  redis.call("ZREM", names, mark)
  redis.call("ZADD", names, 0, KeyIndex.complete_member)
end
return { OK, 1 }
