--- fence.restore_hold: merge what the nodes remember of some holds into Redis, which may have lost them or have older copies.
-- Promises: no hold returns to an earlier state. Of two conflicting holds, the one with the higher token stays. But an exclusive
--   hold that conflicts with a later shared one may have been downgraded, so it stays as a shared hold. The order of the items
--   does not matter for a hold that has not ended, and a retry changes nothing. A hold whose end no node remembers may come back,
--   even beyond the limit of a semaphore. A recorded release event prevents that, unless the hold is re-entrant. The script works
--   above maxmemory.
-- KEYS: fence ended_holds lock_events hold+ readers+ reader_holds+
-- ARGV:
--   guard=0: 1 = Redis may evict keys, so the holds are guarded (see lock/lib/eviction_guard)
--   owner+: holder of the lock
--   grant+: "token ttl_ms", the token of the hold and the longest lease that it was given
--   left_ms+: for how long Redis must keep the hold, ms
--   details+: empty for a plain exclusive hold, else "mode entries exits permits limit hold_left_ms first_token last_release"
-- Replies:
--   OK merged: the first `merged` holds are in Redis or have ended. Send the rest again
-- Complexity: O(n log h) for n holds, at most 200, of locks with h holders. It stops after reading 10000 conflicting holders, and
--   reads the recorded events at most once

-- Called after Redis may have lost data, so that holders keep their locks. Each item is the hold of one owner on one lock.
-- Tokens, leases, entries and exits only increase, and under one token an exclusive hold can only become shared. So the merge can
-- take the highest value of each as the latest.
--
-- The fields of `details`:
--   mode            exclusive, shared or semaphore. It is empty if the nodes know only of releases
--   entries         how often a re-entrant hold was acquired, 0 = it is not re-entrant
--   exits           how often the hold was released
--   permits, limit  the hold's permits and the limit of its semaphore, or 0
--   hold_left_ms    for how much longer it may be renewed. 0 = no limit, 1 = it may have ended, and only blocks others
--   first_token     its token before an upgrade, or 0
--   last_release    the fingerprint of the request that released it last (see lib/idempotency)
local MergeHold = require("fence.lib.merge_hold")
local Memory = require("lib.memory")
local Limits = require("limits")
local Hold = require("lock.lib.hold")

local holds_max = 200
local keys_per_hold, args_per_hold = 3, 4

-- The fast path for a plain hold, which is exclusive and has no options. It applies if the lock is free in Redis or already has
-- this same hold. Returns whether the hold is restored.
local function try_restore_plain(key, owner, grant, left_ms)
  local value = Hold.exclusive_prefix .. grant .. Hold.without_details .. owner
  if redis.call("SET", key, value, "NX", "PX", left_ms) then
    return true
  end
  if redis.call("GET", key) ~= value then
    return false
  end
  if redis.call("PTTL", key) - left_ms < 0 then
    redis.call("PEXPIRE", key, left_ms)
  end
  return true
end

Memory.ignore_maxmemory(KEYS.fence)
local is_guarded = ARGV.guard == "1"
-- The fast path can neither guard holds against eviction nor record events, so it is used only if neither is needed.
local allows_fast_path = not is_guarded and redis.call("EXISTS", KEYS.ended_holds, KEYS.lock_events) == 0
local history = { events = KEYS.lock_events }
local sent_count = (#KEYS - FIRST.hold + 1) / keys_per_hold
local count = math.min(sent_count, holds_max)
local holders_read = 0

for index = 0, count - 1 do
  local key_offset, arg_offset = keys_per_hold * index, args_per_hold * index
  local hold_key = KEYS[FIRST.hold + key_offset]
  local owner = ARGV[FIRST.owner + arg_offset]
  local grant = ARGV[FIRST.grant + arg_offset]
  local left_ms = ARGV[FIRST.left_ms + arg_offset]
  local details = ARGV[FIRST.details + arg_offset]

  local is_restored = false
  if allows_fast_path and details == "" and left_ms ~= "0" then
    is_restored = try_restore_plain(hold_key, owner, grant, left_ms)
  end
  if not is_restored then
    local lock = {
      hold = hold_key,
      readers = KEYS[FIRST.readers + key_offset],
      reader_holds = KEYS[FIRST.reader_holds + key_offset],
      ended_holds = KEYS.ended_holds,
      is_guarded = is_guarded,
    }
    local known = MergeHold.parse_known(owner, grant, left_ms, details)
    local conflicting_holders = MergeHold.merge(lock, known, history)
    holders_read = holders_read + conflicting_holders
    if holders_read >= Limits.lock_holders_max then
      return { OK, index + 1 }
    end
  end
end
return { OK, count }
