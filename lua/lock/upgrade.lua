--- lock.upgrade: convert a shared hold to an exclusive one, or wait for that at the head of the queue.
-- Promises: the exclusive hold has a new token, higher than all earlier ones, and ends no sooner than the shared one would
--   have. Until the upgrade, the shared hold stays, and no further reader gets in. Only one upgrade of a lock can wait at a
--   time: two would wait for each other.
-- KEYS: fence lock lock_events outcome?
-- ARGV:
--   owner: owner of the shared hold
--   token: token of the shared hold
--   ttl_ms?: lease, ms; empty = the longest lease that the shared hold was ever given
--   waiter: id of the waiting request, hexadecimal
--   session: session of the node, hexadecimal
--   session_ms: how long the session lasts unless the node renews it, ms
--   wait_ms=0: how long the caller waits at most, ms; 0 = not at all
--   highest_token: highest token of this partition that the caller knows, or the first number of the generation
-- Replies:
--   OK (from lock/lib/grant): the hold is exclusive now. The reply has its new token
--   LOCK_HELD (from lock/lib/describe_holders): the lock has other holders. With wait_ms, the request now waits
--   LOCK_DEADLOCK owner:text: this other holder already waits for an upgrade
--   LOCK_NOT_HELD: this owner does not hold the lock
--   TOKEN_STALE: this owner's hold has another token, or this is a retry and the hold was downgraded since
--   LOCK_MODE_MISMATCH mode:text: the hold is not a shared one
--   LOCK_HOLD_EXCEEDED left_ms: the remaining hold time is below the minimum lease
--   LOCK_QUARANTINE left_ms: Redis lost data. For this long nothing is granted, and the outcome of a retry is uncertain
--   LOCK_RELEASED token:digits: the lock was granted to this request, but that hold has ended since
-- Complexity: O(log h + log w) with h holders and w waiting requests

-- An upgrade succeeds only if the owner is the lock's only holder. Otherwise the request can wait (see lock/lib/wait_queue). Its
-- node is notified when the other holders are gone, and calls this script again with the same `waiter`.
local Clock = require("lib.clock")
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local TimeBound = require("lib.time_bound")
local Tokens = require("lib.tokens")
local Limits = require("limits")
local ChangeHold = require("lock.lib.change_hold")
local DescribeHolders = require("lock.lib.describe_holders")
local Events = require("lock.lib.events")
local Grant = require("lock.lib.grant")
local Hold = require("lock.lib.hold")
local Lease = require("lock.lib.lease")
local Turns = require("lock.lib.turns")
local WaitQueue = require("lock.lib.wait_queue")

local found = redis.call("MGET", KEYS.fence, KEYS.tokens)
local installed, counter = found[1], found[2]
local refusal, first_outcome = Idempotency.begin_request(installed, ARGV.fence, KEYS.outcome, ARGV.fingerprint)
refusal = refusal or TimeBound.refusal(ARGV.latest_ms)
if refusal then
  return refusal
end
local begins_in_ms = Tokens.grants_begin_in_ms(counter, ARGV.highest_token)
if not begins_in_ms then
  return { FENCE_MISSING }
end
local lock = KEYS.lock
local owner, waiter = ARGV.owner, ARGV.waiter
local now_ms = Clock.now_ms()
local own = Hold.find(lock, owner)

-- The retry of a successful upgrade only reports the hold as it is now.
if first_outcome then
  local token = Grant.token_in(first_outcome, 1)
  refusal = Tokens.refuse_unproven(token, ARGV.fence, KEYS.tokens)
  if refusal then
    return refusal
  end
  if not own or not Hold.has_token(own, token) then
    return { LOCK_RELEASED, token }
  end
  if own.mode ~= "exclusive" then
    return { TOKEN_STALE }
  end
  own.expires_in_ms = Lease.left_ms(lock, own)
  return Grant.reply_of_holds({ own }, now_ms)
end

