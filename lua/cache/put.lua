--- cache.put: store a value under a key and notify all near caches.
-- Promises: the new version is higher than every earlier one of this partition. With if_version, the value is stored only if
--   the key still has that version.
-- KEYS: fence versions entry outcome?
-- ARGV:
--   value: opaque bytes
--   ttl_ms=0: lifetime, ms; 0 = it does not expire
--   if_version?: the version the key must have, 0 = it must not exist, empty = any
-- Replies:
--   OK version: the value is stored with this version. 0 = nothing was stored, because the partition has an index of its cache
--     keys: call cache.put_with_options instead
--   VERSION_MISMATCH version:digits: the key has this version, 0 = it does not exist
-- Complexity: O(1)

-- The put without options, and the most frequent write. To be fast, it takes as few Redis keys as possible. cache/lib/entry
-- describes what it stores, and the message to the near caches (the nodes' copies of values).
local CacheReply = require("cache.lib.cache_reply")
local Entry = require("cache.lib.entry")
local KeyIndex = require("cache.lib.key_index")
local CounterLoss = require("lib.counter_loss")
local Fence = require("lib.fence")
local Idempotency = require("lib.idempotency")

-- `counter` is the last version that this partition has issued.
local installed, counter = redis.call("GET", KEYS.fence), redis.call("GET", KEYS.versions)
if installed ~= ARGV.fence then
  return Fence.refusal(installed, ARGV.fence)
end
if ARGV.fingerprint ~= "" then
  local early_reply = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
  if early_reply then
    return early_reply
  end
end
if ARGV.if_version ~= "" then
  local other_version = Entry.version_against(KEYS.entry, ARGV.if_version) -- nil if the version matches
  if other_version then
    return { VERSION_MISMATCH, other_version }
  end
end
counter = counter and counter + 0 -- converted once, for both checks
if CounterLoss.is_lost(counter, ARGV.fence) then
  -- Redis has lost data. As after a lost fence, the node has the leader repair the partition, and then calls again.
  return { FENCE_MISSING }
end
if KeyIndex.are_names_kept(counter) then
  -- This script cannot update the partition's index of cache keys, because it lacks that Redis key.
  return { OK, CacheReply.use_put_with_options }
end

-- `numeral` is the new version as a string, which is cheaper to read from Redis than to format. The entry begins with it.
local version, numeral = redis.call("INCR", KEYS.versions), redis.call("GET", KEYS.versions)
local entry = numeral .. Entry.value_prefix .. ARGV.value
Entry.write(KEYS.entry, numeral, entry, ARGV.ttl_ms, ARGV.channel)
if ARGV.fingerprint ~= "" then
  Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, version)
end
return version -- a bare number is short for { OK, version }
