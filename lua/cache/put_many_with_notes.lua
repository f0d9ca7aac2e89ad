--- cache.put_many_with_notes: like cache.put_many, for values of which some have notes.
-- Promises: each value is checked and stored separately, but all in one step.
-- KEYS: fence versions names evictable outcome? entry+
-- ARGV:
--   evictable=0: 1 = the values, and the outcome of the request, may be evicted (see cache/lib/evictable)
--   skip=0: 1 = memory is short: run the checks, then remove the old value and store nothing, not even an outcome
--   value+: opaque bytes
--   ttl_ms=0+: lifetime, ms; 0 = it does not expire
--   if_version?+: the version the key must have, 0 = it must not exist, empty = any
--   notes?+: opaque bytes that readers get with the value
-- Replies:
--   OK results[is_stored version]: one record for each entry, in order. It is 1 and the new version (0 = skipped), or, if
--     if_version does not match, 0 and the current version (0 = no value)
-- Complexity: O(n) with n entries, at most 1000
local PutMany = require("cache.lib.put_many")
local Fence = require("lib.fence")

local installed, counter = redis.call("GET", KEYS.fence), redis.call("GET", KEYS.versions)
if installed ~= ARGV.fence then
  return Fence.refusal(installed, ARGV.fence)
end
return PutMany.store(KEYS, ARGV, {
  has_notes = true,
  first_entry = FIRST.entry,
  first_value = FIRST.value,
  counter = counter,
  versions = KEYS.versions,
  names = KEYS.names,
  evictable = KEYS.evictable,
  outcome = KEYS.outcome,
  is_evictable = ARGV.evictable == "1",
  is_skipped = ARGV.skip == "1",
  fence = ARGV.fence,
  channel = ARGV.channel,
  fingerprint = ARGV.fingerprint,
  keep_ms = ARGV.keep_ms,
})
