--- lock.release_combined: end those of several plain holds that nobody waits for. Each has its own partition and owner. Redis
--   Cluster refuses it, because its keys are in several slots.
-- Promises: the same as lock.release for each hold that ends. Any other lock is left unchanged, for lock.release to decide.
--   That includes a long lease, and a lock whose events are recorded.
-- KEYS: fence entry_fence+ hold+ waiters+ lock_events+
-- ARGV:
--   owner+: owner whose hold ends
--   token+: token of the hold
-- Replies:
--   OK released[]: for each lock in order, 1 = its hold has ended; 0 = it was left unchanged
-- Complexity: O(n) with n locks, at most 100
local Limits = require("limits")
local Hold = require("lock.lib.hold")

-- Each lock has the same number of keys and arguments. `index` counts the locks from 0.
local keys_per_lock, args_per_lock = 4, 2
local reply = { OK }
for index = 0, (#KEYS - FIRST.lock_events) / keys_per_lock do
  local keys_at, args_at = keys_per_lock * index, args_per_lock * index
  local hold_key = KEYS[FIRST.hold + keys_at]
  local stored = redis.call("MGET", KEYS[FIRST.entry_fence + keys_at], hold_key)
  local fence, hold = stored[1], stored[2]
  local token, ttl_ms, holder = string.match(hold or "", Hold.plain_pattern)
  local may_end = fence == ARGV.fence
    and holder == ARGV[FIRST.owner + args_at]
    and token == ARGV[FIRST.token + args_at]
    and ttl_ms - Limits.lease_ms_short <= 0
    and redis.call("EXISTS", KEYS[FIRST.waiters + keys_at], KEYS[FIRST.lock_events + keys_at]) == 0
  reply[#reply + 1] = may_end and redis.call("DEL", hold_key) or 0
end
return reply
