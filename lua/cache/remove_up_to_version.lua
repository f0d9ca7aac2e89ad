--- cache.remove_up_to_version: remove values that were written up to a given version, and notify all near caches.
-- Promises: values written later stay, unless they are being refreshed. Fill leases end, so that their holders cannot store data
--   that they read before this call. Names of keys that no longer exist are removed from the index.
-- KEYS: fence names versions entry+
-- ARGV:
--   up_to: highest version of the values to remove; -1 = remove no values, only names of keys that no longer exist
-- Replies:
--   OK removed: how many values were removed
--   FENCE_MISSING: the version counter was lost
-- Complexity: O(n log m) with n keys, at most 1000, of m names
-- Retry: safe: a retry finds the values removed

-- The second step of an invalidation by prefix. cache.keys_with_prefix supplies the cache keys, and the version counter as up_to.
local Entry = require("cache.lib.entry")
local FillLease = require("cache.lib.fill_lease")
local KeyIndex = require("cache.lib.key_index")
local CounterLoss = require("lib.counter_loss")
local Fence = require("lib.fence")

local installed, counter = redis.call("GET", KEYS.fence), redis.call("GET", KEYS.versions)
if installed ~= ARGV.fence then
  return Fence.refusal(installed, ARGV.fence)
end
if CounterLoss.is_lost(counter, ARGV.fence) then
  return { FENCE_MISSING }
end
local removed, up_to = 0, tonumber(ARGV.up_to)
for at = FIRST.entry, #KEYS do
  local entry = KEYS[at]
  local head = Entry.read_head(entry)
  local is_gone = head == ""
  -- An entry with overlapping refreshes is removed whatever its version. One refresh may have written a newer version, while
  -- another that began before the invalidation still has its lease (see cache/lib/fill_lease).
  local ends_refreshes = up_to >= 0 and FillLease.parse_series(Entry.fill_token(head))
  if not is_gone and (ends_refreshes or tonumber(Entry.version(head)) <= up_to) then
    is_gone = true
    removed = removed + Entry.remove(entry, KEYS.versions, ARGV.channel)
  end
  if is_gone then
    redis.call("ZREM", KEYS.names, KeyIndex.name_of(entry, KEYS.names))
  end
end
return { OK, removed }
