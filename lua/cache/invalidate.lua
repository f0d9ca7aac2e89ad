--- cache.invalidate: remove values and notify all near caches.
-- Promises: all named keys are removed from Redis. Near caches are notified of every one, even if Redis did not have it. With
--   if_version or fill_token, only the first key is checked. If it does not match, nothing changes.
-- KEYS: fence versions outcome? entry+
-- ARGV:
--   if_version?: the version the value must have, empty = any
--   fill_token?: token from cache.get_or_lease. If it is given, only that lease ends, and no value is removed
-- Replies:
--   OK removed: how many of the keys existed
--   VERSION_MISMATCH version:digits: the key has this version, 0 = it does not exist
--   FILL_SUPERSEDED: a later lease was granted, or the key was written or removed
-- Complexity: O(n) with n keys, at most 1000; a value whose lease ends is written again
local Entry = require("cache.lib.entry")
local FillLease = require("cache.lib.fill_lease")
local CounterLoss = require("lib.counter_loss")
local Fence = require("lib.fence")
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")

local found = redis.call("MGET", KEYS.fence, KEYS.versions)
local installed, counter = found[1], found[2]
local early_reply = Fence.refusal(installed, ARGV.fence) or Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
if CounterLoss.is_lost(counter, ARGV.fence) then
  return { FENCE_MISSING }
end
if ARGV.if_version ~= "" then
  local version = Entry.version(Entry.read_head(KEYS[FIRST.entry]))
  if version ~= ARGV.if_version then
    return { VERSION_MISMATCH, version }
  end
end

local removed = 0
if ARGV.fill_token == "" then
  for at = FIRST.entry, #KEYS do
    removed = removed + Entry.remove(KEYS[at], KEYS.versions, ARGV.channel)
  end
else
  -- The caller had a lease to compute the value, and gives up. Ending the lease lets another caller compute it,
  -- so it must work even if Redis is full. The next call allows that, and does not change the key that it is given.
  Memory.ignore_maxmemory(KEYS.fence)
  if not FillLease.release(KEYS[FIRST.entry], ARGV.fill_token, KEYS.versions, ARGV.channel) then
    return { FILL_SUPERSEDED }
  end
end
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, removed })
