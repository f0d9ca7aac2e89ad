--- cache.remove_up_to_version: remove values that were written up to a given version, and notify all near caches.
-- Promises: values written later stay. Fill leases end, so that their holders cannot store data that they read before this
--   call. Names of keys that no longer exist are removed from the index.
-- KEYS: fence names versions entry+
-- ARGV:
--   up_to: highest version of the values to remove; -1 = remove no values, only names of keys that no longer exist
-- Replies:
--   OK removed: how many values were removed
--   FENCE_MISSING: the version counter was lost
-- Complexity: O(n log m) with n keys, at most 1000, of m names
-- Retry: safe: a retry finds the values removed
--- @use cache/lib/entry, cache/lib/key_index, lib/counter_loss, lib/fence
local installed, counted = redis.call("GET", KEYS.fence), redis.call("GET", KEYS.versions)
if installed ~= ARGV.fence then
  return refuse_fence(installed, ARGV.fence)
end
if is_counter_lost(counted, ARGV.fence) then
  return { FENCE_MISSING }
end
local removed, up_to = 0, tonumber(ARGV.up_to)
for at = FIRST.entry, #KEYS do
  local entry = KEYS[at]
  local head = read_head(entry)
  local is_gone = head == ""
  if not is_gone and tonumber(entry_version(head)) <= up_to then
    is_gone = true
    removed = removed + remove_entry(entry, KEYS.versions, ARGV.channel)
  end
  if is_gone then
    redis.call("ZREM", KEYS.names, name_of(entry, KEYS.names))
  end
end
return { OK, removed }
