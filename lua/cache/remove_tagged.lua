--- cache.remove_tagged: remove the values of keys that have a tag, and notify all near caches.
-- Promises: a value is removed only if it is still the one that was stored with the tag. Afterwards none of the named keys has
--   the tag.
-- KEYS: fence tag versions entry+
-- ARGV:
--   name+: name of the key
-- Replies:
--   OK removed: how many values were removed
-- Complexity: O(n log m) with n keys, at most 1000, of m that have the tag
-- Retry: safe: a retry finds the values removed
--- @use cache/lib/entry, lib/counter_loss, lib/fence
local found = redis.call("MGET", KEYS.fence, KEYS.versions)
local refusal = refuse_fence(found[1], ARGV.fence) or is_counter_lost(found[2], ARGV.fence) and { FENCE_MISSING }
if refusal then
  return refusal
end
local removed = 0
for at = FIRST.entry, #KEYS do
  local entry, name = KEYS[at], ARGV[FIRST.name + at - FIRST.entry]
  local tagged = redis.call("ZSCORE", KEYS.tag, name)
  if tagged then
    if entry_version(read_head(entry)) == string.format("%.0f", tagged) then
      remove_entry(entry, KEYS.versions, ARGV.channel)
      removed = removed + 1
    end
    redis.call("ZREM", KEYS.tag, name)
  end
end
return { OK, removed }
