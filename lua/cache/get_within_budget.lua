--- cache.get_within_budget: read many values of a partition, but only as many bytes as one script may read.
-- Promises: the same as cache.get, for the values that it sends. A caller that repeats the call with the versions that it has
--   received, until none is left out, has all values as they were at the moment of the last call.
-- KEYS: fence versions entry+
-- ARGV:
--   bytes_max=0: the values that are sent have at most this many bytes together, even if that leaves all out; 0 = no such limit
--   known?+: version of the caller's copy of this entry, empty = it has none
-- Replies:
--   OK counter:digits entries[entry:bytes left_ms]: as in cache.get. The entry "?" was left out, because it exceeds the budget.
--     If bytes_max is set, the left_ms of such an entry is the size of its value in bytes
--   FENCE_MISSING: the version counter was lost
-- Complexity: O(n) with n entries, at most 1000
-- Retry: read-only

-- A script blocks Redis while it runs, so reading many large values at once would delay all other clients. Unlike cache.get, this
-- script first reads only the head of each entry (see cache/lib/entry), and fetches values until its budget of bytes is spent.
local CacheReply = require("cache.lib.cache_reply")
local Entry = require("cache.lib.entry")
local Fence = require("lib.fence")
local Limits = require("limits")

local found = redis.call("MGET", KEYS.fence, KEYS.versions)
local installed, counter = found[1], found[2]
local refusal = Fence.refusal(installed, ARGV.fence) or not counter and { FENCE_MISSING }
if refusal then
  return refusal
end
local reply, read_bytes, bytes_max = { OK, counter }, 0, tonumber(ARGV.bytes_max)

-- Finds the length of a Redis string by binary search. STRLEN is not used, because the documented Redis user
-- (docs/reference/redis-user.md) may not run it.
local function length_of(key)
  local length, step = 0, 1048576
  while step >= 1 do
    if redis.call("GETRANGE", key, length + step - 1, length + step - 1) ~= "" then
      length = length + step
    end
    step = step / 2
  end
  return length
end

for at = FIRST.entry, #KEYS do
  local key, entry = KEYS[at], ""
  local head = Entry.read_head(key)
  local lifetime_ms = head ~= "" and Entry.fresh_left_ms(head, key) or nil -- nil = there is no fresh value
  local left_out_bytes
  if lifetime_ms and Entry.version(head) == ARGV[FIRST.known + at - FIRST.entry] then
    entry, lifetime_ms = CacheReply.unchanged, CacheReply.no_lifetime
  elseif lifetime_ms then
    local head_bytes = string.find(head, Entry.value_prefix, 1, true)
    local excess_at = head_bytes + bytes_max - read_bytes -- the offset of the first byte that would exceed bytes_max
    local is_spent = read_bytes >= Limits.script_read_bytes_max
    if is_spent or (bytes_max > 0 and redis.call("GETRANGE", key, excess_at, excess_at) ~= "") then
      entry = CacheReply.left_out
      left_out_bytes = bytes_max > 0 and length_of(key) - head_bytes
    else
      entry = redis.call("GET", key)
      read_bytes = read_bytes + #entry - head_bytes
    end
  end
  reply[#reply + 1] = entry
  reply[#reply + 1] = left_out_bytes or lifetime_ms or CacheReply.no_lifetime
end
return reply
