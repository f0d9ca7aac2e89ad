--- cache.expire: set a new lifetime for a value, or none, and notify all near caches.
-- Promises: the same as a put of the current value. The value gets a new version, because a near cache does not update the
--   lifetime of a version that it has. An evictable value stays evictable if it still expires.
-- KEYS: fence versions entry names outcome? tag+
-- ARGV:
--   ttl_ms=0: lifetime from now, ms; 0 = it does not expire
--   name?: name of the key, only if there are tags
-- Replies:
--   OK version: the new version
--   KEY_ABSENT: there is no value, or it has expired
-- Complexity: O(t log n) with t tags, at most 16, of n keys each; the value is written again
local Entry = require("cache.lib.entry")
local KeyIndex = require("cache.lib.key_index")
local Clock = require("lib.clock")
local CounterLoss = require("lib.counter_loss")
local Fence = require("lib.fence")
local Idempotency = require("lib.idempotency")

local found = redis.call("MGET", KEYS.fence, KEYS.versions, KEYS.entry)
local installed, counter, stored = found[1], found[2], found[3]
local early_reply = Fence.refusal(installed, ARGV.fence) or Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local entry, ttl_ms = KEYS.entry, tonumber(ARGV.ttl_ms)
local value = Entry.fresh_value(stored, Clock.now_ms())
if not value then
  return { KEY_ABSENT }
end
if CounterLoss.is_lost(counter, ARGV.fence) then
  return { FENCE_MISSING }
end
KeyIndex.keep_name(counter, KEYS.names, entry)
local version, numeral = Entry.next_version(KEYS.versions)
local marks = ttl_ms > 0 and Entry.evictable_from(stored) and Entry.empty_marks .. Entry.evictable_mark or ""
Entry.write(entry, numeral, numeral .. marks .. Entry.value_prefix .. value, ARGV.ttl_ms, ARGV.channel)
for at = FIRST.tag, #KEYS do
  Entry.give_tag(KEYS[at], ARGV.name, numeral, ttl_ms)
end
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, version })
