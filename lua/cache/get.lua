--- cache.get: read one or more values of a partition, and its version counter.
-- Promises: changes nothing. The values are the latest ones, all read at one moment, and `counter` is the version of the last
--   write before it. A value that the caller already has is not sent again.
-- KEYS: fence versions entry+
-- ARGV:
--   known?+: version of the caller's copy of this entry, empty = it has none
-- Replies:
--   OK counter:digits entries[entry:bytes left_ms]: one record for each cache key, in order. `entry` is as in cache/lib/entry, or
--     "" if there is no fresh value, or "=" if the caller's copy is current. left_ms is the remaining lifetime, or -1 if the
--     value does not expire or is not sent
--   FENCE_MISSING: the version counter was lost
-- Complexity: O(n) with n entries, at most 1000
-- Retry: read-only
local CacheReply = require("cache.lib.cache_reply")
local Entry = require("cache.lib.entry")
local Fence = require("lib.fence")

-- One MGET reads the fence, the counter and the entries, because a second command would cost more than everything else here.
local found = redis.call("MGET", KEYS.fence, KEYS.versions, unpack(KEYS, FIRST.entry))
local installed, counter = found[1], found[2]
if installed ~= ARGV.fence then
  return Fence.refusal(installed, ARGV.fence)
elseif not counter then
  return { FENCE_MISSING }
end

local reply = { OK, counter }
for at = FIRST.entry, #KEYS do
  local entry = found[at] -- `found` is in the order of KEYS
  local known_version = ARGV[FIRST.known + at - FIRST.entry]
  local sent, left_ms = CacheReply.no_value, CacheReply.no_lifetime
  -- Most values are fresh for as long as they are stored. `version` is set only for those.
  local version = entry and Entry.version_if_never_stale(entry)
  if version == known_version then
    sent = CacheReply.unchanged
  elseif version then
    sent, left_ms = entry, redis.call("PTTL", KEYS[at])
  elseif entry then
    -- Any other entry counts only while it is fresh. For example, a put with stale_ms keeps its value beyond that.
    local fresh_left_ms = Entry.fresh_left_ms(entry, KEYS[at])
    if fresh_left_ms and Entry.version(entry) == known_version then
      sent = CacheReply.unchanged
    elseif fresh_left_ms then
      sent, left_ms = entry, fresh_left_ms
    end
  end
  reply[#reply + 1] = sent
  reply[#reply + 1] = left_ms
end
return reply