-- Check that the owner has a shared hold that may be upgraded. `waiter_record` is set if the request already waits.
local waiter_record = redis.call("HGET", lock.waiter_info, waiter)
if waiter_record then
  local _, _, _, _, fingerprint = WaitQueue.parse_waiter(waiter_record)
  if fingerprint ~= ARGV.fingerprint then
    return { REQUEST_ID_REUSED }
  end
end
refusal = Tokens.refuse_unproven(ARGV.token, ARGV.fence, KEYS.tokens)
if refusal then
  return refusal
end
if not own then
  return { LOCK_NOT_HELD }
end
if not Hold.has_token(own, ARGV.token) then
  return { TOKEN_STALE }
end
if own.mode == "exclusive" and own.token ~= ARGV.token then
  -- An earlier request has upgraded the hold, and the owner may have missed its response. So this one succeeds too.
  if waiter_record then
    WaitQueue.forget_notice(lock, waiter)
    WaitQueue.leave(lock, waiter, "upgrade")
    WaitQueue.forget_if_empty(lock)
  end
  own.expires_in_ms = Lease.left_ms(lock, own)
  return Grant.reply_of_holds({ own }, now_ms)
end
if own.mode ~= "shared" then
  return { LOCK_MODE_MISMATCH, own.mode }
end
local left_ms = Lease.hold_left(own.details, now_ms)
if left_ms < Limits.lease_ms_min then
  return { LOCK_HOLD_EXCEEDED, left_ms }
end
if begins_in_ms > 0 then
  return { LOCK_QUARANTINE, begins_in_ms }
end

Memory.ignore_maxmemory(KEYS.tokens)
local has_other_holders = Hold.state_of(lock, now_ms).live > 1
if has_other_holders then
  -- The upgrade is refused for now. It may wait at the head of the queue, unless another upgrade waits there.
  local head = redis.call("ZRANGE", lock.waiters, 0, 0, "WITHSCORES")
  local head_waiter, head_score = head[1], head[2]
  if head_waiter and head_waiter ~= waiter then
    local head_record = redis.call("HGET", lock.waiter_info, head_waiter) or WaitQueue.evicted_waiter
    local head_session, head_mode, _, _, _, head_owner = WaitQueue.parse_waiter(head_record)
    if head_mode == "upgrade" and tonumber(redis.call("ZSCORE", lock.sessions, head_session) or 0) > now_ms then
      return { LOCK_DEADLOCK, head_owner }
    end
  end
  if ARGV.wait_ms ~= "0" then
    local session, session_ms = ARGV.session, tonumber(ARGV.session_ms)
    WaitQueue.forget_notice(lock, waiter)
    WaitQueue.keep_session(lock, session, session_ms, now_ms)
    if not (waiter_record and WaitQueue.has_position(lock, waiter)) then
      if head_score then
        redis.call("ZADD", lock.waiters, head_score - 1, waiter)
      else
        WaitQueue.join(lock, waiter)
      end
    end
    WaitQueue.write_waiter(lock, waiter, session, "upgrade", 0, WaitQueue.not_notified, ARGV.fingerprint, owner)
    WaitQueue.keep(lock, session_ms + ARGV.wait_ms)
  end
  return DescribeHolders.refusal(lock, 1, now_ms)
end

-- The owner is the only holder, so its hold becomes exclusive.
WaitQueue.forget_notice(lock, waiter)
if waiter_record then
  WaitQueue.leave(lock, waiter, "upgrade")
end
Events.record(KEYS.lock_events, "released", lock.hold, owner, own.token, "shared")
Lease.extend(lock, own, tonumber(ARGV.ttl_ms) or tonumber(own.ttl_ms), now_ms)
own.first_token = own.first_token or own.token
own.token = Tokens.issue(lock.tokens)
own.mode = "exclusive"
ChangeHold.write(lock, owner, own)
local lease_ms = Lease.client_ms(own.expires_in_ms)
Events.record(KEYS.lock_events, "granted", lock.hold, owner, own.token, "exclusive", "ttl_ms", lease_ms)
WaitQueue.forget_if_empty(lock)
Turns.wake_if_sooner(lock, ARGV.wake_channel, now_ms + own.expires_in_ms)
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, Grant.reply_of_holds({ own }, now_ms))
