--- lock.acquire_combined: grant those of several plain locks that are free. Each has its own partition, owner and request id.
--   Redis Cluster refuses it, because its keys are in several slots.
-- Promises: the same as lock.acquire for each grant, which lock.acquire can repeat and lock.withdraw can undo. Any other lock
--   is left unchanged, for lock.acquire to decide. That includes a repeat, a long lease, and a lock whose events are recorded.
-- KEYS: fence entry_fence+ tokens+ hold+ waiters+ lock_events+ outcome+
-- ARGV:
--   caller?: caller that gets the grants and may withdraw them, hexadecimal
--   owner+: owner in the request
--   ttl_ms+: length of the lease, ms
--   highest_token+: highest token of the lock's partition that the caller knows, or the first number of the generation
--   grant_by_ms=0+: the latest time at which the lock may be granted, ms since 1970; 0 = any
--   fingerprint?+: of the lock's request, empty without a request id
-- Replies:
--   OK tokens[]: for each lock in order, its token; 0 = it was left unchanged
-- Complexity: O(n) with n locks, at most 100
local Idempotency = require("lib.idempotency")
local TimeBound = require("lib.time_bound")
local Limits = require("limits")
local PlainGrant = require("lock.lib.plain_grant")

-- Each lock has the same number of keys and arguments. `index` counts the locks from 0.
local keys_per_lock, args_per_lock = 6, 5
local reply = { OK }
for index = 0, (#KEYS - FIRST.outcome) / keys_per_lock do
  local keys_at, args_at = keys_per_lock * index, args_per_lock * index
  local tokens, hold, outcome = KEYS[FIRST.tokens + keys_at], KEYS[FIRST.hold + keys_at], KEYS[FIRST.outcome + keys_at]
  local ttl_ms = ARGV[FIRST.ttl_ms + args_at]
  local stored = redis.call("MGET", KEYS[FIRST.entry_fence + keys_at], tokens)
  local fence, counter = stored[1], stored[2]
  local may_grant = fence == ARGV.fence
    and PlainGrant.may_grant(counter, ARGV[FIRST.highest_token + args_at])
    and ttl_ms - Limits.lease_ms_short <= 0
    and not TimeBound.refusal(ARGV[FIRST.grant_by_ms + args_at])
    and redis.call("EXISTS", hold, KEYS[FIRST.waiters + keys_at], KEYS[FIRST.lock_events + keys_at], outcome) == 0
  local token = 0
  if may_grant then
    token = PlainGrant.write(tokens, counter, hold, ARGV[FIRST.owner + args_at], ttl_ms)
    local grant = { OK, token, ttl_ms + 0, "" }
    Idempotency.keep_outcome(outcome, ARGV[FIRST.fingerprint + args_at], ARGV.keep_ms, grant, ARGV.caller)
  end
  reply[#reply + 1] = token
end
return reply
