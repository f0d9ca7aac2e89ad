--- lock.renew: extend the leases of one owner's holds on locks of a partition, all or none.
-- Promises: each lease is extended to ttl_ms from now, but not beyond its maximum hold time. No lease is shortened. If one hold
--   has ended, it stays ended and no lease changes. A token from before an upgrade is accepted, and the reply has the current
--   one.
-- KEYS: fence hold readers reader_holds tokens lock_events ended_holds outcome?
--     other_hold+ other_readers+ other_reader_holds+ other_waiters+ other_waiter_info+
-- ARGV:
--   owner: owner of the holds
--   tokens: token of the hold on each lock, separated by spaces
--   ttl_ms?: new lease, ms; empty = for each hold, the longest lease that it was ever given
--   proven=0: generation in whose quarantine these holds may be renewed (see is_proven in lib/tokens)
-- Replies:
--   OK (from lock/lib/grant): all leases are renewed. The reply has each hold's token and lease
--   LOCK_HOLD_EXCEEDED left_ms codes:text[]: nothing was renewed, because one hold's remaining hold time is below the minimum
--     lease. `codes` has, for each hold, OK or the reason why it cannot be renewed
--   LOCK_LOST codes:text[]: nothing was renewed, because one of the holds has ended. `codes` is as above
--   LOCK_QUARANTINE left_ms: Redis lost data, so it may show a hold that has ended, or lack one that is valid
-- Complexity: O(n log h) with n locks, at most 16, and h shared holders
local Clock = require("lib.clock")
local CounterLoss = require("lib.counter_loss")
local Fence = require("lib.fence")
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local TimeBound = require("lib.time_bound")
local Tokens = require("lib.tokens")
local Limits = require("limits")
local ChangeHold = require("lock.lib.change_hold")
local Events = require("lock.lib.events")
local Grant = require("lock.lib.grant")
local Hold = require("lock.lib.hold")
local Lease = require("lock.lib.lease")
local MultiLock = require("lock.lib.multi_lock")

local found = redis.call("MGET", KEYS.fence, KEYS.hold)
local installed, hold = found[1], found[2]
local owner = ARGV.owner
if installed ~= ARGV.fence then
  return Fence.refusal(installed, ARGV.fence)
end
local first_outcome, is_refused
if ARGV.fingerprint ~= "" then
  first_outcome, is_refused = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
  if is_refused then
    return first_outcome
  end
end

-- The fast path renews one exclusive hold without options by changing only its TTL. The hold must have been granted since the
-- last loss of data, and the new lease must not exceed its longest so far, which is part of the stored value. This path comes
-- first because defining the general path's functions costs more than the whole fast path.
local token, longest_ms, holder = string.match(hold or "", Hold.plain_pattern)
local wanted_ms = ARGV.ttl_ms == "" and longest_ms or ARGV.ttl_ms
local is_plain = token == ARGV.tokens and holder == owner and not first_outcome and not KEYS[FIRST.other_hold]
if is_plain and longest_ms - wanted_ms >= 0 and token - CounterLoss.first_count(ARGV.fence) >= 0 then
  local expires_in_ms = math.ceil(wanted_ms * Lease.fast / Lease.slow) -- inlines Lease.redis_ms
  -- A lease as long as the longest so far cannot end before the current one, so the remaining time need not be read.
  local left_ms = wanted_ms ~= longest_ms and redis.call("PTTL", KEYS.hold) or 0
  local lease_ms = wanted_ms + 0
  if left_ms > expires_in_ms then
    lease_ms = Lease.client_ms(left_ms)
    Memory.ignore_maxmemory(KEYS.tokens)
  else
    redis.call("PEXPIRE", KEYS.hold, expires_in_ms)
  end
  local reply = { OK, token + 0, lease_ms }
  if ARGV.fingerprint == "" then
    return reply
  end
  return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
end

-- The general path checks all holds, and then renews them.
local late = TimeBound.refusal(ARGV.latest_ms)
if late then
  return late
end
local tokens = MultiLock.tokens_from(ARGV.tokens)
local is_proven = Tokens.is_proven(ARGV.proven, ARGV.fence)
local refusal = not is_proven and Tokens.refuse_unproven(math.min(unpack(tokens)), ARGV.fence, KEYS.tokens)
if refusal then
  return refusal
end
local locks = MultiLock.locks_from(KEYS.lock, KEYS, FIRST.other_hold)
local own_holds, codes = {}, {}
local is_lost = false
local shortest_left_ms = math.huge -- the least that any hold has left of its maximum hold time
local now_ms -- stays nil for plain exclusive holds, which need no clock
for number, lock in ipairs(locks) do
  local own = Hold.find(lock, owner)
  if own and Hold.has_token(own, tokens[number]) then
    now_ms = now_ms or own.now_ms
    if own.details and not now_ms then
      now_ms = Clock.now_ms()
    end
    local left_ms = Lease.hold_left(own.details, now_ms)
    if left_ms < shortest_left_ms then
      shortest_left_ms = left_ms
    end
    codes[number] = left_ms < Limits.lease_ms_min and LOCK_HOLD_EXCEEDED or OK
    own_holds[number] = own
  else
    codes[number] = LOCK_LOST
    is_lost = true
  end
end
if is_lost then
  return { LOCK_LOST, unpack(codes) }
end
if shortest_left_ms < Limits.lease_ms_min and not first_outcome then
  return { LOCK_HOLD_EXCEEDED, math.max(0, shortest_left_ms), unpack(codes) }
end

Memory.ignore_maxmemory(KEYS.tokens)
if first_outcome then
  -- A retry does not extend the leases again. It only reports what is left of them.
  for number, own in ipairs(own_holds) do
    own.expires_in_ms = Lease.left_ms(locks[number], own)
  end
  return Grant.reply_of_holds(own_holds, now_ms)
end
for number, lock in ipairs(locks) do
  local own = own_holds[number]
  local held_ttl_ms = tonumber(own.ttl_ms)
  Lease.extend(lock, own, tonumber(ARGV.ttl_ms) or held_ttl_ms, now_ms)
  ChangeHold.write(lock, owner, own)
  if own.ttl_ms ~= held_ttl_ms then
    local lease_ms = Lease.client_ms(own.expires_in_ms)
    Events.record(KEYS.lock_events, "renewed", lock.hold, owner, own.token, own.mode, "ttl_ms", lease_ms)
  end
end
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, Grant.reply_of_holds(own_holds, now_ms))
