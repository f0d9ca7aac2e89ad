--- cache.get_copies_across: read small values of any partitions in one call, with what a near cache needs to keep them. Redis
--   Cluster refuses it, because its keys are in several hash slots.
-- Promises: the same as cache.get, for the values that it sends.
-- KEYS: fence entry_fence+ entry_versions+ entry+
-- ARGV:
--   bytes_max: how large the entries may be together
--   known?+: version of the caller's copy of this entry, empty = it has none
-- Replies:
--   OK entries[counter:digits entry:bytes left_ms]: as in cache.get, each with the counter of its partition. The list ends before
--     an entry that exceeds bytes_max, or whose partition has another fence or no counter. Call cache.get for the rest
-- Complexity: O(n) with n entries, at most 100
-- Retry: read-only

-- Nodes stop using this script after an edit of a file named below. To keep it, make the same edit here, and delete those lines.
--- @repeats get.lua f4b9b776f613
--- @repeats get_within_budget.lua 75876cca8e76
local CacheReply = require("cache.lib.cache_reply")
local Entry = require("cache.lib.entry")

-- Each MGET reads only one entry. Sizes are unknown in advance, and many large values would stall Redis.
local reply, bytes_left, keys_per_entry = { OK }, tonumber(ARGV.bytes_max), 3
for index = 0, (#KEYS - FIRST.entry) / keys_per_entry do
  local keys_at, known_version = keys_per_entry * index, ARGV[FIRST.known + index]
  local key = KEYS[FIRST.entry + keys_at]
  local found = redis.call("MGET", KEYS[FIRST.entry_fence + keys_at], KEYS[FIRST.entry_versions + keys_at], key)
  local installed, counter, entry = found[1], found[2], found[3]
  bytes_left = bytes_left - (entry and #entry or 0)
  if installed ~= ARGV.fence or not counter or bytes_left < 0 then
    break
  end
  local left_ms = entry and Entry.fresh_left_ms(entry, key)
  if not left_ms then
    entry, left_ms = CacheReply.no_value, CacheReply.no_lifetime
  elseif known_version ~= "" and Entry.version(entry) == known_version then
    entry, left_ms = CacheReply.unchanged, CacheReply.no_lifetime
  end
  reply[3 * index + 2], reply[3 * index + 3], reply[3 * index + 4] = counter, entry, left_ms
end
return reply
