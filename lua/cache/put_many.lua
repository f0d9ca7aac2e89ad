--- cache.put_many: store several values of a partition and notify all near caches.
-- Promises: each value is checked and stored separately, but all in one step.
-- KEYS: fence versions names evictable outcome? entry+
-- ARGV:
--   evictable=0: 1 = the values, and the outcome of the request, may be evicted (see cache/lib/evictable)
--   skip=0: 1 = memory is short: run the checks, then remove the old value and store nothing, not even an outcome
--   value+: opaque bytes
--   ttl_ms=0+: lifetime, ms; 0 = it does not expire
--   if_version?+: the version the key must have, 0 = it must not exist, empty = any
-- Replies:
--   OK results[is_stored version]: one record for each entry, in order. It is 1 and the new version (0 = skipped), or, if
--     if_version does not match, 0 and the current version (0 = no value)
-- Complexity: O(n) with n entries, at most 1000
local CacheReply = require("cache.lib.cache_reply")
local Entry = require("cache.lib.entry")
local Evictable = require("cache.lib.evictable")
local KeyIndex = require("cache.lib.key_index")
local Clock = require("lib.clock")
local CounterLoss = require("lib.counter_loss")
local Fence = require("lib.fence")
local Idempotency = require("lib.idempotency")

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
if CounterLoss.is_lost(counter, ARGV.fence) then
  return { FENCE_MISSING }
end
local reply, is_skipped, is_evictable = { OK }, ARGV.skip == "1", ARGV.evictable == "1"
local now_ms = is_evictable and Clock.now_ms()
local marks = is_evictable and Entry.empty_marks .. Entry.evictable_mark .. Entry.value_prefix or Entry.value_prefix
local args_per_entry = 3
for at = FIRST.entry, #KEYS do
  local entry, offset = KEYS[at], args_per_entry * (at - FIRST.entry)
  local value, ttl_ms, if_version = ARGV[FIRST.value + offset], ARGV[FIRST.ttl_ms + offset], ARGV[FIRST.if_version + offset]
  local mismatch = Entry.version_against(entry, if_version)
  if mismatch then
    reply[#reply + 1] = 0
    reply[#reply + 1] = tonumber(mismatch)
  elseif is_skipped then
    Entry.skip(entry, KEYS.versions, ARGV.channel)
    reply[#reply + 1] = 1
    reply[#reply + 1] = CacheReply.skipped
  else
    KeyIndex.keep_name(counter, KEYS.names, entry)
    local version, numeral = Entry.next_version(KEYS.versions)
    Entry.write(entry, numeral, numeral .. marks .. value, ttl_ms, ARGV.channel)
    if is_evictable then
      Evictable.add(KEYS.evictable, entry, #value, now_ms)
    end
    reply[#reply + 1] = 1
    reply[#reply + 1] = version
  end
end
if ARGV.fingerprint == "" or is_skipped then
  return reply
end
if is_evictable then
  local outcome_bytes = 5 * #reply -- an estimate
  Evictable.add(KEYS.evictable, KEYS.outcome, outcome_bytes, now_ms)
end
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
