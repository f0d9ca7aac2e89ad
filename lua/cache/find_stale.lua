--- cache.find_stale: report which copies of a partition's values are out of date, and return the version counter.
-- Promises: changes nothing. The reply describes one moment; `counter` is the version of the last write before it.
-- KEYS: fence versions entry+
-- ARGV:
--   known+: version of the caller's copy of this entry
-- Replies:
--   OK counter:digits is_current[]: for each entry in order: 1 if the caller's version is the latest, else 0
--   FENCE_MISSING: the version counter was lost
-- Complexity: O(n) with n entries, at most 1000
-- Retry: read-only

-- Each node keeps copies of values in its near cache, and learns of writes through Pub/Sub, which can lose messages. So it
-- verifies its copies with this script, which transfers no values.
local Entry = require("cache.lib.entry")
local Fence = require("lib.fence")

local found = redis.call("MGET", KEYS.fence, KEYS.versions)
local installed, counter = found[1], found[2]
local refusal = Fence.refusal(installed, ARGV.fence) or not counter and { FENCE_MISSING }
if refusal then
  return refusal
end
local reply = { OK, counter }
for at = FIRST.entry, #KEYS do
  local version = Entry.version(Entry.read_head(KEYS[at]))
  reply[#reply + 1] = version == ARGV[FIRST.known + at - FIRST.entry] and 1 or 0
end
return reply
